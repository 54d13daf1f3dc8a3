package dev.warren;

/** What a reader of a {@link TaskStream} gets: a chunk, or the retraction of earlier ones. */
public sealed interface StreamEvent<T> {
  /**
   * Its place in the stream, from 1. Offsets rise, and may have gaps. A reader continues after the
   * last one that it has.
   */
  long offset();

  /** What the task has appended. */
  record Chunk<T>(long offset, T value) implements StreamEvent<T> {}

  /**
   * A step or an attempt has run again, and has said something else. Drop the chunks with the
   * offsets {@code from} to {@code to}, both included. A reader that begins later gets neither
   * these chunks nor this event.
   */
  record Retraction<T>(long offset, long from, long to) implements StreamEvent<T> {}
}
