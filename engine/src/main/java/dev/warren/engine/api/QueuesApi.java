package dev.warren.engine.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import dev.warren.engine.load.QueueLoad;
import dev.warren.engine.load.QueueLoads;
import dev.warren.engine.queue.PausedQueues;
import dev.warren.engine.queue.QueuePause;
import dev.warren.engine.queue.QueuePauses;
import dev.warren.engine.queue.QueuePauses.WorkersView;
import dev.warren.transport.Transport;
import dev.warren.wire.Precondition;
import dev.warren.wire.RefusalException;
import dev.warren.wire.RefusalException.Refusal;
import dev.warren.wire.codec.OneLine;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Pauses and resumes queues, and says what they need. A repeated change is no error. */
public record QueuesApi(
    Transport broker, QueuePauses pauses, PausedQueues paused, QueueLoads loads) {

  /** The most characters in the reason for a pause. */
  public static final int MAX_REASON = 200;

  /**
   * A pause of a queue as callers see it.
   *
   * @param by the caller who paused or resumed the queue
   * @param until when the pause ends by itself; null if it does not
   * @param workers the answers of the workers; missing in a list, and while the broker is
   *     unavailable
   * @param pending true while the broker is unavailable, so that workers do not know the change yet
   */
  public record PauseView(
      String queue,
      boolean paused,
      @Nullable String reason,
      @Nullable String by,
      Instant since,
      @Nullable Instant until,
      @JsonInclude(Include.NON_NULL) @Nullable WorkersView workers,
      @JsonInclude(Include.NON_NULL) @Nullable Boolean pending) {

    static PauseView of(QueuePause pause) {
      return of(pause, null, null);
    }

    static PauseView of(QueuePauses.Done done) {
      return of(done.pause(), done.workers(), done.workers() == null ? true : null);
    }

    private static PauseView of(
        QueuePause pause, @Nullable WorkersView workers, @Nullable Boolean pending) {
      return new PauseView(
          pause.queue(),
          pause.paused(),
          pause.reason(),
          pause.by(),
          pause.since(),
          pause.until(),
          workers,
          pending);
    }
  }

  /**
   * Lets no more tasks of a queue begin. Also blocks for the answers of the workers.
   *
   * @param until when the pause ends by itself; null for never
   */
  public PauseView pause(
      ApiCaller by, String queue, @Nullable String reason, @Nullable Instant until) {
    requireKnown(queue);
    if (reason != null && reason.length() > MAX_REASON) {
      throw RefusalException.invalid("reason", "must have at most " + MAX_REASON + " characters");
    }
    PauseView done = PauseView.of(pauses.pause(queue, reason, name(by), until, by.expected()));
    by.changed(
        "queue.pause",
        queue,
        (until == null ? "" : "until " + until + " ") + Objects.requireNonNullElse(reason, ""));
    return done;
  }

  /** Ends the pause of a queue. Blocks as {@link #pause} does. */
  public PauseView resume(ApiCaller by, String queue) {
    requireKnown(queue);
    PauseView done = PauseView.of(pauses.resume(queue, name(by), by.expected()));
    by.changed("queue.resume", queue, "");
    return done;
  }

  /** Returns the pause of a queue. Never blocks. */
  public Optional<PauseView> findPause(String queue) {
    return paused.find(queue).map(PauseView::of);
  }

  /**
   * Whether a queue is paused.
   *
   * @param paused null if it is not
   * @param etag for {@code If-Match} of a pause or a resume
   */
  public record QueuePauseView(String name, @Nullable PauseView paused, String etag) {}

  /** Returns all known queues with their pauses. Never blocks. */
  public List<QueuePauseView> listPauses() {
    return broker.knownQueues().names().stream()
        .map(name -> {
          // First, so that no tag is newer than the pause beside it.
          String etag = Precondition.tagOf(paused.version(name));
          return new QueuePauseView(name, paused.find(name).map(PauseView::of).orElse(null), etag);
        })
        .toList();
  }

  /** As {@link QueueLoads#of}. */
  public QueueLoad load(String queue, Duration target, int max) {
    return loads.of(queue, target, max);
  }

  private void requireKnown(String queue) {
    if (!broker.knownQueues().accepts(queue)) {
      throw new RefusalException(
          Refusal.QUEUE_NOT_FOUND,
          "the engine knows no queue '%s'; it knows %s"
              .formatted(OneLine.of(queue), String.join(", ", broker.knownQueues().names())));
    }
  }

  private static String name(ApiCaller caller) {
    return caller.name().isEmpty() ? "a caller without a name" : caller.name();
  }
}
