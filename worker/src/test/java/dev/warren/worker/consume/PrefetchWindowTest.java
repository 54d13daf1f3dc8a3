package dev.warren.worker.consume;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;

import com.rabbitmq.client.Envelope;
import dev.warren.worker.consume.PrefetchWindow.Fit;
import dev.warren.worker.settle.Delivery;
import dev.warren.worker.settle.TestDeliveries;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PrefetchWindowTest {

  private long now;
  private final PrefetchWindow window = new PrefetchWindow(4, () -> now);
  private final Delivery.Receiver first = () -> true;
  private final Delivery.Receiver second = () -> true;

  @Test
  void aConsumerKeepsItsPrefetchWhateverItHolds() {
    assertThat(window.nextPrefetch()).isEqualTo(4);

    receive(first, 4);
    letTasksRunLong();

    assertThat(window.fit(first, 4, 0)).isEqualTo(Fit.RIGHT);
  }

  @Test
  void aRenewedDeliveryLowersThePrefetchUntilItIsSettled() {
    Delivery running = receive(first, 1).getFirst();
    renew(running);

    assertThat(window.fit(first, 4, 0)).isEqualTo(Fit.HIGH);
    assertThat(window.nextPrefetch()).isEqualTo(3);
    assertThat(window.fit(second, 3, 0)).isEqualTo(Fit.RIGHT);

    running.abandon();
    assertThat(window.fit(second, 3, 0)).isEqualTo(Fit.LOW);
  }

  @Test
  void besideLongTasksTheNextConsumerGetsOnlyTheFreeSlots() {
    List<Delivery> running = receive(first, 4);
    letTasksRunLong();
    assertThat(window.nextPrefetch()).isZero();

    running.get(0).ack();
    assertThat(window.nextPrefetch()).isOne();

    receive(second, 1);
    running.get(1).ack();
    assertThat(window.fit(second, 1, 0)).isEqualTo(Fit.LOW_WHILE_BUSY);
    assertThat(window.nextPrefetch()).isOne();
  }

  @Test
  void besideShortTasksTheNextConsumerGetsTheirSlotsAtOnce() {
    receive(first, 1);
    letTasksRunLong();

    receive(first, 3).getFirst().ack();

    assertThat(window.nextPrefetch()).isEqualTo(3);
    receive(second, 3);
    assertThat(window.fit(second, 3, 0)).isEqualTo(Fit.RIGHT);
    assertThat(window.nextPrefetch()).isZero();
  }

  @Test
  void aWorkerThatHasShrunkBelowItsDeliveriesIsOverfull() {
    receive(first, 3);

    window.resize(2);

    assertThat(window.fit(first, 4, 0)).isEqualTo(Fit.OVERFULL);
    assertThat(window.fit(second, 1, 1)).isEqualTo(Fit.RIGHT);
  }

  @Test
  void onlyRenewedDeliveriesOutlastTheirChannel() {
    renew(receive(first, 4).getFirst());

    window.channelLost();

    assertThat(window.nextPrefetch()).isEqualTo(3);
  }

  private List<Delivery> receive(Delivery.Receiver consumer, int count) {
    List<Delivery> all =
        Stream.generate(() -> TestDeliveries.delivery("q", 1)).limit(count).toList();
    all.forEach(delivery -> window.received(delivery, consumer));
    return all;
  }

  private static void renew(Delivery delivery) {
    assertThat(delivery.moveTo(mock(), new Envelope(1, false, "", "running"))).isTrue();
  }

  private void letTasksRunLong() {
    now += PrefetchWindow.SHORT.toNanos();
  }
}
