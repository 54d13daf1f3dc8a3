package dev.warren.rabbit.publish;

import com.rabbitmq.client.Connection;
import dev.warren.WarrenException.EncodingException;
import dev.warren.logging.ErrorText;
import dev.warren.rabbit.connection.ChannelErrors;
import dev.warren.rabbit.connection.Channels;
import dev.warren.rabbit.connection.FrameGuard;
import java.io.IOException;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The {@code max_message_size} of one connection's broker. The broker does not announce it. It
 * closes the channel of a larger message, and all other messages on that channel lose their
 * confirms. So before the first body of a new size, a blank one goes to no queue, on a channel of
 * its own. Sizes double, so a connection needs few such trials. Used by the writer's thread only.
 */
final class MessageSizeLimit {

  private static final Logger log = LoggerFactory.getLogger(MessageSizeLimit.class);
  private static final int ALWAYS_FITS = 16 * 1024;
  private static final long TRIAL_MILLIS = 5_000;
  private static final Pattern REFUSAL =
      Pattern.compile("larger than (?:configured )?max size (\\d+)");

  private final Connection connection;
  private int fits = ALWAYS_FITS;
  private int limit = Integer.MAX_VALUE;

  MessageSizeLimit(Connection connection) {
    this.connection = connection;
  }

  /**
   * Why the broker would refuse a body of this size; null if it would not, or does not tell. May
   * block for a trial.
   */
  @Nullable EncodingException refusal(int size) {
    if (size > fits && limit == Integer.MAX_VALUE) {
      learn(Math.max(size, Integer.highestOneBit(size - 1) << 1));
    }
    return size <= limit
        ? null
        : new EncodingException(
            "the message has %d bytes, but the broker accepts at most %d; raise its max_message_size, or send less and set warren.max-message-bytes=%d"
                .formatted(size, limit, limit),
            null);
  }

  private void learn(int size) {
    fits = size; // also without an answer: a stuck broker must not cost a trial for each message
    try {
      FrameGuard.uncork(() -> trial(size));
    } catch (Exception e) {
      int named = ChannelErrors.limitIn(e, REFUSAL);
      limit = named > 0 ? named : limit;
      log.debug("The broker has not accepted a trial of {} bytes: {}", size, ErrorText.of(e));
    }
  }

  private void trial(int size) throws IOException, TimeoutException {
    Channels.abortQuietly(
        Channels.open(
            connection,
            channel -> {
              channel.confirmSelect();
              channel.basicPublish("", ConfirmedPublisher.NOWHERE, null, new byte[size]);
              try {
                channel.waitForConfirms(TRIAL_MILLIS);
              } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
              }
            }));
  }
}
