package dev.warren.worker.execute;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.wire.step.ChildTry;
import dev.warren.wire.step.StepOrder;
import dev.warren.wire.step.StepRecord;
import dev.warren.wire.step.StepRecord.Kind;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class StepPathTest {
  private final StepHistory history = new StepHistory();
  private final StepPath path = new StepPath(history);

  @Test
  void aStepWhoseWorkerHasDiedStaysBehindItsInnerUndo() {
    history.load(List.of(step("refund", 1, Kind.UNDO)), List.of("refund"));
    path.load("");

    run(step("charge", 2, Kind.STEP));

    assertThat(path.takeUnsent()).isNull();
  }

  @Test
  void aFailedTryKeepsItsPlaceIfTheStoreRefusesTheNextOne() {
    StepRecord later = step("ship", 3, Kind.STEP);
    StepRecord last = step("mail", 4, Kind.STEP);
    StepRecord failed = step("card", 9, Kind.ATTEMPT);
    history.load(List.of(later, last, failed), List.of("ship", "mail"));
    path.load("9-9<3");
    path.reach(new ChildTry("card", 1), true);
    path.begin("card");
    path.reach(new ChildTry("ship", 1), true);

    path.add(List.of(step("card", 10, Kind.CHILD)));

    assertThat(StepOrder.parse(path.takeUnsent()).sort(List.of(later, last, failed)))
        .containsExactly(failed, later, last);
  }

  @Test
  void looseStepsThatAnEarlierReleaseHasListedTooEarlyMoveAndUseUpNoNumbers() {
    history.load(List.of(step("ship", 1, Kind.STEP), step("work", 2, Kind.STEP)), List.of("ship"));
    path.load("");

    path.reach(new ChildTry("work", 1), true);
    path.reach(new ChildTry("ship", 1), true);

    assertThat(path.takeUnsent()).isEqualTo("2-2<1");
    assertThat(history.nextNumber()).isEqualTo(3);
  }

  private void run(StepRecord step) {
    path.reach(new ChildTry(step.name(), 1), true);
    path.begin(step.name());
    path.add(List.of(step));
  }

  private static StepRecord step(String name, int number, Kind kind) {
    return new StepRecord(name, number, kind, null, null, null, Instant.EPOCH, Instant.EPOCH);
  }
}
