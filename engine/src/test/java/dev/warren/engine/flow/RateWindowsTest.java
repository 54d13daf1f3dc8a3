package dev.warren.engine.flow;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.schedule.RateText;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs a gate with an endless backlog. Its workers start late, and are away in one period. */
@NullMarked
class RateWindowsTest {
  private static final Instant START = Instant.parse("2030-01-01T00:00:00Z");
  private static final int PERIODS = 12;
  private static final int PERIOD_AWAY = 2;
  private static final int ROUND_MILLIS = 10;

  private record Start(long millis, int cost) {}

  @ParameterizedTest
  @CsvSource({
    "10/s, 1, 0.95",
    "2000/s, 1, 0.95",
    "2.5/s, 1, 0.95",
    "100/10s, 1, 0.95",
    "7/5s, 1, 0.95",
    "100/s, 10, 0.9",
    "10000/10s, 1500, 0.85"
  })
  void noWindowExceedsTheRateAndABacklogReachesIt(String text, int maxCost, double share) {
    RateText rate = Objects.requireNonNull(RateText.parse(text));
    long period = rate.time().toMillis();

    List<Start> starts = simulate(new Limit.Rule(null, text, null), period, maxCost);

    assertThat(maxIn(period, starts)).isLessThanOrEqualTo(rate.wholeCount());
    assertThat(maxIn(1_000, starts)).isLessThan((long) Math.ceil(rate.perSecond()) + maxCost);
    long steady =
        starts.stream().filter(one -> one.millis >= 4 * period).mapToLong(Start::cost).sum();
    assertThat((double) steady).isGreaterThan(share * (PERIODS - 4) * rate.count().doubleValue());
  }

  private static List<Start> simulate(Limit.Rule rule, long period, int maxCost) {
    Random random = new Random(1);
    List<Start> starts = new ArrayList<>();
    List<Integer> unstarted = new ArrayList<>();
    Gate.Bucket bucket = Gate.Bucket.FULL;
    int cost = 1;
    for (long millis = 0; millis < PERIODS * period; millis += ROUND_MILLIS) {
      if (millis / period != PERIOD_AWAY) {
        for (int one : unstarted) {
          starts.add(new Start(millis, one));
        }
        unstarted.clear();
      }
      Instant now = START.plusMillis(millis);
      Gate gate = new Gate(new Gate.Id("l", null), rule, bucket, now);
      unstarted.forEach(one -> gate.hold(one, false, now));
      gate.countStarts();
      while (gate.reserve(cost)) {
        gate.admit(cost);
        unstarted.add(cost);
        cost = 1 + random.nextInt(maxCost);
      }
      bucket = Objects.requireNonNullElse(gate.changed(), bucket);
    }
    return starts;
  }

  private static long maxIn(long window, List<Start> starts) {
    long max = 0;
    long sum = 0;
    int first = 0;
    for (Start last : starts) {
      sum += last.cost;
      while (last.millis - starts.get(first).millis >= window) {
        sum -= starts.get(first++).cost;
      }
      max = Math.max(max, sum);
    }
    return max;
  }
}
