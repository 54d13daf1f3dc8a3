package dev.warren.producer.error;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.warren.engine.history.ErrorGroup;
import dev.warren.engine.history.ErrorGroup.Failures;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A group of equal failures as callers see it.
 *
 * @param message with {@code ?} for ids, numbers, paths and quoted texts
 * @param frames methods on the stack, the first ones of the trace
 * @param ignoredUntil when an ignored group is open again; null if it is not ignored, or for good
 */
public record ErrorGroupView(
    String fingerprint,
    String type,
    String message,
    List<String> frames,
    ErrorGroup.Status status,
    @Nullable Instant ignoredUntil,
    @JsonUnwrapped SeenView seen,
    @JsonUnwrapped FailuresView failures) {

  /** When the failure was recorded; these are members of the group. */
  public record SeenView(Instant firstSeen, Instant lastSeen) {}

  /**
   * The failed tasks that the producer still has; these are members of the group.
   *
   * @param count exact below 10,000
   * @param hours failures in each of the last 24 hours, the oldest hour first
   * @param tasks names of the tasks that failed last
   * @param example the newest failure; null if there is none
   */
  public record FailuresView(
      int count,
      List<Integer> hours,
      List<String> tasks,
      List<String> queues,
      List<String> workers,
      @Nullable ExampleView example) {}

  /**
   * One failure.
   *
   * @param id of the failed task
   * @param message the first 300 characters of its error's message
   */
  public record ExampleView(UUID id, String task, String message) {}

  static ErrorGroupView of(ErrorGroup group, Failures failures) {
    ErrorGroup.Example example = failures.example();
    return new ErrorGroupView(
        group.fingerprint().id(),
        group.fingerprint().type(),
        group.fingerprint().message(),
        group.fingerprint().frames(),
        group.status(),
        group.ignoredUntil(),
        new SeenView(group.firstSeen(), group.lastSeen()),
        new FailuresView(
            failures.count(),
            failures.hours(),
            failures.tasks(),
            failures.queues(),
            failures.workers(),
            example == null
                ? null
                : new ExampleView(example.id(), example.task(), example.message())));
  }
}
