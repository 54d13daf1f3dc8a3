package dev.warren.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.AsyncResult;
import dev.warren.TaskRef;
import dev.warren.Warren;
import dev.warren.WarrenException.BrokerUnavailableException;
import dev.warren.WarrenSettings;
import dev.warren.it.kit.Deadline;
import dev.warren.it.kit.EmbeddedWorker;
import dev.warren.it.kit.PlainAmqp;
import dev.warren.it.kit.TestBroker;
import dev.warren.it.kit.WorkerProcess;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A task is not sent before there is a queue for its result: a fast worker would find none. */
class ReplyQueueFirstTest {

  private static final TestBroker BROKER = TestBroker.shared();
  private static final TaskRef<Integer> WORD_COUNT = TaskRef.of("text.word_count", Integer.class);
  private static final String PASSWORD = "of-a-client";

  private final String queue = TestBroker.uniqueName("first");
  private final String user = TestBroker.uniqueName("client");

  @AutoClose private final PlainAmqp amqp = PlainAmqp.to(BROKER.uri());

  /** A client whose reply queue cannot be declared. */
  @BeforeEach
  void addUser() {
    BROKER.addAccount(user, PASSWORD);
    mayConfigure("^$");
    amqp.declare(queue, Map.of());
    for (String beside : new String[] {".due", ".delay", ".dead"}) {
      amqp.declare(queue + beside, Map.of());
    }
  }

  private void mayConfigure(String queues) {
    BROKER.grant("/", user, queues, ".*", ".*");
  }

  private Warren client(Duration publishTimeout) {
    return Warren.connect(
        BROKER.uri(user, PASSWORD), WarrenSettings.defaults().withPublishTimeout(publishTimeout));
  }

  @Test
  void withoutAReplyQueueTheSubmissionFailsInTimeAndSendsNothing() {
    try (Warren warren = client(Duration.ofSeconds(2))) {
      AsyncResult<Integer> result = warren.pool(queue).applyAsync(WORD_COUNT, "a b");

      assertThatThrownBy(() -> result.get(Deadline.TASK))
          .isInstanceOf(BrokerUnavailableException.class)
          .hasMessageContaining("warren.reply.");
      assertThat(amqp.count(queue)).isZero();
    }
  }

  @Test
  void itGoesOnOnceThereIsOne() throws Exception {
    try (EmbeddedWorker worker = WorkerProcess.on(BROKER.uri()).queue(queue).startEmbedded();
        Warren warren = client(Deadline.HEALED)) {
      AsyncResult<Integer> result = warren.pool(queue).applyAsync(WORD_COUNT, "a b");

      mayConfigure("^warren\\.reply\\..*");

      assertThat(result.get(Deadline.HEALED)).isEqualTo(2);
      assertThat(worker.isAlive()).isTrue();
    }
  }
}
