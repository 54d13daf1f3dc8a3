package dev.warren.worker.execute;

import dev.warren.Progress;
import dev.warren.wire.LogLine;
import dev.warren.wire.TaskMessage;
import dev.warren.worker.Isolation;
import dev.warren.worker.chunk.ChunkRun;
import dev.warren.worker.outcome.Outcome;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs tasks for the slots, each on its slot's thread or in a process that this thread waits for.
 * Thread-safe.
 */
public interface TaskExecutor extends AutoCloseable {

  /**
   * What connects a run to its slot.
   *
   * @param revoked whether an interrupt came because the task was revoked. A task that ends because
   *     of that interrupt counts as revoked, not as failed
   * @param reports receives the task's progress, on any thread, until the task has ended
   * @param stuck receives the outcome of a task that ignores its interrupt, on any thread, at most
   *     once. The call of {@code run} still blocks until the task ends, and its return value must
   *     then be ignored
   */
  record Controls(BooleanSupplier revoked, Consumer<Progress> reports, Consumer<Outcome> stuck) {}

  /** Where {@link #run} would run the task: in a thread or in a process. */
  default Isolation isolation(TaskMessage task) {
    return Isolation.THREAD;
  }

  /**
   * Runs one task that was read from the wire, and blocks until its attempt is over. Never throws.
   * An interrupt of the calling thread asks the task to end.
   */
  default Outcome run(
      TaskMessage task,
      BooleanSupplier revoked,
      Consumer<Progress> reports,
      Consumer<Outcome> stuck) {
    return run(task, new Controls(revoked, reports, stuck), null);
  }

  /**
   * As above, also for a chunk whose items have their own rules. Its outcome is that of the item at
   * which it has ended.
   *
   * @param chunk gets the log of the items; null for any other task
   */
  Outcome run(TaskMessage task, Controls controls, @Nullable ChunkRun chunk);

  /** Makes tasks that end because of an interrupt count as abandoned, not as failed. */
  void stopping();

  /** Whether a new task could run now. */
  boolean isReady();

  /**
   * Changes the number of slots that run tasks.
   *
   * @param slots at least 1
   */
  default void resize(int slots) {}

  /** The ids of this executor's processes that run a task or can take one. */
  default List<Long> processes() {
    return List.of();
  }

  /**
   * What a running task executes now: its own thread first. In a child process, its other threads
   * follow. Does not block.
   *
   * @param slot the thread that has called {@link #run}
   * @return never completes if the task's process does not answer
   */
  default CompletableFuture<List<ThreadStack>> stacks(Thread slot) {
    return CompletableFuture.completedFuture(List.of(ThreadStack.of(slot, Isolation.THREAD)));
  }

  /**
   * What a running task has logged so far: its latest lines, if its caller wants them. Does not
   * block.
   *
   * @param slot the thread that has called {@link #run}
   * @param id the task's id
   * @return never completes if the task's process does not answer
   */
  default CompletableFuture<List<LogLine>> log(Thread slot, String id) {
    return CompletableFuture.completedFuture(List.of());
  }

  /** Ends the processes and threads of this executor. Blocks for some seconds at most. */
  @Override
  default void close() {}
}
