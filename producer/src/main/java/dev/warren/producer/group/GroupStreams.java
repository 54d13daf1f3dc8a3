package dev.warren.producer.group;

import dev.warren.engine.GroupProperties;
import dev.warren.engine.ProducerProperties;
import dev.warren.engine.api.GroupsApi;
import dev.warren.engine.db.StoreUnavailableException;
import dev.warren.engine.result.Watch;
import dev.warren.engine.task.TaskGroup;
import dev.warren.producer.web.EventStreams;
import dev.warren.producer.web.Problem;
import dev.warren.producer.web.ProblemException;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.http.MediaType;
import org.springframework.stereotype.Component;
import org.springframework.web.servlet.mvc.method.annotation.SseEmitter;

/**
 * Streams the results and the progress of groups. Thread-safe.
 *
 * <ol>
 *   <li><b>I1</b> At most {@code warren.producer.max-group-streams} streams are open.
 *   <li><b>I2</b> Results are written on the thread of their call. A client that does not read
 *       blocks nobody else, and memory does not grow with the number of items.
 *   <li><b>I3</b> A stream ends with its group, its client or this producer. A heartbeat detects a
 *       client that has gone.
 *   <li><b>I4</b> Once a stream has started, failures do not end it: it pauses while the database
 *       is unavailable.
 * </ol>
 */
@Component
final class GroupStreams {

  private static final byte[] BLANK_LINE = {'\n'};
  private static final Logger log = LoggerFactory.getLogger(GroupStreams.class);

  private final GroupLookup groups;
  private final Watch<TaskGroup> watch;
  private final EventStreams events;
  private final Duration heartbeat;
  private final int max;
  private final Semaphore free;

  GroupStreams(
      GroupLookup groups,
      Watch<TaskGroup> watch,
      EventStreams events,
      ProducerProperties properties,
      GroupProperties groupProperties) {

    this.groups = groups;
    this.watch = watch;
    this.events = events;
    this.heartbeat = properties.heartbeat();
    this.max = groupProperties.maxGroupStreams();
    this.free = new Semaphore(max);
  }

  /** How many more streams may open. */
  int free() {
    return free.availablePermits();
  }

  /** Streams the group as server-sent events: its present state, then each change. */
  SseEmitter events(UUID id) {
    acquire();
    try {
      SseEmitter emitter = events.open(watch, id, groups::find, "group", GroupView::of);
      emitter.onCompletion(free::release);
      return emitter;
    } catch (RuntimeException | Error e) {
      free.release();
      throw e;
    }
  }

  /**
   * Writes the outcomes of items in order, one per line. Blocks until the stream ends.
   *
   * @param from index of the first item
   * @param timeout ends the stream after this time without an outcome; null is never
   */
  void results(UUID id, int from, @Nullable Duration timeout, HttpServletResponse response)
      throws IOException {
    acquire();
    try {
      LatestGroup latest = new LatestGroup();
      Watch<TaskGroup>.Registration registration = watch.register(id, null, latest);
      try {
        TaskGroup group = groups.find(id);
        response.setContentType(MediaType.APPLICATION_NDJSON_VALUE);
        response.setHeader("X-Accel-Buffering", "no"); // a proxy in between must not collect lines
        response.flushBuffer();
        new Results(from, timeout, response.getOutputStream()).write(group, latest);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      } catch (IOException e) {
        log.debug("The client closed its stream of results before the end", e);
      } finally {
        registration.cancel();
      }
    } finally {
      free.release();
    }
  }

  private void acquire() {
    if (!free.tryAcquire()) {
      throw new ProblemException(
          Problem.TOO_MANY_WAITERS,
          "%d groups are being streamed, which is the limit (warren.producer.max-group-streams)"
              .formatted(max));
    }
  }

  /** One stream of results. */
  private final class Results {

    private final @Nullable Duration timeout;
    private final OutputStream out;
    private int next;
    private long lastOutcome = System.nanoTime();

    Results(int from, @Nullable Duration timeout, OutputStream out) {
      this.next = from;
      this.timeout = timeout;
      this.out = out;
    }

    void write(TaskGroup group, LatestGroup latest) throws IOException, InterruptedException {
      TaskGroup now = group;
      boolean readAll = writeDone(now);
      while (next < group.items() && !(now.isFinished() && readAll) && !isTimedOut()) {
        if (latest.isOver() || !watch.isRunning()) {
          return;
        }
        TaskGroup changed = latest.next(untilHeartbeat());
        if (changed == null) {
          write(BLANK_LINE);
        } else {
          now = changed;
        }
        if (changed != null || !readAll) {
          readAll = writeDone(now);
        }
      }
    }

    /**
     * Writes the outcomes up to the first item that has none.
     *
     * @return false if the database was unavailable
     */
    private boolean writeDone(TaskGroup group) throws IOException {
      try {
        boolean more = true;
        while (more && next < group.items()) {
          int begin = next;
          more = writeDone(groups.items(group, begin)) && next > begin;
        }
        return true;
      } catch (StoreUnavailableException | ProblemException e) {
        log.debug("Failed to read results of group {}; retrying", group.id(), e);
        return false;
      }
    }

    private boolean writeDone(List<GroupsApi.Item> items) throws IOException {
      StringBuilder lines = new StringBuilder();
      boolean allDone = true;
      for (GroupsApi.Item item : items) {
        allDone &= item.isDone();
        if (allDone && item.index() == next) {
          lines.append(item.json()).append('\n');
          next++;
        }
      }
      if (!lines.isEmpty()) {
        write(lines.toString().getBytes(StandardCharsets.UTF_8));
        lastOutcome = System.nanoTime();
      }
      return allDone;
    }

    private void write(byte[] bytes) throws IOException {
      out.write(bytes);
      out.flush();
    }

    private boolean isTimedOut() {
      return timeout != null && System.nanoTime() - lastOutcome >= timeout.toNanos();
    }

    private Duration untilHeartbeat() {
      if (timeout == null) {
        return heartbeat;
      }
      Duration left = timeout.minusNanos(System.nanoTime() - lastOutcome);
      return left.compareTo(heartbeat) < 0 ? left : heartbeat;
    }
  }
}
