package dev.warren;

import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The committed tasks that wait in an application's table {@code warren_outbox}. Immutable.
 *
 * @param rows how many wait, of all instances of the application
 * @param oldest the first ten of them
 * @param isStuck whether one has waited for six times {@code warren.jdbc.take-over-after}, or the
 *     table could not be read for that long
 * @param lastError why this instance has last failed to read or send; null after a success
 */
public record OutboxBacklog(
    long rows, List<Row> oldest, boolean isStuck, @Nullable String lastError) {

  /** An empty outbox. */
  public static final OutboxBacklog NONE = new OutboxBacklog(0, List.of(), false, null);

  /** Copies the list. */
  public OutboxBacklog {
    oldest = List.copyOf(oldest);
  }

  /**
   * A task that waits.
   *
   * @param task its name; empty if the row cannot be read
   * @param age the time since the call. If the id has no time, as one from an idempotency key, the
   *     time since this instance has noticed the row
   * @param lastError why this instance has failed to send it, or the rows before it; or null
   */
  public record Row(UUID id, String task, Duration age, @Nullable String lastError) {}

  /** The age of the oldest row; zero if there is none. */
  public Duration age() {
    return oldest.stream().map(Row::age).max(Duration::compareTo).orElse(Duration.ZERO);
  }
}
