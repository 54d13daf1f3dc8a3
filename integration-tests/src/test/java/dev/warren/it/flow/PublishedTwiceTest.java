package dev.warren.it.flow;

import static org.assertj.core.api.Assertions.assertThat;

import com.rabbitmq.client.AMQP.BasicProperties;
import com.rabbitmq.client.GetResponse;
import dev.warren.TaskId;
import dev.warren.TaskRef;
import dev.warren.Warren;
import dev.warren.it.kit.AmqpProxy;
import dev.warren.it.kit.Deadline;
import dev.warren.it.kit.EmbeddedProducer;
import dev.warren.it.kit.EmbeddedWorker;
import dev.warren.it.kit.LogLines;
import dev.warren.it.kit.PlainAmqp;
import dev.warren.it.kit.ProducerProcess;
import dev.warren.it.kit.TestBroker;
import dev.warren.it.kit.WorkerProcess;
import dev.warren.wire.WireFormat;
import dev.warren.wire.step.Ticket;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * An ordered task has two messages: an engine has missed a publisher confirm, or the broker has
 * missed the acknowledgement of a message that a worker has copied.
 */
class PublishedTwiceTest {
  private static final TaskRef<Integer> NOTE = TaskRef.of("f.note", Integer.class);

  @ParameterizedTest
  @ValueSource(strings = {"deferred", "redelivered", "expired", "copied"})
  @SuppressWarnings("try") // the engine and the worker only have to run
  void theOtherMessageNeitherBeginsBesideARunNorEndsIt(String fate) throws Exception {
    String uri = TestBroker.shared().newVirtualHost();
    String tag = UUID.randomUUID().toString();
    FlowWork.Journal journal = FlowWork.of(tag);

    try (AmqpProxy ofEngine = new AmqpProxy(TestBroker.shared());
        AmqpProxy ofWorker = new AmqpProxy(TestBroker.shared());
        EmbeddedProducer engine =
            ProducerProcess.on(ofEngine.before(uri)).queue("tasks").startEmbedded();
        PlainAmqp amqp = PlainAmqp.to(uri);
        Warren warren = Warren.connect(uri);
        LogLines log = new LogLines("dev.warren.worker.job")) {
      TaskId<Integer> task = enqueueUnconfirmed(ofEngine, warren, tag);
      GetResponse other = amqp.awaitOne("tasks", Deadline.TASK);
      ofEngine.toClient(AmqpProxy.UNCHANGED).disconnect();
      if (fate.equals("copied")) {
        other = amqp.awaitOne("tasks", Deadline.TASK);
        amqp.put("tasks", other.getProps(), other.getBody());
        amqp.look("tasks"); // a worker runs only a copy of a redelivery
      }

      try (EmbeddedWorker worker =
          WorkerProcess.on(ofWorker.before(uri))
              .queue("tasks")
              .concurrency(2)
              .running(FlowWork.class)
              .startEmbedded()) {
        Deadline.await("one message runs", Deadline.TASK, () -> journal.running.get() == 1);
        int unreadable = fate.equals("deferred") ? 1 : 0;
        AtomicInteger refusals = new AtomicInteger();
        ofWorker.toClient(
            AmqpProxy.changing(frame ->
                frame.text().contains("RELEASED") && refusals.incrementAndGet() <= unreadable
                    ? frame.with(frame.text().replace("RELEASED", "GARBLED!"))
                    : frame));
        ofWorker.toBroker((frame, onward) -> {
          onward.send(frame);
          if (frame.text().contains("REVOKED")) {
            refusals.incrementAndGet();
          }
        });

        amqp.put("tasks", after(fate, other), other.getBody());

        Deadline.await(
            "the other is judged",
            Deadline.TASK,
            () -> refusals.get() > unreadable || journal.running.get() > 1);
        journal.gate.countDown();
        assertThat(warren.stored().result(task).get(Deadline.TASK)).isEqualTo(1);
        assertThat(journal.order).containsExactly(1);
        assertThat(log.all)
            .filteredOn(line -> line.contains("is deferred: NotStarted: its store cannot be asked"))
            .hasSize(unreadable);
      }
    }
  }

  private static TaskId<Integer> enqueueUnconfirmed(AmqpProxy ofEngine, Warren warren, String tag) {
    ofEngine.toClient(
        AmqpProxy.changing(frame -> frame.is(AmqpProxy.Method.BASIC_ACK) ? null : frame));
    return warren.stored().enqueue(NOTE.with(tag, 1).key(tag).inOrder());
  }

  /** Unless it is to be deferred, the message has lost a worker that had prefetched it. */
  private static BasicProperties after(String fate, GetResponse message) {
    Map<String, Object> headers = new HashMap<>(message.getProps().getHeaders());
    headers.put(WireFormat.LOST_ATTEMPTS, fate.equals("deferred") ? 0 : 1);
    if (fate.equals("copied")) {
      headers.put(Ticket.COPIES, 1); // it outranks the copy that runs
    }
    if (fate.equals("expired")) {
      headers.put("expires", "2001-01-01T00:00:00+00:00");
    }
    return message.getProps().builder().headers(headers).build();
  }
}
