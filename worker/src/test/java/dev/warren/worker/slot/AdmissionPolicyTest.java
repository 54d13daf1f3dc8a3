package dev.warren.worker.slot;

import static org.assertj.core.api.Assertions.assertThat;

import com.rabbitmq.client.Address;
import com.rabbitmq.client.ConnectionFactory;
import dev.warren.WarrenSettings;
import dev.warren.concurrent.Threads;
import dev.warren.rabbit.Broker;
import dev.warren.wire.WireFormat;
import dev.warren.worker.delivery.LostAttempts;
import dev.warren.worker.outcome.Outcome;
import dev.warren.worker.settle.ContinuationPublisher;
import dev.warren.worker.settle.Delivery;
import dev.warren.worker.settle.Republisher;
import dev.warren.worker.settle.SharedQueues;
import dev.warren.worker.settle.TestDeliveries;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ScheduledExecutorService;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class AdmissionPolicyTest {

  private static final Instant NOW = Instant.parse("2026-12-18T12:00:00Z");
  private static final String ID = "3b7a5c1e-0000-4000-8000-000000000001";
  private static final int MOST_LOST = 3;

  /**
   * A gate that a delivery can close, with the decision that follows, in the order of the gates.
   */
  private enum Gate {
    A1_CHANNEL_ENDED(Kind.ABANDON),
    A2_DEAD_LETTERED(Kind.DEAD_LETTER),
    A3_REDELIVERED(Kind.REQUEUE_LOST),
    A4_ON_ITS_WAY(Kind.FORWARD),
    A5_UNREADABLE(Kind.DEAD_LETTER),
    A6_EXPIRED(Kind.SETTLE),
    A7_REVOKED(Kind.SETTLE),
    A8_NOT_DUE(Kind.DEFER),
    A9_LOST_TOO_OFTEN(Kind.SETTLE_LOST);

    private final Kind decision;

    Gate(Kind decision) {
      this.decision = decision;
    }
  }

  @AutoClose
  private final Broker broker =
      new Broker(
          new ConnectionFactory(),
          List.of(new Address("127.0.0.1", 1)),
          WarrenSettings.defaults(),
          "test");

  @AutoClose("shutdownNow")
  private final ScheduledExecutorService timer = Threads.scheduler("test");

  private final Revocations revocations = new Revocations();
  private final LostAttempts lostAttempts =
      new LostAttempts(
          MOST_LOST,
          new Republisher(broker, timer, new SharedQueues(broker, List.of())),
          broker,
          delivery -> true);
  private final AdmissionPolicy policy =
      new AdmissionPolicy(
          new WireFormat(10_000), revocations, lostAttempts, Clock.fixed(NOW, ZoneOffset.UTC));

  @Test
  void aTaskThatNothingStopsRuns() {
    AdmissionDecision admission = policy.admit(closing(EnumSet.noneOf(Gate.class)));

    assertThat(admission.kind()).isEqualTo(Kind.RUN);
    assertThat(admission.task().id()).isEqualTo(ID);
  }

  @ParameterizedTest
  @EnumSource
  void theFirstGateThatClosesDecides(Gate first) {
    Set<Gate> closed = EnumSet.range(first, Gate.A9_LOST_TOO_OFTEN);

    assertThat(policy.admit(closing(closed)).kind()).isEqualTo(first.decision);
  }

  @Test
  void aTaskThatHasExpiredAndWasRevokedEndsAsExpired() {
    AdmissionDecision admission =
        policy.admit(closing(EnumSet.of(Gate.A6_EXPIRED, Gate.A7_REVOKED)));

    assertThat(admission.outcome().kind()).isEqualTo(Outcome.Kind.EXPIRED);
  }

  @Test
  void aMessageThatAFullQueueDeadLetteredAtTheBrokersStartRuns() {
    Delivery delivery = TestDeliveries.task("q", true, false, dead("maxlen"), "[[], {}, {}]");

    assertThat(policy.admit(delivery).kind()).isEqualTo(Kind.RUN);
  }

  @Test
  void aTaskThatIsLostAfterItsRecordedStartFailsAsThatAttempt() {
    Map<String, Object> headers = task();
    headers.put(WireFormat.LOST_ATTEMPTS, MOST_LOST);
    headers.put(
        "x-death", List.of(Map.of("queue", "warren.running.w", "reason", "expired", "count", 1L)));
    Delivery delivery = TestDeliveries.task("q", true, false, headers, "[[], {}, {}]");
    lostAttempts.classify(delivery);

    AdmissionDecision admission = policy.admit(delivery);

    assertThat(admission.kind()).isEqualTo(Kind.SETTLE_LOST);
    assertThat(admission.task().attempt()).isEqualTo(MOST_LOST);
  }

  /** One that closes exactly these gates. */
  private Delivery closing(Set<Gate> gates) {
    Map<String, Object> headers = gates.contains(Gate.A2_DEAD_LETTERED) ? dead("rejected") : task();
    if (gates.contains(Gate.A4_ON_ITS_WAY)) {
      headers.put(ContinuationPublisher.TARGET, "other");
    }
    if (gates.contains(Gate.A6_EXPIRED)) {
      headers.put("expires", NOW.minusSeconds(1).toString());
    }
    if (gates.contains(Gate.A7_REVOKED)) {
      revocations.revoke(List.of(ID), false);
    }
    if (gates.contains(Gate.A8_NOT_DUE)) {
      headers.put("eta", NOW.plusSeconds(60).toString());
    }
    boolean isRedelivered = gates.contains(Gate.A3_REDELIVERED);
    if (gates.contains(Gate.A9_LOST_TOO_OFTEN) && !isRedelivered) {
      headers.put(WireFormat.LOST_ATTEMPTS, MOST_LOST);
    }
    return TestDeliveries.task(
        "q",
        !gates.contains(Gate.A1_CHANNEL_ENDED),
        isRedelivered,
        headers,
        gates.contains(Gate.A5_UNREADABLE) ? "no task" : "[[], {}, {}]");
  }

  private static Map<String, Object> task() {
    return new HashMap<>(Map.of("id", ID, "task", "demo", "lang", "py"));
  }

  private static Map<String, Object> dead(String reason) {
    Map<String, Object> headers = task();
    headers.put("x-death", List.of(Map.of("queue", "q", "reason", reason)));
    return headers;
  }
}
