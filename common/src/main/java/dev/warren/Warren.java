package dev.warren;

import dev.warren.client.LocalWarren;
import dev.warren.client.RabbitWarren;
import dev.warren.logging.DefaultLogging;
import dev.warren.telemetry.WarrenTelemetry;
import java.util.List;
import tools.jackson.core.type.TypeReference;

/**
 * A connection to the broker that creates pools and queues. Thread-safe: one instance per
 * application is enough. Each instance keeps two broker connections, one to publish and one to
 * consume, and reopens a lost connection.
 *
 * <pre>{@code
 * try (Warren warren = Warren.connect("amqp://user:secret@localhost:5672")) {
 *   int words = warren.pool().apply(WORD_COUNT, "the quick brown fox");
 * }
 * }</pre>
 */
public interface Warren extends AutoCloseable {

  /**
   * Connects with default settings.
   *
   * <p>The URI has the form {@code amqp://user:password@host:port/vhost}. {@code amqps://} selects
   * TLS, and verifies the broker's certificate and host name against the JVM's trust store.
   * Percent-encode the user, password and virtual host.
   *
   * <p>For a cluster, separate the addresses with commas: {@code
   * amqp://user:password@one:5672,two:5672,three:5672}. Warren tries them in random order, on the
   * first connection and on every reconnection.
   *
   * @param uri the broker's URI
   * @throws IllegalArgumentException if an address is invalid; the message names the address
   * @throws WarrenException.BrokerUnavailableException if the broker cannot be reached
   * @throws WarrenException.AccessRefusedException if the broker refuses the user, password or
   *     virtual host
   */
  static Warren connect(String uri) {
    return connect(uri, WarrenSettings.defaults());
  }

  /** Like {@link #connect(String)}, with settings. */
  static Warren connect(String uri, WarrenSettings settings) {
    return connect(uri, settings, WarrenTelemetry.NONE);
  }

  /**
   * Like {@link #connect(String, WarrenSettings)}, and records the sent tasks.
   *
   * @param telemetry for traces: {@code ObservationTelemetry.of(registry, tracer, propagator)},
   *     which needs Micrometer
   */
  static Warren connect(String uri, WarrenSettings settings, WarrenTelemetry telemetry) {
    DefaultLogging.installIfAbsent();
    return RabbitWarren.connect(uri, settings, telemetry);
  }

  /**
   * Returns a Warren that needs no RabbitMQ: its tasks and items are in the memory of this JVM, and
   * end with it. Only its own child processes can reach it. It has no stored tasks, and does not
   * keep the JVM alive.
   *
   * <pre>{@code
   * try (Warren warren = Warren.local(new MailTasks())) {
   *   warren.pool().apply(SEND, "ada@example.com");          // in a thread
   *   warren.pool(4, ImageTasks.class).map(SHRINK, files);   // in four child processes
   * }
   * }</pre>
   *
   * <p>Tasks need the dependency {@code warren-worker}. For a worker with other settings, use
   * {@code Worker.builder(warren)}. {@link #close} first runs all accepted tasks that have a
   * worker.
   *
   * @param tasks objects with tasks for {@link #pool()}. They run in as many threads as there are
   *     processors
   * @throws WarrenException.ConfigurationException if an object has no task or a wrong one, or the
   *     worker is not on the class path
   */
  static Warren local(Object... tasks) {
    return local(WarrenSettings.defaults(), tasks);
  }

  /** Like {@link #local(Object...)}, with settings. */
  static Warren local(WarrenSettings settings, Object... tasks) {
    DefaultLogging.installIfAbsent();
    return LocalWarren.start(settings, List.of(tasks));
  }

  /** Returns a pool for the default queue. Like {@link #pool(String)}. */
  WorkerPool pool();

  /**
   * Returns a pool for a named queue. Declares the queue if it does not exist.
   *
   * @throws WarrenException.TopologyMismatchException if the queue exists with other arguments than
   *     the configured ones
   */
  WorkerPool pool(String queue);

  /** Adds an interceptor for all later calls, behind those that were added before. Returns this. */
  Warren intercept(CallInterceptor interceptor);

  /**
   * Adds a codec for the arguments and results of all later calls, behind those that were added
   * before. Returns this.
   *
   * @throws WarrenException.ConfigurationException if another codec has its name
   */
  Warren codec(PayloadCodec codec);

  /** Returns the tasks that an engine stores. Never blocks, and needs no running engine. */
  StoredTasks stored();

  /**
   * Opens a queue of items for this process. Declares the queue if it does not exist.
   *
   * @param name the queue's name; must not be the name of a task queue
   * @param maxSize how many items may wait in the queue; zero or less means unbounded
   * @param type the items' type, to which Jackson binds them
   * @throws WarrenException.TopologyMismatchException if the queue exists with another bound or
   *     type, or is a task queue
   * @throws WarrenException.BrokerUnavailableException if the broker is unavailable; this method
   *     does not wait for it
   */
  <T> BoundedQueue<T> queue(String name, int maxSize, Class<T> type);

