package dev.warren.rabbit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.anyBoolean;
import static org.mockito.ArgumentMatchers.eq;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import com.rabbitmq.client.AMQP.BasicProperties;
import com.rabbitmq.client.Channel;
import dev.warren.rabbit.connection.FakeBroker;
import dev.warren.rabbit.connection.FakeBroker.FakeChannel;
import dev.warren.rabbit.connection.WorkerTopology;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.mockito.ArgumentCaptor;

class TaskEventListenerTest {

  private static final int TIMEOUT_SECONDS = 20;

  private final FakeBroker fake = new FakeBroker();
  private final BlockingQueue<Integer> batches = new SynchronousQueue<>(); // the handler waits
  private final BlockingQueue<Boolean> handling = new LinkedBlockingQueue<>();
  private TaskEventListener<String> listener;
  private FakeChannel channel;

  @BeforeEach
  void listen() throws InterruptedException {
    Broker broker = mock(Broker.class);
    when(broker.consuming()).thenReturn(fake.link);
    listener = new TaskEventListener<>(broker, body -> List.of("one"), this::handle);
    fake.link.start();
    AtomicBoolean hasFailed = new AtomicBoolean();
    listener.start(() -> {
      if (!hasFailed.getAndSet(true)) {
        throw new IllegalStateException("planned: the store does not know the queue's name yet");
      }
      return "events";
    });
    channel = fake.consuming();
  }

  private void handle(List<String> events) {
    handling.add(true);
    try {
      batches.offer(events.size(), TIMEOUT_SECONDS, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  @AfterEach
  void close() {
    listener.close();
    fake.close();
  }

  @Test
  void aBatchDoesNotWaitForMessagesBeyondThePrefetch() throws Exception {
    ArgumentCaptor<Integer> prefetch = ArgumentCaptor.forClass(Integer.class);
    verify(channel.mock).basicQos(prefetch.capture());

    deliver(1, 1);
    assertThat(handling.poll(TIMEOUT_SECONDS, TimeUnit.SECONDS)).isTrue();
    deliver(2, prefetch.getValue() + 2); // one more than the prefetch, while the handler is busy

    assertThat(batches.poll(TIMEOUT_SECONDS, TimeUnit.SECONDS)).isEqualTo(1);
    assertThat(batches.poll(TIMEOUT_SECONDS, TimeUnit.SECONDS)).isEqualTo(prefetch.getValue());
    assertThat(batches.poll(TIMEOUT_SECONDS, TimeUnit.SECONDS)).isEqualTo(1);
  }

  private void deliver(long first, long last) throws Exception {
    for (long tag = first; tag <= last; tag++) {
      channel.deliver(tag, new BasicProperties(), new byte[0]);
    }
  }

  @Test
  @SuppressWarnings("unchecked")
  void eventsOutlastAnOutageOfTheProducers() throws Exception {
    ArgumentCaptor<Map<String, Object>> arguments = ArgumentCaptor.forClass(Map.class);
    Channel declaring = mock(Channel.class);
    WorkerTopology.declareTaskEvents(declaring, "events");
    verify(declaring)
        .queueDeclare(eq("events"), anyBoolean(), anyBoolean(), anyBoolean(), arguments.capture());

    assertThat(arguments.getValue())
        .containsEntry("x-message-ttl", Duration.ofMinutes(30).toMillis())
        .containsEntry("x-max-length", 100_000);
  }
}
