package dev.warren.event;

import dev.warren.WarrenException.BrokerUnavailableException;
import dev.warren.concurrent.Threads;
import dev.warren.logging.ErrorText;
import dev.warren.time.Deadline;
import dev.warren.transport.ControlBus;
import dev.warren.wire.celery.LamportClock;
import java.io.IOException;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.json.JsonMapper;

/**
 * Sends the events of one program, as Celery does. Events of tasks go out in batches. Thread-safe.
 *
 * <ul>
 *   <li>E1: No caller waits for an event. This object publishes all events on its own thread.
 *   <li>E2: Memory is bounded: events that do not fit, or find no broker, are dropped and counted.
 *   <li>E3: If the broker refuses events, one warning is logged, and the next try is after 10 s.
 * </ul>
 */
public final class EventSender implements AutoCloseable {

  /** The largest number of task events in a message. */
  public static final int BATCH = 100;

  /** The largest number of task events that wait to be sent. */
  public static final int MOST_WAITING = 4_000;

  private static final Duration FLUSH_EVERY = Duration.ofMillis(500);
  private static final Duration PAUSE = Duration.ofSeconds(10);
  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(2);
  private static final int SECONDS_OF_AN_HOUR = 3_600;
  private static final Logger log = LoggerFactory.getLogger(EventSender.class);

  private final ControlBus.EventOutlet publisher;
  private final JsonMapper mapper;
  private final String name;
  private final LamportClock clock;
  private final @Nullable Event greeting;
  private final ScheduledExecutorService thread = Threads.scheduler("warren-events");
  private final BlockingQueue<Map<String, @Nullable Object>> waiting =
      new ArrayBlockingQueue<>(MOST_WAITING);
  private final AtomicBoolean flushing = new AtomicBoolean(); // whether an early flush is scheduled
  private final AtomicLong dropped = new AtomicLong();

  // used by the thread only
  private Deadline pause = Deadline.in(Duration.ZERO);
  private boolean isRefusalLogged;
  private boolean isDropLogged;

  /**
   * An event about the program itself.
   *
   * @param fields read when the event is sent
   */
  public record Event(String type, Supplier<Map<String, Object>> fields) {}

  /**
   * @param name names the program to monitors
   * @param greeting the first event on each connection, or null
   */
  public EventSender(
      ControlBus.EventOutlet publisher,
      JsonMapper mapper,
      String name,
      LamportClock clock,
      @Nullable Event greeting) {
    this.publisher = publisher;
    this.mapper = mapper;
    this.name = name;
    this.clock = clock;
    this.greeting = greeting;
  }

  /** Starts to send events of tasks. */
  public void start() {
    long every = FLUSH_EVERY.toMillis();
    thread.scheduleWithFixedDelay(this::flush, every, every, TimeUnit.MILLISECONDS);
  }

  /** Sends an event now and then, the first time at once. */
  public void repeat(Event event, Duration period) {
    thread.scheduleWithFixedDelay(
        () -> sendNow(event), 0, period.toMillis(), TimeUnit.MILLISECONDS);
  }

  /** Sends an event soon, after the events of tasks that wait. */
  public void send(Event event) {
    execute(() -> {
      flush();
      sendNow(event);
    });
  }

  /** Sends an event of a task within half a second, or drops it. Never blocks. */
  public void ofTask(String type, Map<String, @Nullable Object> fields) {
    if (!waiting.offer(complete(type, fields))) {
      dropped.incrementAndGet();
    } else if (waiting.size() >= BATCH && flushing.compareAndSet(false, true)) {
      execute(() -> {
        flushing.set(false);
        flush();
      });
    }
  }

  /** Adds what each event has. The given fields take precedence. */
  private Map<String, @Nullable Object> complete(String type, Map<String, ?> fields) {
    Map<String, @Nullable Object> event = new LinkedHashMap<>();
    event.put("type", type);
    event.put("hostname", name);
    event.put("timestamp", System.currentTimeMillis() / 1_000.0);
    event.put("utcoffset", hoursWestOfUtc());
    event.put("pid", ProcessHandle.current().pid());
    event.put("clock", clock.forward());
    event.putAll(fields);
    return event;
  }

  /** The time zone like Python's {@code time.timezone // 3600}. */
  private static int hoursWestOfUtc() {
    return Math.floorDiv(-OffsetDateTime.now().getOffset().getTotalSeconds(), SECONDS_OF_AN_HOUR);
  }

  private void execute(Runnable work) {
    Threads.later(thread, 0, work);
  }

  // --- on the thread -----------------------------------------------------------------------------

  private void sendNow(Event event) {
    attempt(() -> publish(event));
  }

  private void publish(Event event) throws IOException {
    Map<String, ?> fields = complete(event.type(), event.fields().get());
    publisher.publish(event.type().replace('-', '.'), name, mapper.writeValueAsBytes(fields));
  }

  private void flush() {
    while (!waiting.isEmpty()) {
      List<Map<String, @Nullable Object>> batch = new ArrayList<>(BATCH);
      waiting.drainTo(batch, BATCH);
      if (!attempt(() -> publisher.publish("task.multi", name, mapper.writeValueAsBytes(batch)))) {
        dropped.addAndGet(batch.size());
      }
    }
    logDropped();
  }

  private interface Sending {
    void send() throws IOException;
  }

  private boolean attempt(Sending sending) {
    if (!pause.hasPassed()) {
      return false;
    }
    try {
      if (publisher.open() && greeting != null) {
        publish(greeting);
      }
      sending.send();
      return true;
    } catch (BrokerUnavailableException e) {
      log.debug("Dropped an event: {}", e.getMessage());
    } catch (IOException | TimeoutException | RuntimeException e) {
      pause = Deadline.in(PAUSE);
      if (isRefusalLogged) {
        log.debug("Failed to send events: {}", ErrorText.of(e));
      } else {
        log.warn("Failed to send events; tasks continue without them: {}", ErrorText.of(e));
        isRefusalLogged = true;
      }
    }
    return false;
  }

  /** Logs once that events are dropped. */
  private void logDropped() {
    long now = dropped.get();
    if (now > 0 && !isDropLogged) {
      log.warn("events of tasks are dropped, {} so far: the broker does not accept them", now);
      isDropLogged = true;
    }
  }

  /** The number of task events that were dropped. */
  public long dropped() {
    return dropped.get();
  }

  /** Sends the waiting events. Takes 2 s at most. */
  @Override
  public void close() {
    execute(() -> {
      flush();
      publisher.close();
    });
    Threads.finish(thread, CLOSE_TIMEOUT);
  }
}
