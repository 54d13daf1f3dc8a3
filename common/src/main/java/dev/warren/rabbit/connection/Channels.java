package dev.warren.rabbit.connection;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.ChannelContinuationTimeoutException;
import com.rabbitmq.client.Connection;
import java.io.IOException;
import java.util.Collections;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Opens and closes channels. */
public final class Channels {

  private static final Logger log = LoggerFactory.getLogger(Channels.class);

  private static final int MOST_UNANSWERED = 200;

  /** Calls that the broker has not answered in time, by connection. */
  private static final Map<Connection, Integer> UNANSWERED =
      Collections.synchronizedMap(new WeakHashMap<>());

  private Channels() {}

  /**
   * Opens a channel and sets it up. If the set-up fails the channel is closed, so that the broker
   * keeps no consumer that this process does not know.
   */
  public static Channel open(Connection connection, Setup setup)
      throws IOException, TimeoutException {
    Channel channel = create(connection);
    if (channel == null) {
      throw new IOException("the broker allows no more channels on this connection");
    }
    try {
      setup.on(channel);
      return channel;
    } catch (ChannelContinuationTimeoutException e) {
      leaveOpen(connection);
      throw e;
    } catch (IOException | TimeoutException | RuntimeException | Error e) {
      abortQuietly(channel);
      throw e;
    }
  }

  /** Declares a durable queue on a channel of its own, because a refusal closes the channel. */
  public static void declareDurable(
      Connection connection, String queue, Map<String, Object> arguments)
      throws IOException, TimeoutException {
    open(connection, channel -> channel.queueDeclare(queue, true, false, false, arguments)).close();
  }

  /** Deletes queues with their messages, as far as they exist. */
  public static void delete(Connection connection, String... queues)
      throws IOException, TimeoutException {
    Setup deletion =
        channel -> {
          for (String queue : queues) {
            channel.queueDelete(queue);
          }
        };
    open(connection, deletion).close();
  }

  private static @Nullable Channel create(Connection connection) throws IOException {
    while (true) {
      try {
        return connection.createChannel();
      } catch (ClosingChannels.StillClosingException e) {
        leaveOpen(connection); // the number stays taken, so the next attempt has another one
      }
    }
  }

  /**
   * Leaves a channel open whose call has no answer. The broker still works on the call and would
   * not answer the close either. The client would then reuse the channel's number, and the broker
   * would close the whole connection. After {@value #MOST_UNANSWERED} such calls the connection is
   * replaced.
   */
  private static void leaveOpen(Connection connection) {
    int count = UNANSWERED.merge(connection, 1, Integer::sum);
    log.debug("A call to the broker has no answer; {} such calls on this connection", count);
    if (count >= MOST_UNANSWERED) {
      log.warn("{} calls to the broker have no answer; connecting again", count);
      connection.abort(0);
    }
  }

  /** Sets a channel up. */
  @FunctionalInterface
  public interface Setup {
    /** Sets the channel up. An exception aborts the channel. */
    void on(Channel channel) throws IOException, TimeoutException;
  }

  /** Closes a channel that is no longer needed, in any state. Null is ignored. */
  public static void abortQuietly(@Nullable Channel channel) {
    if (channel != null) {
      try {
        channel.abort();
      } catch (IOException | RuntimeException e) {
        log.debug("Failed to abort a channel: {}", e.toString());
      }
    }
  }
}
