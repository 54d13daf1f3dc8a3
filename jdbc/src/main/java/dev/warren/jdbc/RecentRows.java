package dev.warren.jdbc;

import dev.warren.jdbc.OutboxRows.RowKey;
import dev.warren.time.Deadline;
import dev.warren.wire.TaskIds;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * The rows that each thread has written last. A query names no task, so this is how it comes after
 * what its caller has committed. Thread-safe.
 */
final class RecentRows {
  private static final Duration KEPT = Duration.ofMinutes(1);
  private static final Duration POLL = Duration.ofMillis(5);
  private static final int MOST = 1000;

  private record Written(List<RowKey> rows, Deadline until) {}

  @SuppressWarnings("ThreadLocalUsage") // each outbox has its own rows
  private final ThreadLocal<@Nullable Written> ofThisThread = new ThreadLocal<>();

  @SuppressWarnings("ThreadLocalUsage") // as above
  private final ThreadLocal<@Nullable UUID> lastBypass = new ThreadLocal<>();

  private final Outbox outbox;

  RecentRows(Outbox outbox) {
    this.outbox = outbox;
  }

  /** Notes rows, and returns them. */
  List<RowKey> add(List<RowKey> rows) {
    lastBypass.remove();
    List<RowKey> all = rows();
    all.addAll(rows);
    if (all.size() > 2 * MOST) {
      all = new ArrayList<>(all.subList(all.size() - MOST, all.size()));
    }
    ofThisThread.set(new Written(all, Deadline.in(KEPT)));
    return rows;
  }

  /** Notes a new task that this thread sends straight to the engine. */
  void bypass(UUID task) {
    lastBypass.set(task);
  }

  /** Returns whether that was the thread's latest task, which therefore has no row. */
  boolean hasBypassed(UUID task) {
    return task.equals(lastBypass.get());
  }

  /** Returns the row that this thread has written last, if it is this task's; else none. */
  List<RowKey> latest(UUID task) {
    List<RowKey> rows = rows();
    RowKey last = rows.isEmpty() ? null : rows.get(rows.size() - 1);
    return last != null && last.task().equals(TaskIds.stem(task)) ? List.of(last) : List.of();
  }

  private List<RowKey> rows() {
    Written written = ofThisThread.get();
    return written == null || written.until.hasPassed() ? new ArrayList<>() : written.rows;
  }

  /** Returns whether an engine has all that this thread has committed, within a time. */
  boolean await(Duration time) {
    List<RowKey> waiting = List.copyOf(outbox.committed(rows()).keySet());
    outbox.sender().announce(waiting);
    for (Deadline end = Deadline.in(time);
        !waiting.isEmpty();
        waiting = List.copyOf(outbox.committed(waiting).keySet())) {
      if (end.hasPassed() || Thread.currentThread().isInterrupted()) {
        return false;
      }
      LockSupport.parkNanos(POLL.toNanos());
    }
    return true;
  }
}
