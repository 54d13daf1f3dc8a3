package dev.warren.worker.delivery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.eq;
import static org.mockito.Mockito.inOrder;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.never;
import static org.mockito.Mockito.timeout;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import dev.warren.concurrent.Threads;
import dev.warren.wire.TaskMessage;
import dev.warren.worker.ConsumedQueue;
import dev.warren.worker.outcome.Outcome;
import dev.warren.worker.settle.Delivery;
import dev.warren.worker.settle.Settlement;
import dev.warren.worker.settle.TestDeliveries;
import dev.warren.worker.slot.SlotThreads;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.mockito.InOrder;

/** Slots take deliveries in turn, and do what the admission says. */
class WaitingDeliveriesTest {

  private static final int DEADLINE = 30_000;

  private final SlotThreads threads = new SlotThreads(1, Threads.named("test-slot"));
  private final LostAttempts lostAttempts = mock(LostAttempts.class);
  private final AdmissionPolicy policy = mock(AdmissionPolicy.class);
  private final TaskRunner runner = mock(TaskRunner.class);
  private final Settlement settlement = mock(Settlement.class);
  private final WaitingDeliveries slots =
      new WaitingDeliveries(
          threads,
          List.of(new ConsumedQueue("q", 1)),
          lostAttempts,
          policy,
          runner,
          settlement,
          mock());

  @Test
  void aDeliveryThatIsAdmittedRunsInASlot() {
    Delivery delivery = delivery();
    TaskMessage task = task();
    when(policy.admit(delivery)).thenReturn(AdmissionDecision.of(AdmissionDecision.Kind.RUN, task));

    slots.accept(delivery);

    verify(runner, timeout(DEADLINE)).run(delivery, task);
  }

  @Test
  void aSlotWaitsForRoomAmongTheUnsentRepliesBeforeItTakesATask() {
    Delivery delivery = delivery();
    when(policy.admit(delivery))
        .thenReturn(AdmissionDecision.of(AdmissionDecision.Kind.RUN, task()));

    slots.accept(delivery);

    InOrder order = inOrder(settlement, policy);
    order.verify(settlement, timeout(DEADLINE)).awaitRoom(any());
    order.verify(policy, timeout(DEADLINE)).admit(delivery);
  }

  @Test
  void aTaskThatHasExpiredEndsWithoutARun() {
    Delivery delivery = delivery();
    TaskMessage task = task();
    Outcome expired = Outcome.expired();
    when(policy.admit(delivery)).thenReturn(AdmissionDecision.settle(task, expired));

    slots.accept(delivery);

    verify(runner, timeout(DEADLINE)).endUnrun(delivery, task, expired);
  }

  @Test
  void aRevokedLastAttemptIsRecordedBecauseItsUndoReplayMayEndTheWorker() {
    Delivery last = delivery();
    last.markLastAttempt(0);
    TaskMessage task = task();
    Outcome revoked = Outcome.revoked();
    when(policy.admit(last)).thenReturn(AdmissionDecision.settle(task, revoked));
    when(lostAttempts.recordStart(last)).thenReturn(true);

    slots.accept(last);

    verify(runner, timeout(DEADLINE)).endUnrun(last, task, revoked);
    verify(lostAttempts).recordStart(last);
  }

  @Test
  void aCopyIsHeldIfAnEarlierRunWasCutOffWhileItWaited() {
    Delivery copy = delivery();
    Delivery next = delivery();
    when(runner.holdBehindEarlierRun(copy)).thenReturn(false, true);
    when(policy.admit(next)).thenReturn(AdmissionDecision.of(AdmissionDecision.Kind.ABANDON));

    slots.accept(copy);
    slots.accept(next);

    verify(policy, timeout(DEADLINE)).admit(next);
    verify(runner, timeout(DEADLINE).times(2)).holdBehindEarlierRun(copy);
    verify(policy, never()).admit(copy);
  }

  @Test
  void aFaultLeavesTheSlotFreeForTheNextTask() {
    Delivery broken = delivery();
    Delivery next = delivery();
    TaskMessage task = task();
    IllegalStateException fault = new IllegalStateException("as told");
    when(policy.admit(broken)).thenThrow(fault);
    when(policy.admit(next)).thenReturn(AdmissionDecision.of(AdmissionDecision.Kind.RUN, task));

    slots.accept(broken);
    slots.accept(next);

    verify(settlement, timeout(DEADLINE)).failed(broken, fault);
    verify(runner, timeout(DEADLINE)).run(next, task);
  }

  @Test
  void aPoolThatStopsRequeuesWhatHasNotBegunAndWhatStillComes() throws Exception {
    CountDownLatch begun = new CountDownLatch(1);
    CompletableFuture<Void> end = new CompletableFuture<>();
    Delivery running = delivery();
    Delivery waiting = delivery();
    Delivery late = delivery();
    when(policy.admit(running))
        .thenAnswer(call -> {
          begun.countDown();
          end.join();
          return AdmissionDecision.of(AdmissionDecision.Kind.ABANDON);
        });
    slots.accept(running);
    begun.await();
    slots.accept(waiting);

    assertThat(slots.requeueWaiting()).isOne();
    slots.accept(late);
    end.complete(null);

    verify(settlement).requeue(waiting);
    verify(settlement).requeue(late);
    verify(settlement, never()).requeue(eq(running));
  }

  private static Delivery delivery() {
    return TestDeliveries.recording("q", new HashMap<>(), "", new ArrayList<>());
  }

  private static TaskMessage task() {
    return TaskMessage.of("id", "demo", List.of(), Map.of());
  }
}
