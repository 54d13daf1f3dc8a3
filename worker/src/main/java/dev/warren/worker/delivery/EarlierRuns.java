package dev.warren.worker.delivery;

import dev.warren.concurrent.Threads;
import dev.warren.wire.WireFormat;
import dev.warren.wire.step.Life;
import dev.warren.worker.job.RunningTasks;
import dev.warren.worker.settle.Delivery;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Finds this worker's run of a task that the broker redelivers because its channel was lost. The
 * run may go on, or may have ended during the outage. Thread-safe; never blocks.
 */
@NullMarked
final class EarlierRuns {
  /** A run's reply and its redelivery both follow the reconnect, in either order. */
  private static final Executor AFTER_REDELIVERY =
      Threads.perJobAfter("warren-earlier-runs", Duration.ofMinutes(1));

  private final RunningTasks running;
  private final Map<String, Delivery> ended = new ConcurrentHashMap<>(); // by task id

  EarlierRuns(RunningTasks running) {
    this.running = running;
  }

  /** Call it before a delivery leaves the running ones. */
  void ended(Delivery run) {
    String id = isCutOff(run) ? WireFormat.taskId(run.message()) : null;
    if (id != null) {
      ended.put(id, run);
      var _ = run.done().thenRunAsync(() -> ended.remove(id, run), AFTER_REDELIVERY);
    }
  }

  /** Returns the run of a task, if any. One that has ended is returned only once. */
  @Nullable Delivery take(String id) {
    for (RunningTasks.Run one : running.of(id)) {
      if (one.job().held() instanceof Delivery run && isCutOff(run)) {
        return run;
      }
    }
    return ended.remove(id);
  }

  /**
   * Whether a settled run of a direct task has sent its final reply to the very message that is
   * redelivered. The copy of a stored task learns that from its claim.
   */
  static boolean hasAnswered(Delivery run, Delivery held) {
    return !run.comesAgain()
        && run.ticket() == null
        && Life.of(run.message().headers()) == null
        && Arrays.equals(held.message().body(), run.message().body());
  }

  private static boolean isCutOff(Delivery run) {
    return !run.isOpen() && !run.done().isDone(); // that of a stuck thread is done
  }
}
