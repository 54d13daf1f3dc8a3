package dev.warren.it.flow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.AsyncResult;
import dev.warren.TaskId;
import dev.warren.TaskRef;
import dev.warren.TaskStatus;
import dev.warren.Warren;
import dev.warren.WarrenException;
import dev.warren.it.kit.AmqpProxy;
import dev.warren.it.kit.Deadline;
import dev.warren.it.kit.EmbeddedProducer;
import dev.warren.it.kit.ProducerProcess;
import dev.warren.it.kit.TestBroker;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** A client cancels a stored task while it cannot reach the broker. */
class CancelInOutageTest {

  @Test
  @SuppressWarnings("try") // the engine only has to run
  void aHandlesCancelReachesTheStoreAfterTheOutage() throws Exception {
    String uri = TestBroker.shared().newVirtualHost();
    try (AmqpProxy proxy = new AmqpProxy(TestBroker.shared());
        EmbeddedProducer engine = ProducerProcess.on(uri).startEmbedded();
        Warren client = Warren.connect(proxy.before(uri));
        Warren observer = Warren.connect(uri)) {
      TaskRef<Integer> task = TaskRef.of("f.note", Integer.class);
      TaskId<Integer> id = client.stored().enqueue(task.with().countdown(Duration.ofHours(1)));
      AsyncResult<Integer> handle = client.stored().result(id);
      proxy.refuseAll();

      assertThat(handle.cancel()).isTrue();
      // This request times out after the first attempt of the cancel.
      assertThatThrownBy(() -> client.stored().find(id)).isInstanceOf(WarrenException.class);
      proxy.toBroker(AmqpProxy.UNCHANGED);

      Deadline.await(
          "it is cancelled",
          Deadline.TASK,
          () -> observer.stored().find(id).orElseThrow().state() == TaskStatus.State.REVOKED);
    }
  }
}
