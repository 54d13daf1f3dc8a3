package dev.warren.engine.queue;

import dev.warren.engine.db.Database;
import dev.warren.engine.db.DatabaseTime;
import dev.warren.engine.db.SqlValues;
import dev.warren.engine.task.TaskReads;
import dev.warren.engine.task.TaskRows;
import dev.warren.wire.Precondition;
import dev.warren.wire.WireFormat;
import dev.warren.wire.step.Ticket;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The queues that operators have paused, shared by all producers. Thread-safe; blocks for a
 * transaction, and throws {@link dev.warren.engine.db.StoreUnavailableException} if that fails.
 *
 * <p>Uses a database that has its tables.
 */
public record Pauses(Database database) {

  /** The latest change of each queue that was ever paused or resumed. */
  public List<QueuePause> all() {
    return database.readCached(
        "pauses",
        () -> database.sql("select * from queue_pause order by queue").query(Pauses::row).list());
  }

  private static QueuePause row(ResultSet row, int index) throws SQLException {
    return new QueuePause(
        TaskRows.text(row, "queue"),
        row.getBoolean("paused"),
        row.getString("reason"),
        row.getString("caller"),
        TaskRows.instant(row, "since"),
        TaskRows.timestamp(row, "until_at"),
        row.getLong("version"),
        row.getLong("announced_version") >= row.getLong("version"));
  }

  /**
   * Pauses a queue. If it is paused already, reason and end change.
   *
   * @param until when the pause ends by itself; null if it does not
   */
  public QueuePause pause(
      String queue,
      @Nullable String reason,
      @Nullable String by,
      @Nullable Instant until,
      Instant now) {
    return change(queue, Precondition.NONE, true, reason, by, until, now);
  }

  /** Pauses queues without an end. One that an operator has paused like that keeps its reason. */
  void holdForReview(Set<String> queues, Instant now) {
    Set<String> open = new TreeSet<>(queues);
    all().stream()
        .filter(pause -> pause.paused() && pause.until() == null)
        .forEach(pause -> open.remove(pause.queue()));
    open.forEach(queue -> pause(queue, "held for review", QueuePause.REVIEW, null, now));
  }

  /** Returns whether a queue is held for review. */
  public boolean isInReview(String queue) {
    return database.exists(
        "select 1 from queue_pause where queue = ? and paused and caller = ?",
        queue,
        QueuePause.REVIEW);
  }

  /** Begins an {@linkplain Ticket#EPOCH epoch} of the store. */
  void beginEpoch(Instant now) {
    resume(resultQueue(), null, now);
  }

  /** Returns whether an epoch has begun at or after a time. */
  boolean hasEpochSince(Instant time) {
    String queue = resultQueue();
    return all().stream().anyMatch(one -> one.queue().equals(queue) && !one.since().isBefore(time));
  }

  private String resultQueue() {
    return WireFormat.STORE_REPLIES + new TaskReads(database).storeId();
  }

  /** Returns whether the last engine of the store ran without RabbitMQ. */
  public boolean wasInOneProcess() {
    return database
        .standalone("select holder not like 'rabbitmq%' from engine_lease")
        .query(Boolean.class)
        .single();
  }

  /** Resumes a queue, whether or not it is paused. */
  public QueuePause resume(String queue, @Nullable String by, Instant now) {
    return change(queue, Precondition.NONE, false, null, by, null, now);
  }

  /** Ends a pause whose time has come, unless an operator has changed it meanwhile. */
  public void expire(QueuePause pause, String by, Instant now) {
    database
        .standalone(
            "update queue_pause {index primary} set paused = false, reason = null, caller = :by,"
                + " since = :now, until_at = null, version = :next"
                + " where queue = :queue and version = :version")
        .param("by", by)
        .param("now", SqlValues.time(now))
        .param("next", Math.max(pause.version() + 1, now.toEpochMilli()))
        .param("queue", pause.queue())
        .param("version", pause.version())
        .update();
  }

  /** Makes a change if the queue's pause is as expected, and lets no other come between. */
  QueuePause change(
      String queue,
      Precondition expected,
      boolean paused,
      @Nullable String reason,
      @Nullable String by,
      @Nullable Instant until,
      Instant now) {
    return database.write(() -> {
      QueuePause last = lock(queue, now);
      expected.require("queue's pause", Precondition.tagOf(last.version()));
      QueuePause next =
          new QueuePause(
              queue,
              paused,
              reason,
              by,
              DatabaseTime.micros(last.pausesAt(now) && paused ? last.since() : now),
              until == null ? null : DatabaseTime.micros(until),
              Math.max(last.version() + 1, now.toEpochMilli()), // also after a restored backup
              false);
      write(next);
      return next;
    });
  }

  private QueuePause lock(String queue, Instant now) {
    database
        .sql(
            "insert into queue_pause"
                + " (queue, paused, since, version, announced_version, celery_workers)"
                + " values (:queue, false, :now, 0, 0, '') {ifAbsent queue}")
        .param("queue", queue)
        .param("now", SqlValues.time(now))
        .update();
    return database
        .sql("select * from queue_pause {index primary} where queue = :queue for update")
        .param("queue", queue)
        .query(Pauses::row)
        .single();
  }

  private void write(QueuePause pause) {
    Instant until = pause.until();
    database
        .sql(
            "update queue_pause {index primary} set paused = :paused, reason = :reason, caller = :by,"
                + " since = :since, until_at = :until, version = :version where queue = :queue")
        .param("paused", pause.paused())
        .param("reason", pause.reason())
        .param("by", pause.by())
        .param("since", SqlValues.time(pause.since()))
        .param("until", until == null ? null : SqlValues.time(until))
        .param("version", pause.version())
        .param("queue", pause.queue())
        .update();
  }

  /** The Celery workers that no longer listen on a paused queue. */
  public List<String> celeryWorkers(String queue) {
    return database
        .standalone("select celery_workers from queue_pause where queue = :queue")
        .param("queue", queue)
        .query(String.class)
        .optional()
        .map(names -> names.lines().toList())
        .orElse(List.of());
  }

  /** Records Celery workers that are about to stop listening on a paused queue. */
  public void addCeleryWorkers(String queue, List<String> names) {
    Set<String> all = new TreeSet<>(celeryWorkers(queue));
    if (all.addAll(names)) {
      writeCeleryWorkers(queue, all);
    }
  }

  /** Records Celery workers that listen on a resumed queue again. */
  public void removeCeleryWorkers(String queue, Set<String> names) {
    Set<String> all = new TreeSet<>(celeryWorkers(queue));
    if (all.removeAll(names)) {
      writeCeleryWorkers(queue, all);
    }
  }

  private void writeCeleryWorkers(String queue, Set<String> names) {
    database
        .standalone(
            "update queue_pause {index primary} set celery_workers = :names where queue = :queue")
        .param("names", String.join("\n", names))
        .param("queue", queue)
        .update();
  }

  /** Records that the broker has a change. */
  public void announced(QueuePause pause) {
    database
        .standalone(
            "update queue_pause {index primary} set announced_version = :version"
                + " where queue = :queue and version = :version")
        .param("version", pause.version())
        .param("queue", pause.queue())
        .update();
  }
}
