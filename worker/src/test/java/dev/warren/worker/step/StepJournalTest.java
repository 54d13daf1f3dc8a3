package dev.warren.worker.step;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.Mockito.RETURNS_DEEP_STUBS;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import dev.warren.telemetry.WarrenTelemetry;
import dev.warren.wire.TaskError;
import dev.warren.wire.TaskMessage;
import dev.warren.wire.step.FailedStep;
import dev.warren.wire.step.RunRequest;
import dev.warren.wire.step.StepAnswer;
import dev.warren.wire.step.StepAnswer.Done;
import dev.warren.wire.step.StepRecord;
import dev.warren.wire.step.StepRecord.Kind;
import dev.warren.wire.step.StepRequest.Change;
import dev.warren.worker.execute.RunningTask;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StepJournalTest {
  private final List<StepRecord> recorded = new ArrayList<>();
  private final RunningTask context = mock();
  private final StepJournal journal = journal(UUID.randomUUID());

  private StepJournal journal(UUID id) {
    Function<RunRequest, StepAnswer> store =
        request -> {
          recorded.addAll(((Change) request.request()).steps());
          return new Done(false, List.of());
        };
    when(context.message()).thenReturn(TaskMessage.of(id.toString(), "task", List.of(), Map.of()));
    StepRun run =
        new StepRun(
            id, UUID.randomUUID(), mock(RETURNS_DEEP_STUBS), WarrenTelemetry.NONE, store, () -> {});
    return new StepJournal(run, mock(), context);
  }

  @ParameterizedTest
  @CsvSource({"STEP", "CHILD", "SLEEP", "SIGNAL"})
  void aStoppedRunBeginsNothingInACatchOrFinallyBlock(Kind kind) {
    journal.begin("charge", Kind.STEP);
    Instant now = Instant.EPOCH;
    journal.record(List.of(new StepRecord("charge", 1, Kind.STEP, "1", null, null, now, now)));
    when(context.isGivenUp()).thenReturn(true);

    assertThatThrownBy(() -> journal.begin("refund", kind)).isInstanceOf(Unwinding.class);
  }

  @ParameterizedTest
  @CsvSource({"false, 1", "true, 0"})
  void aStoppedRunRecordsACaughtFailureUnlessTheStopHasCausedIt(boolean stopsInStep, int count) {
    when(context.isGivenUp()).thenReturn(stopsInStep);
    when(context.isStopped()).thenReturn(stopsInStep);
    TaskError error = new TaskError("Bounced", "no such address", null);
    journal.failed("mail", new FailedStep(1, null, null), error, Instant.EPOCH, new Exception());
    when(context.isGivenUp()).thenReturn(true);
    when(context.isStopped()).thenReturn(true);
    journal.end(new InterruptedException());

    assertThat(recorded).hasSize(count).allMatch(one -> error.equals(one.error()));
  }
}
