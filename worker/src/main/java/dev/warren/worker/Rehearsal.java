package dev.warren.worker;

import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * What a build would do to the unfinished stored tasks of its queues.
 *
 * <ul>
 *   <li>A rehearsal reports arguments that no longer bind, tasks that would be held, and undo calls
 *       that no longer fit. It also reports a field of a recorded value that would be dropped, and
 *       a wait whose signals have changed. An argument's unknown field counts as renamed if a field
 *       of its class is missing.
 *   <li>Of a map or a group, it tries the next item of each chunk. Of a workflow's later stages, it
 *       tries the first call of each task, with arguments up to 8 kB, but not the result that it
 *       will take.
 *   <li>It takes no task from a queue. Warren's own calls refuse to send from a replayed task.
 *   <li>{@code warren rehearse} leaves the outbox and an embedded engine off, and only reads the
 *       store. A bean that calls Warren while it is created can still start the engine, which logs
 *       a warning. If the store is a file of H2, stop the application first.
 * </ul>
 *
 * @param tasks how many there are; the arguments of each were bound
 * @param replayed how many durable ones were replayed
 * @param alike how many more have steps of the same shape as one of those, and count as it does
 * @param findings by task name and cause, the most frequent first
 */
public record Rehearsal(long tasks, long replayed, long alike, List<Finding> findings) {
  /** What would become of a task. */
  public enum Effect {
    /** It would wait for a repair. */
    HELD("would be held"),
    /** It would fail, and a durable one would be undone. */
    FAILED("would fail"),
    /** It would go on, and might repeat an effect. */
    WARNED("would go on with a warning"),
    /** It is held or retried already, and this build does not mend it. No harm. */
    UNREPAIRED("would stay broken"),
    /** It could not be replayed to its end. No harm is known. */
    UNKNOWN("could not be replayed");

    private final String words;

    Effect(String words) {
      this.words = words;
    }

    /** Returns whether the build should not be deployed. */
    public boolean isHarm() {
      return this == HELD || this == FAILED || this == WARNED;
    }
  }

  /**
   * Tasks of one name with one cause.
   *
   * @param example the id of one of them, whose cause this is
   */
  public record Finding(String task, Effect effect, String cause, long count, UUID example) {
    @Override
    public String toString() {
      return "%d %s %s: %s (such as %s)".formatted(count, task, effect.words, cause, example);
    }
  }

  /** Copies the list. */
  public Rehearsal {
    findings = List.copyOf(findings);
  }

  /** Returns whether the build would harm no task. */
  public boolean isSafe() {
    return findings.stream().noneMatch(finding -> finding.effect.isHarm());
  }

  /** Returns a line for each finding, and one that sums up. */
  @Override
  public String toString() {
    return findings.stream().map(finding -> finding + "\n").collect(Collectors.joining())
        + "%s: %d unfinished tasks, %d replayed, %d more of the same shapes"
            .formatted(isSafe() ? "Safe" : "Not safe", tasks, replayed, alike);
  }
}
