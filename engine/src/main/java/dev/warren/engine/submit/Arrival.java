package dev.warren.engine.submit;

import dev.warren.engine.task.CallerContext;
import dev.warren.engine.task.Idempotency;
import dev.warren.engine.task.NewRow;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A call that a door has read, on its way into the store.
 *
 * @param hasCallersId whether the caller has chosen the id. It may then send the call again, and
 *     finds the task or its refusal under that id
 * @param replyTo the Celery client that waits for the task's reply, or null
 * @param refusal why it must not run, or null
 * @param keyId the id of its idempotency key; without one, its own id
 * @param givenBy the context, as it was sent, of a Java caller that has given it its id; or null
 */
public record Arrival(
    NewRow row,
    boolean hasCallersId,
    @Nullable ReplyTo replyTo,
    @Nullable String refusal,
    UUID keyId,
    @Nullable CallerContext givenBy) {

  /** The name of the task and of the queue of a refused call that has none that can be stored. */
  public static final String UNREADABLE = "unreadable";

  /** A client's queue, and the id under which it knows the task. */
  public record ReplyTo(String queue, String correlationId) {}

  /** Creates a call without an idempotency key. */
  public Arrival(
      NewRow row, boolean hasCallersId, @Nullable ReplyTo replyTo, @Nullable String refusal) {
    this(row, hasCallersId, replyTo, refusal, row.task().id(), null);
  }

  /** Returns a call whose id the engine has chosen. */
  public static Arrival of(NewRow row) {
    return new Arrival(row, false, null, null);
  }

  public UUID id() {
    return row.task().id();
  }

  Arrival with(NewRow changed) {
    return new Arrival(changed, hasCallersId, replyTo, refusal, keyId, givenBy);
  }

  /** Returns this call as one to which a Java caller has given its id. */
  public Arrival withIdGivenBy(CallerContext caller) {
    return new Arrival(row, hasCallersId, replyTo, refusal, keyId, caller);
  }

  /** Returns whether the store may know its id, although it comes for the first time. */
  boolean mayBeKnown() {
    return hasCallersId
        && (row.task().options().flow().mayBeDuplicate() || row.task().mayHaveForerunner());
  }

  /** Returns whether another caller may choose its id too, so that the store notes whose it is. */
  boolean hasKey() {
    return hasCallersId && (givenBy != null || keyId.version() != 7);
  }

  /** Returns its id, and that of its key if it has one. */
  List<UUID> ids() {
    return keyId.equals(id()) ? List.of(keyId) : List.of(id(), keyId);
  }

  /** As {@link #key}, without the task key that the store may learn before the call comes. */
  Idempotency reservation() {
    return givenBy == null ? key() : Idempotency.ofCall(keyId, ArgumentsHash.of(row), givenBy);
  }

  Idempotency key() {
    return Idempotency.ofCall(keyId, ArgumentsHash.of(row), CallerContext.of(row.task().options()));
  }
}
