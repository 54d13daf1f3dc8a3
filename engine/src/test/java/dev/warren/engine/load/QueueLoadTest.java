package dev.warren.engine.load;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.engine.load.QueueLoad.Reading;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

class QueueLoadTest {

  private static Reading reading(
      long waiting, long outbox, long soon, int running, Double mean, boolean paused) {
    return new Reading(
        "tasks",
        new Waiting(waiting, 0, outbox, soon, null),
        0,
        new Work(running, 0, new Work.Slots(running, 100), new Work.Rate(0, 0), mean),
        paused,
        false);
  }

  /** The wanted slots empty the backlog within the target time. */
  @ParameterizedTest(name = "{index} {arguments}")
  @CsvSource(
      nullValues = "-",
      value = {
        // waiting, outbox, soon, running, mean, target, max, paused, backlog, wanted
        "812, 5000, 40, 64, 1.2, 60, 1000, false, 5916, 118", // 5852 * 1.2 / 60
        "0, 0, 0, 0, 1.2, 60, 1000, false, 0, 0",
        "0, 0, 0, 7, 1.2, 60, 1000, false, 7, 7", // what runs keeps its slots
        "1, 0, 0, 0, 0.001, 60, 1000, false, 1, 1", // rounded up
        "1, 0, 0, 0, 0, 60, 1000, false, 1, 1", // too short to measure
        "10, 0, 0, 3, 30, 60, 1000, false, 13, 5",
        "10, 0, 0, 3, 30, 10, 1000, false, 13, 30",
        "812, 5000, 40, 64, 1.2, 60, 100, false, 5916, 100",
        "10, 20, 5, 3, -, 60, 1000, false, 38, 38", // nothing has finished yet
        "10, 0, 0, 3, -, 60, 5, false, 13, 5",
        "10, 0, 0, 3, 30, 60, 1000, true, 13, 3",
        "10, 0, 0, 3, -, 60, 1000, true, 13, 3",
      })
  void wantedSlotsFollowTheFormula(
      long waiting,
      long outbox,
      long soon,
      int running,
      Double mean,
      int target,
      int max,
      boolean paused,
      long backlog,
      long wanted) {
    QueueLoad load =
        QueueLoad.of(
            reading(waiting, outbox, soon, running, mean, paused), Duration.ofSeconds(target), max);

    assertThat(load.backlog()).isEqualTo(backlog);
    assertThat(load.wantedSlots()).isEqualTo(wanted);
  }

  /** Kubernetes scales up at once, and down to the highest number that was wanted in 5 minutes. */
  @Test
  void anAutoscalerThatFollowsItEmptiesTheQueueWithinTwiceTheTarget() {
    double left = 10_000;
    long slots = 1;
    int seconds = 0;
    for (; left > 0; seconds++) {
      if (seconds % 30 == 0) { // KEDA's polling interval
        Reading now = reading((long) left, 0, 0, (int) Math.min(left, slots), 1.5, false);
        slots = Math.max(slots, QueueLoad.of(now, Duration.ofMinutes(1), 1000).wantedSlots());
      }
      left -= slots / 1.5;
    }

    assertThat(seconds).isLessThanOrEqualTo(120);
  }

  @Test
  void theAnswerIsFlat() {
    JsonNode json =
        JsonMapper.shared()
            .valueToTree(
                QueueLoad.of(reading(1, 2, 3, 4, 0.5, false), Duration.ofMinutes(1), 1000));

    assertThat(json.propertyNames())
        .containsExactlyInAnyOrder(
            "queue",
            "waiting",
            "due",
            "outbox",
            "dueWithin60s",
            "oldestSeconds",
            "running",
            "renewed",
            "slots",
            "rate",
            "meanSeconds",
            "backlog",
            "wantedSlots",
            "paused",
            "approximate");
    assertThat(json.path("dueWithin60s").asInt()).isEqualTo(3);
  }

  @Test
  void growthIsThatOfTheLastMinute() {
    AtomicLong nanos = new AtomicLong();
    Growth growth = new Growth(nanos::get);
    assertThat(growth.perSecond()).isZero();
    for (int second = 0; second <= 200; second += 5) {
      nanos.set(Duration.ofSeconds(second).toNanos());
      growth.add(second < 100 ? 1_000 : second * 3L);
    }

    assertThat(growth.perSecond()).isEqualTo(3);
  }
}
