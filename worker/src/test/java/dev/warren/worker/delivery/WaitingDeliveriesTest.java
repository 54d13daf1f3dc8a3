package dev.warren.worker.delivery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.argThat;
import static org.mockito.ArgumentMatchers.eq;
import static org.mockito.Mockito.RETURNS_DEEP_STUBS;
import static org.mockito.Mockito.doAnswer;
import static org.mockito.Mockito.inOrder;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.never;
import static org.mockito.Mockito.timeout;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import dev.warren.wire.WireFormat;
import dev.warren.worker.ConsumedQueue;
import dev.warren.worker.WorkerProperties;
import dev.warren.worker.job.Job;
import dev.warren.worker.job.JobLifecycle;
import dev.warren.worker.job.RunningTasks;
import dev.warren.worker.job.Suspects;
import dev.warren.worker.settle.ContinuationPublisher;
import dev.warren.worker.settle.Delivery;
import dev.warren.worker.settle.Republisher;
import dev.warren.worker.settle.Settlement;
import dev.warren.worker.settle.TestDeliveries;
import dev.warren.worker.slot.SlotThreads;
import java.time.Duration;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.mockito.ArgumentCaptor;
import org.mockito.InOrder;

/** A slot takes deliveries in turn. Those whose message needs no attention become jobs. */
class WaitingDeliveriesTest {

  private static final int DEADLINE = 30_000;
  private static final String BODY = "[[], {}, {}]";

  /** What keeps a delivery from becoming a job, in the order of the checks. */
  enum Obstacle {
    CLOSED_CHANNEL,
    DEAD_LETTERED,
    LOST,
    FOR_ANOTHER_QUEUE,
    UNREADABLE
  }

  private final JobLifecycle lifecycle = mock(RETURNS_DEEP_STUBS);
  private final LostAttempts lostAttempts = mock();
  private final Settlement settlement = mock();
  private final Republisher republisher = mock();
  private final WaitingDeliveries waiting;

  WaitingDeliveriesTest() {
    when(lifecycle.slots().threads()).thenReturn(new SlotThreads(1, false));
    when(lifecycle.suspects())
        .thenReturn(new Suspects(WorkerProperties.defaults().withConcurrency(1)));
    waiting =
        new WaitingDeliveries(
            new WaitingDeliveries.Parts(
                lifecycle, settlement, republisher, lostAttempts, mock(), mock(), nanos -> {}),
            List.of(new ConsumedQueue("q", 1)),
            new WireFormat(10_000));
  }

  @Test
  void aSlotWaitsForRoomAmongTheUnsentRepliesBeforeItTakesATask() {
    Delivery delivery = delivery(headers());

    waiting.accept(delivery);

    verify(lifecycle, timeout(DEADLINE)).handle(jobOf(delivery));
    InOrder order = inOrder(settlement, lifecycle);
    order.verify(settlement).awaitRoom(any());
    order.verify(lifecycle).handle(any());
  }

  @ParameterizedTest
  @EnumSource
  void theFirstObstacleDecides(Obstacle first) {
    Set<Obstacle> all = EnumSet.range(first, Obstacle.UNREADABLE);
    Map<String, Object> headers =
        all.contains(Obstacle.DEAD_LETTERED) ? dead("rejected") : headers();
    if (all.contains(Obstacle.FOR_ANOTHER_QUEUE)) {
      headers.put(ContinuationPublisher.TARGET, "other");
    }
    Delivery delivery =
        TestDeliveries.task("q", !all.contains(Obstacle.CLOSED_CHANNEL), false, headers, "no task");
    when(lostAttempts.mayRunAgain(delivery)).thenReturn(all.contains(Obstacle.LOST));

    waiting.accept(delivery);

    switch (first) {
      case CLOSED_CHANNEL ->
          assertThat(delivery.done()).succeedsWithin(Duration.ofMillis(DEADLINE));
      case DEAD_LETTERED ->
          verify(settlement, timeout(DEADLINE)).deadLetter(eq(delivery), eq("rejected"), any());
      case LOST -> verify(lostAttempts, timeout(DEADLINE)).requeue(delivery);
      case FOR_ANOTHER_QUEUE -> verify(settlement, timeout(DEADLINE)).forward(delivery);
      case UNREADABLE ->
          verify(settlement, timeout(DEADLINE)).deadLetter(eq(delivery), any(), any());
    }
    verify(lifecycle, never()).handle(any());
  }

