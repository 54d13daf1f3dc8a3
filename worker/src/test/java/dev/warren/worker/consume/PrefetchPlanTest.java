package dev.warren.worker.consume;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.worker.consume.PrefetchPlan.Change;
import dev.warren.worker.consume.PrefetchPlan.Grow;
import dev.warren.worker.consume.PrefetchPlan.Shrink;
import dev.warren.worker.consume.PrefetchPlan.Use;
import java.util.List;
import org.junit.jupiter.api.Test;

class PrefetchPlanTest {

  private static final int SLOTS = 10_000;

  private static Change next(Use... sources) {
    int held = List.of(sources).stream().mapToInt(Use::held).sum();
    return new PrefetchPlan(
            List.of(sources),
            SLOTS,
            Math.max(0, SLOTS - held),
            Math.max(0, held - SLOTS),
            156,
            true)
        .next();
  }

  private static Use backlog(String queue, int weight, int shared) {
    return new Use(queue, weight, 64, shared, 0, 64 + shared);
  }

  private static Use empty(String queue, int shared) {
    return new Use(queue, 1, 64, shared, 64 + shared, 0);
  }

  @Test
  void aBacklogGetsAllIdleSlotsEvenIfAnotherQueueHasUnusedPrefetch() {
    assertThat(next(backlog("a", 1, 0), empty("b", 9_936))).isEqualTo(new Grow("a", 9_936));
  }

  @Test
  void theLastFewIdleSlotsAreFilledToo() {
    assertThat(next(backlog("a", 1, 9_930))).isEqualTo(new Grow("a", 6));
  }

  @Test
  void nothingChangesWithoutABacklogOrWithAllSlotsBusy() {
    assertThat(next(empty("a", 0))).isNull();
    assertThat(next(backlog("a", 1, 9_936), empty("b", 0))).isNull();
  }

  @Test
  void aSecondBacklogTakesItsShareFromTheFirstInSmallSteps() {
    assertThat(next(backlog("a", 1, 9_936), backlog("b", 1, 0))).isEqualTo(new Grow("b", 312));
    assertThat(next(backlog("a", 1, 9_936), backlog("b", 1, 624))).isEqualTo(new Shrink("a"));
    assertThat(next(backlog("a", 1, 2_436), backlog("b", 3, 7_436))).isNull();
  }

  @Test
  void slotsThatRunRenewedTasksGetNoPrefetch() {
    assertThat(next(new Use("a", 1, 1, 0, 0, SLOTS))).isNull();
  }
}
