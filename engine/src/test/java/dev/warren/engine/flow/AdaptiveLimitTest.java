package dev.warren.engine.flow;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.function.DoubleUnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs a gate with an endless backlog against simulated partners, on a simulated clock. */
@NullMarked
class AdaptiveLimitTest {
  private static final Instant START = Instant.parse("2030-01-01T00:00:00Z");
  private static final double ANY = 1e9;
  private static final double ROUND = 0.02;
  private static final int CEILING = 300;

  /**
   * A partner. Times are in seconds, and calls take from 0.2 to 1.8 times their mean.
   *
   * @param capacity calls at a time, by the time
   * @param quota calls per second, from a bucket of {@code burst}
   * @param lag how long a refusal takes
   */
  record Partner(
      String name,
      double callTime,
      DoubleUnaryOperator capacity,
      double quota,
      double burst,
      double retryAfter,
      double lag) {

    static Partner atATime(String name, double callTime, DoubleUnaryOperator capacity) {
      return new Partner(name, callTime, capacity, ANY, ANY, 2, 0.03);
    }

    static Partner withQuota(String name, double callTime, double quota, double burst) {
      return new Partner(name, callTime, time -> ANY, quota, burst, 1, 0.03);
    }

    @Override
    public String toString() {
      return name;
    }
  }

  private record Call(double admittedAt, double endsAt, boolean isRefused) {}

  private static final class Simulation {
    private final Partner partner;
    private final Random random;
    private final List<Call> held = new ArrayList<>();
    private final PriorityQueue<Double> running = new PriorityQueue<>();
    private Gate.Bucket bucket = Gate.Bucket.FULL;
    private double time;
    private double delay; // of the next refusal
    private double tokens;
    private int accepted;
    private int refused;
    private double possible;

    Simulation(Partner partner, long seed) {
      this.partner = partner;
      this.random = new Random(seed);
      this.tokens = partner.burst;
    }

    /** Runs on, and counts anew. */
    Simulation until(double end) {
      accepted = 0;
      refused = 0;
      possible = 0;
      for (; time < end; time += ROUND) {
        round();
        tokens = Math.min(partner.burst, tokens + partner.quota * ROUND);
        double permits = Math.min(CEILING, partner.capacity.applyAsDouble(time));
        possible += ROUND * Math.min(partner.quota, permits / (partner.callTime + ROUND / 2));
      }
      return this;
    }

    private void round() {
      Gate gate =
          new Gate(new Gate.Id("l", null), new Limit.Rule(CEILING, null, null), bucket, at(time));
      List<Call> ended = held.stream().filter(call -> call.endsAt <= time).toList();
      held.removeIf(call -> call.endsAt <= time);
      held.forEach(call -> gate.hold(1, true, at(call.admittedAt)));
      ended.forEach(_ -> gate.release());
      Duration wait = Duration.between(START, at(partner.retryAfter));
      ended.stream()
          .filter(Call::isRefused)
          .forEach(call -> gate.close(wait, at(call.admittedAt), false));
      while (gate.block() == null) {
        gate.admit(1);
        held.add(call());
      }
      bucket = Objects.requireNonNullElse(gate.changed(), bucket);
    }

    private Call call() {
      while (!running.isEmpty() && running.peek() <= time) {
        running.remove();
      }
      if (tokens < 1 || running.size() >= partner.capacity.applyAsDouble(time)) {
        refused++;
        double lag = delay + partner.lag * (0.5 + random.nextDouble());
        delay = 0;
        return new Call(time, time + lag, true);
      }
      tokens--;
      accepted++;
      double end = time + partner.callTime * (0.2 + 1.6 * random.nextDouble());
      running.add(end);
      return new Call(time, end, false);
    }

    private static Instant at(double seconds) {
      return START.plusMillis(Math.round(seconds * 1000));
    }

    double used() {
      return accepted / possible;
    }
  }

  static Stream<Partner> partners() {
    return Stream.of(
        Partner.atATime("slow calls, 100 at a time", 10, time -> 100),
        Partner.atATime("slow calls, 3 at a time", 5, time -> 3),
        Partner.atATime("calls of a second, 40 at a time", 1, time -> 40),
        Partner.atATime("quick calls, 20 at a time", 0.1, time -> 20),
        Partner.atATime("quick calls, one at a time", 0.1, time -> 1),
        Partner.atATime("slow calls, changing", 10, time -> time % 200 < 100 ? 150 : 40),
        Partner.atATime("quick calls, changing", 0.2, time -> time % 400 < 200 ? 60 : 15),
        new Partner("slow refusals", 4, time -> 50, ANY, ANY, 1, 1.5),
        Partner.withQuota("one slot exceeds the quota", 0.02, 5, 5),
        Partner.withQuota("a call in three seconds", 0.1, 0.3, 2),
        Partner.withQuota("quick calls, strict quota", 0.05, 100, 10),
        Partner.withQuota("quick calls, deep quota", 0.05, 50, 1000),
        Partner.withQuota("calls of a second, quota", 1, 20, 20),
        Partner.withQuota("slow calls, strict quota", 10, 8, 4),
        Partner.withQuota("slow calls, deep quota", 10, 8, 100),
        new Partner("long waits", 0.3, time -> ANY, 10, 50, 10, 0.03));
  }

  @ParameterizedTest
  @MethodSource("partners")
  void aLimitUsesMostOfWhatItsPartnerTakesAndIsRarelyRefused(Partner partner) {
    for (long seed = 1; seed <= 2; seed++) {
      Simulation run = new Simulation(partner, seed).until(1);
      run.until(120).until(800);

      assertThat(run.used())
          .as("share used, seed %d", seed)
          .isGreaterThan(partner.lag > 1 ? 0.4 : 0.6);
      assertThat(run.refused).as("refusals, seed %d", seed).isLessThan(100 + run.accepted / 15);
    }
  }

  @ParameterizedTest
  @MethodSource("partners")
  void anOutageGetsFewProbesAndTheLimitComesBackAfterIt(Partner usual) {
    Partner partner =
        new Partner(
            usual.name,
            usual.callTime,
            time -> time > 100 && time < 300 ? 0 : usual.capacity.applyAsDouble(0),
            usual.quota,
            usual.burst,
            usual.retryAfter,
            usual.lag);
    Simulation run = new Simulation(partner, 3).until(105);

    assertThat(run.until(300).refused).isLessThan(90);
    assertThat(run.until(420).used()).isGreaterThan(partner.lag > 1 ? 0.3 : 0.55);
  }

  @Test
  void probesWhoseRefusalsComeLateDoNotLowerTheLimit() {
    Partner partner = Partner.atATime("", 10, time -> time > 60 && time < 180 ? 0 : 100);
    Simulation run = new Simulation(partner, 5).until(100);
    for (int second = 100; second < 180; second += 10) {
      run.delay = 1;
      run.until(second + 10);
    }
    run.delay = 0;

    assertThat(run.until(200).used()).isGreaterThan(0.8);
  }

  @Test
  void aLimitClimbsBackToItsCeilingAndThenForgets() {
    Simulation run = new Simulation(Partner.atATime("", 1, time -> time < 60 ? 5 : ANY), 4);
    assertThat(run.until(60).bucket.adaptive()).isNotNull();

    assertThat(run.until(180).bucket.adaptive()).isNull();
    assertThat(run.held).hasSize(CEILING);
  }
}
