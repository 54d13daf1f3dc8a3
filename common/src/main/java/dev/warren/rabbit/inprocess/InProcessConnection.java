package dev.warren.rabbit.inprocess;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.AlreadyClosedException;
import com.rabbitmq.client.BlockedCallback;
import com.rabbitmq.client.BlockedListener;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import com.rabbitmq.client.ShutdownSignalException;
import com.rabbitmq.client.UnblockedCallback;
import com.rabbitmq.client.impl.ShutdownNotifierComponent;
import java.net.InetAddress;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A connection to the {@link InProcessBroker}. Its public methods are those of {@link Connection}.
 */
final class InProcessConnection extends ShutdownNotifierComponent {
  /** RabbitMQ's default, which bounds the properties of a message. */
  static final int LARGEST_FRAME = 131_072;

  private static final Faces<Connection> FACES =
      new Faces<>(Connection.class, InProcessConnection.class);

  final VirtualHost host;
  final Notifier callbacks;

  /** Has what the AMQP client does on a connection's reader thread. */
  final Notifier.Line reader;

  private final String name;
  private final Connection face = FACES.of(this);
  private final Set<InProcessChannel> channels = new LinkedHashSet<>(); // guarded by host

  InProcessConnection(VirtualHost host, Notifier callbacks, String name) {
    this.host = host;
    this.callbacks = callbacks;
    this.reader = callbacks.line();
    this.name = name;
  }

  Connection face() {
    return face;
  }

  public @Nullable Channel createChannel() {
    synchronized (host) {
      if (!isOpen()) {
        throw new AlreadyClosedException(getCloseReason());
      }
      if (channels.size() == getChannelMax()) {
        return null;
      }
      InProcessChannel channel = new InProcessChannel(this);
      channels.add(channel);
      return channel.face();
    }
  }

  void forget(InProcessChannel closed) {
    channels.remove(closed);
  }

  public void close() {
    if (!end(AMQP.REPLY_SUCCESS, "OK", true)) {
      throw new AlreadyClosedException(getCloseReason());
    }
  }

  public void abort() {
    end(AMQP.REPLY_SUCCESS, "OK", true);
  }

  public void abort(int timeout) {
    abort();
  }

  /** Closes it from the broker's side. */
  void force() {
    end(AMQP.CONNECTION_FORCED, "CONNECTION_FORCED - closed by the broker", false);
  }

  private boolean end(int code, String text, boolean isByApplication) {
    AMQP.Connection.Close close =
        new AMQP.Connection.Close.Builder().replyCode(code).replyText(text).build();
    ShutdownSignalException cause = new ShutdownSignalException(true, isByApplication, close, face);
    synchronized (host) {
      if (!setShutdownCauseIfOpen(cause)) {
        return false;
      }
      List<InProcessChannel> open = List.copyOf(channels);
      open.forEach(channel -> channel.stopConsuming(cause)); // so that none gets another's messages
      open.forEach(InProcessChannel::end);
      host.deleteQueuesOf(this);
      reader.add(this::notifyListeners);
      return true;
    }
  }

  /** This broker never blocks a publisher. */
  public @Nullable BlockedListener addBlockedListener(
      BlockedCallback blocked, UnblockedCallback unblocked) {
    return null;
  }

  public String getClientProvidedName() {
    return name;
  }

  /** The version is that of the RabbitMQ whose behaviour this broker has. */
  public Map<String, Object> getServerProperties() {
    return Map.of("product", "Warren in one process", "version", "4.2.0");
  }

  public InetAddress getAddress() {
    return InetAddress.getLoopbackAddress();
  }

  public int getPort() {
    return 0;
  }

  public int getChannelMax() {
    return ConnectionFactory.DEFAULT_CHANNEL_MAX;
  }

  public int getFrameMax() {
    return LARGEST_FRAME;
  }

  @Override
  public String toString() {
    return name + " in this process";
  }
}
