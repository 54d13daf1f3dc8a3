package dev.warren.worker.plain;

import dev.warren.ContextCarrier;
import dev.warren.PayloadCodec;
import dev.warren.ReferencedMethod;
import dev.warren.Warren;
import dev.warren.WarrenException.AccessRefusedException;
import dev.warren.WarrenException.ConfigurationException;
import dev.warren.WarrenSettings;
import dev.warren.client.LocalWarren;
import dev.warren.concurrent.Threads;
import dev.warren.logging.DefaultLogging;
import dev.warren.process.LocalWorkers;
import dev.warren.process.ProcessOrders;
import dev.warren.process.StaticFields;
import dev.warren.rabbit.Broker;
import dev.warren.rabbit.connection.BrokerUris;
import dev.warren.telemetry.WarrenTelemetry;
import dev.warren.wire.WireFormat;
import dev.warren.wire.codec.QueueJson;
import dev.warren.worker.Isolation;
import dev.warren.worker.Rehearsal;
import dev.warren.worker.Schedule;
import dev.warren.worker.Task;
import dev.warren.worker.TaskInterceptor;
import dev.warren.worker.WorkerProperties;
import dev.warren.worker.declare.DeclaredTask;
import dev.warren.worker.declare.Initializer;
import dev.warren.worker.declare.PlainTasks;
import dev.warren.worker.execute.IsolationRouter;
import dev.warren.worker.execute.TaskExecutor;
import dev.warren.worker.execute.TaskRegistry;
import dev.warren.worker.execute.TaskRules;
import dev.warren.worker.execute.ThreadExecutor;
import dev.warren.worker.local.MemoryHub;
import dev.warren.worker.local.MemoryWorker;
import dev.warren.worker.log.TaskLogs;
import dev.warren.worker.process.ChildSettings;
import dev.warren.worker.process.PlainChild;
import dev.warren.worker.process.ProcessExecutor;
import dev.warren.worker.runtime.WorkerRuntime;
import dev.warren.worker.telemetry.WorkerTelemetry;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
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

  static {
    DefaultLogging.installIfAbsent();
  }

  private final BooleanSupplier isReady;
  private final Runnable stop;
  private boolean isClosed; // guarded by this
  final CompletableFuture<Void> closed = new CompletableFuture<>();

  private Worker(BooleanSupplier isReady, Runnable stop) {
    this.isReady = isReady;
    this.stop = stop;
  }

  /**
   * Begins a worker for a broker, whose URI is as for {@link dev.warren.Warren#connect(String)}.
   */
  public static Builder builder(String uri) {
    return new Builder(uri, null);
  }

  /**
   * Begins a worker for a {@link Warren#local(Object...) local} Warren, with that Warren's settings
   * and codecs. The worker ends with the Warren, and does not keep the JVM alive.
   *
   * @throws IllegalArgumentException if the Warren is connected to RabbitMQ
   */
  public static Builder builder(Warren local) {
    if (!(local instanceof LocalWarren owner)) {
      throw new IllegalArgumentException(
          "this Warren is not from Warren.local; for a worker on RabbitMQ, use Worker.builder(uri)");
    }
    return new Builder("", owner).settings(owner.settings());
  }

  /** Whether the worker takes tasks now. */
  public boolean isReady() {
    return isReady.getAsBoolean();
  }

  /** Takes no more tasks, lets running ones finish within the drain timeout, and disconnects. */
  @Override
  public synchronized void close() {
    if (!isClosed) {
      isClosed = true;
      try {
        stop.run();
      } finally {
        closed.complete(null);
      }
    }
  }

  /** Collects what a worker needs. Not thread-safe. */
  public static final class Builder {

    private final String uri;
    private final @Nullable LocalWarren owner;
    private final List<Object> objects = new ArrayList<>();
    private final List<String> queues = new ArrayList<>();
    private final List<TaskInterceptor> interceptors = new ArrayList<>();
    private final List<ContextCarrier> carriers = new ArrayList<>();
    private final List<PayloadCodec> codecs = new ArrayList<>();
    private WarrenSettings settings = WarrenSettings.defaults();
    private WorkerProperties properties = WorkerProperties.defaults();
    private @Nullable String application;
    private @Nullable String version;
    private Consumer<TaskRegistry> preparation = registry -> {};

    private Builder(String uri, @Nullable LocalWarren owner) {
      this.uri = uri;
      this.owner = owner;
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

    /** Sets what completes the registry of a pool's process. */
    Builder prepare(Consumer<TaskRegistry> step) {
      preparation = step;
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
      if (owner != null) {
        throw new ConfigurationException("Warren.local() has no stored tasks to rehearse", null);
      }
      return onRabbit(
          assemble(),
          (runtime, worker) -> {
            try (worker) {
              return runtime.rehearse();
            }
          });
    }

    /**
     * Starts the worker. If the broker is unavailable, the worker waits for it in the background.
     *
     * @throws ConfigurationException if a task or a setting is wrong, or needs Spring
     * @throws AccessRefusedException if the broker refuses the user
     */
    public Worker start() {
      Parts parts = assemble();
      new Initializer(
              parts.registry, () -> {}, parts.own.initializer(), parts.own.initializerArgs())
          .run();
      if (owner != null) {
        return inMemory(parts, (MemoryHub) owner.workers());
      }
      return onRabbit(
          parts,
          (runtime, worker) -> {
            runtime.start();
            var _ =
                runtime.spent().thenRunAsync(worker::close, Threads.perJob("warren-worker-close"));
            return worker;
          });
    }

    /** What a worker runs, whatever its source. */
    private record Parts(TaskRegistry registry, WorkerProperties own, PlainChild child) {}

    private Parts assemble() {
      WireFormat wire =
          owner == null
              ? new WireFormat(settings.maxMessageBytes())
              : codecs.isEmpty() ? owner.wire() : owner.wire().withoutCodecs();
      codecs.forEach(wire.payloads()::add);
      TaskRegistry registry =
          new TaskRegistry(wire, properties.celery().exceptions(), properties.celery().results())
              .retryingByDefault(properties.defaultRetries());
      List<DeclaredTask> tasks =
          objects.stream()
              .flatMap(object -> PlainTasks.register(object, registry).stream())
              .toList();
      preparation.accept(registry);
      if (!registry.expectsTasks()) {
        throw new ConfigurationException("this worker knows no task: register an object", null);
      }
      requireNoSpring(tasks);
      PlainChild child = child();
      registry.build().of(application, version);
      registry.intercept(carriers, interceptors);
      return new Parts(registry, withQueues(tasks), child);
    }

    private Worker inMemory(Parts parts, MemoryHub source) {
      MemoryWorker worker =
          new MemoryWorker(
              source, parts.registry, parts.own, timer -> executor(parts, timer, source));
      worker.start();
      return new Worker(worker::isReady, () -> worker.stop(parts.own.drainTimeout()));
    }

    private <T> T onRabbit(Parts parts, BiFunction<WorkerRuntime, Worker, T> use) {
      BrokerUris uris = BrokerUris.parse(uri);
      Broker broker = new Broker(uris.factory(), uris.addresses(), settings, NAME);
      WorkerRuntime runtime;
      try {
        if (broker.start() instanceof AccessRefusedException refused) {
          throw refused;
        }
        runtime = runtime(broker, parts);
      } catch (RuntimeException e) {
        broker.close();
        throw e;
      }
      // Only a task that uses a queue from its arguments needs a client.
      Map<String, Warren> client = new ConcurrentHashMap<>();
      QueueJson.of(parts.registry.wire().mapper())
          .openWith(() -> client.computeIfAbsent(uri, _ -> Warren.connect(uri, settings)));
      Worker worker =
          new Worker(
              () -> runtime.health().reasonNotReady() == null,
              () -> {
                runtime.stop();
                client.values().forEach(Warren::close);
                broker.close();
              });
      try {
        return use.apply(runtime, worker);
      } catch (RuntimeException e) {
        worker.close();
        throw e;
      }
    }

    private void requireNoSpring(List<DeclaredTask> tasks) {
      if (properties.readyFile() != null) {
        throw new ConfigurationException(
            "a ready file needs a worker with Spring; remove that setting", null);
      }
      for (DeclaredTask task : tasks) {
        if (task.isOnce()
            || (properties.declareSchedules()
                && task.method().getAnnotationsByType(Schedule.class).length > 0)) {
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
          ? new PlainChild(tasks, List.of(), List.of(), List.of(), Map.of())
          : new PlainChild(
              tasks,
              classes(carriers),
              classes(interceptors),
              classes(codecs),
              staticFields(tasks));
    }

    /** Reads what the program has set before it starts this worker. */
    private static Map<String, String> staticFields(List<Class<?>> tasks) {
      Map<String, String> digests = new HashMap<>();
      for (Class<?> type : tasks) {
        ReferencedMethod.tasksOf(type)
            .forEach((name, target) -> digests.put(name, new StaticFields(target).digest()));
      }
      digests.values().removeIf(String::isEmpty);
      return digests;
    }

    private boolean runsInChild(DeclaredTask task) {
      Task rules = task.annotation();
      Isolation own = rules == null ? Isolation.DEFAULT : rules.isolation();
      return (own == Isolation.DEFAULT ? properties.isolation() : own) == Isolation.PROCESS;
    }

    private static List<Class<?>> classes(List<?> objects) {
      return objects.stream().<Class<?>>map(Object::getClass).toList();
    }

    private WorkerRuntime runtime(Broker broker, Parts parts) {
      return new WorkerRuntime(
          broker,
          parts.registry.wire(),
          parts.registry,
          parts.own,
          timer -> executor(parts, timer, null),
          WorkerTelemetry.NONE,
          WarrenTelemetry.NONE);
    }

    /**
     * @param source serves the calls of children; null on RabbitMQ
     */
    private static TaskExecutor executor(
        Parts parts, ScheduledExecutorService timer, @Nullable MemoryHub source) {
      TaskRegistry registry = parts.registry;
      WorkerProperties own = parts.own;
      int maxBytes = registry.wire().maxMessageBytes();
      Supplier<ProcessOrders> orders =
          () -> {
            ProcessOrders plain = parts.child.orders(own, maxBytes, Map.of());
            return source == null
                ? plain
                : plain.withSystemProperty(LocalWorkers.PARENT, source.childSocket());
          };
      ChildSettings children = ChildSettings.of(own, PlainChild.inheritedVariables(), maxBytes);
      return new IsolationRouter(
          registry,
          TaskRules.of(own),
          new ThreadExecutor(registry, timer, TaskLogs.of(own.captureLogs()), own.stackAt()),
          () ->
              new ProcessExecutor(registry, registry.wire(), children, orders)
                  .alone(source != null));
    }
  }
}
