package dev.warren.worker;

import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.ConstructorBinding;

/**
 * Counterparts of Celery's own worker settings, {@code warren.worker.celery.*}.
 *
 * @param timeZone the time zone of an eta or expires without an offset; Celery's timezone. Default:
 *     UTC
 * @param inheritPriority whether a follow-up task inherits the priority of the task before it,
 *     unless it has its own; Celery's task_inherit_parent_priority. Default: false
 * @param exceptions the Python exception classes for Python callers, by Java exception class, each
 *     with its package or module. An entry also applies to subclasses. Default: none but Java's
 *     own, as ValueError for IllegalArgumentException
 * @param delayedDelivery whether the worker takes part in the delayed delivery of Celery 5.5 and
 *     later. Clients use it for quorum queues with a topic exchange. Values: classic or quorum, as
 *     for Celery's broker_native_delayed_delivery_queue_type. Each task queue then gets a topic
 *     exchange of the same name. Default: none
 * @param sharedQueues task queues that Celery's workers consume, too. A task that this worker
 *     defers returns to the queue itself, behind newer tasks, for any worker. A queue that Celery
 *     declared always counts as shared. Default: none
 * @param results how a result's decimals, times, UUIDs and bytes are written for callers that are
 *     not Warren's. json: as numbers and strings, but a decimal that a float would round as in
 *     typed. typed: as Celery 5.3 and later write them, so that the caller gets Python's types.
 *     text: decimals as strings, as Celery 5.2 writes them. Default: json
 */
public record CeleryProperties(
    ZoneId timeZone,
    Boolean inheritPriority,
    Map<String, String> exceptions,
    @Nullable String delayedDelivery,
    List<String> sharedQueues,
    Results results) {

  /** How results are written for Celery's callers. */
  public enum Results {
    /** Plain JSON, except for a decimal that a float would round. */
    JSON,
    /** The typed JSON of Celery 5.3 and later. */
    TYPED,
    /** Plain JSON, with decimals as strings. */
    TEXT
  }

  /** Sets the defaults. */
  @ConstructorBinding
  public CeleryProperties(
      @Nullable ZoneId timeZone,
      @Nullable Boolean inheritPriority,
      @Nullable Map<String, String> exceptions,
      @Nullable String delayedDelivery,
      @Nullable List<String> sharedQueues,
      @Nullable Results results) {
    this.results = results == null ? Results.JSON : results;
    this.sharedQueues = sharedQueues == null ? List.of() : List.copyOf(sharedQueues);
    this.timeZone = timeZone == null ? ZoneId.of("UTC") : timeZone;
    this.inheritPriority = inheritPriority != null && inheritPriority;
    this.exceptions = exceptions == null ? Map.of() : Map.copyOf(exceptions);
    this.delayedDelivery =
        delayedDelivery == null || delayedDelivery.isBlank() ? null : delayedDelivery.strip();
    if (this.delayedDelivery != null
        && !List.of("classic", "quorum").contains(this.delayedDelivery)) {
      throw new IllegalArgumentException(
          "warren.worker.celery.delayed-delivery must be classic or quorum: " + delayedDelivery);
    }
  }

  /** Returns settings with all defaults. */
  public static CeleryProperties defaults() {
    return new CeleryProperties(null, null, null, null, null, null);
  }

  /** Returns these settings with another {@link #timeZone()}. */
  public CeleryProperties withTimeZone(ZoneId value) {
    return new CeleryProperties(
        value, inheritPriority, exceptions, delayedDelivery, sharedQueues, results);
  }

  /** Returns these settings with another {@link #inheritPriority()}. */
  public CeleryProperties withInheritPriority(boolean value) {
    return new CeleryProperties(
        timeZone, value, exceptions, delayedDelivery, sharedQueues, results);
  }

  /** Returns these settings with another {@link #exceptions()}. */
  public CeleryProperties withExceptions(Map<String, String> value) {
    return new CeleryProperties(
        timeZone, inheritPriority, value, delayedDelivery, sharedQueues, results);
  }

  /** Returns these settings with another {@link #delayedDelivery()}. */
  public CeleryProperties withDelayedDelivery(@Nullable String value) {
    return new CeleryProperties(
        timeZone, inheritPriority, exceptions, value, sharedQueues, results);
  }

  /** Returns these settings with another {@link #sharedQueues()}. */
  public CeleryProperties withSharedQueues(List<String> value) {
    return new CeleryProperties(
        timeZone, inheritPriority, exceptions, delayedDelivery, value, results);
  }

  /** Returns these settings with other {@link #results()}. */
  public CeleryProperties withResults(Results value) {
    return new CeleryProperties(
        timeZone, inheritPriority, exceptions, delayedDelivery, sharedQueues, value);
  }
}
