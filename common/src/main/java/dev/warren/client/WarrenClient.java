package dev.warren.client;

import dev.warren.BoundedQueue;
import dev.warren.CallInterceptor;
import dev.warren.JoinableQueue;
import dev.warren.PayloadCodec;
import dev.warren.ProcessPoolSettings;
import dev.warren.QueueSettings;
import dev.warren.QueueStatus;
import dev.warren.TaskCall;
import dev.warren.Warren;
import dev.warren.WarrenException.ConfigurationException;
import dev.warren.WarrenException.PoolClosedException;
import dev.warren.WarrenSettings;
import dev.warren.WorkerPool;
import dev.warren.client.submit.PoolContext;
import dev.warren.client.submit.PoolProcesses;
import dev.warren.event.SentEvents;
import dev.warren.process.LocalWorkers;
import dev.warren.process.ProcessOrders;
import dev.warren.process.TaskPort;
import dev.warren.queue.ItemQueues;
import dev.warren.rabbit.connection.Topology;
import dev.warren.telemetry.WarrenTelemetry;
import dev.warren.wire.WireFormat;
import dev.warren.wire.codec.QueueJson;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.type.TypeReference;

/** What a Warren is made of, with a broker or without: handles, pools and queues. Thread-safe. */
public abstract class WarrenClient extends PoolContext implements Warren {

  final ItemQueues queues;
  private final OwnedPools owned = new OwnedPools();
  private volatile boolean closed;

  /** Written by Spring, before the application gets this client. */
  private volatile ProcessOrders application = new ProcessOrders(Map.of(), Map.of(), List.of());

  WarrenClient(
      WarrenSettings settings,
      WireFormat wire,
      WarrenTelemetry telemetry,
      @Nullable SentEvents events,
      ItemQueues queues) {
    super(settings, wire, telemetry, events);
    this.queues = queues;
    QueueJson.of(wire.mapper()).openWith(() -> this);
  }

  /** Returns a pool with its own processes, on a new queue. */
  abstract QueuePool ownPool(String queue, ProcessPoolSettings processes);

  /** Returns the size, the bound and the consumers of a queue. */
  abstract QueueStatus status(String queue);

  /** Returns whether all workers are on this machine. */
  boolean isOneMachine() {
    return true;
  }

  @Override
  public WorkerPool pool() {
    return pool(settings().defaultQueue());
  }

  @Override
  public WorkerPool pool(ProcessPoolSettings given) {
    requireOpen();
    ProcessPoolSettings processes = given.taskClasses().isEmpty() ? withDemoTasks(given) : given;
    if (Boolean.getBoolean(ProcessOrders.STARTING)) {
      throw new ConfigurationException(
          "a process of a pool creates a pool while it starts, which would never end; the classes in ProcessPoolSettings.running(...) must only have tasks, and no code that uses them",
          null);
    }
    QueuePool pool =
        ownPool(isOneMachine() ? Topology.newLocalPoolQueue() : Topology.newPoolQueue(), processes);
    TaskCall<?> initializer = processes.initializer();
    try {
      if (initializer != null) {
        pool.admit(initializer);
      }
    } catch (RuntimeException e) {
      pool.terminate();
      throw e;
    }
    if (closed) { // close() may not have seen the pool
      pool.terminate();
      throw closed();
    }
    return new ProcessPool(pool);
  }

  /** Sets what the processes of pools inherit from this client's application. */
  public final void belongTo(ProcessOrders settings) {
    application = settings;
  }

  final ProcessOrders application() {
    return application;
  }

  private static ProcessPoolSettings withDemoTasks(ProcessPoolSettings settings) {
    try {
      return settings.running(
          Class.forName(
              "dev.warren.demo.AllDemoTasks",
              false,
              Thread.currentThread().getContextClassLoader()));
    } catch (ClassNotFoundException absent) {
      return settings;
    }
  }

  /** Returns a pool whose processes are the children of a worker in this process. */
  final QueuePool localPool(
      LocalWorkers workers, TaskPort port, String queue, ProcessPoolSettings processes) {
    ProcessOrders orders =
        PoolProcesses.orders(
            this, queue, processes, application, Map.of("warren.embedded", "true"));
    QueuePool pool =
        new QueuePool(
            this,
            queue,
            port::replyQueue,
            (unfinished, listener) -> workers.prepare(queue, processes, orders, listener));
    owned.add(pool, () -> {});
    return pool;
  }

  @Override
  public Warren intercept(CallInterceptor interceptor) {
    interceptors().add(interceptor);
    return this;
  }

  @Override
  public Warren codec(PayloadCodec codec) {
    wire().payloads().add(codec);
    return this;
  }

  @Override
  public long unacceptedTasks() {
    return acceptances().unaccepted();
  }

  @Override
  public <T> BoundedQueue<T> queue(String name, int maxSize, Class<T> type) {
    return open(name, QueueSettings.bounded(maxSize), type, false);
  }

  @Override
  public <T> BoundedQueue<T> queue(String name, QueueSettings its, TypeReference<T> type) {
    return open(name, its, type.getType(), false);
  }

  @Override
  public <T> JoinableQueue<T> joinableQueue(String name, int maxSize, Class<T> type) {
    return (JoinableQueue<T>) this.<T>open(name, QueueSettings.bounded(maxSize), type, true);
  }

  @Override
  public <T> JoinableQueue<T> joinableQueue(String name, QueueSettings its, TypeReference<T> type) {
    return (JoinableQueue<T>) this.<T>open(name, its, type.getType(), true);
  }

  private <T> BoundedQueue<T> open(String name, QueueSettings its, Type type, boolean isJoinable) {
    requireOpen();
    BoundedQueue<T> queue = queues.open(name, its, wire().mapper().constructType(type), isJoinable);
    requireOpen();
    return queue;
  }

  /** Admits no more calls. Returns whether this is the first time. */
  final synchronized boolean markClosed() {
    boolean isFirst = !closed;
    closed = true;
    return isFirst;
  }

  /**
   * Fails all handles that are not ready, and ends the pools that have their own processes.
   *
   * @param fate what becomes of the tasks of those handles
   */
  final void endCalls(String fate) {
    timer().shutdownNow();
    feeders().endAll();
    pending()
        .failAll(
            id -> new PoolClosedException("closed before task " + id + " had a result; " + fate));
    acceptances().report();
    feeders().close();
    owned.endAll();
    callbacks().close();
    results().close();
  }

  @Override
  public void requireOpen() {
    if (closed) {
      throw closed();
    }
  }

  static PoolClosedException closed() {
    return new PoolClosedException("this Warren is closed");
  }

  final OwnedPools owned() {
    return owned;
  }
}
