package dev.warren.worker.job;

import dev.warren.wire.Turn;
import dev.warren.wire.TurnNote;
import dev.warren.worker.outcome.Outcome;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The limits that this worker's tasks have just closed. The tasks that were admitted before would
 * be refused, too, so they do not begin. Thread-safe.
 */
final class ClosedLimits {

  /** By then the engine keeps the limit closed, and an operator may reopen it there. */
  private static final long MAX_MILLIS = 5000;

  /** The key is null for the whole limit. */
  private record Closing(String limit, @Nullable String key) {}

  private final Clock clock;
  private final Map<Closing, Instant> ends = new ConcurrentHashMap<>();

  ClosedLimits(Clock clock) {
    this.clock = clock;
  }

  /** Remembers what an outcome closes. A task closes only limits of its own. */
  void note(Job job, Outcome outcome) {
    TurnNote note = outcome instanceof Outcome.Unsuccessful it ? it.failure().turn() : null;
    if (note != null && note.closes() != null && job.turn().limits().contains(note.closes())) {
      ends.merge(
          new Closing(note.closes(), note.keyOnly() ? job.turn().key() : null),
          clock.instant().plusMillis(Math.min(note.millis(), MAX_MILLIS)),
          BinaryOperator.maxBy(Comparator.naturalOrder()));
    }
  }

  /** Returns for how long a job must not begin; null if it may. */
  @Nullable Duration remaining(Job job) {
    if (ends.isEmpty()) {
      return null;
    }
    Instant now = clock.instant();
    ends.values().removeIf(end -> !end.isAfter(now));
    Turn turn = job.turn();
    return turn.limits().stream()
        .flatMap(limit -> Stream.of(new Closing(limit, null), new Closing(limit, turn.key())))
        .map(ends::get)
        .filter(Objects::nonNull)
        .max(Comparator.naturalOrder())
        .map(end -> Duration.between(now, end))
        .orElse(null);
  }
}
