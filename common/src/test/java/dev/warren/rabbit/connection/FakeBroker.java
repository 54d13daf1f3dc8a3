package dev.warren.rabbit.connection;

import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyBoolean;
import static org.mockito.ArgumentMatchers.anyString;
import static org.mockito.Mockito.doAnswer;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import com.rabbitmq.client.AMQP.BasicProperties;
import com.rabbitmq.client.Address;
import com.rabbitmq.client.BlockedCallback;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.ConfirmListener;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import com.rabbitmq.client.Consumer;
import com.rabbitmq.client.Envelope;
import com.rabbitmq.client.Return;
import com.rabbitmq.client.ReturnCallback;
import com.rabbitmq.client.ShutdownListener;
import com.rabbitmq.client.ShutdownSignalException;
import com.rabbitmq.client.UnblockedCallback;
import java.io.IOException;
import java.net.InetAddress;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A connection without a broker: the test says what the broker answers. */
public final class FakeBroker implements AutoCloseable {

  private static final long PATIENCE_SECONDS = 20;

  final Connection connection = mock(Connection.class);
  public final BrokerLink link =
      new BrokerLink(
          "test", new ConnectionFactory(), List.of(new Address("localhost")), name -> connection);
  private final BlockingQueue<FakeChannel> opened = new LinkedBlockingQueue<>();
  private final BlockingQueue<FakeChannel> consuming = new LinkedBlockingQueue<>();
  private final List<ShutdownListener> whenClosed = new CopyOnWriteArrayList<>();
  private volatile boolean isOpen = true;
  private @Nullable BlockedCallback blocked;
  private @Nullable UnblockedCallback unblocked;

  public FakeBroker() {
    try {
      when(connection.isOpen()).thenAnswer(call -> isOpen);
      when(connection.getAddress()).thenReturn(InetAddress.getLoopbackAddress());
      when(connection.createChannel())
          .thenAnswer(call -> {
            FakeChannel channel = new FakeChannel(connection, consuming);
            opened.add(channel);
            return channel.mock;
          });
    } catch (IOException e) {
      throw new AssertionError(e);
    }
    doAnswer(
            call -> {
              blocked = call.getArgument(0);
              unblocked = call.getArgument(1);
              return null;
            })
        .when(connection)
        .addBlockedListener(any(BlockedCallback.class), any(UnblockedCallback.class));
    doAnswer(call -> whenClosed.add(call.getArgument(0)))
        .when(connection)
        .addShutdownListener(any());
  }

  /** The next channel that was opened. */
  public FakeChannel channel() throws InterruptedException {
    return next(opened);
  }

  /** The next channel that a consumer was opened on. */
  public FakeChannel consuming() throws InterruptedException {
    return next(consuming);
  }

  private static FakeChannel next(BlockingQueue<FakeChannel> channels) throws InterruptedException {
    FakeChannel next = channels.poll(PATIENCE_SECONDS, TimeUnit.SECONDS);
    if (next == null) {
      throw new AssertionError("no channel was opened");
    }
    return next;
  }

  /** A memory or disk alarm, which the broker tells to those who publish. */
  public void block(String reason) throws IOException {
    if (blocked != null) {
      blocked.handle(reason);
    }
  }

  public void unblock() throws IOException {
    if (unblocked != null) {
      unblocked.handle();
    }
  }

  @Override
  public void close() {
    link.close();
  }

  /** A channel, and what was written to it. */
  public static final class FakeChannel {

    public final Channel mock = mock(Channel.class);
    private final BlockingQueue<BasicProperties> published = new LinkedBlockingQueue<>();
    private final List<ShutdownListener> whenClosed = new CopyOnWriteArrayList<>();
    private volatile boolean isOpen = true;
    private volatile @Nullable ConfirmListener confirms;
    private volatile @Nullable ReturnCallback returns;
    private volatile @Nullable Consumer consumer;
    private long sequence; // the writer's

    FakeChannel(Connection connection, BlockingQueue<FakeChannel> consuming) {
      when(mock.isOpen()).thenAnswer(call -> isOpen);
      when(mock.getConnection()).thenReturn(connection);
      when(mock.getNextPublishSeqNo()).thenAnswer(call -> ++sequence);
      doAnswer(
              call -> {
                confirms = call.getArgument(0);
                return null;
              })
          .when(mock)
          .addConfirmListener(any(ConfirmListener.class));
      when(mock.addReturnListener(any(ReturnCallback.class)))
          .thenAnswer(call -> {
            returns = call.getArgument(0);
            return null;
          });
      doAnswer(call -> whenClosed.add(call.getArgument(0))).when(mock).addShutdownListener(any());
      try {
        when(mock.basicConsume(anyString(), anyBoolean(), any(Consumer.class)))
            .thenAnswer(call -> {
              consumer = call.getArgument(2);
              consuming.add(this);
              return "tag";
            });
        doAnswer(
                call -> {
                  if (!call.getArgument(1).equals("warren.nowhere")) { // an idle publisher's probe
                    published.add(call.getArgument(3));
                  }
                  return null;
                })
            .when(mock)
            .basicPublish(anyString(), anyString(), anyBoolean(), any(), any());
      } catch (IOException e) {
        throw new AssertionError(e);
      }
    }

    /** The sequence number of the next message that was written. */
    public long written() throws InterruptedException {
      BasicProperties next = published.poll(PATIENCE_SECONDS, TimeUnit.SECONDS);
      if (next == null) {
        throw new AssertionError("nothing was written");
      }
      return Long.parseLong(next.getMessageId());
    }

    public void ack(long number, boolean multiple) throws IOException {
      if (confirms != null) {
        confirms.handleAck(number, multiple);
      }
    }

    public void nack(long number) throws IOException {
      if (confirms != null) {
        confirms.handleNack(number, false);
      }
    }

    /** Returns a message, and then acknowledges it, as the broker does. */
    public void returnUnroutable(long number) throws IOException {
      if (returns != null) {
        returns.handle(
            new Return(
                312,
                "NO_ROUTE",
                "",
                "queue",
                new BasicProperties.Builder().messageId(Long.toString(number)).build(),
                new byte[0]));
      }
      ack(number, false);
    }

    /** Delivers a message to the channel's consumer. */
    public void deliver(long tag, BasicProperties properties, byte[] body) throws IOException {
      consumer().handleDelivery("tag", new Envelope(tag, false, "", "queue"), properties, body);
    }

    /** Cancels the channel's consumer, as when its queue is deleted. */
    public void cancelConsumer() throws IOException {
      consumer().handleCancel("tag");
    }

    private Consumer consumer() {
      Consumer here = consumer;
      if (here == null) {
        throw new AssertionError("nobody consumes on this channel");
      }
      return here;
    }

    /** The broker closes the channel, and the connection stays. */
    public void close() {
      isOpen = false;
      ShutdownSignalException cause = new ShutdownSignalException(false, false, null, mock);
      whenClosed.forEach(listener -> listener.shutdownCompleted(cause));
      Consumer here = consumer;
      if (here != null) {
        here.handleShutdownSignal("tag", cause);
      }
    }
  }
}
