package dev.warren;

import java.util.Collection;
import java.util.List;

/**
 * Tasks of any kind that run side by side. The equivalent of Celery's {@code group}. To run one
 * task for many items, prefer {@link WorkerPool#map}, which is faster because it sends several
 * items per message.
 *
 * <pre>{@code
 * List<Integer> counts = pool.apply(Group.of(WORDS.with(text), LINES.with(text)));
 * }</pre>
 *
 * Immutable.
 *
 * @param <R> the type of each result
 */
public final class Group<R> {

  private final List<TaskCall<R>> calls;

  private Group(List<TaskCall<R>> calls) {
    this.calls = calls;
  }

  /** Returns a group of calls. The results have the same order as the calls. */
  public static <R> Group<R> of(Collection<TaskCall<R>> calls) {
    return new Group<>(List.copyOf(calls));
  }

  /** Like {@link #of(Collection)}. */
  @SafeVarargs
  @SuppressWarnings("varargs") // the array is only read
  public static <R> Group<R> of(TaskCall<R>... calls) {
    return new Group<>(List.of(calls));
  }

  /** Returns the calls; may be empty. */
  public List<TaskCall<R>> calls() {
    return calls;
  }
}
