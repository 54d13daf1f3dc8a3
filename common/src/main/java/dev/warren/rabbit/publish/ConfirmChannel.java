package dev.warren.rabbit.publish;

import com.rabbitmq.client.AMQP.BasicProperties;
import com.rabbitmq.client.AlreadyClosedException;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.ConfirmListener;
import com.rabbitmq.client.Return;
import com.rabbitmq.client.ShutdownSignalException;
import dev.warren.WarrenException.EncodingException;
import dev.warren.logging.ErrorText;
import dev.warren.rabbit.connection.BrokerVersion;
import dev.warren.rabbit.connection.Channels;
import dev.warren.rabbit.connection.FrameGuard;
import java.io.IOException;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One channel in confirm mode, with its messages that have no answer yet. The answer comes from the
 * broker, from the sweeper, or from the end of the channel, whichever is first.
 */
final class ConfirmChannel implements ConfirmListener {

  private static final Logger log = LoggerFactory.getLogger(ConfirmChannel.class);

  private final Channel channel;
  private final MessageSizeLimit sizeLimit;
  private final boolean hasDefaultPriority;

  /** The message whose size the writer checks, which may block while the socket is stuck. */
  private volatile @Nullable Outgoing onTrial;

  private final Runnable whenLost;
  private final Consumer<Outgoing> whenNacked;

  /** By sequence number. The writer adds a message; the thread that completes it removes it. */
  private final ConcurrentNavigableMap<Long, Outgoing> unconfirmed = new ConcurrentSkipListMap<>();

  /**
   * @param whenLost called when the channel has closed while its connection may be open
   * @param whenNacked completes a message that the broker has rejected
   */
  ConfirmChannel(Channel channel, Runnable whenLost, Consumer<Outgoing> whenNacked) {
    this.channel = channel;
    this.sizeLimit = new MessageSizeLimit(channel.getConnection());
    this.hasDefaultPriority = BrokerVersion.hasDefaultPriority(channel.getConnection());
    this.whenLost = whenLost;
    this.whenNacked = whenNacked;
    channel.addConfirmListener(this);
    channel.addReturnListener(this::returned);
    channel.addShutdownListener(this::closed);
  }

  boolean isOpen() {
    return channel.isOpen();
  }

  /** Writes several messages and flushes them once. Runs on the writer's thread only. */
  void cork(Runnable writes) {
    try {
      FrameGuard.cork(channel.getConnection(), writes);
    } catch (IOException e) {
      log.debug(
          "flushing: {}", ErrorText.of(e)); // the connection ends, and unconfirmed messages with it
    }
  }

  /** Writes a message that the caller has claimed. Runs on the writer's thread only. */
  void write(Outgoing message) {
    onTrial = message;
    EncodingException tooLarge = sizeLimit.refusal(message.body().length);
    synchronized (this) {
      onTrial = null;
    }
    if (message.outcome().isDone()) {
      return;
    }
    if (tooLarge != null) {
      message.outcome().completeExceptionally(tooLarge);
      return;
    }
    Integer priority = message.properties().getPriority();
    long sequence = channel.getNextPublishSeqNo();
    BasicProperties properties =
        message
            .properties()
            .builder()
            .deliveryMode(message.isPersistent() ? 2 : 1)
            .priority(priority == null && hasDefaultPriority ? Integer.valueOf(0) : priority)
            .messageId(Long.toString(sequence)) // identifies a returned message
            .build();
    unconfirmed.put(sequence, message);
    try {
      channel.basicPublish("", message.routingKey(), true, properties, message.body());
    } catch (AlreadyClosedException e) {
      unconfirmed.remove(sequence);
      message.refuse("the broker cannot be reached", false);
    } catch (IOException e) {
      message.complete(PublishOutcome.UNKNOWN);
    } catch (RuntimeException e) {
      // Nothing was written, but the client has counted the message: from here on its numbers and
      // the broker's differ, so this channel must not be used any more.
      unconfirmed.remove(sequence);
      message.outcome().completeExceptionally(e);
      abort("a message could not be written: " + e.getMessage());
    }
    if (!channel.isOpen()) {
      abandon("the channel closed"); // it may have closed before this message was put
    }
  }

  /** Completes messages that got no answer in time with UNKNOWN. */
  void expire(long now, PublishWindow window) {
    synchronized (this) {
      Outgoing unwritten = onTrial;
      if (unwritten != null && unwritten.isLate(now)) {
        unwritten.refuse("the broker takes no messages, its connection is stuck", false);
      }
    }
    unconfirmed.forEach((sequence, message) -> {
      if (message.isLate(now)) {
        window.extendTimeout(message);
      }
      if (message.isLate(now) && unconfirmed.remove(sequence, message)) {
        message.complete(PublishOutcome.UNKNOWN);
      }
    });
  }

  /** Completes all messages without an answer with UNKNOWN. */
  void abandon(String why) {
    int count = unconfirmed.size();
    if (count > 0) {
      log.warn("{}: {} publishes have no answer; their outcome is unknown", why, count);
    }
    unconfirmed.forEach((sequence, message) -> {
      unconfirmed.remove(sequence);
      message.complete(PublishOutcome.UNKNOWN);
    });
  }

  private void abort(String why) {
    abandon(why);
    // It waits for an answer, so its frame must be flushed.
    FrameGuard.uncork(() -> Channels.abortQuietly(channel));
    whenLost.run();
  }

  // --- on the connection's reader thread; a message's return comes before its ack --------------

  @Override
  public void handleAck(long sequence, boolean multiple) {
    answer(sequence, multiple, message -> message.complete(PublishOutcome.ACCEPTED));
  }

  @Override
  public void handleNack(long sequence, boolean multiple) {
    answer(sequence, multiple, whenNacked);
  }

  private void returned(Return unroutable) {
    Outgoing message =
        unconfirmed.remove(Long.parseLong(unroutable.getProperties().getMessageId()));
    if (message != null) {
      message.complete(PublishOutcome.UNROUTABLE);
    }
  }

  private void answer(long sequence, boolean multiple, Consumer<Outgoing> answer) {
    if (multiple) {
      var upTo = unconfirmed.headMap(sequence, true);
      for (var entry = upTo.pollFirstEntry(); entry != null; entry = upTo.pollFirstEntry()) {
        answer.accept(entry.getValue());
      }
    } else {
      Outgoing message = unconfirmed.remove(sequence);
      if (message != null) {
        answer.accept(message);
      }
    }
  }

  private void closed(ShutdownSignalException cause) {
    abandon(ErrorText.of(cause));
    if (!cause.isHardError() && !cause.isInitiatedByApplication()) {
      whenLost.run();
    }
  }
}
