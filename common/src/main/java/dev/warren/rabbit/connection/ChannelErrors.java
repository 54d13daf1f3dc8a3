package dev.warren.rabbit.connection;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.ChannelContinuationTimeoutException;
import com.rabbitmq.client.ShutdownSignalException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Finds out from an exception why the broker closed a channel. */
public final class ChannelErrors {

  /** The text for a missing queue or exchange: "NOT_FOUND - no queue 'q' in vhost '/'". */
  private static final Pattern NO_SUCH = Pattern.compile("^NOT_FOUND - no (queue|exchange) ");

  private ChannelErrors() {}

  /**
   * Whether a queue exists but does not answer, because its node is down or too few of its members
   * are up.
   */
  public static boolean isUnavailable(Exception e) {
    return isInaccessible(e) || e instanceof ChannelContinuationTimeoutException;
  }

  /**
   * Whether the broker closed the channel because there is no such queue. The broker uses the same
   * code, 404, for a queue that exists but cannot be reached; see {@link #isInaccessible}.
   */
  public static boolean isNotFound(Exception e) {
    return isChannelError(e, AMQP.NOT_FOUND) && reportsNoQueue(e);
  }

  /**
   * Whether the broker closed the channel because a queue that exists cannot be reached right now.
   * Its home node is down, or its process has crashed. Its messages may come back.
   */
  public static boolean isInaccessible(Exception e) {
    return isChannelError(e, AMQP.NOT_FOUND) && !reportsNoQueue(e);
  }

  /**
   * Reads the broker's text, which is the same from 3.8 to 4.x, because there is no separate code.
   */
  private static boolean reportsNoQueue(Exception e) {
    return channelError(e) instanceof AMQP.Channel.Close close
        && NO_SUCH.matcher(close.getReplyText()).find();
  }

  /**
   * Whether the broker closed the channel because it refuses the operation, either to this user or
   * to everybody right now.
   */
  public static boolean isRefused(Exception e) {
    return isChannelError(e, AMQP.ACCESS_REFUSED);
  }

  /** Whether the broker closed the channel with this code. */
  public static boolean isChannelError(Exception e, int code) {
    return channelError(e) instanceof AMQP.Channel.Close close && close.getReplyCode() == code;
  }

  /**
   * The limit that a broker has named when it closed a channel or a connection; 0 if it has named
   * none.
   */
  public static int limitIn(Exception e, Pattern text) {
    Object reason = channelError(e);
    String said =
        reason instanceof AMQP.Channel.Close close
            ? close.getReplyText()
            : reason instanceof AMQP.Connection.Close close ? close.getReplyText() : "";
    Matcher limit = text.matcher(said);
    return limit.find() ? Integer.parseInt(limit.group(1)) : 0;
  }

  /** The reason why the channel closed, as the broker gave it; null if there is none. */
  static @Nullable Object channelError(Exception e) {
    Throwable signal = e instanceof ShutdownSignalException ? e : e.getCause();
    return signal instanceof ShutdownSignalException closed ? closed.getReason() : null;
  }
}
