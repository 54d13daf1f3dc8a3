package dev.warren.transport;

import dev.warren.logging.HostName;
import dev.warren.wire.ChunkMessage;
import dev.warren.wire.ContextHeaders;
import dev.warren.wire.RetryBudget;
import dev.warren.wire.WireFormat;
import dev.warren.wire.codec.WireMessage;
import java.time.Instant;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A dead letter.
 *
 * @param key identifies the message for {@link DeadLetters}. It is made of the message's properties
 *     and body, so it stays the same for as long as the message exists. Identical messages share a
 *     key
 * @param message the message as it arrived, with the headers {@code x-warren-*} that say why it is
 *     here; its body may be cut
 * @param size the number of bytes of the whole body
 * @param messageId the publisher's id, or null
 */
public record DeadLetter(String key, WireMessage message, int size, @Nullable String messageId) {

  /** Whether the body is cut. */
  public boolean isCut() {
    return message.body().length < size;
  }

  /** Returns the headers that say why a message is a dead letter. */
  public static Map<String, Object> headers(
      String reason, String detail, String queue, String worker, Instant now) {
    return Map.of(
        "x-warren-reason", reason,
        "x-warren-detail", detail,
        "x-warren-queue", queue,
        "x-warren-worker", worker,
        "x-warren-host", HostName.get(),
        "x-warren-time", now.toString());
  }

  /** Returns whether a message that runs again leaves this header behind. */
  public static boolean isOver(String header) {
    return header.startsWith("x-warren-")
        || header.equals("expires")
        || header.equals(WireFormat.UNKNOWN_SINCE) // else it would be dead-lettered again
        || header.equals(WireFormat.LOST_ATTEMPTS) // the same
        || header.equals(WireFormat.COUNTED_AT)
        || header.equals(WireFormat.RECORD_FAILURES)
        || header.equals(WireFormat.RECORDED_IN)
        || header.equals(WireFormat.LAST_ATTEMPT)
        || header.equals(RetryBudget.HEADER) // the store has finished with the task
        || header.equals(ChunkMessage.REPORTS) // no pool would send the rest of the chunk
        || ContextHeaders.OF_A_COPY.contains(header)
        || header.equals("x-death")
        || header.startsWith("x-first-death-")
        || header.startsWith("x-last-death-");
  }

  /** The reason of a task whose copy would be incomplete. */
  public static final String TOO_LARGE = "headers-too-large";

  /** The detail of {@link #TOO_LARGE}. */
  public static final String NO_ROOM =
      "its headers are too large for the broker's frame_max: a copy that comes later would lack them";

  /** The header with the last output of the task's child process. */
  public static final String OUTPUT = "x-warren-output";
}
