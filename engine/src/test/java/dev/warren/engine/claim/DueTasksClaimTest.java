package dev.warren.engine.claim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.warren.engine.db.Database;
import dev.warren.engine.db.SqlValues;
import dev.warren.engine.schema.StoreFixture;
import dev.warren.engine.task.DurableState;
import dev.warren.engine.task.StoredTask;
import dev.warren.engine.task.TaskOptions;
import dev.warren.engine.task.TaskState;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;

class DueTasksClaimTest {

  private static final Instant NOW = Instant.parse("2026-01-01T12:00:00Z");

  private final DataSource source = StoreFixture.memorySource();
  private final Database database = new Database(source);

  @Test
  void aClaimBeginsTheFirstAttemptsThatNeedNothingButASlot() {
    StoreFixture.upgrade(source);
    insert("plain", 0);
    insert("durable", 0);
    insert("limited", 0);
    insert("plain", 2);

    assertThat(claim())
        .extracting(StoredTask::task, StoredTask::state, StoredTask::attempts)
        .containsExactlyInAnyOrder(
            tuple("plain", TaskState.STARTED, 1),
            tuple("durable", TaskState.STARTED, 1),
            tuple("limited", TaskState.QUEUED, 0),
            tuple("plain", TaskState.QUEUED, 2));
    assertThat(claim()).isEmpty();
  }

  private List<StoredTask> claim() {
    StoredTask run = StoredTask.submitted(UUID.randomUUID(), "", "", TaskOptions.NONE, NOW, null);
    DueTasks.Request request =
        new DueTasks.Request(
            1,
            List.of(new DueTasks.Lane("q", 10, Instant.EPOCH)),
            10,
            Set.of(),
            new DueTasks.FirstAttempts(Set.of("plain"), Set.of("durable"), run, DurableState.NONE),
            NOW);
    return new DueTasks(database).claim(request).stream().map(DueTasks.Row::task).toList();
  }

  private void insert(String task, int attempts) {
    UUID id = UUID.randomUUID();
    database
        .sql(
            """
            insert into task (id, task, queue, state, max_retries, attempts, retries, submitted_at,
              publish_at, accepted, cancel_requested)
            values (:id, :task, 'q', 'QUEUED', 3, :attempts, 0, :now, :now, true, false)
            """)
        .param("id", id)
        .param("task", task)
        .param("attempts", attempts)
        .param("now", SqlValues.time(NOW))
        .update();
    database
        .sql("insert into task_content (task_id, args, kwargs) values (:id, '[]', '{}')")
        .param("id", id)
        .update();
  }
}
