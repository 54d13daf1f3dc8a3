package dev.warren.engine.task;

import dev.warren.engine.db.Database;
import dev.warren.wire.codec.BlobName;
import dev.warren.wire.step.PlanFormat;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/**
 * Lists the blobs of unique and debounced calls whose arguments were dropped in a merge. No task
 * needs them, and no search finds their customer, so each erasure deletes them all. Thread-safe.
 *
 * <p>Each is a row in the label index of the task that has stayed, and goes with that task.
 */
@NullMarked
public record OrphanedBlobs(Database database) {
  /** No caller can set or search for a label with a blank in its name. */
  static final String LABEL = "orphaned blob";

  /** A workflow has no worker, so its blobs wait for its first member. */
  private static final String LIST =
      """
      select * from (
        select l.label_value, l.task_id, case when t.task <> :workflow then t.queue else (
          select min(c.queue) from task_step s join task c on c.id = s.child_id
          where s.task_id = t.id and c.task not like 'warren.%') end as queue
        from task_label l join task t on t.id = l.task_id where l.name = :label) as orphans
      where queue is not null limit :max
      """;

  /** A blob, the task that its call has merged with, and a queue whose workers reach the blob. */
  public record Orphan(String blob, UUID task, String queue) {}

  /** Returns the blobs in the arguments and the follow-up of a call. */
  public static List<BlobName> blobsOf(NewRow call) {
    return BlobName.mentionedIn(call.args() + call.kwargs() + call.task().options().onFailure());
  }

  public void add(List<Orphan> orphans) {
    change(
        "insert into task_label (name, label_value, task_id) values (?, ?, ?) {ifAbsent name}",
        orphans);
  }

  public List<Orphan> list(int max) {
    return database
        .sql(LIST)
        .param("workflow", PlanFormat.WORKFLOW)
        .param("label", LABEL)
        .param("max", max)
        .query((row, index) ->
            new Orphan(
                TaskRows.text(row, "label_value"),
                TaskRows.uuid(row, "task_id"),
                TaskRows.text(row, "queue")))
        .list();
  }

  public void remove(List<Orphan> orphans) {
    change(
        "{deleteFrom task_label, primary} where name = ? and label_value = ? and task_id = ?",
        orphans);
  }

  private void change(String sql, List<Orphan> orphans) {
    database.batch(sql, orphans, (to, one) -> to.text(LABEL).text(one.blob).id(one.task));
  }
}
