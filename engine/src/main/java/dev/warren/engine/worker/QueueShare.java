package dev.warren.engine.worker;

import java.util.LinkedHashMap;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/**
 * What a worker does for one queue. {@code finished} and {@code seconds} are totals since the
 * worker's start.
 *
 * @param weight the queue's share of the slots, relative to the worker's other queues
 * @param running tasks that run, including renewed ones
 * @param held messages that the worker has not acknowledged
 * @param renewed running tasks whose message has left the queue, because they run for long
 * @param finished attempts that have ended
 * @param seconds how long these attempts ran
 */
public record QueueShare(
    int weight, int running, int held, int renewed, long finished, double seconds) {

  /** The share of a Celery worker that consumes several queues. */
  static final QueueShare UNKNOWN = new QueueShare(1, 0, 0, 0, 0, 0);

  private static final int MOST = 50;

  /** Reads the object {@code queues} of an event; at most 50 queues. */
  static Map<String, QueueShare> read(JsonNode queues) {
    Map<String, QueueShare> shares = new LinkedHashMap<>();
    queues.properties().stream()
        .limit(MOST)
        .forEach(queue -> shares.put(queue.getKey(), of(queue.getValue())));
    return shares;
  }

  private static QueueShare of(JsonNode queue) {
    return new QueueShare(
        Math.max(1, queue.path("weight").asInt(1)),
        Math.max(0, queue.path("running").asInt(0)),
        Math.max(0, queue.path("held").asInt(0)),
        Math.max(0, queue.path("renewed").asInt(0)),
        Math.max(0, queue.path("finished").asLong(0)),
        Math.max(0, queue.path("seconds").asDouble(0)));
  }
}
