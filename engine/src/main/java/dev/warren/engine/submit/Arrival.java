package dev.warren.engine.submit;

import dev.warren.engine.task.Idempotency;
import dev.warren.engine.task.NewRow;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A call that a door has read, on its way into the store.
 *
 * @param hasCallersId whether the caller has chosen the id. It may then send the call again, and
 *     finds the task or its refusal under that id
 * @param replyTo the Celery client that waits for the task's reply, or null
 * @param refusal why it must not run, or null
 */
public record Arrival(
    NewRow row, boolean hasCallersId, @Nullable ReplyTo replyTo, @Nullable String refusal) {

  /** The name of the task and of the queue of a refused call that has none that can be stored. */
  public static final String UNREADABLE = "unreadable";

  /** A client's queue, and the id under which it knows the task. */
  public record ReplyTo(String queue, String correlationId) {}

  /** Returns a call whose id the engine has chosen. */
  public static Arrival of(NewRow row) {
    return new Arrival(row, false, null, null);
  }

  public UUID id() {
    return row.task().id();
  }

  Arrival with(NewRow changed) {
    return new Arrival(changed, hasCallersId, replyTo, refusal);
  }

  /** Returns whether the store may know its id, although it comes for the first time. */
  boolean mayBeKnown() {
    return hasCallersId
        && (row.task().options().flow().mayBeDuplicate() || row.task().mayHaveForerunner());
  }

  Idempotency key() {
    return Idempotency.ofCall(id(), row.task().options());
  }
}
