package dev.warren.engine.intake;

import dev.warren.engine.accept.IntakeBarrier;
import dev.warren.engine.submit.Arrival;
import dev.warren.wire.IntakeFormat;
import dev.warren.wire.StrictJson;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * A call from the intake, before the rules for new tasks have seen it.
 *
 * @param entry see {@link IntakeFormat}; or whatever came in its place
 * @param message the client that waits for the answer to the whole message, or null
 * @param recipient the Celery client that waits for the task's reply, or null
 * @param fault why the message is no task; null if it may be one
 * @param fromCelery whether it came as a message of Celery, and not from a Java client
 * @param parsed the entry, if a client in this JVM has read it already
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
record Offer(
    UUID id,
    byte[] entry,
    @Nullable Recipient message,
    Arrival.@Nullable ReplyTo recipient,
    @Nullable String fault,
    boolean fromCelery,
    @Nullable JsonNode parsed) {
  /** Creates the offer of a Java client. */
  Offer(
      UUID id,
      byte[] entry,
      @Nullable Recipient message,
      Arrival.@Nullable ReplyTo recipient,
      @Nullable String fault) {
    this(id, entry, message, recipient, fault, false, null);
  }

  /** A mark of an {@link IntakeBarrier} takes the place of a call. */
  static Offer mark(UUID id) {
    return new Offer(id, new byte[0], null, null, null);
  }

  /** Reads the entry, as {@link StrictJson#read} does. */
  JsonNode read() {
    return parsed == null ? StrictJson.read(entry) : parsed;
  }

  boolean changesSchedule() {
    return fault == null && IntakeFormat.changesSchedule(entry);
  }

  boolean isMark() {
    return entry.length == 0;
  }
}
