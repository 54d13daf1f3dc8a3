package dev.warren.process;

import dev.warren.WarrenException;
import org.jspecify.annotations.Nullable;

/** The processes that belong to one pool. Thread-safe; only {@link #awaitGone} blocks. */
public interface OwnProcesses {

  /** After so many failed starts in a row, tasks that only these processes can run fail. */
  int MOST_FAILED_STARTS = 3;

  /** Starts processes if there are too few for the tasks. Cheap; called for every task. */
  void need(int tasks);

  /** Returns the file that names methods to the processes. */
  MethodFile methods();

  /** Why no process can be started, or null. */
  @Nullable WarrenException broken();

  /** Ends the processes, after the pool's last call has ended. */
  void stop();

  /** Kills all processes at once, even if they run tasks. */
  void kill();

  /** Waits until no process is left. Returns false if one is left after the timeout. */
  boolean awaitGone(long nanos) throws InterruptedException;
}
