package dev.warren.worker.plain;

import dev.warren.ContextCarrier;
import dev.warren.PayloadCodec;
import dev.warren.Warren;
import dev.warren.WarrenException.AccessRefusedException;
import dev.warren.WarrenException.ConfigurationException;
import dev.warren.WarrenSettings;
import dev.warren.client.RabbitWarren;
import dev.warren.rabbit.Broker;
import dev.warren.rabbit.connection.BrokerUris;
import dev.warren.rabbit.inprocess.InProcessBroker;
import dev.warren.telemetry.WarrenTelemetry;
import dev.warren.wire.WireFormat;
import dev.warren.worker.Isolation;
import dev.warren.worker.Rehearsal;
import dev.warren.worker.Schedule;
import dev.warren.worker.Task;
import dev.warren.worker.TaskInterceptor;
import dev.warren.worker.WorkerProperties;
import dev.warren.worker.execute.DeclaredTask;
import dev.warren.worker.execute.IsolationRouter;
import dev.warren.worker.execute.PlainTasks;
import dev.warren.worker.execute.TaskLogs;
import dev.warren.worker.execute.TaskRegistry;
import dev.warren.worker.execute.TaskRules;
import dev.warren.worker.execute.ThreadExecutor;
import dev.warren.worker.process.ChildSettings;
import dev.warren.worker.process.PlainChild;
import dev.warren.worker.process.ProcessExecutor;
import dev.warren.worker.runtime.WorkerRuntime;
import dev.warren.worker.telemetry.WorkerTelemetry;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A worker that needs no Spring, for plain Java, Quarkus and Micronaut. {@code once} and
 * {@code @Schedule} need Spring, and stop its start.
 *
 * <p>Tasks run in threads, or in child processes if their {@link Isolation} says so. A child
 * creates its own task objects, interceptors, contexts and codecs, so their classes then need a
 * constructor without parameters.
 *
 * <pre>{@code
 * Worker worker = Worker.builder("amqp://user:secret@localhost").register(new MailTasks()).start();
 * Runtime.getRuntime().addShutdownHook(new Thread(worker::close));
 * }</pre>
 *
 * Unless it belongs to a local {@link Warren}, it keeps the JVM alive until it is closed.
 * Thread-safe.
 */
public final class Worker implements AutoCloseable {

  private static final String NAME = "warren-worker";

  private final Broker broker;
  private final WorkerRuntime runtime;
  private boolean isClosed; // guarded by this

  private Worker(Broker broker, WorkerRuntime runtime) {
    this.broker = broker;
    this.runtime = runtime;
  }

  /**
   * Begins a worker for a broker, whose URI is as for {@link dev.warren.Warren#connect(String)}.
   */
  public static Builder builder(String uri) {
    return new Builder(
        settings -> {
          BrokerUris uris = BrokerUris.parse(uri);
          return new Broker(uris.factory(), uris.addresses(), settings, NAME);
        });
  }

  /**
   * Begins a worker for a {@link Warren#local(Object...) local} Warren, with that Warren's settings
   * and codecs. The worker ends with the Warren, and does not keep the JVM alive.
   *
   * @throws IllegalArgumentException if the Warren is connected to RabbitMQ
   */
  public static Builder builder(Warren local) {
    RabbitWarren owner = local instanceof RabbitWarren ours ? ours : null;
    InProcessBroker broker = owner == null ? null : owner.broker().inProcess();
    if (owner == null || broker == null) {
      throw new IllegalArgumentException(
          "this Warren is not local; for a worker on RabbitMQ, use Worker.builder(uri)");
    }
    Builder builder =
        new Builder(settings -> new Broker(broker, settings, NAME))
            .settings(owner.broker().settings());
    builder.owner = owner;
    return builder;
  }

  /** Whether the worker takes tasks now. */
  public boolean isReady() {
    return runtime.health().reasonNotReady() == null;
  }

  /** Takes no more tasks, lets running ones finish within the drain timeout, and disconnects. */
  @Override
  public synchronized void close() {
    if (!isClosed) {
      isClosed = true;
      runtime.stop();
      broker.close();
    }
  }

  /** Collects what a worker needs. Not thread-safe. */
  public static final class Builder {

    private final Function<WarrenSettings, Broker> connect;
    private final List<Object> objects = new ArrayList<>();
    private final List<String> queues = new ArrayList<>();
    private final List<TaskInterceptor> interceptors = new ArrayList<>();
    private final List<ContextCarrier> carriers = new ArrayList<>();
    private final List<PayloadCodec> codecs = new ArrayList<>();
    private WarrenSettings settings = WarrenSettings.defaults();
    private WorkerProperties properties = WorkerProperties.defaults();
    private @Nullable RabbitWarren owner;
    private @Nullable String application;
    private @Nullable String version;

    private Builder(Function<WarrenSettings, Broker> connect) {
      this.connect = connect;
    }

    /**
     * Adds the methods with {@code @Task} of an object, and those of its interfaces with
     * {@code @TaskApi}.
     */
    public Builder register(Object tasks) {
      objects.add(Objects.requireNonNull(tasks));
      return this;
    }

    /**
     * Adds a queue to consume. Default: those that the interfaces name, or else the default queue.
     */
    public Builder queue(String name) {
      queues.add(name);
      return this;
    }

    /** Adds an interceptor, inside those that were added before. */
    public Builder intercept(TaskInterceptor interceptor) {
      interceptors.add(interceptor);
      return this;
    }

    /** Adds a context to restore around each task and its interceptors. */
    public Builder restore(ContextCarrier carrier) {
      carriers.add(carrier);
      return this;
    }

    /** Adds a codec for arguments and results, behind those that were added before. */
    public Builder codec(PayloadCodec codec) {
      codecs.add(Objects.requireNonNull(codec));
      return this;
    }

