package dev.warren.logging;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.ShutdownSignalException;
import dev.warren.wire.codec.Causes;
import dev.warren.wire.codec.OneLine;

/** Explains an exception in one line. It knows those of the AMQP client. */
public final class ErrorText {

  private ErrorText() {}

  /** The innermost reason in one line: the text of the broker, or of the socket's failure. */
  public static String of(Throwable e) {
    Throwable innermost = Causes.innermost(e);
    String message = innermost.getMessage();
    if (innermost instanceof ShutdownSignalException signal) {
      message = replyText(signal);
    }
    return message == null
        ? innermost.getClass().getSimpleName()
        : OneLine.clean(message.replaceAll("\\s+", " ").strip().replaceFirst("\\.$", ""));
  }

  private static String replyText(ShutdownSignalException signal) {
    if (signal.getReason() instanceof AMQP.Connection.Close close) {
      return close.getReplyCode() == AMQP.REPLY_SUCCESS
          ? "the connection was closed"
          : close.getReplyText();
    }
    if (signal.getReason() instanceof AMQP.Channel.Close close) {
      return close.getReplyText();
    }
    return String.valueOf(signal.getMessage());
  }
}
