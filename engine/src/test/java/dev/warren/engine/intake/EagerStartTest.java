package dev.warren.engine.intake;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;

import dev.warren.engine.accept.TaskInserts;
import dev.warren.engine.db.Database;
import dev.warren.engine.durable.StepStore;
import dev.warren.engine.result.ResultUpdates;
import dev.warren.engine.schema.StoreFixture;
import dev.warren.engine.task.AfterCommit;
import dev.warren.engine.task.NewRow;
import dev.warren.engine.task.StoredTask;
import dev.warren.engine.task.TaskOptions;
import dev.warren.engine.task.TaskReads;
import dev.warren.engine.task.TaskState;
import dev.warren.engine.task.TaskUpdate;
import dev.warren.rabbit.Broker;
import dev.warren.wire.TaskStatus;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class EagerStartTest {

  private final Database database = new Database(StoreFixture.migratedMemory());
  private final AfterCommit after = new AfterCommit();
  private final StepStore steps = new StepStore(database, after);
  private final ResultUpdates results = new ResultUpdates(database, after, steps);

  @Test
  void aReplyThatComesBeforeTheInsertOfItsTaskIsRecorded() {
    Instant now = Instant.now();
    StoredTask task =
        StoredTask.submitted(UUID.randomUUID(), "t", "q", TaskOptions.NONE, now, null);
    TaskUpdate revoked = TaskUpdate.decided(task.id(), TaskStatus.REVOKED, null, null, 1, now);

    new EagerStart(mock(Broker.class), database, null, results)
        .publishAndInsert(
            task,
            () -> results.apply(List.of(revoked), now),
            state ->
                !new TaskInserts(database, after, steps)
                    .add(List.of(NewRow.due(state, "[]", "{}")))
                    .isEmpty());

    assertThat(new TaskReads(database).find(task.id()))
        .map(StoredTask::state)
        .contains(TaskState.REVOKED);
  }
}
