package dev.warren.it.oneprocess;

import static dev.warren.it.oneprocess.Chores.PLAIN;
import static org.assertj.core.api.Assertions.assertThat;

import com.rabbitmq.client.GetResponse;
import dev.warren.engine.result.ResultUpdates;
import dev.warren.engine.task.Updates;
import dev.warren.it.kit.AmqpProxy;
import dev.warren.it.kit.Deadline;
import dev.warren.it.kit.PlainAmqp;
import dev.warren.it.kit.TestBroker;
import dev.warren.wire.WireFormat;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** RabbitMQ redelivers a stored task that has succeeded, as it does after a crash. */
class ForgottenAckTest {
  private final String uri = TestBroker.shared().newVirtualHost();
  private final String database = Instance.newH2();

  @AutoClose
  private final Instance engine =
      new Instance(database).onRabbit(uri).set("warren.worker.enabled", false).start();

  @BeforeEach
  void leaveTheMessageOfATaskThatHasSucceeded() {
    UUID id = engine.tasks().enqueue(PLAIN.with("done")).uuid();
    try (PlainAmqp amqp = PlainAmqp.to(uri)) {
      Deadline.await("its message", Deadline.TASK, () -> amqp.count("tasks") == 1);
      amqp.look("tasks");
    }
    engine.ofEngine(ResultUpdates.class).apply(List.of(Updates.success(id, "1")), Instant.now());
  }

  @Test
  void itDoesNotRunAlthoughTheFirstLookupReachesNoEngine() throws Exception {
    AtomicBoolean isFirst = new AtomicBoolean(true);
    AtomicBoolean isCopyDelivered = new AtomicBoolean();
    try (AmqpProxy proxy = new AmqpProxy(TestBroker.shared());
        Instance worker = new Instance(database)) {
      proxy.toBroker(
          AmqpProxy.changing(frame ->
              frame.is(AmqpProxy.Method.BASIC_PUBLISH)
                      && frame.text().contains("intake.requests")
                      && isFirst.getAndSet(false)
                  ? frame.with(frame.text().replace("requests", "nonesuch"))
                  : frame));
      proxy.toClient((frame, onward) -> {
        onward.send(frame);
        if (frame.is(AmqpProxy.Method.BASIC_DELIVER) && frame.text().contains("tasks.due")) {
          isCopyDelivered.set(true);
        }
      });
      worker.onRabbit(proxy.before(uri)).set("warren.worker.concurrency", 1).startWithoutEngine();
      Deadline.await("the worker's copy", Deadline.TASK, isCopyDelivered::get);

      assertThat(engine.result(engine.tasks().enqueue(PLAIN.with("next")))).isEqualTo("next");
      assertThat(engine.count("done", "ran")).isZero();
    }
  }

  @Test
  void aCopyThatWasMadeBeforeTheTaskSucceededDoesNotRun() throws Exception {
    try (PlainAmqp amqp = PlainAmqp.to(uri);
        Instance worker = new Instance(database)) {
      GetResponse message = amqp.awaitOne("tasks", Deadline.TASK);
      Map<String, Object> headers = new HashMap<>(message.getProps().getHeaders());
      headers.put(WireFormat.LOST_ATTEMPTS, 1);
      headers.put(WireFormat.COUNTED_AT, System.currentTimeMillis());
      amqp.put("tasks", message.getProps().builder().headers(headers).build(), message.getBody());

      worker.onRabbit(uri).set("warren.worker.concurrency", 1).startWithoutEngine();

      assertThat(engine.result(engine.tasks().enqueue(PLAIN.with("next")))).isEqualTo("next");
      assertThat(engine.count("done", "ran")).isZero();
    }
  }
}
