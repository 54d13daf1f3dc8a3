package dev.warren.producer.web;

import dev.warren.engine.result.Watch;
import java.io.IOException;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.web.servlet.mvc.method.annotation.SseEmitter;

/**
 * Writes the changes of a task or a group to one client, as server-sent events.
 *
 * <ol>
 *   <li><b>I1</b> The threads that notify never write: a client that does not read would block
 *       them.
 *   <li><b>I2</b> At most one write is in progress. Meanwhile only the latest change is kept: a
 *       slow client misses intermediate changes, but never the last one.
 *   <li><b>I3</b> The stream ends after a finished value, or after {@link #onEnd}.
 * </ol>
 *
 * Thread-safe; the fields are guarded by {@code this}.
 */
final class EventStream<V> implements Watch.Listener<V> {

  private static final Logger log = LoggerFactory.getLogger(EventStream.class);

  private final SseEmitter emitter;
  private final Executor writers;
  private final EventStreams.Writer<V> events;
  private @Nullable V next;
  private boolean beat;
  private boolean last;
  private boolean writing;

  /**
   * @param writers runs writes, which may block
   * @param events writes what a change means
   */
  EventStream(SseEmitter emitter, Executor writers, EventStreams.Writer<V> events) {
    this.emitter = emitter;
    this.writers = writers;
    this.events = events;
  }

  @Override
  public synchronized void onChange(V value, boolean isLast) {
    next = value;
    last = isLast;
    write();
  }

  @Override
  public synchronized void onEnd() {
    last = true;
    write();
  }

  /** Writes a comment, unless another write is in progress. */
  synchronized void beat() {
    if (!writing) {
      beat = true;
      write();
    }
  }

  private void write() {
    if (!writing) {
      writing = true;
      writers.execute(this::writeAll);
    }
  }

  private void writeAll() {
    try {
      for (Write<V> write = take(); write != null; write = take()) {
        if (write.value() != null) {
          events.write(write.value(), emitter);
        } else if (write.beat()) {
          emitter.send(SseEmitter.event().comment(""));
        }
        if (write.last()) {
          emitter.complete();
          return; // writing stays true, so that nothing is written any more
        }
      }
    } catch (IOException | IllegalStateException e) {
      log.debug("The client closed its event stream before the end", e);
    } catch (RuntimeException e) {
      log.error("Failed to write an event; closing the stream", e);
      emitter.complete();
    }
  }

  /** The next write. */
  private record Write<V>(@Nullable V value, boolean beat, boolean last) {}

  private synchronized @Nullable Write<V> take() {
    if (next == null && !beat && !last) {
      writing = false;
      return null;
    }
    Write<V> write = new Write<>(next, beat, last);
    next = null;
    beat = false;
    return write;
  }
}
