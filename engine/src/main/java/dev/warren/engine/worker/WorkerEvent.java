package dev.warren.engine.worker;

import java.time.Instant;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * An event that a worker has sent about itself: a heartbeat, or its start or end.
 *
 * @param worker the worker's name
 * @param fields all fields, as Celery names them
 * @param queues what the worker does for each of its queues
 * @param slots how many tasks it can run at once; null if unknown
 * @param clockSkew by how many seconds the worker's clock is ahead of this producer's
 */
public record WorkerEvent(
    String worker,
    JsonNode fields,
    Map<String, QueueShare> queues,
    @Nullable Integer slots,
    double clockSkew) {

  /** The member that only Warren's workers send. */
  private static final String WARREN = "warren";

  private static final int LONGEST_NAME = 300;
  private static final double MILLIS = 1_000;
  private static final double USUAL_FREQUENCY = 2;
  private static final double LOWEST_FREQUENCY = 3_600;

  /** Reads an event; returns null if it is not the event of a worker. */
  public static @Nullable WorkerEvent read(JsonNode event, Instant now) {
    String worker = event.path("hostname").asString("");
    boolean isOfWorker = event.path("type").asString("").startsWith("worker-");
    if (!isOfWorker || worker.isBlank() || worker.length() > LONGEST_NAME) {
      return null;
    }
    double sent = event.path("timestamp").asDouble(0);
    JsonNode slots = event.path(WARREN).path("slots");
    return new WorkerEvent(
        worker,
        event,
        QueueShare.read(event.path(WARREN).path("queues")),
        slots.isInt() ? slots.asInt() : null,
        sent == 0 ? 0 : sent - now.toEpochMilli() / MILLIS);
  }

  /** Whether the worker says that it ends. */
  boolean isEnd() {
    return fields.path("type").asString("").equals("worker-offline");
  }

  /** Whether it is one of Warren's workers; else it is one of Celery's. */
  public boolean isWarren() {
    return fields.path("sw_ident").asString("").equals(WARREN);
  }

  /** The seconds between two heartbeats. */
  double frequency() {
    double frequency = fields.path("freq").asDouble(USUAL_FREQUENCY);
    return frequency > 0 ? Math.min(frequency, LOWEST_FREQUENCY) : USUAL_FREQUENCY;
  }

  /**
   * Whether it is unknown which of its queues the worker's tasks come from: it is a Celery worker
   * with several queues.
   */
  public boolean isVague() {
    return !isWarren() && queues.size() > 1;
  }

  /** How many tasks run now. */
  public int active() {
    return Math.max(0, fields.path("active").asInt(0));
  }

  /** How many tasks have begun since the worker's start. */
  public long processed() {
    return Math.max(0, fields.path("processed").asLong(0));
  }

  /** A member of the object that only Warren's workers send; a missing node if there is none. */
  public JsonNode warren(String member) {
    return fields.path(WARREN).path(member);
  }
}