  @Test
  void aMessageThatAFullQueueDeadLetteredAtTheBrokersStartRuns() {
    Delivery delivery = delivery(dead("maxlen"));

    waiting.accept(delivery);

    verify(lifecycle, timeout(DEADLINE)).handle(jobOf(delivery));
  }

  @Test
  void aLastAttemptBeginsOnlyIfItsStartIsRecorded() {
    Delivery last = delivery(headers());
    last.markLastAttempt(0);
    when(lostAttempts.recordStart(last)).thenReturn(false, true);
    ArgumentCaptor<Job> job = ArgumentCaptor.captor();

    waiting.accept(last);

    verify(lifecycle, timeout(DEADLINE)).handle(job.capture());
    assertThat(job.getValue().mayBegin()).isFalse();
    assertThat(job.getValue().mayBegin()).isTrue();
  }

  @Test
  void aCopyIsHeldIfAnEarlierRunWasCutOffWhileItWaited() {
    Map<String, Object> headers = headers();
    headers.put(WireFormat.COUNTED_AT, 1L);
    Delivery copy = delivery(headers);
    Delivery next = delivery(headers());
    DeliveredJob earlier = mock();
    when(earlier.held()).thenReturn(TestDeliveries.task("q", false, false, headers(), BODY));
    RunningTasks.Run run = mock();
    when(run.job()).thenReturn(earlier);
    when(lifecycle.running().of("id")).thenReturn(List.of()).thenReturn(List.of(run));

    waiting.accept(copy);
    waiting.accept(next);

    verify(lifecycle, timeout(DEADLINE)).handle(jobOf(next));
    verify(lifecycle, never()).handle(jobOf(copy));
  }

  @Test
  void aFaultLeavesTheSlotFreeForTheNextTask() {
    Delivery broken = delivery(headers());
    Delivery next = delivery(headers());
    IllegalStateException fault = new IllegalStateException("as told");
    when(lostAttempts.requeueIfWorkerMayLive(broken)).thenThrow(fault);

    waiting.accept(broken);
    waiting.accept(next);

    verify(settlement, timeout(DEADLINE)).failed(broken, fault);
    verify(lifecycle, timeout(DEADLINE)).handle(jobOf(next));
  }

  @Test
  void aWorkerThatStopsRequeuesWhatHasNotBegunAndWhatStillComes() {
    CompletableFuture<Void> end = new CompletableFuture<>();
    Delivery running = delivery(headers());
    Delivery unbegun = delivery(headers());
    Delivery late = delivery(headers());
    doAnswer(call -> end.join()).when(lifecycle).handle(any());
    waiting.accept(running);
    verify(lifecycle, timeout(DEADLINE)).handle(jobOf(running));
    waiting.accept(unbegun);

    assertThat(waiting.requeueWaiting()).isOne();
    waiting.accept(late);
    end.complete(null);

    verify(republisher).requeue(unbegun);
    verify(republisher).requeue(late);
    verify(republisher, never()).requeue(running);
  }

  private static Job jobOf(Delivery delivery) {
    return argThat(job -> delivery.equals(job.held()));
  }

  private static Delivery delivery(Map<String, Object> headers) {
    return TestDeliveries.task("q", true, false, headers, BODY);
  }

  private static Map<String, Object> headers() {
    return new HashMap<>(Map.of("id", "id", "task", "demo", "lang", "py"));
  }

  private static Map<String, Object> dead(String reason) {
    Map<String, Object> headers = headers();
    headers.put("x-death", List.of(Map.of("queue", "q", "reason", reason)));
    return headers;
  }
}
