package dev.warren.worker.delivery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.eq;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import dev.warren.rabbit.Broker;
import dev.warren.rabbit.connection.BrokerLink;
import dev.warren.rabbit.connection.QueueState;
import dev.warren.rabbit.connection.Topology;
import dev.warren.wire.WireFormat;
import dev.warren.worker.ConsumedQueue;
import dev.warren.worker.WorkerProperties;
import dev.warren.worker.job.Job;
import dev.warren.worker.job.Suspects;
import dev.warren.worker.settle.Delivery;
import dev.warren.worker.settle.Republisher;
import dev.warren.worker.settle.TestDeliveries;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.mockito.ArgumentCaptor;

class LostAttemptsTest {

  private static final int MOST = 3;
  private static final long OUTAGE = 1_000;

  private final Broker broker = mock(Broker.class);
  private final BrokerLink link = mock(BrokerLink.class);
  private final Republisher republisher = mock(Republisher.class);
  private final Suspects suspects = new Suspects(WorkerProperties.defaults().withConcurrency(1));
  private boolean canRecord = true;
  private LostAttempts attempts;

  @BeforeEach
  void create() {
    when(broker.consuming()).thenReturn(link);
    attempts = new LostAttempts(suspects, republisher, broker, delivery -> canRecord);
  }

  private Delivery classified(Delivery delivery) {
    attempts.classify(delivery);
    return delivery;
  }

  private Delivery redelivered(Map<String, Object> headers) {
    return classified(TestDeliveries.redelivered("q", headers));
  }

  @Test
  void redeliveriesAloneNeverEndATaskButRaiseItsTicket() {
    Map<String, Object> headers = new HashMap<>();
    for (int crash = 1; crash <= 10; crash++) {
      Delivery delivery = redelivered(headers);
      assertThat(attempts.mayRunAgain(delivery)).isTrue();
      headers.putAll(delivery.lossHeaders(0));
      assertThat(headers).containsEntry(WireFormat.LOST_ATTEMPTS, Math.min(crash, MOST - 1));
      assertThat(TestDeliveries.delivery("q", true, null, 1, headers).claims().turn())
          .isEqualTo(crash);
    }
  }

  @Test
  void anOutageOfTheBrokerExcusesOnlyTheLossesBeforeItsEnd() {
    when(link.lastOutageMillis()).thenReturn(OUTAGE);
    Delivery marked = redelivered(Map.of(WireFormat.COUNTED_AT, OUTAGE - 1));

    assertThat(marked.countLost()).isZero();
    assertThat(redelivered(marked.lossHeaders(0)).countLost()).isOne();
  }

  @Test
  void anOutageAlsoExcusesATaskWhoseIdHasNoTimeButOnlyOnce() {
    when(link.lastOutageMillis()).thenReturn(OUTAGE);

    Delivery marked = redelivered(Map.of());

    assertThat(marked.countLost()).isZero();
    assertThat(redelivered(marked.lossHeaders(0)).countLost()).isOne();
  }

  @Test
  void theRecordOfALastAttemptEndsItsTaskUnlessTheBrokerWasAway() {
    Map<String, Object> record =
        Map.of(
            WireFormat.LOST_ATTEMPTS,
            MOST,
            WireFormat.COUNTED_AT,
            OUTAGE - 1,
            "x-death",
            List.of(Map.of("queue", Topology.newRunningQueue(), "reason", "expired")));
    Delivery lost = classified(TestDeliveries.delivery("q", true, null, 1, record));
    assertThat(attempts.isTooOften(lost)).isTrue();
    assertThat(attempts.losses(lost)).isEqualTo(new Job.Losses(MOST, MOST, true));

    when(link.lastOutageMillis()).thenReturn(OUTAGE);
    assertThat(
            attempts.mayRunAgain(classified(TestDeliveries.delivery("q", true, null, 1, record))))
        .isTrue();
  }

