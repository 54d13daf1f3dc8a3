package dev.warren.worker.job;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.worker.ConsumedQueue;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The prefetch for each slot follows the queues of its worker. */
class WorkerQueuesTest {

  @Test
  void aSlotOfASingleQueueGetsNoSecondTask() {
    assertThat(queues(new ConsumedQueue("q", 5)).prefetch("q", false)).isOne();
  }

  @Test
  void aHeavierQueueGetsAHigherPrefetchUpToTen() {
    WorkerQueues queues =
        queues(new ConsumedQueue("a", 2), new ConsumedQueue("b", 6), new ConsumedQueue("c", 100));

    assertThat(List.of("a", "b", "c"))
        .map(name -> queues.prefetch(name, false))
        .containsExactly(2, 4, 10);
  }

  @Test
  void aQueueThatCeleryDeclaredHasCelerysPrefetch() {
    assertThat(queues(new ConsumedQueue("celery", 1)).prefetch("celery", true)).isEqualTo(5);
  }

  @Test
  void aPauseOfAnotherQueueCountsOnceTheWorkerHasThatQueue() {
    WorkerQueues queues = queues(new ConsumedQueue("q", 1));
    queues.pause("later");
    assertThat(queues.paused()).isEmpty();

    queues.add(new ConsumedQueue("later", 1));

    assertThat(queues.paused()).containsExactly("later");
  }

  private static WorkerQueues queues(ConsumedQueue... queues) {
    return new WorkerQueues(List.of(queues));
  }
}