    /** Sets the settings that clients and workers share, such as the bounds of queues. */
    public Builder settings(WarrenSettings shared) {
      settings = shared;
      return this;
    }

    /** Sets the worker's own settings, such as its concurrency. */
    public Builder properties(WorkerProperties own) {
      properties = own;
      return this;
    }

    /** Sets the name and the version that the attempts of durable tasks record. */
    public Builder application(String name, String itsVersion) {
      application = name;
      version = itsVersion;
      return this;
    }

    /**
     * Tries these tasks against the unfinished stored ones of their queues, and starts no worker.
     * Code of durable tasks outside steps does run. Blocks.
     *
     * @throws dev.warren.WarrenException if no engine answers; and as {@link #start}
     */
    public Rehearsal rehearse() {
      try (Worker worker = assemble(false)) {
        return worker.runtime.rehearse();
      }
    }

    /**
     * Starts the worker. If the broker is unavailable, the worker waits for it in the background.
     *
     * @throws ConfigurationException if a task or a setting is wrong, or needs Spring
     * @throws AccessRefusedException if the broker refuses the user
     */
    public Worker start() {
      return assemble(true);
    }

    private Worker assemble(boolean starts) {
      WireFormat wire =
          owner != null && codecs.isEmpty()
              ? owner.wire()
              : new WireFormat(settings.maxMessageBytes());
      codecs.forEach(wire.payloads()::add);
      TaskRegistry registry =
          new TaskRegistry(wire, properties.celery().exceptions(), properties.celery().results())
              .retryingByDefault(properties.defaultRetries());
      List<DeclaredTask> tasks =
          objects.stream()
              .flatMap(object -> PlainTasks.register(object, registry).stream())
              .toList();
      requireNoSpring(tasks);
      PlainChild child = child();
      registry.build().of(application, version);
      registry.intercept(carriers, interceptors);
      Broker broker = connect.apply(settings);
      WorkerRuntime runtime = null;
      try {
        if (broker.start() instanceof AccessRefusedException refused) {
          throw refused;
        }
        runtime = runtime(broker, wire, registry, withQueues(tasks), child);
        Worker worker = new Worker(broker, runtime);
        if (!starts) {
          return worker;
        }
        if (owner == null) {
          runtime.start();
        } else {
          runtime.startAsDaemon();
          owner.closeLast(worker::close);
        }
        var unused = runtime.spent().thenRunAsync(worker::close);
        return worker;
      } catch (RuntimeException e) {
        if (runtime != null) {
          runtime.stop();
        }
        broker.close();
        throw e;
      }
    }

    private void requireNoSpring(List<DeclaredTask> tasks) {
      if (tasks.isEmpty()) {
        throw new ConfigurationException("this worker knows no task: register an object", null);
      }
      if (properties.initializer() != null || properties.readyFile() != null) {
        throw new ConfigurationException(
            "an initializer and a ready file need a worker with Spring; remove that setting", null);
      }
      for (DeclaredTask task : tasks) {
        if (task.isOnce() || task.method().getAnnotationsByType(Schedule.class).length > 0) {

          throw new ConfigurationException(
              "task %s needs a worker with Spring, for once or @Schedule".formatted(task.name()),
              null);
        }
      }
    }

    private WorkerProperties withQueues(List<DeclaredTask> tasks) {
      if (!queues.isEmpty()) {
        return properties.withQueue(null).withQueues(queues);
      }
      return properties.queue() == null && properties.queues().isEmpty()
          ? properties.withQueues(DeclaredTask.queues(tasks, settings.defaultQueue()))
          : properties;
    }

    /** What a child creates: nothing if all tasks run in threads. */
    private PlainChild child() {
      List<Class<?>> tasks =
          classes(objects).stream()
              .filter(type -> PlainTasks.of(type).stream().anyMatch(this::runsInChild))
              .toList();
      return tasks.isEmpty()
          ? new PlainChild(tasks, List.of(), List.of(), List.of())
          : new PlainChild(tasks, classes(carriers), classes(interceptors), classes(codecs));
    }

    private boolean runsInChild(DeclaredTask task) {
      Task rules = task.annotation();
      Isolation own = rules == null ? Isolation.DEFAULT : rules.isolation();
      return (own == Isolation.DEFAULT ? properties.isolation() : own) == Isolation.PROCESS;
    }

    private static List<Class<?>> classes(List<?> objects) {
      return objects.stream().<Class<?>>map(Object::getClass).toList();
    }

    private WorkerRuntime runtime(
        Broker broker,
        WireFormat wire,
        TaskRegistry registry,
        WorkerProperties own,
        PlainChild child) {
      AtomicInteger slots = new AtomicInteger();
      boolean isDaemon = owner != null;
      int maxBytes = settings.maxMessageBytes();
      return new WorkerRuntime(
          broker,
          wire,
          registry,
          own,
          slot -> {
            Thread thread = new Thread(slot, "warren-slot-" + slots.incrementAndGet());
            thread.setDaemon(isDaemon || thread.isDaemon());
            return thread;
          },
          timer ->
              new IsolationRouter(
                  registry,
                  TaskRules.of(own),
                  new ThreadExecutor(
                      registry, timer, TaskLogs.of(own.captureLogs()), own.stackAt()),
                  () ->
                      new ProcessExecutor(
                              registry,
                              wire,
                              ChildSettings.of(own, PlainChild.inheritedVariables(), maxBytes),
                              () -> child.orders(own, maxBytes, PlainChild.inheritedProperties()))
                          .alone(broker.inProcess() != null)),
          WorkerTelemetry.NONE,
          WarrenTelemetry.NONE);
    }
  }
}