  /** A quorum queue marks a record as redelivered at its first delivery. */
  @ParameterizedTest
  @CsvSource({"false, 0, 1", "true, 0, 1", "false, 1000, 0", "true, 1000, 0"})
  void aRecordCountsOneLossAtMostAndIsCopiedBeforeItRuns(boolean isMarked, long outage, int lost) {
    when(link.lastOutageMillis()).thenReturn(outage);
    String running = Topology.newRunningQueue();
    Map<String, Object> headers =
        new HashMap<>(Map.of(WireFormat.LOST_ATTEMPTS, 1, WireFormat.RECORDED_IN, running));
    headers.put("x-death", List.of(Map.of("queue", running, "reason", "expired")));

    Delivery record = classified(TestDeliveries.task("q", true, isMarked, headers, ""));

    assertThat(attempts.mayRunAgain(record)).isTrue();
    assertThat(record.lossHeaders(0)).containsEntry(WireFormat.LOST_ATTEMPTS, lost);
    headers.putAll(record.lossHeaders(0));
    assertThat(headers)
        .as("the marker must not excuse a loss a second time")
        .containsEntry(WireFormat.RECORDED_IN, lost == 0 ? "" : running);
  }

  @ParameterizedTest
  @CsvSource({"THERE, true", "UNAVAILABLE, true", "GONE, false", "HIDDEN, false"})
  void aRecordWaitsOnceAndCountsUnlessItsWorkerHasLeftAMarker(QueueState marker, boolean lives) {
    String running = Topology.newRunningQueue();
    when(broker.queueState(running + ".closed")).thenReturn(marker);
    Map<String, Object> headers =
        new HashMap<>(Map.of(WireFormat.LOST_ATTEMPTS, MOST, WireFormat.RECORDED_IN, running));
    ArgumentCaptor<Map<String, Object>> added = ArgumentCaptor.captor();

    assertThat(attempts.requeueIfWorkerMayLive(redelivered(headers))).isTrue();
    verify(republisher).requeueAfter(eq(Duration.ofSeconds(10)), any(), added.capture());
    headers.putAll(added.getValue());
    Delivery waited = TestDeliveries.delivery("q", true, null, 1, Map.copyOf(headers));

    assertThat(attempts.requeueIfWorkerMayLive(waited)).isEqualTo(lives);
    if (lives) {
      verify(republisher).requeue(eq(waited), added.capture());
      headers.putAll(added.getValue());
      Delivery next = classified(TestDeliveries.delivery("q", true, null, 1, headers));
      assertThat(next.isLastAttempt()).isTrue();
      assertThat(next.recordedIn()).as("the marker excuses no further loss").isNull();
      assertThat(next.claims().turn()).isEqualTo(waited.claims().turn());
    }
  }

  @Test
  void aRedeliveryEndsATaskOnlyAfterThreeRecordsHaveFailed() {
    canRecord = false;
    Map<String, Object> headers = new HashMap<>(Map.of(WireFormat.LOST_ATTEMPTS, MOST - 1));
    ArgumentCaptor<Map<String, Object>> added = ArgumentCaptor.captor();

    for (int failures = 0; failures < 3; failures++) {
      assertThat(attempts.isTooOften(redelivered(headers))).isFalse();
      Delivery last = classified(TestDeliveries.delivery("q", true, null, 1, headers));
      assertThat(attempts.recordStart(last)).isFalse();
      verify(republisher).requeueLater(eq(last), added.capture());
      headers.putAll(added.getValue());
    }

    assertThat(attempts.recordStart(TestDeliveries.delivery("q", true, null, 1, headers))).isTrue();
    assertThat(attempts.isTooOften(redelivered(headers))).isTrue();
  }

  @ParameterizedTest
  @CsvSource({"2, false", "3, true", "7, true"})
  void aDurableTaskThatItsClaimMayEndWaitsForTheMarkerFirst(int lost, boolean waits) {
    attempts.exempt(task -> true);
    Map<String, Object> headers =
        Map.of(WireFormat.LOST_ATTEMPTS, lost, WireFormat.RECORDED_IN, Topology.newRunningQueue());

    Delivery last = classified(TestDeliveries.delivery("q", true, null, 1, headers));

    assertThat(attempts.requeueIfWorkerMayLive(last)).isEqualTo(waits);
  }

