package dev.warren.worker.consume;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.RETURNS_MOCKS;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.mockStatic;

import dev.warren.worker.ConsumedQueue;
import dev.warren.worker.job.WorkerQueues;
import dev.warren.worker.settle.Delivery;
import dev.warren.worker.settle.TestDeliveries;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class PrefetchBudgetTest {
  @Test
  void largeMessagesLowerThePrefetchAndSmallOnesDoNot() {
    PrefetchBudget budget = new PrefetchBudget(256 << 20);

    budget.received(1_000);
    assertThat(budget.maxMessages(1)).isGreaterThan(1_000);

    budget.received(300_000);
    budget.received(10);
    assertThat(budget.maxMessages(1)).isEqualTo(32);
    assertThat(budget.maxMessages(4)).isEqualTo(8);
  }

  @Test
  void aWorkerPrefetchesFewerCallsThanItsBatchesWantOnceTheyAreLarge() {
    List<Consumer<Delivery>> receivers = new ArrayList<>();
    List<Integer> prefetches = new ArrayList<>();
    try (var factory = mockStatic(ConsumerGroup.class, RETURNS_MOCKS)) {
      factory
          .when(() -> ConsumerGroup.ahead(any(), any(), any()))
          .thenAnswer(call -> {
            prefetches.add(call.<Map<String, Integer>>getArgument(2).get("q"));
            receivers.add(call.<ConsumerGroup.Parts>getArgument(0).deliveries());
            return mock(ConsumerGroup.class);
          });
      WorkerQueues queues = new WorkerQueues(List.of(new ConsumedQueue("q", 1)));
      Consumers consumers =
          new Consumers(mock(RETURNS_MOCKS), mock(), mock(), queues, queue -> false, mock(), 1);
      consumers.start();
      AdaptivePrefetch batches = new AdaptivePrefetch();
      batches.atLeast(1_000_000); // too many large calls for any heap
      consumers.adaptPrefetch(batches, Set.of(), 0);

      receivers.get(0).accept(TestDeliveries.task("q", true, false, Map.of(), "x".repeat(300_000)));
      consumers.adaptPrefetch(batches, Set.of(), 0);
    }

    assertThat(prefetches).hasSize(2).startsWith(1_000_000);
    assertThat(prefetches.get(1) * 300_000L).isBetween(1L, Runtime.getRuntime().maxMemory() / 16);
  }
}
