package dev.warren.engine.task;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class CountedTaskTest {

  private static final Instant NOW = Instant.parse("2026-12-20T12:00:00Z");

  /** A task that waited for 1 s and ended 2 s later. */
  private static CountedTask ended(TaskState state, int generation) {
    GroupPart part = new GroupPart(new UUID(0, 1), 0, 10, 0, 0, generation, false);
    StoredTask task =
        new StoredTask(
            new UUID(0, 2),
            "t",
            "q",
            TaskOptions.NONE,
            state,
            1,
            0,
            null,
            "w",
            NOW,
            NOW.plusSeconds(1),
            NOW.plusSeconds(3),
            null,
            null,
            null,
            part,
            StepState.NONE,
            null);
    CountedTask counted = CountedTask.changed(task, NOW.plusSeconds(3));
    assertThat(counted).isNotNull();
    return counted;
  }

  @ParameterizedTest
  @EnumSource(names = {"SUCCEEDED", "FAILED"})
  void aTaskThatRanToItsEndHasTimes(TaskState state) {
    assertThat(ended(state, 0))
        .returns(Duration.ofSeconds(2), CountedTask::ranFor)
        .returns(Duration.ofSeconds(1), CountedTask::waitedFor);
  }

  @ParameterizedTest
  @EnumSource(names = {"REVOKED", "EXPIRED", "RETRYING"})
  void anyOtherTaskHasNone(TaskState state) {
    assertThat(ended(state, 0))
        .returns(null, CountedTask::ranFor)
        .returns(null, CountedTask::waitedFor);
  }

  @Test
  void theRunsBeforeAPartWasSentAgainAreNoWait() {
    assertThat(ended(TaskState.SUCCEEDED, 1))
        .returns(Duration.ofSeconds(2), CountedTask::ranFor)
        .returns(null, CountedTask::waitedFor);
  }

  @Test
  void theWaitsOfADurableTaskAreNoWaitForItsStart() {
    TaskBuilder draft =
        new TaskBuilder(
            StoredTask.submitted(new UUID(0, 2), "t", "q", TaskOptions.NONE, NOW, null));
    draft.state = TaskState.SUCCEEDED;
    draft.startedAt = NOW.plus(Duration.ofDays(3));
    draft.steps =
        StepState.NONE.with(DurableState.NONE.with(TaskStory.NONE.after(NOW.plusSeconds(1))));

    assertThat(CountedTask.changed(draft.done(), null))
        .returns(Duration.ofSeconds(1), CountedTask::waitedFor);
  }
}
