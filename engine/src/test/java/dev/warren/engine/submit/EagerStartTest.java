package dev.warren.engine.submit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;

import dev.warren.engine.TaskStore;
import dev.warren.engine.schema.StoreFixture;
import dev.warren.engine.task.NewRow;
import dev.warren.engine.task.StoredTask;
import dev.warren.engine.task.TaskOptions;
import dev.warren.engine.task.TaskState;
import dev.warren.engine.task.TaskUpdate;
import dev.warren.rabbit.Broker;
import dev.warren.wire.TaskStatus;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class EagerStartTest {

  private final TaskStore store = StoreFixture.memory();

  @Test
  void aReplyThatComesBeforeTheInsertOfItsTaskIsRecorded() {
    Instant now = Instant.now();
    StoredTask task =
        StoredTask.submitted(UUID.randomUUID(), "t", "q", TaskOptions.NONE, now, null);
    TaskUpdate revoked = TaskUpdate.decided(task.id(), TaskStatus.REVOKED, null, null, 1, now);

    new EagerStart(mock(Broker.class), store.database, null, store.results)
        .publishAndInsert(
            task,
            () -> store.apply(List.of(revoked), now),
            state -> !store.add(List.of(NewRow.due(state, "[]", "{}"))).isEmpty());

    assertThat(store.find(task.id())).map(StoredTask::state).contains(TaskState.REVOKED);
  }
}
