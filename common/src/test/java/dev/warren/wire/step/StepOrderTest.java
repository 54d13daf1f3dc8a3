package dev.warren.wire.step;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StepOrderTest {

  @Test
  void theTextListsOnlyTheStepsThatAreAheadOfTheirNumbers() {
    assertThat(StepOrder.text(List.of(1, 2, 5))).isEmpty();
    assertThat(StepOrder.text(List.of(1, 7, 8, 5, 3, 9))).isEqualTo("7-8<3 5-5<3");
  }

  @Test
  void anyOrderIsRestoredFromItsText() {
    Random random = new Random(1);
    List<StepRecord> steps = IntStream.rangeClosed(1, 8).mapToObj(StepOrderTest::step).toList();
    List<Integer> numbers = new ArrayList<>(steps.stream().map(StepRecord::number).toList());
    for (int round = 0; round < 1_000; round++) {
      Collections.shuffle(numbers, random);

      int reached = random.nextInt(numbers.size() + 1);
      StepOrder order = StepOrder.parse(StepOrder.text(numbers, reached));

      assertThat(order.sort(steps)).extracting(StepRecord::number).isEqualTo(numbers);
      assertThat(order.sort(steps))
          .filteredOn(order::isReached)
          .extracting(StepRecord::number)
          .isEqualTo(numbers.subList(0, reached));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {" ", "7<3", "7-8<3 ", "7-8<-3", "7-9999999999<3"})
  void aMalformedTextIsRefused(String text) {
    assertThatIllegalArgumentException().isThrownBy(() -> StepOrder.parse(text));
  }

  private static StepRecord step(int number) {
    return new StepRecord(
        "s" + number, number, StepRecord.Kind.STEP, null, null, null, Instant.EPOCH, null);
  }
}
