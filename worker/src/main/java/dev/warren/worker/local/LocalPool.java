package dev.warren.worker.local;

import dev.warren.ProcessPoolSettings;
import dev.warren.WarrenException;
import dev.warren.WarrenException.PoolBrokenException;
import dev.warren.concurrent.Threads;
import dev.warren.process.LocalWorkers;
import dev.warren.process.MethodFile;
import dev.warren.process.OwnProcesses;
import dev.warren.process.ProcessOrders;
import dev.warren.process.WorkerProcessPool;
import dev.warren.wire.TaskError;
import dev.warren.wire.TaskMessage;
import dev.warren.wire.TaskStatus;
import dev.warren.wire.WireFormat;
import dev.warren.worker.Isolation;
import dev.warren.worker.WorkerProperties;
import dev.warren.worker.execute.IsolationRouter;
import dev.warren.worker.execute.TaskRegistry;
import dev.warren.worker.process.ChildSettings;
import dev.warren.worker.process.NamedMethods;
import dev.warren.worker.process.PlainChild;
import dev.warren.worker.process.ProcessExecutor;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * The processes of a pool that needs no broker: the children of one worker in this JVM.
 * Thread-safe.
 *
 * <p>After {@code stop} or {@code kill} the listener is called once, when the children have ended.
 */
final class LocalPool implements OwnProcesses {
  private static final AtomicInteger POOLS = new AtomicInteger();

  private final MemoryHub source;
  private final WorkerProcessPool.Listener listener;
  private final ProcessExecutor executor;
  private final MemoryWorker worker;
  private final TaskRegistry registry;
  private final MethodFile methods;
  private final TaskQueue queue;
  private final AtomicBoolean isEnding = new AtomicBoolean();
  private final CountDownLatch gone = new CountDownLatch(1);
  private final AtomicReference<@Nullable WarrenException> broken = new AtomicReference<>();

  LocalPool(
      MemoryHub source,
      String queueName,
      ProcessPoolSettings settings,
      ProcessOrders given,
      WorkerProcessPool.Listener listener) {
    this.source = source;
    this.listener = listener;
    WorkerProperties properties = properties(queueName, settings, given.properties());
    WireFormat wire = source.client().wire();
    this.registry =
        new TaskRegistry(wire, Map.of(), properties.celery().results())
            .retryingByDefault(properties.defaultRetries());
    PoolClasses classes = new PoolClasses(settings.taskClasses(), source.client().isInSpring());
    classes.register(registry);
    this.methods =
        new MethodFile(
            Path.of(source.childSocket()).resolveSibling(""),
            settings.taskClasses(),
            target -> NamedMethods.register(target, registry, type -> type));
    ProcessOrders orders =
        methods
            .in(classes.orders(given, properties, wire.maxMessageBytes()))
            .withSystemProperty(LocalWorkers.PARENT, source.childSocket());
    ChildSettings children =
        ChildSettings.of(properties, PlainChild.inheritedVariables(), wire.maxMessageBytes());
    this.executor = new ProcessExecutor(registry, wire, children, () -> orders);
    executor.whenNoneStarts(this::giveUp);
    // A pool runs every task in a process, also one that asks for a thread.
    this.worker =
        new MemoryWorker(
            source,
            registry,
            properties,
            timer -> IsolationRouter.only(registry, Isolation.PROCESS, executor));
    this.queue = source.queues().declare(queueName);
    worker.start();
  }

  private static WorkerProperties properties(
      String queue, ProcessPoolSettings settings, Map<String, String> ordered) {
    return WorkerProperties.defaults()
        .withName("pool-" + POOLS.incrementAndGet())
        .withQueue(queue)
        .withConcurrency(settings.processes())
        .withIsolation(Isolation.PROCESS)
        .withUnknownTaskTtl(Duration.ZERO) // no other worker consumes this queue
        .withInitializer(ordered.get("warren.worker.initializer"))
        .withInitializerArgs(ordered.get("warren.worker.initializer-args"))
        .withChild(
            WorkerProperties.ChildProperties.defaults()
                .withMaxTasks(settings.maxTasksPerChild())
                .withJvmArgs(settings.jvmArgs())
                .withStartTimeout(settings.startTimeout()));
  }

  /** A slot starts its child when it has a task. */
  @Override
  public void need(int tasks) {}

  @Override
  public MethodFile methods() {
    return methods;
  }

  @Override
  public @Nullable WarrenException broken() {
    return broken.get();
  }

  /**
   * Lets the tasks finish that others have sent to the pool's queue, such as its own children, and
   * the maps that those have begun.
   */
  @Override
  public void stop() {
    end(() -> source.queues().awaitIdle(queue, executor::hasOpenMaps));
  }

  @Override
  public void kill() {
    source.queues().abandon(queue);
    end(() -> {});
  }

  @Override
  public boolean awaitGone(long nanos) throws InterruptedException {
    return gone.await(nanos, TimeUnit.NANOSECONDS);
  }

  private void giveUp(String why) {
    WarrenException failure = new PoolBrokenException("the pool is broken: " + why);
    if (broken.compareAndSet(null, failure)) {
      listener.onBroken(failure);
      kill();
    }
  }

  private void end(Runnable before) {
    if (isEnding.compareAndSet(false, true)) {
      Threads.named("warren-pool")
          .newThread(() -> {
            try {
              before.run();
              worker.stop(Duration.ZERO);
              source.queues().delete(queue).forEach(this::drop);
              methods.delete();
              listener.onGone();
            } finally {
              gone.countDown();
            }
          })
          .start();
    }
  }

  /** Tells a caller other than the pool itself that its task will not run. */
  private void drop(TaskQueue.Entry entry) {
    TaskMessage task = entry.task();
    TaskError why = new TaskError(TaskError.REVOKED, "its pool was terminated", null);
    source
        .replies()
        .end(queue.name, task, LocalReplies.failure(task.id(), TaskStatus.REVOKED, why));
  }
}
