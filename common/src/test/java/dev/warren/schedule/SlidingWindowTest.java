package dev.warren.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class SlidingWindowTest {

  @Test
  void aCostWaitsUntilEnoughHasLeftTheWindow() {
    SlidingWindow window = new SlidingWindow(1_000, 10, List.of());
    window.add(0, 4);
    window.add(300, 4);

    assertThat(window.waitFor(400, 2)).isZero();
    assertThat(window.waitFor(400, 6)).isEqualTo(600);
    assertThat(window.waitFor(400, 7)).isEqualTo(900);
    assertThat(window.waitFor(400, 99)).as("it needs an empty window").isEqualTo(900);
  }

  @Test
  void theLogStaysSmallAndLosesNoCost() {
    SlidingWindow window = new SlidingWindow(100_000, 100_000, List.of());
    for (int now = -50_000; now < 50_000; now++) {
      window.add(now, 1);
    }

    assertThat(window.entries(49_999)).hasSize(100);
    assertThat(window.waitFor(49_999, 1)).isEqualTo(1_000);
  }
}
