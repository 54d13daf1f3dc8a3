package dev.warren.process;

import dev.warren.ProcessPoolSettings;
import dev.warren.WarrenException;
import dev.warren.WarrenException.ConfigurationException;
import dev.warren.WarrenException.PoolBrokenException;
import dev.warren.concurrent.Threads;
import dev.warren.time.Backoff;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The worker processes of one pool. They are started when there is work, replaced when they end,
 * and stopped with the pool. Thread-safe; only {@link #awaitGone} blocks.
 *
 * <ul>
 *   <li>W1: Processes are started, and their ends handled, on one thread, the supervisor's.
 *   <li>W2: There are never more than {@link #maximum} processes, and none is started without work.
 *   <li>W3: After {@link #stop}, {@link #kill}, or once the pool is {@link #broken}, no process is
 *       started.
 *   <li>W4: After {@code stop} or {@code kill} the listener is called once, when the last process
 *       has ended.
 * </ul>
 */
public final class WorkerProcessPool implements OwnProcesses {

  /** Receives the events of the pool. Called on the supervisor's thread. */
  public interface Listener {

    /** No process can be started: the unfinished tasks will never run. */
    void onBroken(WarrenException why);

    /** No process is left, and none will be started. */
    void onGone();
  }

  private static final Logger log = LoggerFactory.getLogger(WorkerProcessPool.class);

  private static final String MAIN = "dev.warren.worker.pool.PoolWorker";

  private static final Duration FIRST_PAUSE = Duration.ofMillis(200);
  private static final Duration LONGEST_PAUSE = Duration.ofSeconds(5);

  /** A worker that failed within this time failed because of how it started. */
  private static final Duration SHORT_LIFE = Duration.ofSeconds(10);

  private static final Duration STOP_TIMEOUT = Duration.ofSeconds(10);

  private final ProcessPoolSettings settings;
  private final ProcessOrders orders;
  private final IntSupplier unfinished;
  private final Listener listener;
  private final JvmCommand command;
  private final MethodFile methods;
  private final ScheduledExecutorService supervisor = Threads.scheduler("warren-pool");
  private final Backoff backoff = new Backoff(FIRST_PAUSE, LONGEST_PAUSE);
  private final CompletableFuture<Void> gone = new CompletableFuture<>();
  private final AtomicBoolean asked = new AtomicBoolean();
  private volatile boolean ending;
  private volatile @Nullable WarrenException broken; // written by the supervisor
  private volatile int running; // written by the supervisor

  // supervisor only
  private final Set<WorkerProcess> processes = new HashSet<>();
  private int failures;
  private long countedAt; // when the last of the failures was counted
  private int shortLives;
  private boolean pausing;

  /**
   * Prepares a pool without a process.
   *
   * @param unfinished returns the number of unfinished tasks
   * @throws WarrenException.ConfigurationException if processes cannot be started here
   */
  public WorkerProcessPool(
      ProcessPoolSettings settings,
      ProcessOrders orders,
      IntSupplier unfinished,
      Listener listener) {
    this.settings = settings;
    this.methods =
        new MethodFile(
                Path.of(System.getProperty("java.io.tmpdir")), settings.taskClasses(), _ -> {})
            .deletedOnExit();
    this.orders = methods.in(orders);
    this.unfinished = unfinished;
    this.listener = listener;
    this.command = command(settings);
  }

  private static JvmCommand command(ProcessPoolSettings settings) {
    try {
      Class.forName(MAIN, false, WorkerProcessPool.class.getClassLoader());
    } catch (ClassNotFoundException e) {
      throw new ConfigurationException(
          "a pool with worker processes of its own needs the worker on its class path: add the"
              + " dependency dev.warren:warren-worker, or use Warren.pool(String) with workers that"
              + " run elsewhere",
          e);
    }
    return JvmCommand.of(MAIN, settings.jvmArgs());
  }

  @Override
  public void need(int tasks) {
    if (!ending
        && broken == null
        && running < Math.min(tasks, settings.processes())
        && asked.compareAndSet(false, true)) {
      onSupervisor(this::startMissing);
    }
  }

  @Override
  public MethodFile methods() {
    return methods;
  }

  @Override
  public @Nullable WarrenException broken() {
    return broken;
  }

  /**
   * Asks the processes to end after their last task, and kills them after {@link #STOP_TIMEOUT}.
   */
  @Override
  public void stop() {
    end(WorkerProcess::terminate);
  }

  @Override
  public void kill() {
    end(WorkerProcess::kill);
  }

  /**
   * Waits until no process is left.
   *
   * @return false if a process is left after the timeout
   */
  @Override
  public boolean awaitGone(long nanos) throws InterruptedException {
    try {
      gone.get(nanos, TimeUnit.NANOSECONDS);
      return true;
    } catch (TimeoutException e) {
      return false;
    } catch (ExecutionException e) {
      throw new IllegalStateException(e);
    }
  }

  private void end(Consumer<WorkerProcess> how) {
    ending = true;
    onSupervisor(() -> {
      if (processes.isEmpty()) {
        goneIfEmpty(); // after an earlier end, nothing can be scheduled any more
        return;
      }
      processes.forEach(how);
      supervisor.schedule(
          () -> processes.forEach(WorkerProcess::kill),
          STOP_TIMEOUT.toMillis(),
          TimeUnit.MILLISECONDS);
    });
  }

  private void onSupervisor(Runnable action) {
    Threads.later(supervisor, 0, action);
  }

  // --- on the supervisor's thread --------------------------------------------------------------

  private void startMissing() {
    asked.set(false);
    int wanted = Math.min(unfinished.getAsInt(), settings.processes());
    while (!ending && broken == null && !pausing && processes.size() < wanted) {
      start();
    }
  }

  private void start() {
    long startedAt = System.nanoTime();
    WorkerProcess process;
    try {
      process = WorkerProcess.start(command, orders);
    } catch (IOException e) {
      startFailed("it could not be started: " + e.getMessage(), startedAt);
      return;
    }
    processes.add(process);
    running = processes.size();
    process.ready().thenRun(() -> onSupervisor(() -> failures = 0));
    process.end().thenAccept(code -> onSupervisor(() -> ended(process, code, startedAt)));
    supervisor.schedule(
        () -> killIfNotReady(process), settings.startTimeout().toMillis(), TimeUnit.MILLISECONDS);
  }

  private void killIfNotReady(WorkerProcess process) {
    if (!process.isReady()) {
      process.killAsLate();
    }
  }

  private void ended(WorkerProcess process, int code, long startedAt) {
    processes.remove(process);
    running = processes.size();
    if (ending) {
      goneIfEmpty();
      return;
    }
    if (!process.isReady()) {
      String how =
          process.isLate()
              ? "was not ready within " + settings.startTimeout().toSeconds() + " s"
              : "ended with exit code " + code + " before it was ready";
      startFailed(
          "%s %s. Its last output:%n%s".formatted(process, how, process.lastOutput()), startedAt);
    } else if (code != 0) {
      log.warn("{} ended with exit code {}", process, code);
      boolean isShort = System.nanoTime() - startedAt < SHORT_LIFE.toNanos();
      shortLives = isShort ? shortLives + 1 : 0;
      if (shortLives > 1) {
        pause(shortLives - 1);
      }
    }
    startMissing();
  }

  /**
   * Counts a failed start. Processes that were started together fail for the same reason, and count
   * as one.
   *
   * @param startedAt when this process was started
   */
  private void startFailed(String why, long startedAt) {
    if (failures == 0 || startedAt - countedAt > 0) {
      failures++;
      countedAt = System.nanoTime();
    }
    if (failures < MOST_FAILED_STARTS) {
      log.warn("Failed to start a worker process: {}", why);
      pause(failures);
    } else if (broken == null) {
      WarrenException failure =
          new PoolBrokenException(
              "the pool is broken: %d worker processes in a row did not start; of the last one: %s"
                  .formatted(failures, why));
      broken = failure;
      processes.forEach(WorkerProcess::kill);
      listener.onBroken(failure);
    }
  }

  private void pause(int times) {
    pausing = true;
    supervisor.schedule(
        () -> {
          pausing = false;
          startMissing();
        },
        backoff.after(times).toMillis(),
        TimeUnit.MILLISECONDS);
  }

  private void goneIfEmpty() {
    if (processes.isEmpty() && !gone.isDone()) {
      supervisor.shutdown();
      methods.delete();
      try {
        listener.onGone();
      } finally {
        gone.complete(null);
      }
    }
  }
}
