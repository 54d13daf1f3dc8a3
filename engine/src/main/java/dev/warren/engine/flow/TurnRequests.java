package dev.warren.engine.flow;

import dev.warren.engine.db.Database;
import dev.warren.engine.db.SqlValues;
import dev.warren.engine.task.AfterCommit;
import dev.warren.engine.task.StoredTask;
import dev.warren.engine.task.TaskRows;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Lets any transaction ask something of the admission, without a lock.
 *
 * <p>A task that takes turns is <em>parked</em> while it has neither {@code publish_at} nor {@code
 * heard_at}. A parked task holds no permit, and only the admission publishes it.
 */
public final class TurnRequests {

  private static final String INSERT =
      "insert into turn_request (task_id, kind, due_at, closing) values (?, ?, ?, ?)";

  /** When a request to close a limit is due: before all others. */
  static final Instant FIRST = Instant.EPOCH.minusSeconds(1);

  public enum Kind {
    /** The parked task wants to run, from its {@code due_at} on. */
    TURN,
    /** The task may have finished, expired or been deleted without being admitted. */
    REVIEW
  }

  /**
   * A request.
   *
   * @param dueAt {@link Instant#EPOCH} for at once
   * @param closing a {@link TurnNote} as JSON, or null
   */
  public record Request(long seq, UUID task, Kind kind, Instant dueAt, @Nullable String closing) {

    public static Request of(UUID task, Kind kind, @Nullable Instant dueAt) {
      return new Request(0, task, kind, dueAt == null ? Instant.EPOCH : dueAt, null);
    }

    /** Asks to close what the note of a task names. */
    public static Request closing(UUID task, String note) {
      return new Request(0, task, Kind.REVIEW, FIRST, note);
    }
  }

  private TurnRequests() {}

  /** Asks at once for those of the tasks that take turns. */
  public static void add(
      Database database, AfterCommit after, Kind kind, Collection<StoredTask> tasks) {
    add(
        database,
        after,
        tasks.stream()
            .filter(StoredTask::takesTurns)
            .map(task -> Request.of(task.id(), kind, null))
            .toList());
  }

  public static void add(Database database, AfterCommit after, List<Request> requests) {
    if (!requests.isEmpty()) {
      insert(database, requests);
      after.wakeAdmission(false);
    }
  }

  public static void insert(Database database, List<Request> requests) {
    database.batch(
        INSERT,
        requests,
        (to, one) -> to.id(one.task).text(one.kind.name()).timestamp(one.dueAt).text(one.closing));
  }

  /**
   * Moves the timer of a task that is due earlier now. A timer that is too early sets itself anew.
   */
  public static void bringForward(Database database, UUID task, Instant from, Instant to) {
    database
        .sql(
            "update turn_request {index turn_request_task} set due_at = :to where due_at > :to and due_at <= :from and task_id = :task and kind = 'TURN'")
        .param("to", SqlValues.time(to))
        .param("from", SqlValues.time(from))
        .param("task", task)
        .update();
  }

  /** The first requests that are due. */
  public static List<Request> due(Database database, Instant now, int most) {
    return database
        .sql("select * from turn_request where due_at <= :now order by due_at, seq limit :most")
        .param("now", SqlValues.time(now))
        .param("most", most)
        .query((row, index) ->
            new Request(
                row.getLong("seq"),
                TaskRows.uuid(row, "task_id"),
                Kind.valueOf(TaskRows.text(row, "kind")),
                TaskRows.instant(row, "due_at"),
                row.getString("closing")))
        .list();
  }

  /** The requests, and those to close a limit that have been committed since they were read. */
  static List<Request> withClosings(Database database, List<Request> requests, int most) {
    return Stream.concat(due(database, FIRST, most).stream(), requests.stream())
        .distinct()
        .toList();
  }

  public static void delete(Database database, List<Request> requests) {
    if (!requests.isEmpty()) {
      database
          .sql("{deleteFrom turn_request, primary} where seq {in :seqs}")
          .param("seqs", SqlValues.numbers(requests.stream().map(Request::seq).toList()))
          .update();
    }
  }
}
