package dev.warren.worker.execute;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.wire.step.StepRecord;
import dev.warren.wire.step.StepRecord.Kind;
import dev.warren.wire.step.UndoOwner;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StepHistoryTest {

  @ParameterizedTest
  @CsvSource({
    "an earlier try, charge, 1, false",
    "another step, reserve, 2, false",
    "the earlier task, charge, 2, true",
    "a former name, pay, 1, true",
    "an earlier release, , 1, true"
  })
  void aStepReplacesAnInnerUndoUnlessItsOwnTryOrAnotherStepHasRecordedIt(
      String origin, String step, int scope, boolean isStale) {
    StepHistory history = new StepHistory();
    history.load(List.of(record("reserve", Kind.STEP)), List.of());
    StepRecord undo = record("refund", Kind.UNDO);
    StepRecord recorded = step == null ? undo : UndoOwner.of(step, new UUID(0, scope)).mark(undo);

    assertThat(history.isStale(recorded, UndoOwner.of("charge", new UUID(0, 1))))
        .as(origin)
        .isEqualTo(isStale);
  }

  private static StepRecord record(String name, Kind kind) {
    return new StepRecord(name, 1, kind, "1", null, null, Instant.EPOCH, Instant.EPOCH);
  }
}
