package dev.warren.it.broker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.AsyncResult;
import dev.warren.TaskRef;
import dev.warren.Warren;
import dev.warren.WarrenException.ResultLostException;
import dev.warren.WarrenException.TaskLostException;
import dev.warren.it.journal.Journal;
import dev.warren.it.journal.JournalWorker;
import dev.warren.it.kit.AmqpProxy;
import dev.warren.it.kit.AmqpProxy.Method;
import dev.warren.it.kit.Ci;
import dev.warren.it.kit.Deadline;
import dev.warren.it.kit.EmbeddedWorker;
import dev.warren.it.kit.PlainAmqp;
import dev.warren.it.kit.ShortWaits;
import dev.warren.it.kit.TestBroker;
import dev.warren.it.kit.WorkerProcess;
import dev.warren.time.Pace;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** After a crash, a classic queue can need longer to answer than a call to the broker may take. */
@Tag(Ci.SLOW)
@ExtendWith(ShortWaits.class)
class SlowQueueTest {
  private static final TaskRef<String> WORK = TaskRef.of(Journal.TASK, String.class);

  private final TestBroker server = TestBroker.shared();
  private final String queue = TestBroker.uniqueName("slow");
  private final AtomicInteger unanswered = new AtomicInteger();
  @AutoClose private final AmqpProxy proxy = new AmqpProxy(server);
  @AutoClose private final PlainAmqp amqp = PlainAmqp.to(server.uri());

  @Test
  void aTaskIsNotLostWhileItsReplyWaitsInAQueueThatCannotBeRead(@TempDir Path folder)
      throws Exception {
    Journal journal = Journal.in(folder);
    try (Warren warren = Warren.connect(proxy.before(server.uri()))) {
      AsyncResult<String> purged = warren.pool(queue).applyAsync(WORK, journal.file(), "first", 0);
      purged.acceptance().join();
      String replies = amqp.awaitOne(queue, Deadline.TASK).getProps().getReplyTo();
      AsyncResult<String> done = warren.pool(queue).applyAsync(WORK, journal.file(), "done", 0);
      done.acceptance().join();
      withholdConsumersOf(replies);
      proxy.disconnect();

      try (EmbeddedWorker worker =
          WorkerProcess.on(server.uri())
              .queue(queue)
              .running(JournalWorker.class)
              .startEmbedded()) {
        Deadline.await(
            worker.name() + " has replied", Deadline.TASK, () -> amqp.count(replies) > 0);
        Deadline.await(
            "the client has tried four times", Deadline.HEALED, () -> unanswered.get() >= 4);
        proxy.toBroker(AmqpProxy.UNCHANGED);

        assertThat(done.get(Deadline.HEALED)).isEqualTo("done");
        assertThatThrownBy(() -> purged.get(Deadline.HEALED)).isInstanceOf(TaskLostException.class);
      }
    }
  }

  @Test
  void aReplyQueueThatNeverTakesAConsumerIsGivenUp() throws Exception {
    try (Warren warren = connectWithRepliesThatExpireIn30Seconds()) {
      warren.pool(queue).applyAsync(WORK, "none", "purged", 0).acceptance().join();
      AsyncResult<String> task = warren.pool(queue).applyAsync(WORK, "none", "waiting", 0);
      task.acceptance().join();
      withholdConsumersOf(amqp.awaitOne(queue, Deadline.TASK).getProps().getReplyTo());
      proxy.disconnect();

      assertThatThrownBy(() -> task.get(Deadline.HEALED))
          .isInstanceOf(ResultLostException.class)
          .hasMessageContaining("was unavailable for");
    }
  }

  private Warren connectWithRepliesThatExpireIn30Seconds() {
    String before = System.setProperty(Pace.PROPERTY, "60");
    try {
      Warren warren = Warren.connect(proxy.before(server.uri()));
      var _ = warren.pool(queue);
      return warren;
    } finally {
      System.setProperty(Pace.PROPERTY, before);
    }
  }

  private void withholdConsumersOf(String name) {
    proxy.toBroker((frame, onward) -> {
      if (frame.is(Method.BASIC_CONSUME) && frame.shortString(6).equals(name)) {
        unanswered.incrementAndGet();
      } else {
        onward.send(frame);
      }
    });
  }
}
