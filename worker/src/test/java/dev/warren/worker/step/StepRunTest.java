package dev.warren.worker.step;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import dev.warren.telemetry.WarrenTelemetry;
import dev.warren.wire.step.StepAnswer;
import dev.warren.wire.step.StepRecord;
import dev.warren.wire.step.StepRequest;
import dev.warren.wire.step.StepRequest.RunClaim;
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
    StepAnswer granted = mock();
    when(granted.verdict()).thenReturn(StepAnswer.Verdict.GO_ON);
    when(granted.steps()).thenReturn(List.of(mock(StepRecord.class)));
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

  @ParameterizedTest
  @CsvSource({"SUSPEND", "RACE"})
  void aRunWhoseProcessIsKilledAfterAnEarlySignalGetsAnUndoReplay(StepRequest.Verb wait) {
    StepAnswer goOn = StepAnswer.of(StepAnswer.Verdict.GO_ON);
    UUID id = UUID.randomUUID();
    StepRun run =
        new StepRun(id, UUID.randomUUID(), mock(), WarrenTelemetry.NONE, request -> goOn, () -> {});
    run.claimingFirst(
            new RunClaim(
                new Ticket(0, 0), 0, "t", "w", Instant.EPOCH, null, null, null, null, null))
        .claim();
    run.ask(new StepRequest(wait, id, id, null, List.of(), List.of(mock(StepRecord.class)), null));

    assertThat(run.killedByCancel()).isEqualTo(Outcome.beforeUndoReplay());
  }

  @ParameterizedTest
  @CsvSource({"true, Abandoned", "false, Revoked"})
  void anUndoReplayThatTimesOutGoesOnOnlyIfItHasRecordedACall(boolean records, String end) {
    List<StepRecord> undo =
        List.of(
            new StepRecord("u", 1, StepRecord.Kind.UNDO, "{}", null, null, Instant.EPOCH, null));
    StepAnswer cancelled = new StepAnswer(StepAnswer.Verdict.CANCELLED, null, undo, false, null);
    UUID id = UUID.randomUUID();
    StepRun run =
        new StepRun(
            id, UUID.randomUUID(), mock(), WarrenTelemetry.NONE, request -> cancelled, () -> {});
    run.claimingFirst(
            new RunClaim(
                new Ticket(1, 0), 0, "t", "w", Instant.EPOCH, null, null, null, null, null))
        .claim();
    run.ask(
        new StepRequest(
            StepRequest.Verb.RECORD, id, id, null, List.of(), records ? undo : List.of(), null));

    assertThat(run.ended(Outcome.failedAs("TimeLimitExceeded", "10 s")).getClass().getSimpleName())
        .isEqualTo(end);
  }

  @Test
  void aCancelBeforeAnUndoReplayCountsAsRevokedAndNotAsLost() {
    assertThat(OutcomeWord.of(Outcome.beforeUndoReplay())).isEqualTo("revoked");
    assertThat(OutcomeWord.error(Outcome.beforeUndoReplay())).isNull();
  }
}
