package dev.warren.engine.intake;

import dev.warren.wire.ReplyMessage;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A client that waits for an answer, or a Celery client that waits for the reply of a stored task.
 *
 * @param queue its {@code reply_to}
 * @param correlationId the id under which it knows the request or the task
 * @param within takes the answers of a client in this application; null for one on the broker
 */
public record Recipient(
    String queue, String correlationId, @Nullable Consumer<ReplyMessage> within) {
  /** A client on the broker. */
  public Recipient(String queue, String correlationId) {
    this(queue, correlationId, null);
  }
}
