package dev.warren.worker.plain;

import dev.warren.ContextCarrier;
import dev.warren.PayloadCodec;
import dev.warren.WarrenException.AccessRefusedException;
import dev.warren.WarrenException.ConfigurationException;
import dev.warren.WarrenSettings;
import dev.warren.rabbit.Broker;
import dev.warren.rabbit.connection.BrokerUris;
import dev.warren.rabbit.inprocess.InProcessBroker;
import dev.warren.telemetry.WarrenTelemetry;
import dev.warren.wire.WireFormat;
import dev.warren.worker.Isolation;
import dev.warren.worker.Schedule;
import dev.warren.worker.Task;
import dev.warren.worker.TaskInterceptor;
import dev.warren.worker.WorkerProperties;
import dev.warren.worker.execute.DeclaredTask;
import dev.warren.worker.execute.IsolationRouter;
import dev.warren.worker.execute.PlainTasks;
import dev.warren.worker.execute.RetryPolicy;
import dev.warren.worker.execute.TaskLogs;
import dev.warren.worker.execute.TaskRegistry;
import dev.warren.worker.execute.TaskRules;
import dev.warren.worker.execute.ThreadExecutor;
import dev.warren.worker.runtime.WorkerRuntime;
import dev.warren.worker.telemetry.WorkerTelemetry;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;

/**
 * A worker that needs no Spring, for plain Java, Quarkus and Micronaut. It runs tasks in threads.
 * Child processes, {@code once} and {@code @Schedule} need Spring, and stop its start.
 *
 * <pre>{@code
 * Worker worker = Worker.builder("amqp://user:secret@localhost").register(new MailTasks()).start();
 * Runtime.getRuntime().addShutdownHook(new Thread(worker::close));
 * }</pre>
 *
 * It keeps the JVM alive until it is closed. Thread-safe.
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

  /** Begins a worker for a broker in this process. For Warren's own modules. */
  public static Builder builder(InProcessBroker broker) {
    return new Builder(settings -> new Broker(broker, settings, NAME));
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

    /**
     * Starts the worker. If the broker is unavailable, the worker waits for it in the background.
     *
     * @throws ConfigurationException if a task or a setting is wrong, or needs Spring
     * @throws AccessRefusedException if the broker refuses the user
     */
    public Worker start() {
      WireFormat wire = new WireFormat(settings.maxMessageBytes());
      codecs.forEach(wire.payloads()::add);
      TaskRegistry registry =
          new TaskRegistry(wire, properties.celery().exceptions(), properties.celery().results());
      List<DeclaredTask> tasks =
          objects.stream()
              .flatMap(object -> PlainTasks.register(object, registry).stream())
              .toList();
      requireNoSpring(tasks);
      registry.intercept(carriers, interceptors);
      Broker broker = connect.apply(settings);
      WorkerRuntime runtime = null;
      try {
        if (broker.start() instanceof AccessRefusedException refused) {
          throw refused;
        }
        runtime = runtime(broker, wire, registry, withQueues(tasks));
        Worker worker = new Worker(broker, runtime);
        runtime.start();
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
      if (properties.isolation() == Isolation.PROCESS
          || properties.initializer() != null
          || properties.readyFile() != null) {
        throw new ConfigurationException(
            "child processes, an initializer and a ready file need a worker with Spring; remove that setting",
            null);
      }
      for (DeclaredTask task : tasks) {
        Task rules = task.annotation();
        if (task.isOnce()
            || (rules != null && rules.isolation() == Isolation.PROCESS)
            || task.method().getAnnotationsByType(Schedule.class).length > 0) {
          throw new ConfigurationException(
              "task %s needs a worker with Spring, for a child process, once or @Schedule"
                  .formatted(task.name()),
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

    private static WorkerRuntime runtime(
        Broker broker, WireFormat wire, TaskRegistry registry, WorkerProperties properties) {
      AtomicInteger slots = new AtomicInteger();
      TaskRules rules =
          new TaskRules(
              Isolation.THREAD,
              properties.softTimeLimit(),
              properties.timeLimit(),
              RetryPolicy.NONE,
              null);
      return new WorkerRuntime(
          broker,
          wire,
          registry,
          properties,
          slot -> new Thread(slot, "warren-slot-" + slots.incrementAndGet()),
          timer ->
              new IsolationRouter(
                  registry,
                  rules,
                  new ThreadExecutor(
                      registry, timer, TaskLogs.of(properties.captureLogs()), properties.stackAt()),
                  () -> {
                    throw new IllegalStateException("no task runs in a process");
                  }),
          WorkerTelemetry.NONE,
          WarrenTelemetry.NONE);
    }
  }
}
