package dev.warren.engine.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.engine.Tasks;
import dev.warren.engine.api.GroupsApi.Item;
import dev.warren.engine.task.GroupPart;
import dev.warren.engine.task.StoredTask;
import dev.warren.engine.task.TaskOptions;
import dev.warren.engine.task.TaskState;
import dev.warren.wire.TaskError;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class PartItemsTest {

  private final StoredTask part =
      Tasks.queued(
          "a.task", TaskOptions.NONE, new GroupPart(UUID.randomUUID(), 10, 3, 0, 0, 0, false));

  @Test
  void anItemThatHasNoOutcomeYetIsPending() {
    assertThat(PartItems.of(part)).containsExactly(pending(10), pending(11), pending(12));
  }

  @Test
  void valuesAreShownDigitByDigitAndFailuresWithTheirError() {
    StoredTask running =
        Tasks.with(
            part,
            TaskState.STARTED,
            "[{\"v\":{\"a,]\":[1.500,null]}},{\"e\":{\"type\":\"T\",\"message\":\"m\\\"}\"}}]",
            null,
            null);

    assertThat(PartItems.of(running))
        .containsExactly(
            new Item(
                10,
                true,
                "{\"index\":10,\"state\":\"SUCCEEDED\",\"result\":{\"a,]\":[1.500,null]}}"),
            new Item(
                11,
                true,
                "{\"index\":11,\"state\":\"FAILED\",\"error\":{\"type\":\"T\",\"message\":\"m\\\"}\"}}"),
            pending(12));
  }

  @Test
  void whatWasLeftWhenThePartEndedHasItsStateAndReason() {
    TaskError error = new TaskError("TaskRevokedError", "cancelled", "a trace");
    StoredTask revoked = Tasks.with(part, TaskState.REVOKED, "[{\"v\":1}]", error, null);

    assertThat(PartItems.of(revoked).subList(1, 3))
        .extracting(Item::json)
        .containsExactly(
            "{\"index\":11,\"state\":\"REVOKED\",\"error\":{\"type\":\"TaskRevokedError\",\"message\":\"cancelled\"}}",
            "{\"index\":12,\"state\":\"REVOKED\",\"error\":{\"type\":\"TaskRevokedError\",\"message\":\"cancelled\"}}");
    assertThat(PartItems.of(revoked)).allMatch(Item::isDone);
  }

  @Test
  void whatTheStoreHasRemovedIsNotTakenForAnythingElse() {
    StoredTask ended =
        Tasks.with(
            Tasks.queued(
                "a.task", TaskOptions.NONE, new GroupPart(UUID.randomUUID(), 0, 2, 1, 1, 0, false)),
            TaskState.REVOKED,
            null,
            null,
            null);

    assertThat(PartItems.of(ended))
        .containsExactly(
            new Item(0, true, "{\"index\":0,\"state\":\"REMOVED\"}"),
            new Item(1, true, "{\"index\":1,\"state\":\"REVOKED\"}"));
  }

  private static Item pending(int index) {
    return new Item(index, false, "{\"index\":%d,\"state\":\"PENDING\"}".formatted(index));
  }
}
