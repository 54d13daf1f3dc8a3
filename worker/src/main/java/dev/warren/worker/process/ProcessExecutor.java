package dev.warren.worker.process;

import dev.warren.WarrenException.EncodingException;
import dev.warren.concurrent.TaskWaits;
import dev.warren.concurrent.Threads;
import dev.warren.process.OwnProcesses;
import dev.warren.process.ProcessOrders;
import dev.warren.time.Deadline;
import dev.warren.wire.ChunkMessage;
import dev.warren.wire.LogLine;
import dev.warren.wire.TaskMessage;
import dev.warren.wire.WireFormat;
import dev.warren.worker.chunk.ChunkRun;
import dev.warren.worker.execute.TaskExecutor;
import dev.warren.worker.execute.TaskRegistry;
import dev.warren.worker.execute.ThreadStack;
import dev.warren.worker.outcome.Outcome;
import dev.warren.worker.process.Frame.Type;
import dev.warren.worker.step.StepLine;
import dev.warren.worker.step.StepRun;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs each task in a child process, and waits for it in the calling thread, which is a slot's.
 * Thread-safe.
 *
 * <p>At its soft time limit, the task is interrupted in its child. The child is killed at the hard
 * time limit, when the task is revoked, and when the worker stops waiting for the task. A new child
 * then takes its place, so the slot is free again whatever the task does.
 */
public final class ProcessExecutor implements TaskExecutor {

  private static final Logger log = LoggerFactory.getLogger(ProcessExecutor.class);

  private static final Duration REAP = Duration.ofSeconds(5);
  private static final Duration COMMIT_POLL = Duration.ofMillis(10);

  /** The delay before the archive is made, so that it does not slow down the worker's start. */
  private static final Duration ARCHIVE_AFTER = Duration.ofSeconds(10);

  private final TaskRegistry registry;
  private final TaskFrames frames;
  private final ScheduledExecutorService timer = Threads.scheduler("warren-children");
  private final ScheduledExecutorService limits = Threads.scheduler("warren-child-limits");
  private final boolean exposesOutput;
  private final ChildLauncher launcher;
  private final ChildPool pool;
  private final Map<Thread, Run> runs = new ConcurrentHashMap<>(); // by the slot's thread
  private volatile Consumer<String> whenNoneStarts = why -> {};
  private volatile boolean isAlone;

  /**
   * Starts nothing yet.
   *
   * @param registry the known tasks; a child has the same
   * @param orders the application that a child runs; asked for when the first child starts
   * @throws dev.warren.WarrenException.ConfigurationException if no child can be started here
   */
  public ProcessExecutor(
      TaskRegistry registry,
      WireFormat wire,
      ChildSettings settings,
      Supplier<ProcessOrders> orders) {
    this.registry = registry;
    this.frames = new TaskFrames(wire);
    this.exposesOutput = settings.child().exposeOutput();
    this.launcher = new ChildLauncher(settings, orders, null);
    this.pool = new ChildPool(settings, launcher::launch, timer);
    limits.schedule(
        () -> Threads.named("warren-child-archive").newThread(launcher::makeArchive).start(),
        ARCHIVE_AFTER.toMillis(),
        TimeUnit.MILLISECONDS);
  }

  /** Sets who hears why a task got no child, once too many starts have failed in a row. */
  public void whenNoneStarts(Consumer<String> listener) {
    whenNoneStarts = listener;
  }

  /**
   * Sets whether no other worker can take a task. While children do not start, their tasks then
   * fail, and the worker stays ready for all others.
   */
  public ProcessExecutor alone(boolean noOtherWorker) {
    isAlone = noOtherWorker;
    return this;
  }

  @Override
  public void stopping() {
    pool.stopping();
  }

  @Override
  public boolean isReady() {
    return isAlone || pool.isReady();
  }

  @Override
  public void resize(int slots) {
    pool.resize(slots);
  }

  @Override
  public List<Long> processes() {
    return pool.pids();
  }

  /** Returns whether a child has begun a map that has not ended. */
  public boolean hasOpenMaps() {
    return pool.hasOpenMaps();
  }

  /** Empty if the slot's task is in no child. */
  @Override
  public CompletableFuture<List<ThreadStack>> stacks(Thread slot) {
    Run run = runs.get(slot);
    if (run == null) {
      return CompletableFuture.completedFuture(List.of());
    }
    return run.ask(Frame.of(Type.DUMP), Type.STACKS).thenApply(StackFrames::stacks);
  }

  /** Empty if the slot's task is in no child. */
  @Override
  public CompletableFuture<List<LogLine>> log(Thread slot, String id) {
    Run run = runs.get(slot);
    return run == null
        ? CompletableFuture.completedFuture(List.of())
        : run.ask(TaskFrames.log(id), Type.LINES).thenApply(frames::lines);
  }

