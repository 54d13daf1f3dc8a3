package dev.warren.engine.durable;

import dev.warren.engine.db.Database;
import dev.warren.engine.task.ExactJson;
import dev.warren.engine.task.TaskRows;
import dev.warren.wire.step.PlanFormat;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;

/** Reads the calls that are no tasks yet: recorded undo calls, and the later stages of plans. */
public final class PlannedCalls {
  // The resume of an undo repeats its failed calls, so none of them counts as begun.
  private static final String PLANS =
      """
      select id, queue, submitted_at, c.args as stages,
        case when task = '%2$s' then 0 else (select count(*) from task_step s where s.task_id = t.id) end as begun
      from task t join task_content c on c.task_id = t.id where id {in :ids} and task in ('%1$s', '%2$s')
      union all
      select id, queue, submitted_at, '[{"call":' || step_value || '}]', 0
      from task t join task_step s on s.task_id = t.id where id {in :ids} and s.kind = 'UNDO'
      """
          .formatted(PlanFormat.WORKFLOW, PlanFormat.UNDO);

  /**
   * A name that a task will call, once or more often.
   *
   * @param submittedAt of the caller
   */
  public record Call(UUID caller, Instant submittedAt, String task, String queue) {}

  private PlannedCalls() {}

  /** Returns the calls of these tasks. Blocks for the database. */
  public static Set<Call> of(Database database, List<UUID> callers) {
    Set<Call> calls = new HashSet<>();
    database
        .sql(PLANS, callers)
        .query(row -> {
          for (UnfinishedTasks.Member member :
              UnfinishedTasks.members(
                  ExactJson.read(TaskRows.text(row, "stages")),
                  TaskRows.text(row, "queue"),
                  row.getInt("begun"))) {
            calls.add(
                new Call(
                    TaskRows.uuid(row, "id"),
                    TaskRows.instant(row, "submitted_at"),
                    member.task(),
                    member.queue()));
          }
        });
    return calls;
  }
}