  @ParameterizedTest
  @CsvSource({"true, 1, true", "true, 0, false", "false, 2, false"})
  void aDurableTaskWhoseLossesAreForgivenHoldsUpNoLastAttempt(
      boolean isDurable, int forgiven, boolean nextRuns) {
    attempts.exempt(task -> isDurable);
    FairQueue queue = new FairQueue(List.of(new ConsumedQueue("q", 1)), suspects);
    Map<String, Object> last =
        Map.of(WireFormat.LOST_ATTEMPTS, MOST - 1, WireFormat.LAST_ATTEMPT, MOST - 1);
    queue.add(classified(TestDeliveries.delivery("q", true, null, 1, last)));
    queue.add(classified(TestDeliveries.delivery("q", true, null, 2, last)));
    Delivery first = queue.next();
    assertThat(queue.next()).isNull();

    first.forgive(forgiven);

    queue.reconsider(1);
    assertThat(queue.next() != null).isEqualTo(nextRuns);
  }

  @Test
  void aDurableTaskWaitsAsALastAttemptOnlyIfItsClaimFindsItOne() {
    List<Delivery> recorded = new ArrayList<>();
    attempts = new LostAttempts(suspects, republisher, broker, recorded::add);
    attempts.exempt(task -> true);
    Delivery advancing = classified(due(5, 1));
    Delivery stuck = classified(due(5, 2));
    assertThat(List.of(advancing, stuck)).noneMatch(Delivery::isLastAttempt);

    advancing.forgive(4);
    stuck.forgive(3);

    assertThat(attempts.requeueIfNotReady(advancing)).isFalse();
    assertThat(attempts.requeueIfNotReady(stuck)).isTrue();
    assertThat(recorded).containsExactly(advancing);
    verify(republisher).requeue(stuck, Map.of(WireFormat.LAST_ATTEMPT, 5));
  }

  @Test
  void theClaimAlsoDecidesIfTheBrokerRefusesRecords() {
    canRecord = false;
    attempts.exempt(task -> true);
    Map<String, Object> headers =
        Map.of(WireFormat.LOST_ATTEMPTS, 5, WireFormat.RECORD_FAILURES, 3);
    Delivery advancing = classified(TestDeliveries.delivery("q", true, null, 1, headers));
    assertThat(advancing.isLastAttempt()).isFalse();

    advancing.forgive(4);

    assertThat(attempts.requeueIfNotReady(advancing)).isFalse();
  }

  @Test
  void lastAttemptsRunOneAfterTheOtherAndLetOtherTasksPass() {
    FairQueue queue = new FairQueue(List.of(new ConsumedQueue("q", 1)), suspects);
    List<Delivery> all = List.of(due(MOST - 1, 1), due(MOST - 1, 2), due(1, 3));
    all.forEach(delivery -> queue.add(classified(delivery)));

    assertThat(queue.next()).isSameAs(all.get(0));
    assertThat(queue.next()).isSameAs(all.get(2));
    assertThat(queue.next()).isNull();
    all.get(0).ack();
    assertThat(queue.reconsider(1)).isOne();
    assertThat(queue.next()).isSameAs(all.get(1));
  }

  /** A fault of the network may cut several connections within seconds, and no worker is lost. */
  @Test
  void aLastChanceComesAfterAPauseAndEarlierOnesAtOnce() {
    Delivery first = redelivered(Map.of());
    Delivery second = redelivered(Map.of(WireFormat.LOST_ATTEMPTS, 1));

    attempts.requeue(first);
    attempts.requeue(second);

    verify(republisher).requeue(first);
    verify(republisher).requeueAfter(Duration.ofSeconds(10), second);
  }

  private static Delivery due(int lostAttempts, long arrival) {
    return TestDeliveries.delivery(
        "q", true, null, arrival, Map.of(WireFormat.LOST_ATTEMPTS, lostAttempts));
  }
}
