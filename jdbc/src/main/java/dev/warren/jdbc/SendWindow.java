package dev.warren.jdbc;

import dev.warren.jdbc.OutboxRows.RowKey;
import dev.warren.time.Deadline;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The rows that are on one way to an engine. Bounds them in number and bytes, and lets only one
 * probe through after a failure. Not thread-safe.
 */
final class SendWindow {

  static final int BATCH = 250;
  static final int MAX_ROWS = 2_000;

  private static final long MAX_BYTES = 4 << 20;
  private static final Duration BETWEEN_PROBES = Duration.ofMillis(100);

  private final Duration lease;
  private final Map<RowKey, Deadline> rows = new LinkedHashMap<>(); // the oldest first
  private long bytes;
  private boolean isFailing;
  private Deadline nextProbe = Deadline.in(Duration.ZERO);

  /** Creates a window in which a row may wait for its answer as long as the lease. */
  SendWindow(Duration lease) {
    this.lease = lease;
  }

  void add(RowKey row) {
    rows.put(row, Deadline.in(lease));
    bytes += row.size();
  }

  /** Notes the answer for a row, which may come after {@link #expire}. */
  void answered(RowKey row, boolean hasFailed) {
    if (rows.remove(row) != null) {
      bytes -= row.size();
    }
    isFailing = hasFailed;
    if (hasFailed) {
      nextProbe = Deadline.in(BETWEEN_PROBES);
    }
  }

  /** Gives up the rows that have had no answer within the lease, and returns them. */
  List<RowKey> expire() {
    List<RowKey> expired = new ArrayList<>();
    for (Map.Entry<RowKey, Deadline> row : rows.entrySet()) {
      if (!row.getValue().hasPassed()) {
        break;
      }
      expired.add(row.getKey());
    }
    expired.forEach(row -> answered(row, true));
    return expired;
  }

  boolean contains(RowKey row) {
    return rows.containsKey(row);
  }

  int size() {
    return rows.size();
  }

  long freeBytes() {
    return MAX_BYTES - bytes;
  }

  /** Returns how many rows may be sent at once. */
  int batch() {
    return isFailing ? 1 : BATCH;
  }

  boolean isFailing() {
    return isFailing;
  }

  /** Returns whether no row is under way, and no probe is ahead. */
  boolean isIdle() {
    return rows.isEmpty() && nextProbe.hasPassed();
  }

  boolean hasRoom() {
    return (!isFailing || isIdle()) && rows.size() + BATCH <= MAX_ROWS && bytes < MAX_BYTES;
  }

  /** Returns whether sends fail or hang. */
  boolean isStuck() {
    return isFailing
        || (!rows.isEmpty()
            && rows.values().iterator().next().left().compareTo(lease.dividedBy(2)) < 0);
  }
}