  /** Like {@link #queue(String, int, Class)}, for items of a generic type. */
  default <T> BoundedQueue<T> queue(String name, int maxSize, TypeReference<T> type) {
    return queue(name, QueueSettings.bounded(maxSize), type);
  }

  /**
   * Like {@link #queue(String, int, Class)}, with queue settings. A quorum queue survives the loss
   * of a node, but its bound is approximate.
   *
   * <p>{@link QueueSettings#AS_IT_IS} accepts an existing queue with any arguments. The broker
   * still enforces that queue's bound, but Warren does not know it: {@link BoundedQueue#isFull}
   * returns false.
   */
  <T> BoundedQueue<T> queue(String name, QueueSettings settings, TypeReference<T> type);

  /** Like {@link #queue(String, int, Class)}, for a joinable queue. */
  <T> JoinableQueue<T> joinableQueue(String name, int maxSize, Class<T> type);

  /** Like {@link #queue(String, int, TypeReference)}, for a joinable queue. */
  default <T> JoinableQueue<T> joinableQueue(String name, int maxSize, TypeReference<T> type) {
    return joinableQueue(name, QueueSettings.bounded(maxSize), type);
  }

  /** Like {@link #queue(String, QueueSettings, TypeReference)}, for a joinable queue. */
  <T> JoinableQueue<T> joinableQueue(String name, QueueSettings settings, TypeReference<T> type);

  /**
   * Returns a pool with its own worker processes, like Python's {@code Pool(4)}. They run the
   * methods that calls {@link MethodRef refer to}: {@code warren.pool(4).map(this::square, items)}.
   *
   * @param processes the maximum number of processes
   * @throws IllegalArgumentException if {@code processes} is less than 1
   * @throws WarrenException.ConfigurationException for the same reasons as {@link
   *     #pool(ProcessPoolSettings)}
   */
  default WorkerPool pool(int processes) {
    return pool(ProcessPoolSettings.of(processes));
  }

  /**
   * Like {@link #pool(int)}, for processes that also know the tasks of these classes by name.
   *
   * @param processes the maximum number of processes
   * @param taskClasses see {@link ProcessPoolSettings#taskClasses}
   * @throws IllegalArgumentException if {@code processes} is less than 1
   * @throws WarrenException.ConfigurationException for the same reasons as {@link
   *     #pool(ProcessPoolSettings)}
   */
  default WorkerPool pool(int processes, Class<?>... taskClasses) {
    return pool(ProcessPoolSettings.of(processes).running(taskClasses));
  }

  /**
   * Like {@link #pool(int, Class...)}, with one process for each processor: Python's {@code
   * Pool()}.
   */
  default WorkerPool processPool(Class<?>... taskClasses) {
    return pool(ProcessPoolSettings.defaults().running(taskClasses));
  }

  /**
   * Returns a pool with its own worker processes: JVMs on this machine that use this JVM's class
   * path.
   *
   * <p>The pool starts processes when there is work, up to the maximum, and reuses them. A process
   * that dies is replaced. The processes take tasks from a queue that belongs to the pool.
   *
   * <p>The processes and the queue are removed after {@link WorkerPool#close} and {@link
   * WorkerPool#join}, after {@link WorkerPool#terminate}, and when this {@code Warren} is closed.
   * They are also removed when this JVM ends, even if it crashes.
   *
   * <p>If the garbage collector finds a pool that is still open, Warren closes it, and its tasks
   * finish. If three processes in a row fail to start, the pool is broken: its handles fail with
   * {@link WarrenException.PoolBrokenException}.
   *
   * <p>A process knows the tasks of {@link ProcessPoolSettings#taskClasses} and the methods that
   * this pool's calls refer to. It loads no other part of this application. The logger {@code
   * dev.warren.pool.output} logs the output of the processes.
   *
   * <p>Without RabbitMQ, the processes are the children of a worker in this JVM. A task's time
   * limit then kills its process, and the logger is {@code dev.warren.worker.child.output}.
   *
   * @throws WarrenException.ConfigurationException if no process can be started here: the worker
   *     ({@code warren-worker}) is not on the class path, or there is no {@code java}
   */
  WorkerPool pool(ProcessPoolSettings settings);

  /**
   * Returns how many tasks have failed without the broker's acceptance, for instance because their
   * queue was full or the broker away. Their handles have the reasons, and the log has a warning a
   * minute. Tasks that their caller has cancelled do not count.
   */
  default long unacceptedTasks() {
    return 0;
  }

  /**
   * Closes both broker connections and this process's open queues, and terminates the pools with
   * their own processes. First waits for the broker to confirm the submitted tasks, until it has
   * confirmed none for {@link WarrenSettings#confirmTimeout()}. Handles that are not ready fail
   * with {@link WarrenException.PoolClosedException}; their tasks may still run. Closing twice has
   * no effect.
   *
   * <p>A {@link #local} Warren first runs all that it and its pools have accepted, except in queues
   * without a worker. An interrupt ends that wait, and drops the rest.
   */
  @Override
  void close();
}
