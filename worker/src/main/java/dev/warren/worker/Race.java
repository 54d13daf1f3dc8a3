package dev.warren.worker;

import dev.warren.Signal;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Signals, children and a time-out, of which {@link Steps#awaitFirst} takes the first. Immutable.
 *
 * <pre>{@code
 * Race.Winner first = c.awaitFirst("answer", Race.of(APPROVED).or(REJECTED).orAfter(days));
 * }</pre>
 */
public final class Race {
  private static final Race NONE = new Race(List.of(), List.of(), null);

  private final List<Signal<?>> signals;
  private final List<Subtask<?>> children;
  private final @Nullable Duration timeout;

  /** What has come first. */
  public interface Winner {
    /** Returns the value of a signal if that has won; else empty. */
    <T> Optional<T> value(Signal<T> signal);

    /** Returns whether this child has won, with or without success. */
    boolean is(Subtask<?> child);

    /** Returns whether nothing came in time. */
    boolean hasTimedOut();
  }

  private Race(List<Signal<?>> signals, List<Subtask<?>> children, @Nullable Duration timeout) {
    this.signals = signals;
    this.children = children;
    this.timeout = timeout;
  }

  /** Returns a race with a signal. */
  public static Race of(Signal<?> signal) {
    return NONE.or(signal);
  }

  /** Returns a race with the end of a child. */
  public static Race of(Subtask<?> child) {
    return NONE.or(child);
  }

  /** Returns this race with one more signal. */
  public Race or(Signal<?> signal) {
    return new Race(
        Stream.<Signal<?>>concat(signals.stream(), Stream.of(signal)).toList(), children, timeout);
  }

  /** Returns this race with one more child. */
  public Race or(Subtask<?> child) {
    return new Race(
        signals, Stream.<Subtask<?>>concat(children.stream(), Stream.of(child)).toList(), timeout);
  }

  /** Returns this race with a time-out. */
  public Race orAfter(Duration time) {
    return new Race(signals, children, time);
  }

  /** Returns the signals. */
  public List<Signal<?>> signals() {
    return signals;
  }

  /** Returns the children. */
  public List<Subtask<?>> children() {
    return children;
  }

  /** Returns the time-out, or null. */
  public @Nullable Duration timeout() {
    return timeout;
  }
}
