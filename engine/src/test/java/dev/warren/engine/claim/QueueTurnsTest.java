package dev.warren.engine.claim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.warren.engine.task.StoredTask;
import dev.warren.engine.task.TaskOptions;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class QueueTurnsTest {
  private static final Map<String, Integer> WEIGHTS = Map.of("heavy", 3, "light", 1);

  private final AtomicLong nanos = new AtomicLong();
  private final QueueTurns turns = new QueueTurns(nanos::get);
  private final Map<String, Integer> due = new HashMap<>(Map.of("heavy", 0, "light", 0));

  @ParameterizedTest
  @ValueSource(ints = {1, 3, 50})
  void queuesWithABacklogGiveTasksByTheirWeights(int freeSlots) {
    due.putAll(Map.of("heavy", 1000, "light", 1000));

    claimAtLeast(600, freeSlots);

    assertThat(1000 - due.get("light")).isCloseTo(150, within(10));
  }

  @Test
  void aQueueThatWasEmptyGetsNoExtraTurns() {
    due.put("heavy", 1000);
    claimAtLeast(500, 1);
    due.put("light", 1000);

    claimAtLeast(40, 1);

    assertThat(1000 - due.get("light")).isCloseTo(10, within(1));
  }

  @Test
  void theStoreCountsAsDrainedOnlyWhenNoQueueHasATaskLeft() {
    due.put("light", 25);

    int claims = 1;
    while (!claim(10) && claims < 10) {
      claims++;
    }

    assertThat(due.get("light")).isZero();
    assertThat(claims).isLessThanOrEqualTo(4);
  }

  @Test
  void afterASlowClaimASearchBeginsAtTheStartWithinThreeSeconds() {
    List<DueTasks.Lane> lanes = turns.lanes(WEIGHTS, 1);
    nanos.addAndGet(Duration.ofSeconds(10).toNanos());
    turns.claimed(
        WEIGHTS, new DueTasks.Request(1, lanes, 1, Set.of(), null, Instant.now()), List.of());
    assertThat(turns.lanes(WEIGHTS, 1).get(0).since()).isAfter(Instant.EPOCH);

    nanos.addAndGet(Duration.ofMillis(3001).toNanos());

    assertThat(turns.lanes(WEIGHTS, 1)).map(DueTasks.Lane::since).containsOnly(Instant.EPOCH);
  }

  private void claimAtLeast(int tasks, int limit) {
    for (int end = left() - tasks; left() > end; ) {
      claim(limit);
    }
  }

  private int left() {
    return due.values().stream().mapToInt(Integer::intValue).sum();
  }

  /** Takes rows as the statement does, and returns whether the store counts as drained. */
  private boolean claim(int limit) {
    Instant now = Instant.now();
    List<DueTasks.Lane> lanes = turns.lanes(WEIGHTS, limit);
    List<DueTasks.Row> rows = new ArrayList<>();
    for (DueTasks.Lane lane : lanes) {
      int count = Math.min(due.get(lane.queue()), Math.min(lane.share(), limit - rows.size()));
      due.merge(lane.queue(), -count, Integer::sum);
      for (int i = 0; i < count; i++) {
        StoredTask task =
            StoredTask.submitted(UUID.randomUUID(), "t", lane.queue(), TaskOptions.NONE, now, null);
        rows.add(new DueTasks.Row(task, "[]", "{}", now, 4, false));
      }
    }
    return turns.claimed(WEIGHTS, new DueTasks.Request(1, lanes, limit, Set.of(), null, now), rows);
  }
}
