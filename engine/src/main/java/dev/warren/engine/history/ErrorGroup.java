package dev.warren.engine.history;

import dev.warren.engine.task.ErrorFingerprint;
import dev.warren.wire.Precondition;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * All failures with the same fingerprint.
 *
 * @param status what an operator has decided, as it is now
 * @param ignoredUntil when an ignored group is open again; null if it is not ignored, or for good
 */
public record ErrorGroup(
    ErrorFingerprint fingerprint,
    Status status,
    @Nullable Instant ignoredUntil,
    Instant firstSeen,
    Instant lastSeen) {

  /** Returns an entity tag that changes with each decision. */
  public String entityTag() {
    return Precondition.tagOf(status, ignoredUntil);
  }

  /** What an operator has decided about a group. */
  public enum Status {
    /** Nothing yet. */
    OPEN,
    /** The cause was repaired, but the same failure has come back. */
    REGRESSED,
    /** The failure does not matter, for a time or for good. */
    IGNORED,
    /** The cause is repaired. The next failure makes the group {@link #REGRESSED}. */
    RESOLVED
  }

  /**
   * The failed tasks of a group that the database still has.
   *
   * @param count of tasks, and of the items of chunks; at most {@link #MOST_COUNTED}
   * @param hours failures in each of the last 24 hours, the oldest hour first; as {@code count},
   *     they cover the newest failures only
   * @param tasks names of the tasks that failed last; {@code queues} and {@code workers} alike
   * @param example the newest failure; null if there is none
   * @param canRunAgain whether one of these tasks has failed, and has not run again since
   */
  public record Failures(
      int count,
      List<Integer> hours,
      List<String> tasks,
      List<String> queues,
      List<String> workers,
      @Nullable ExampleView example,
      boolean canRunAgain) {

    /** Of more failures, only the newest ones are counted. */
    public static final int MOST_COUNTED = 10_000;
  }

  /**
   * One failure of a group.
   *
   * @param id of the failed task
   * @param message the first 300 characters of its error's message
   */
  public record ExampleView(UUID id, String task, String message) {}
}
