package dev.warren.worker.slot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import com.rabbitmq.client.Address;
import com.rabbitmq.client.ConnectionFactory;
import dev.warren.WarrenSettings;
import dev.warren.rabbit.Broker;
import dev.warren.rabbit.connection.Threads;
import dev.warren.wire.WireFormat;
import dev.warren.worker.settle.Delivery;
import dev.warren.worker.settle.Republisher;
import dev.warren.worker.settle.SharedQueues;
import dev.warren.worker.settle.TestDeliveries;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class LostAttemptsTest {

  private static final int MOST = 3;

  @AutoClose
  private final Broker broker =
      new Broker(
          new ConnectionFactory(),
          List.of(new Address("127.0.0.1", 1)),
          WarrenSettings.defaults(),
          "test");

  @AutoClose("shutdownNow")
  private final ScheduledExecutorService timer = Threads.scheduler("test");

  private final LostAttempts attempts =
      new LostAttempts(
          MOST, new Republisher(broker, timer, new SharedQueues(broker, List.of())), timer);

  private final Semaphore proceeds = new Semaphore(0);

  @Test
  void whatWasNeverLostWaitsForASlotAtOnce() {
    Delivery fresh = due(0, 1);

    attempts.admit(fresh, proceeds::release);

    assertThat(proceeds.availablePermits()).isOne();
    assertThat(attempts.mustWait(fresh)).isFalse();
  }

  @Test
  void aLastChanceThatIsAloneBeginsAfterAMoment() throws Exception {
    Delivery last = due(MOST - 1, 1);
    attempts.admit(last, proceeds::release);

    assertThat(proceeds.tryAcquire(30, TimeUnit.SECONDS)).isTrue();
    assertThat(attempts.mustWait(last)).isFalse();
  }

  @Test
  void aLastChanceDoesNotBeginWhileTheEndOfAnotherMayMakeRoomForOneMore() throws Exception {
    Delivery other = due(1, 1);
    Delivery last = due(MOST - 1, 2);
    attempts.admit(other, () -> {});
    attempts.admit(last, proceeds::release);
    assertThat(proceeds.tryAcquire(30, TimeUnit.SECONDS)).isTrue();

    assertThat(attempts.mustWait(last)).isTrue();
    other.ack();
    assertThat(attempts.mustWait(last)).as("the next may come now").isTrue();

    do {
      attempts.proceedLater(last, proceeds::release);
      assertThat(proceeds.tryAcquire(30, TimeUnit.SECONDS)).isTrue();
    } while (attempts.mustWait(last));
  }

  /** A fault of the network may cut several connections within seconds, and no worker is lost. */
  @Test
  void aLastChanceComesAfterAPauseAndEarlierOnesAtOnce() {
    Republisher republisher = mock(Republisher.class);
    when(republisher.canBeCopied(any())).thenReturn(true);
    LostAttempts counting = new LostAttempts(MOST, republisher, timer);
    Delivery first = TestDeliveries.redelivered("q", Map.of());
    Delivery second = TestDeliveries.redelivered("q", Map.of(WireFormat.LOST_ATTEMPTS, 1));

    counting.requeue(first);
    counting.requeue(second);

    verify(republisher).requeue(first);
    verify(republisher).requeueAfter(Duration.ofSeconds(10), second);
  }

  @Test
  void aLostTaskDoesNotRunWhileDeferredTasksArePrefetchedAndEndsThatPrefetch() {
    Republisher republisher = mock(Republisher.class);
    LostAttempts guarded = new LostAttempts(MOST, republisher, timer);
    Delivery lost = due(1, 2);
    guarded.admit(due(0, 1), () -> {});
    assertThat(guarded.mayPrefetchDue()).isTrue();

    guarded.admit(lost, proceeds::release);

    verify(republisher).requeueLater(lost);
    assertThat(proceeds.availablePermits()).isZero();
    assertThat(guarded.mayPrefetchDue()).isFalse();
  }

  @Test
  void noPrefetchOfDeferredTasksBeginsBesideALostTask() {
    attempts.admit(due(1, 1), proceeds::release);

    assertThat(proceeds.availablePermits()).isOne();
    assertThat(attempts.mayPrefetchDue()).isFalse();
  }

  private static Delivery due(int lostAttempts, long arrival) {
    return TestDeliveries.delivery(
        "q", true, null, arrival, Map.of(WireFormat.LOST_ATTEMPTS, lostAttempts));
  }
}
