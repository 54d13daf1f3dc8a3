package dev.warren.it.kit;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** No fault of a campaign is left out, whichever share runs it. */
class TurnTest {

  @Test
  void theRunsOfAShareInjectEachFaultOnceInACycle() {
    List<Integer> faults = IntStream.range(0, 23).boxed().toList();
    for (int cycle : List.of(1, 3, 4)) {
      for (int firstTurn = 0; firstTurn < 20; firstTurn++) {
        assertThat(
                IntStream.iterate(firstTurn, turn -> turn + 11)
                    .limit(cycle)
                    .boxed()
                    .flatMap(turn -> Turn.slice(faults, cycle, turn).stream()))
            .containsExactlyInAnyOrderElementsOf(faults);
      }
    }
  }
}
