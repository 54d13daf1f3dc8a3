package dev.warren.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.TaskRef;
import dev.warren.Warren;
import dev.warren.WorkerPool;
import dev.warren.it.kit.Deadline;
import dev.warren.it.kit.EmbeddedWorker;
import dev.warren.it.kit.PlainAmqp;
import dev.warren.it.kit.TestBroker;
import dev.warren.it.kit.WorkerProcess;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** A connection that has fewer channels than the worker has slots. */
class FewChannelsTest {

  private static final TaskRef<Integer> WORD_COUNT = TaskRef.of("text.word_count", Integer.class);

  private final String uri = TestBroker.shared().uri();
  private final String queue = TestBroker.uniqueName("few-channels");

  @Test
  void theWorkerKeepsSomeForItselfAndTellsHowManySlotsTakeTasks() throws Exception {
    try (EmbeddedWorker worker =
            WorkerProcess.on(uri)
                .queue(queue)
                .concurrency(100)
                .set("spring.rabbitmq.requested-channel-max", 64)
                .startEmbedded();
        Warren warren = Warren.connect(uri);
        PlainAmqp amqp = PlainAmqp.to(uri)) {
      WorkerPool pool = warren.pool(queue);

      assertThat(
              pool.applyAsync(WORD_COUNT.with("a b").countdown(Duration.ofSeconds(1)))
                  .get(Deadline.TASK))
          .isEqualTo(2);
      assertThat(worker.log())
          .contains("only 49 of 100 slots take tasks: the broker allows 64 channels");
      assertThat(amqp.consumers(queue)).isEqualTo(49);
    }
  }
}
