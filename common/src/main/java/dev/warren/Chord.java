package dev.warren;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.type.TypeFactory;

/**
 * A group of tasks and a callback task. The callback runs once, and receives the list of all
 * results, in order, as its first argument. The equivalent of Celery's {@code chord}, which Celery
 * itself does not support over RabbitMQ.
 *
 * <pre>{@code
 * pool.applyAsync(Chord.of(Group.of(pages), MERGE.with("book.pdf")));
 * }</pre>
 *
 * The results wait on the broker. Once the handle is accepted, the callback runs even if the caller
 * or workers are lost. As with every task, the callback runs again if its own worker is lost while
 * running it.
 *
 * <p>If a task fails, the callback does not run. When all tasks have ended, the handle fails with a
 * {@link WarrenException.TaskFailedException} of type {@code ChordError}.
 *
 * <p>The callback runs on a Warren worker; the tasks may also run on Celery workers. All results
 * together must fit into one message. Immutable.
 *
 * <ul>
 *   <li>A worker checks a chord's callback every 3 s at the latest, so the callback may begin that
 *       much later than the last task ended. If the broker loses one of them, the chord ends only
 *       at its own limit ({@code Chord.waitAtMost}, a day by default).
 *   <li>If a chord's callback runs for longer than the broker's {@code consumer_timeout}, it loses
 *       its hold on the results. If a crash has left a second message for the callback, that
 *       message could then run the callback again, at the same time.
 *   <li>A stored chord waits without a limit, unless you set {@code waitAtMost}. It then fails with
 *       {@code ChordError}, and cancels the members that still run.
 * </ul>
 *
 * @param <R> the type of the callback's result
 */
public final class Chord<R> {

  private static final Duration LONGEST_WAIT = Duration.ofDays(7);

  private final Group<?> group;
  private final TaskCall<R> callback;
  private final @Nullable Duration waitAtMost;

  private Chord(Group<?> group, TaskCall<R> callback, @Nullable Duration waitAtMost) {
    this.group = group;
    this.callback = callback;
    this.waitAtMost = waitAtMost;
  }

  /** Returns a chord whose tasks may take one day. */
  public static <R> Chord<R> of(Group<?> group, TaskCall<R> callback) {
    return new Chord<>(group, callback, null);
  }

  /**
   * Like {@link #of(Group, TaskCall)}, for a callback that the compiler checks: {@code
   * Chord.of(pages, BOOKS, (books, counts) -> books.sum(counts))}.
   */
  public static <T, P, R> Chord<R> of(
      Group<P> group, Calls<T> api, Calls.After<T, List<P>, R> callback) {
    return of(
        group, api.after(TypeFactory.createDefaultInstance().constructType(List.class), callback));
  }

  /**
   * Returns this chord with another time limit. The chord fails if its tasks have not all ended by
   * then.
   *
   * @param limit the time since the chord was sent, up to 7 days
   * @throws IllegalArgumentException if the limit is not longer than 0, or is longer than 7 days
   */
  public Chord<R> waitAtMost(Duration limit) {
    if (limit.isNegative() || limit.isZero() || limit.compareTo(LONGEST_WAIT) > 0) {
      throw new IllegalArgumentException("a chord waits for up to 7 days: " + limit);
    }
    return new Chord<>(group, callback, limit);
  }

  /** Returns the tasks whose results the callback receives. */
  public Group<?> group() {
    return group;
  }

  /** Returns the callback. */
  public TaskCall<R> callback() {
    return callback;
  }

  /** Returns how long the chord waits for its results. */
  public Duration waitAtMost() {
    return Objects.requireNonNullElse(waitAtMost, Duration.ofDays(1));
  }

  /** The time that the caller has set, or null. */
  @Nullable Duration givenWait() {
    return waitAtMost;
  }
}
