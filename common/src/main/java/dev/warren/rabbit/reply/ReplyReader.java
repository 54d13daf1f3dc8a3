package dev.warren.rabbit.reply;

import dev.warren.wire.CoalescedReplies;
import dev.warren.wire.ReplyMessage;
import dev.warren.wire.TaskError;
import dev.warren.wire.TaskStatus;
import dev.warren.wire.WireFormat;
import dev.warren.wire.celery.ControlReply;
import dev.warren.wire.codec.Decoded;
import dev.warren.wire.codec.OneLine;
import dev.warren.wire.codec.WireMessage;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads the messages of reply queues, and logs those that it cannot read. Thread-safe. */
public record ReplyReader(WireFormat wire) {

  private static final Logger log = LoggerFactory.getLogger(ReplyReader.class);

  /**
   * The reply in a message. An unreadable reply becomes a FAILURE of type {@code UnreadableReply}
   * if its correlation id names the task; else it is null.
   */
  @Nullable ReplyMessage reply(WireMessage message) {
    Decoded<ReplyMessage> decoded = wire.readReply(message);
    if (decoded.value() != null) {
      return decoded.value();
    }
    String id = message.correlationId();
    log.warn(
        "Failed to read the reply of task {}: {}",
        OneLine.of(String.valueOf(id)),
        decoded.detail());
    if (id == null) {
      return null;
    }
    TaskError error = new TaskError("UnreadableReply", String.valueOf(decoded.detail()), null);
    return new ReplyMessage(id, TaskStatus.FAILURE, null, error, null, 0, null, null);
  }

  /** All replies in a message, which may have several. Drops what it cannot read. */
  public List<ReplyMessage> replies(WireMessage message) {
    return CoalescedReplies.parts(message).stream()
        .map(this::replyOrNull)
        .filter(Objects::nonNull)
        .toList();
  }

  private @Nullable ReplyMessage replyOrNull(WireMessage message) {
    try {
      if (WireFormat.isControlReply(message)) {
        log.warn("Dropped an answer to a command, which came to a queue of replies to tasks");
        return null;
      }
      return reply(message);
    } catch (RuntimeException e) { // no Error: a reply must not be dropped for want of memory
      log.error("Dropped a reply that cannot be read", e);
      return null;
    }
  }

  /** The answer to a command in a message, or null if it cannot be read. */
  @Nullable ControlReply controlReply(WireMessage message) {
    Decoded<ControlReply> decoded = wire.readControlReply(message);
    if (decoded.value() == null) {
      log.warn("Failed to read a worker's answer to a command: {}", decoded.detail());
    }
    return decoded.value();
  }
}
