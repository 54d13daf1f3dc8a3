package dev.warren.worker.local;

import dev.warren.ProcessPoolSettings;
import dev.warren.WarrenException;
import dev.warren.WarrenException.PoolBrokenException;
import dev.warren.process.LocalWorkers;
import dev.warren.process.OwnProcesses;
import dev.warren.process.ProcessOrders;
import dev.warren.process.WorkerProcessPool;
import dev.warren.rabbit.Broker;
import dev.warren.rabbit.connection.Threads;
import dev.warren.telemetry.WarrenTelemetry;
import dev.warren.worker.Isolation;
import dev.warren.worker.WorkerProperties;
import dev.warren.worker.WorkerProperties.ChildProperties;
import dev.warren.worker.execute.IsolationRouter;
import dev.warren.worker.execute.TaskExecutor;
import dev.warren.worker.execute.TaskRegistry;
import dev.warren.worker.process.ChildSettings;
import dev.warren.worker.process.PlainChild;
import dev.warren.worker.process.ProcessExecutor;
import dev.warren.worker.runtime.WorkerRuntime;
import dev.warren.worker.telemetry.WorkerTelemetry;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * The processes of a pool whose broker is in this process: the children of one worker in this JVM.
 * Thread-safe.
 *
 * <ul>
 *   <li>L1: The worker starts with the first task. It starts and stops on one thread, the
 *       supervisor's.
 *   <li>L2: After {@link #kill}, or once the pool is {@link #broken}, the worker does not start.
 *   <li>L3: After {@code stop} or {@code kill} the listener is called once, when the children have
 *       ended.
 * </ul>
 */
final class LocalPool implements OwnProcesses {

  private static final AtomicInteger POOLS = new AtomicInteger();

  private final LocalWorkers.Pool pool;
  private final WorkerProcessPool.Listener listener;
  private final WorkerProperties properties;
  private final TaskRegistry registry;
  private final ProcessOrders orders;
  private final ScheduledExecutorService supervisor = Threads.scheduler("warren-pool");
  private final AtomicBoolean isNeeded = new AtomicBoolean();
  private final AtomicBoolean isEnding = new AtomicBoolean();
  private final CountDownLatch gone = new CountDownLatch(1);
  private volatile @Nullable WarrenException broken; // written by the supervisor

  // supervisor only
  private @Nullable Broker broker;
  private @Nullable WorkerRuntime worker;

  LocalPool(LocalWorkers.Pool pool, WorkerProcessPool.Listener listener) {
    this.pool = pool;
    this.listener = listener;
    this.properties = properties(pool);
    this.registry =
        new TaskRegistry(pool.wire(), Map.of(), properties.celery().results())
            .retryingByDefault(properties.defaultRetries());
    PoolClasses classes = new PoolClasses(pool);
    classes.register(registry);
    this.orders = classes.orders(properties);
  }

  private static WorkerProperties properties(LocalWorkers.Pool pool) {
    ProcessPoolSettings settings = pool.settings();
    Map<String, String> ordered = pool.orders().properties();
    WorkerProperties defaults = WorkerProperties.defaults();
    return defaults
        .withName("pool-" + POOLS.incrementAndGet() + "." + defaults.name())
        .withQueue(pool.queue())
        .withConcurrency(settings.processes())
        .withIsolation(Isolation.PROCESS)
        .withUnknownTaskTtl(Duration.ZERO) // no other worker consumes this queue
        .withInitializer(ordered.get("warren.worker.initializer"))
        .withInitializerArgs(ordered.get("warren.worker.initializer-args"))
        .withChild(
            ChildProperties.defaults()
                .withMaxTasks(settings.maxTasksPerChild())
                .withJvmArgs(settings.jvmArgs())
                .withStartTimeout(settings.startTimeout()));
  }

  @Override
  public int maximum() {
    return properties.concurrency();
  }

  @Override
  public void need(int tasks) {
    if (!isNeeded.get() && isNeeded.compareAndSet(false, true)) {
      Threads.later(supervisor, 0, this::start);
    }
  }

  @Override
  public @Nullable WarrenException broken() {
    return broken;
  }

  /** Only cancelled tasks can still run, and nobody waits for them. */
  @Override
  public void stop() {
    kill();
  }

  @Override
  public void kill() {
    if (isEnding.compareAndSet(false, true)) {
      supervisor.execute(this::end);
    }
  }

  @Override
  public boolean awaitGone(long nanos) throws InterruptedException {
    return gone.await(nanos, TimeUnit.NANOSECONDS);
  }

  // --- on the supervisor's thread ----------------------------------------------------------------

  private void start() {
    if (isEnding.get()) {
      return;
    }
    try {
      Broker own =
          new Broker(
              Objects.requireNonNull(pool.broker().inProcess()),
              pool.broker().settings(),
              properties.name());
      broker = own;
      own.start();
      worker =
          new WorkerRuntime(
              own,
              pool.wire(),
              registry,
              properties,
              Threads.named("warren-pool-slot"),
              timer -> children(),
              WorkerTelemetry.NONE,
              WarrenTelemetry.NONE);
      worker.startAsDaemon();
    } catch (RuntimeException | Error e) { // else the handles would never end
      giveUp("its worker did not start: " + e);
    }
  }

  /** A pool runs every task in a process, also one that asks for a thread. */
  private TaskExecutor children() {
    ChildSettings settings =
        ChildSettings.of(
            properties,
            PlainChild.inheritedVariables(),
            pool.broker().settings().maxMessageBytes());
    ProcessExecutor children = new ProcessExecutor(registry, pool.wire(), settings, () -> orders);
    children.whenNoneStarts(why -> Threads.later(supervisor, 0, () -> giveUp(why)));
    return IsolationRouter.only(registry, Isolation.PROCESS, children);
  }

  private void giveUp(String why) {
    if (broken == null && gone.getCount() > 0) {
      WarrenException failure = new PoolBrokenException("the pool is broken: " + why);
      broken = failure;
      listener.onBroken(failure);
      stopWorker();
    }
  }

  private void end() {
    try {
      stopWorker();
      listener.onGone();
    } finally {
      gone.countDown();
      supervisor.shutdown();
    }
  }

  private void stopWorker() {
    if (worker != null) {
      worker.stopNow();
      worker = null;
    }
    if (broker != null) {
      broker.close();
    }
  }
}
