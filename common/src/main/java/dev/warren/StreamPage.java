package dev.warren;

import java.util.List;

/**
 * A part of a {@link TaskStream}.
 *
 * @param next the offset after which the next page begins
 * @param isLast whether the task has finished, and nothing follows
 */
public record StreamPage<T>(List<StreamEvent<T>> events, long next, boolean isLast) {
  /** Copies the events. */
  public StreamPage {
    events = List.copyOf(events);
  }

  /** Returns the values of this page's chunks. */
  public List<T> chunks() {
    return events.stream()
        .filter(event -> event instanceof StreamEvent.Chunk<T>)
        .map(event -> ((StreamEvent.Chunk<T>) event).value())
        .toList();
  }
}