  @Override
  @SuppressWarnings("try") // the wait is only closed
  public Outcome run(TaskMessage task, Controls controls, @Nullable ChunkRun chunk) {
    if (!registry.knows(task)) {
      return registry.unknown(task);
    }
    Frame run;
    Child child;
    String name = ChunkMessage.called(task);
    try (TaskWaits.Wait waiting = TaskWaits.awaiting(() -> pool.awaitedQueues(name))) {
      run = frames.run(task);
      child = pool.take(name);
    } catch (EncodingException e) { // a chord's callback nests the results deeper
      return Outcome.failedAs("ArgumentsNotEncodable", String.valueOf(e.getMessage()));
    } catch (InterruptedException e) {
      return controls.revoked().getAsBoolean() ? Outcome.revoked() : Outcome.abandoned();
    } catch (ChildStartException e) {
      return withoutChild(String.valueOf(e.getMessage()));
    }
    try {
      if (chunk != null) {
        chunk.begin(child.chunks(), task, limits);
      }
      return StepLine.currentMayBegin() ? run(child, task, run, controls) : Outcome.staleClaim();
    } finally {
      if (chunk != null) {
        chunk.end();
      }
      pool.release(child);
    }
  }

  @SuppressWarnings("try") // the wait is only closed
  private Outcome run(Child child, TaskMessage task, Frame run, Controls controls) {
    ChildAttempt attempt = child.begin(controls.reports());

    Run running = new Run(child, attempt, task);
    runs.put(Thread.currentThread(), running);
    try (TaskWaits.Wait waiting = TaskWaits.awaiting(() -> attempt.awaitedQueues)) {
      return frames.outcome(task, child.run(run, attempt));
    } catch (InterruptedException e) {
      return interrupted(child, task, attempt, controls.revoked());
    } catch (ChildLostException e) {
      Duration exceeded = running.passed();
      return exceeded == null
          ? Outcome.lost(String.valueOf(e.getMessage()), e.lastLines(), exposesOutput)
          : Outcome.timeLimitExceeded(exceeded, null);
    } catch (IOException | RuntimeException e) {
      child.kill("it says what is not understood");
      return Outcome.lost(child + " sent an invalid outcome: " + e, "", false);
    } finally {
      runs.remove(Thread.currentThread());
      running.end();
      attempt.ended.complete(true);
    }
  }

  private Outcome withoutChild(String why) {
    int inARow = pool.failedInARow();
    if (inARow < OwnProcesses.MOST_FAILED_STARTS) {
      return Outcome.notStarted(why);
    }
    whenNoneStarts.accept(
        "%d processes in a row did not start; of the last one: %s".formatted(inARow, why));
    return isAlone ? Outcome.noChildStarts(why) : Outcome.notStarted(why);
  }

  /** Kills the child, unless its task has just ended. */
  private Outcome interrupted(
      Child child, TaskMessage task, ChildAttempt attempt, BooleanSupplier revoked) {
    Frame done = attempt.decide() ? doneWithItsCommit(child, attempt) : null;
    if (done != null) {
      try {
        return frames.outcome(task, done);
      } catch (IOException e) {
        log.debug("{} sent an invalid outcome", child, e);
      }
    }
    boolean wasRevoked = revoked.getAsBoolean();
    String why = wasRevoked ? "its task was revoked" : "the worker stops";
    log.info("{} is killed: {}", child, why);
    child.kill(why);
    child.awaitOver(REAP);

    if (wasRevoked && StepLine.current() instanceof StepRun steps) {
      return steps.killedByCancel();
    }
    return wasRevoked ? Outcome.terminated() : Outcome.abandoned();
  }

  /** Lets a commit that has begun end. Returns null if the child is not done then. */
  private static @Nullable Frame doneWithItsCommit(Child child, ChildAttempt attempt) {
    Deadline committing = attempt.commit.close();
    Frame done = child.doneAlready(attempt);
    while (done == null && !committing.hasPassed() && !child.awaitOver(COMMIT_POLL)) {
      done = child.doneAlready(attempt);
    }
    return done;
  }

  @Override
  public void close() {
    pool.close();
    timer.shutdownNow();
    limits.shutdownNow();
    launcher.close();
  }

  /** A task in a child. Kills the child at the hard time limit. Thread-safe. */
  private final class Run {
    private final Child child;
    private final ChildAttempt attempt;
    private final TaskMessage task;
    private final @Nullable Future<?> timeout;
    private volatile boolean passed;

    Run(Child child, ChildAttempt attempt, TaskMessage task) {
      this.child = child;
      this.attempt = attempt;
      this.task = task;
      Duration limit = task.timeLimit();
      this.timeout = limit == null ? null : schedule(limit.plus(ChunkRun.slice(task)));
    }

    CompletableFuture<Frame> ask(Frame question, Type answer) {
      CompletableFuture<Frame> next = attempt.next(answer); // before the child can answer
      child.offer(question);
      return next;
    }

    private @Nullable Future<?> schedule(Duration limit) {
      try {
        return limits.schedule(
            this::pass, TimeUnit.NANOSECONDS.convert(limit), TimeUnit.NANOSECONDS);
      } catch (RejectedExecutionException e) {
        return null; // the worker has stopped, and kills the child anyway
      }
    }

    private void pass() {
      Deadline committing = attempt.commit.close();
      if (!committing.hasPassed()) {
        var unused = schedule(committing.left()); // has no effect once the attempt is decided
      } else if (attempt.decide()) {
        passed = true;
        log.warn("task {} {} is killed at its time limit", ChunkMessage.called(task), task.id());
        child.kill("its task was over its time limit");
      }
    }

    @Nullable Duration passed() {
      return passed ? task.timeLimit() : null;
    }

    void end() {
      if (timeout != null) {
        timeout.cancel(false);
      }
    }
  }
}
