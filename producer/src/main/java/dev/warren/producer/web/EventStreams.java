package dev.warren.producer.web;

import dev.warren.concurrent.Threads;
import dev.warren.engine.ProducerProperties;
import dev.warren.engine.result.Watch;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.boot.thread.Threading;
import org.springframework.core.env.Environment;
import org.springframework.core.task.VirtualThreadTaskExecutor;
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.stereotype.Component;
import org.springframework.web.servlet.mvc.method.annotation.SseEmitter;

/**
 * Opens streams of server-sent events. A heartbeat detects clients that have gone. Thread-safe.
 *
 * @see <a href="https://html.spec.whatwg.org/multipage/server-sent-events.html">Server-sent
 *     events</a>
 */
@Component
public final class EventStreams implements DisposableBean {

  private static final long NO_TIMEOUT = 0;

  private final Duration heartbeat;
  private final Executor writers;
  private final ScheduledExecutorService heartbeats = Threads.scheduler("warren-heartbeats");

  EventStreams(ProducerProperties properties, Environment environment) {
    this.heartbeat = properties.heartbeat();
    this.writers = writers(environment);
  }

  /** A write blocks while its client does not read, so it runs on a thread of its own. */
  private static Executor writers(Environment environment) {
    return Threading.VIRTUAL.isActive(environment)
        ? new VirtualThreadTaskExecutor("warren-events-")
        : Executors.newCachedThreadPool(Threads.named("warren-events"));
  }

  /**
   * Streams a value: first its present state, then each change, up to the last one. A client that
   * reconnects therefore needs no {@code Last-Event-ID}.
   *
   * @param find reads the value, and throws if it does not exist
   * @param event the name of the events
   * @param view the data of an event
   */
  public <V> SseEmitter open(
      Watch<V> watch, UUID id, Function<UUID, V> find, String event, Function<V, ?> view) {
    return open(
        watch,
        id,
        find,
        (value, to) ->
            to.send(
                SseEmitter.event()
                    .name(event)
                    .data(view.apply(value), MediaType.APPLICATION_JSON)));
  }

  /** Writes the events for a state of a value. It gets one call at a time, and may block. */
  public interface Writer<V> {
    void write(V value, SseEmitter to) throws IOException;
  }

  /** As above, with any events for a state. */
  public <V> SseEmitter open(Watch<V> watch, UUID id, Function<UUID, V> find, Writer<V> events) {
    SseEmitter emitter = new SseEmitter(NO_TIMEOUT);
    EventStream<V> stream = new EventStream<>(emitter, writers, events);
    Watch<V>.Registration registration = watch.register(id, null, stream);
    try {
      registration.offer(find.apply(id));
    } catch (RuntimeException | Error e) {
      registration.cancel();
      throw e;
    }
    Future<?> beats =
        heartbeats.scheduleWithFixedDelay(
            stream::beat, heartbeat.toMillis(), heartbeat.toMillis(), TimeUnit.MILLISECONDS);
    emitter.onCompletion(() -> {
      beats.cancel(false);
      registration.cancel();
    });
    return emitter;
  }

  /** The answer to the request for a stream. */
  public static ResponseEntity<SseEmitter> answer(SseEmitter stream) {
    return ResponseEntity.ok()
        .header("X-Accel-Buffering", "no") // a proxy in between must not collect events
        .body(stream);
  }

  /**
   * Answers a browser's {@code EventSource} with an empty stream in place of a 503. It reconnects
   * after the end of a stream, but never after an error status.
   *
   * @return false for any other client, which gets no answer here
   */
  public static boolean askToReconnect(HttpServletRequest request, HttpServletResponse response)
      throws IOException {
    boolean isEventSource =
        request.getRequestURI().endsWith("/events")
            && MediaType.TEXT_EVENT_STREAM_VALUE.equals(request.getHeader(HttpHeaders.ACCEPT))
            && "no-cache".equals(request.getHeader(HttpHeaders.CACHE_CONTROL));
    if (isEventSource) {
      response.setContentType(MediaType.TEXT_EVENT_STREAM_VALUE);
      response.getOutputStream().print("retry:5000\n\n");
    }
    return isEventSource;
  }

  @Override
  public void destroy() {
    heartbeats.shutdownNow();
  }
}
