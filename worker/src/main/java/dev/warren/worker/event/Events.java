package dev.warren.worker.event;

import dev.warren.event.EventSender;
import dev.warren.event.EventSender.Event;
import dev.warren.transport.ControlBus;
import dev.warren.wire.celery.LamportClock;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/**
 * Sends a worker's events, as Celery does: a heartbeat every two seconds, and the steps of its
 * tasks. Thread-safe; no caller waits.
 */
public final class Events implements AutoCloseable {

  private static final Duration HEARTBEAT = Duration.ofSeconds(2);

  private final EventSender sender;
  private final Supplier<Map<String, Object>> load;

  /**
   * @param load the worker's own figures, for its heartbeat
   */
  public Events(
      ControlBus bus,
      JsonMapper mapper,
      String worker,
      LamportClock clock,
      Supplier<Map<String, Object>> load) {
    this.load = load;
    this.sender = new EventSender(bus.eventOutlet(), mapper, worker, clock, event("worker-online"));
  }

  private Event event(String type) {
    return new Event(type, this::fields);
  }

  private Map<String, Object> fields() {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("freq", (double) HEARTBEAT.toSeconds());
    fields.putAll(load.get());
    fields.put("loadavg", HostFacts.load());
    fields.putAll(HostFacts.software());
    return fields;
  }

  /** Starts the heartbeats, which make the worker visible. */
  public void start() {
    sender.repeat(event("worker-heartbeat"), HEARTBEAT);
    sender.start();
  }

  /** Sends a {@code worker-heartbeat} event soon. */
  public void heartbeat() {
    sender.send(event("worker-heartbeat"));
  }

  /** Sends a {@code worker-online} event soon. */
  public void online() {
    sender.send(event("worker-online"));
  }

  /** Sends an event of a task within half a second, or drops it. */
  public void ofTask(String type, Map<String, @Nullable Object> fields) {
    sender.ofTask(type, fields);
  }

  /** The number of task events that were dropped. */
  public long dropped() {
    return sender.dropped();
  }

  /** Sends the waiting events, then {@code worker-offline}. Takes 2 s at most. */
  @Override
  public void close() {
    sender.send(event("worker-offline"));
    sender.close();
  }
}
