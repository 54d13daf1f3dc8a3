package dev.warren.jdbc;

import dev.warren.OutboxBacklog;
import dev.warren.client.stored.Intake;
import dev.warren.jdbc.OutboxRows.RowKey;
import dev.warren.logging.ErrorText;
import dev.warren.time.Deadline;
import dev.warren.wire.TaskIds;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * Knows what waits in the outbox, since when, and why. Thread-safe. The sender's thread tells it
 * the errors and lets it read the table, so a health check or a scrape reads only memory.
 */
final class OutboxWatch {
  private static final int SHOWN = 10;
  private static final int LEASES_UNTIL_STUCK = 6;

  /** A long backlog is read for a twentieth of the time at most. */
  private static final int SHARE = 20;

  private record Seen(UUID id, String task, Instant since) {}

  private final DataSource source;
  private final Duration lease;
  private Deadline next = Deadline.in(Duration.ZERO); // the sender's

  // Guarded by this.
  private final Map<RowKey, String> errors = new HashMap<>();
  private Map<RowKey, Seen> oldest = Map.of();
  private long rows;
  private @Nullable String sendError;
  private @Nullable String readError;
  private @Nullable Instant unreadSince;

  OutboxWatch(DataSource source, Duration lease) {
    this.source = source;
    this.lease = lease;
  }

  /** Reads the table, unless the last reading is recent. Blocks for the database. */
  void look() {
    if (!next.hasPassed()) {
      return;
    }
    long began = System.nanoTime();
    try {
      SqlWork.apart(source, this::read);
      long rest = (System.nanoTime() - began) * SHARE;
      next = Deadline.inNanos(Math.max(lease.toNanos() / 2, rest));
    } catch (SQLException | RuntimeException e) {
      unreadable(e);
      next = Deadline.in(lease);
    }
  }

  /** Notes that the sender has found no row, which saves the next reading. */
  void foundEmpty() {
    note(0, Map.of());
    next = Deadline.in(lease.dividedBy(2));
  }

  private long read(Connection connection) throws SQLException {
    long count = OutboxRows.count(connection);
    Map<RowKey, Seen> before = oldest();
    Map<RowKey, Seen> found = new LinkedHashMap<>();
    for (RowKey row : count == 0 ? List.<RowKey>of() : OutboxRows.oldest(connection, SHOWN)) {
      Seen seen = before.get(row);
      found.put(
          row,
          seen == null
              ? seenNow(row.entry(OutboxRows.message(connection, row)))
              : new Seen(seen.id, seen.task, since(row, seen.since)));
    }
    note(count, found);
    return count;
  }

  /** A caller may have kept an old id, so its time counts only for a row that stays. */
  private static Instant since(RowKey row, Instant noticed) {
    Instant made = row.task().version() == 7 ? TaskIds.createdAt(row.task().toString()) : null;
    return made != null && made.isBefore(noticed) ? made : noticed;
  }

  private static Seen seenNow(Intake.Entry entry) {
    return new Seen(entry.id(), name(entry.bytes()), Instant.now());
  }

  private static String name(byte[] message) {
    try {
      return JsonMapper.shared().readTree(message).path("task").asString("");
    } catch (JacksonException e) {
      return "";
    }
  }

  private synchronized Map<RowKey, Seen> oldest() {
    return oldest;
  }

  private synchronized void note(long count, Map<RowKey, Seen> found) {
    rows = count;
    oldest = found;
    errors.keySet().retainAll(found.keySet());
    sendError = count == 0 ? null : sendError;
    readError = null;
    unreadSince = null;
  }

  /** A statement on the table has failed. */
  synchronized void unreadable(Throwable failure) {
    readError = "warren_outbox cannot be read or changed: " + ErrorText.of(failure);
    unreadSince = unreadSince == null ? Instant.now() : unreadSince;
  }

  /**
   * Notes how a send has ended.
   *
   * @param error null if an engine has the row
   */
  synchronized void sent(RowKey row, @Nullable String error) {
    sendError = error;
    if (error == null) {
      errors.remove(row);
    } else if (oldest.containsKey(row)) {
      errors.put(row, error);
    }
  }

  synchronized OutboxBacklog backlog() {
    Instant now = Instant.now();
    Instant stuck = now.minus(lease.multipliedBy(LEASES_UNTIL_STUCK));
    String lastError = readError == null ? sendError : readError;
    return new OutboxBacklog(
        rows,
        oldest.entrySet().stream()
            .map(row ->
                new OutboxBacklog.Row(
                    row.getValue().id,
                    row.getValue().task,
                    Duration.between(row.getValue().since, now),
                    errors.getOrDefault(row.getKey(), lastError)))
            .toList(),
        oldest.values().stream().anyMatch(row -> row.since.isBefore(stuck))
            || (unreadSince != null && unreadSince.isBefore(stuck)),
        lastError);
  }
}
