package dev.warren.producer.queue;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import dev.warren.engine.queue.QueuePause;
import dev.warren.engine.queue.QueuePauses;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A pause of a queue as callers see it.
 *
 * @param by the caller who paused or resumed the queue
 * @param until when the pause ends by itself; null if it does not
 * @param workers the answers of the workers; missing in a list, and while the broker is unavailable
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

  /**
   * The answers of the workers.
   *
   * @param asked connected Warren workers
   * @param confirmed those that obey
   * @param refused those that do not allow the command
   * @param celery Celery workers that have answered
   */
  public record WorkersView(int asked, int confirmed, int refused, int celery) {}

  static PauseView of(QueuePause pause) {
    return of(pause, null, null);
  }

  static PauseView of(QueuePauses.Done done) {
    QueuePauses.Answers of = done.workers();
    return of == null
        ? of(done.pause(), null, true)
        : of(
            done.pause(),
            new WorkersView(of.asked(), of.confirmed(), of.refused(), of.celery()),
            null);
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
