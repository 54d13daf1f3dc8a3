package dev.warren.rabbit.consume;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyBoolean;
import static org.mockito.ArgumentMatchers.anyLong;
import static org.mockito.ArgumentMatchers.anyString;
import static org.mockito.Mockito.inOrder;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.never;
import static org.mockito.Mockito.timeout;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import com.rabbitmq.client.AMQP.BasicProperties;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.Consumer;
import dev.warren.QueueType;
import dev.warren.rabbit.connection.AmqpMessages;
import dev.warren.rabbit.connection.FakeBroker;
import dev.warren.rabbit.connection.FakeBroker.FakeChannel;
import dev.warren.rabbit.connection.Topology;
import dev.warren.rabbit.reply.ReplyBatches;
import dev.warren.rabbit.reply.ReplyReader;
import dev.warren.wire.ReplyMessage;
import dev.warren.wire.TaskStatus;
import dev.warren.wire.WireFormat;
import dev.warren.wire.codec.WireMessage;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class BatchConsumerTest {

  private static final long PATIENCE_SECONDS = 20;
  private static final long PATIENCE_MILLIS = PATIENCE_SECONDS * 1_000;

  private final WireFormat wire = new WireFormat(10_000);
  private final BlockingQueue<List<String>> handled = new LinkedBlockingQueue<>();

  /** How many batches the handler may finish. */
  private final Semaphore batches = new Semaphore(0);

  @AutoClose private final FakeBroker broker = new FakeBroker();

  @AutoClose("stop")
  private final BatchConsumer<ReplyMessage> intake = consumer(this::handle);

  private void handle(List<ReplyMessage> replies) {
    handled.add(replies.stream().map(ReplyMessage::taskId).toList());
    batches.acquireUninterruptibly();
  }

  @Test
  void repliesThatComeWhileTheHandlerIsBusyAreOneBatchWithOneAck() throws Exception {
    FakeChannel channel = consume();
    deliver(channel, 1, "a");
    assertThat(next()).containsExactly("a");
    deliver(channel, 2, "b");
    deliver(channel, 3, "c");
    verify(channel.mock, never()).basicAck(anyLong(), anyBoolean());

    batches.release(2);

    assertThat(next()).containsExactly("b", "c");
    verify(channel.mock, timeout(PATIENCE_MILLIS)).basicAck(3, true);
    inOrder(channel.mock).verify(channel.mock).basicAck(1, true);
    verify(channel.mock, never()).basicAck(2, true);
  }

  @Test
  void aBatchIsHandledAgainUntilTheHandlerReturns() throws Exception {
    Semaphore failures = new Semaphore(2);
    BatchConsumer<ReplyMessage> failing =
        consumer(replies -> {
          handled.add(replies.stream().map(ReplyMessage::taskId).toList());
          if (failures.tryAcquire()) {
            throw new IllegalStateException("the database is away");
          }
        });
    broker.link.start();
    failing.start().get(PATIENCE_SECONDS, TimeUnit.SECONDS);
    FakeChannel channel = broker.consuming();
    try {
      deliver(channel, 1, "a");

      verify(channel.mock, timeout(PATIENCE_MILLIS)).basicAck(1, true);
      assertThat(handled).hasSize(3).containsOnly(List.of("a"));
    } finally {
      failing.stop();
    }
  }

  @Test
  void aMessageThatIsNoReplyIsDropped() throws Exception {
    FakeChannel channel = consume();

    channel.deliver(1, new BasicProperties(), new byte[] {1, 2, 3});

    verify(channel.mock, timeout(PATIENCE_MILLIS)).basicAck(1, true);
    assertThat(handled).isEmpty();
  }

  /** The broker delivers them again. */
  @Test
  void repliesOfAChannelThatClosedAreNotHandled() throws Exception {
    FakeChannel first = consume();
    deliver(first, 1, "a");
    assertThat(next()).containsExactly("a");
    deliver(first, 2, "b");

    first.close();
    FakeChannel second = broker.consuming();
    deliver(second, 1, "b again");
    batches.release(2);

    assertThat(next()).containsExactly("b again");
    verify(second.mock, timeout(PATIENCE_MILLIS)).basicAck(1, true);
  }

  /** Nobody would deliver them again. */
  @Test
  void repliesOfAQueueThatWasDeletedAreHandled() throws Exception {
    FakeChannel first = consume();
    deliver(first, 1, "a");
    assertThat(next()).containsExactly("a");
    deliver(first, 2, "b");

    first.cancelConsumer();
    FakeChannel second = broker.consuming();
    batches.release(2);

    assertThat(next()).containsExactly("b");
    verify(first.mock, timeout(PATIENCE_MILLIS)).abort();
    verify(second.mock, never()).abort();
  }

  @Test
  void whatTheBrokerDoesNotLetConsumeIsForgotten() throws Exception {
    Channel refusing = mock(Channel.class);
    when(refusing.basicConsume(anyString(), anyBoolean(), any(Consumer.class)))
        .thenThrow(new IOException("ACCESS_REFUSED"));
    Connection connection = mock(Connection.class);
    when(connection.createChannel()).thenReturn(refusing);

    for (int i = 0; i < 3; i++) {
      assertThatThrownBy(() -> intake.open(connection)).hasMessage("ACCESS_REFUSED");
    }

    assertThat(intake.channels()).isZero();
  }

  private FakeChannel consume() throws Exception {
    broker.link.start();
    intake.start().get(PATIENCE_SECONDS, TimeUnit.SECONDS);
    return broker.consuming();
  }

  private void deliver(FakeChannel channel, long tag, String task) throws IOException {
    ReplyMessage reply =
        new ReplyMessage(task, TaskStatus.SUCCESS, 1, null, "worker", 1, null, null);
    WireMessage message = wire.writeReplyOrFailure(reply, task);
    channel.deliver(tag, AmqpMessages.properties(message), message.body());
  }

  private List<String> next() throws InterruptedException {
    List<String> batch = handled.poll(PATIENCE_SECONDS, TimeUnit.SECONDS);
    if (batch == null) {
      throw new AssertionError("no replies were handled");
    }
    return batch;
  }

  private BatchConsumer<ReplyMessage> consumer(ReplyBatches.Handler handler) {
    return new BatchConsumer<>(
        broker.link,
        "replies",
        BatchConsumer.Size.AT_ONCE,
        connection ->
            Topology.declareSharedReplyQueue(connection, "replies", QueueType.CLASSIC, false),
        new ReplyReader(wire)::replies,
        replies -> {
          handler.onReplies(replies);
          return List.of();
        });
  }
}
