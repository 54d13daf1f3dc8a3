package dev.warren.worker.slot;

import dev.warren.wire.RetryBudget;
import dev.warren.wire.WireFormat;
import dev.warren.wire.step.Life;
import dev.warren.worker.settle.Delivery;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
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
      CompletableFuture.delayedExecutor(1, TimeUnit.MINUTES);

  /** The headers that tell a stored task's message from those that its store sends later. */
  private static final List<String> ATTEMPT =
      List.of(Life.HEADER, RetryBudget.EARLIER_ATTEMPTS, "retries");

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
      var unused = run.done().thenRunAsync(() -> ended.remove(id, run), AFTER_REDELIVERY);
    }
  }

  /** Returns the run of a task, if any. One that has ended is returned only once. */
  @Nullable Delivery take(String id) {
    for (Delivery run : running.deliveries()) {
      if (id.equals(WireFormat.taskId(run.message())) && isCutOff(run)) {
        return run;
      }
    }
    return ended.remove(id);
  }

  /**
   * Whether a settled run has sent its final reply to the very message that is redelivered. Only
   * its store knows that of a claimed task.
   */
  static boolean hasAnswered(Delivery run, Delivery held) {
    Map<String, @Nullable Object> first = run.message().headers();
    Map<String, @Nullable Object> again = held.message().headers();
    return !run.comesAgain()
        && run.ticket() == null
        && Arrays.equals(held.message().body(), run.message().body())
        && (Life.of(first) == null
            || (again.containsKey(WireFormat.COUNTED_AT)
                && ATTEMPT.stream().allMatch(it -> Objects.equals(first.get(it), again.get(it)))));
  }

  private static boolean isCutOff(Delivery run) {
    return !run.isOpen() && !run.done().isDone(); // that of a stuck thread is done
  }
}
