package dev.warren.producer.queue;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.warren.QueueStatus;
import dev.warren.engine.api.QueuesApi.PauseView;
import org.jspecify.annotations.Nullable;

/**
 * A queue as callers see it.
 *
 * @param paused null if the queue is not paused
 */
public record QueueView(String name, @JsonUnwrapped CountsView counts, @Nullable PauseView paused) {

  /**
   * What the broker counts.
   *
   * @param maxLength null if this producer knows no bound
   */
  public record CountsView(
      long size,
      @Nullable Integer maxLength,
      boolean empty,
      boolean full,
      int consumers,
      long due,
      long dead) {}

  static QueueView of(QueueStatus status, @Nullable PauseView paused) {
    Integer bound = status.maxLength();
    return new QueueView(
        status.name(),
        new CountsView(
            status.size(),
            bound == null || bound <= 0 ? null : bound,
            status.isEmpty(),
            status.isFull(),
            status.consumers(),
            status.due(),
            status.dead()),
        paused);
  }
}
