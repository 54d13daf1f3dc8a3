package dev.warren.worker.step;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;

import dev.warren.telemetry.WarrenTelemetry;
import dev.warren.wire.step.StepAnswer;
import dev.warren.wire.step.StepAnswer.Grant;
import dev.warren.wire.step.StepAnswer.Granted;
import dev.warren.wire.step.StepAnswer.Page;
import dev.warren.wire.step.StepRecord;
import dev.warren.wire.step.StepRequest.Condition;
import dev.warren.wire.step.StepRequest.RecordSteps;
import dev.warren.wire.step.StepRequest.Remarks;
import dev.warren.wire.step.StepRequest.RunClaim;
import dev.warren.wire.step.StepRequest.Suspend;
import dev.warren.wire.step.Ticket;
import dev.warren.worker.outcome.Outcome;
import dev.warren.worker.telemetry.OutcomeWord;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StepRunTest {
  @Test
  void aRunWithStepsThatIsCancelledBetweenItsClaimAndItsCodeGetsAnUndoReplay() {
    StepAnswer granted = granted(false, List.of(mock(StepRecord.class)));
    StepRun run =
        new StepRun(
            UUID.randomUUID(),
            UUID.randomUUID(),
            mock(),
            WarrenTelemetry.NONE,
            request -> granted,
            () -> {});
    run.claimingFirst(
            new RunClaim(
                new Ticket(1, 0), 0, "t", "w", Instant.EPOCH, null, null, null, null, null))
        .claim();

    assertThat(run.ended(Outcome.revoked())).isEqualTo(Outcome.beforeUndoReplay());
  }

  @Test
  void aRunWhoseProcessIsKilledAfterAnEarlySignalGetsAnUndoReplay() {
    StepAnswer goOn = granted(false, List.of());
    UUID id = UUID.randomUUID();
    StepRun run =
        new StepRun(id, UUID.randomUUID(), mock(), WarrenTelemetry.NONE, request -> goOn, () -> {});
    run.claimingFirst(
            new RunClaim(
                new Ticket(0, 0), 0, "t", "w", Instant.EPOCH, null, null, null, null, null))
        .claim();
    Condition signal = new Condition(null, null, "go", null, 0);
    run.ask(new Suspend(List.of(), List.of(mock(StepRecord.class)), signal, Remarks.NONE));

    assertThat(run.killedByCancel()).isEqualTo(Outcome.beforeUndoReplay());
  }

  @ParameterizedTest
  @CsvSource({"true", "false"})
  void anUndoReplayThatTimesOutGoesOnOnlyIfItHasRecordedACall(boolean records) {
    List<StepRecord> undo =
        List.of(
            new StepRecord("u", 1, StepRecord.Kind.UNDO, "{}", null, null, Instant.EPOCH, null));
    StepAnswer cancelled = granted(true, undo);
    UUID id = UUID.randomUUID();
    StepRun run =
        new StepRun(
            id, UUID.randomUUID(), mock(), WarrenTelemetry.NONE, request -> cancelled, () -> {});
    run.claimingFirst(
            new RunClaim(
                new Ticket(1, 0), 0, "t", "w", Instant.EPOCH, null, null, null, null, null))
        .claim();
    run.ask(new RecordSteps(List.of(), records ? undo : List.of(), Remarks.NONE));

    assertThat(run.ended(Outcome.failedAs("TimeLimitExceeded", "10 s")))
        .isInstanceOf(records ? Outcome.Abandoned.class : Outcome.Revoked.class);
  }

  @Test
  void aCancelBeforeAnUndoReplayCountsAsRevokedAndNotAsLost() {
    assertThat(OutcomeWord.of(Outcome.beforeUndoReplay())).isEqualTo("revoked");
    assertThat(OutcomeWord.error(Outcome.beforeUndoReplay())).isNull();
  }

  private static StepAnswer granted(boolean isCancelled, List<StepRecord> steps) {
    Grant grant = new Grant("q", 1, 0, 0, 0, null, null, null);
    return new Granted(grant, new Page(isCancelled, steps, false, List.of()));
  }
}
