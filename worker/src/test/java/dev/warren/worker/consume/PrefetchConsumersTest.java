package dev.warren.worker.consume;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyBoolean;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** A change of the prefetch replaces consumers, and needs at most two channels per queue. */
class PrefetchConsumersTest {

  private final List<ConsumerGroup> created = new ArrayList<>();
  private final RetiringConsumers retiring = new RetiringConsumers();
  private final PrefetchConsumers ahead = new PrefetchConsumers(retiring, this::create);

  @Test
  void aPrefetchOfZeroNeedsNoConsumer() {
    prefetch(0);

    assertThat(created).isEmpty();
  }

  @Test
  void anotherPrefetchStopsTheOldConsumerAndStartsANewOne() {
    prefetch(10);
    prefetch(50);

    verify(created.get(0)).stop();
    verify(created.get(1)).start();
    assertThat(ahead.consumers()).containsExactly(created.get(1));
  }

  @Test
  void theChannelOfAnEndedConsumerIsReused() {
    prefetch(10);
    when(created.get(0).restart(Map.of("q", 50))).thenReturn(true);

    prefetch(50);

    assertThat(ahead.consumers()).containsExactlyElementsOf(created).hasSize(1);
    assertThat(retiring.consumers()).isEmpty();
  }

  @Test
  void aThirdConsumerStartsOnlyAfterOneOfTwoHasClosedItsChannel() {
    prefetch(10);
    prefetch(50);
    prefetch(200);
    assertThat(ahead.consumers()).isEmpty();

    when(created.get(0).cancel(anyBoolean(), any())).thenReturn(true);
    when(created.get(0).closeIfUnused()).thenReturn(true);
    retiring.removeClosed(queue -> true);
    prefetch(200);

    assertThat(ahead.consumers()).containsExactly(created.get(2));
  }

  private void prefetch(int tasks) {
    ahead.resize(tasks, Set.of());
    ahead.startMissing(Set.of("q"));
  }

  private ConsumerGroup create(String queue, Map<String, Integer> prefetches) {
    ConsumerGroup consumer = mock(ConsumerGroup.class);
    when(consumer.isAhead()).thenReturn(true);
    when(consumer.queue()).thenReturn(queue);
    created.add(consumer);
    return consumer;
  }
}
