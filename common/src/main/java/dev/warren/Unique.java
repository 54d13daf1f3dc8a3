package dev.warren;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Says which calls of a task are duplicates, and for how long. See {@link TaskCall#unique(Unique)}.
 * An immutable value.
 *
 * <pre>{@code
 * REINDEX.with(id).unique(Unique.of("doc-" + id).until(Unique.Until.STARTED))
 * }</pre>
 *
 * <ul>
 *   <li>A task that is cancelled or has expired gives up its unique key at once, even if it still
 *       runs. With {@code within}, it keeps the key.
 *   <li>With {@code until(STARTED)}, the task waits in the store until a slot is nearly free, and
 *       gives up its key as it goes to the broker. So a call that comes after its start is never
 *       dropped.
 *   <li>Calls merge only if their headers and keys agree, apart from traces and from {@code
 *       warren.context.ignore-in-keys}. Otherwise a named key is refused. A follow-up then runs
 *       without its key.
 *   <li>Debounced calls merge only if they have the same queue, key, order and limits. The newest
 *       call also sets the expiry.
 * </ul>
 *
 * <p>A duplicate of another kind becomes this:
 *
 * <ul>
 *   <li>The tick of a schedule: a run with the outcome {@code duplicate}.
 *   <li>A group, which needs a key: the existing group.
 *   <li>A retry by hand: {@code 409 duplicate}; a bulk retry skips it.
 * </ul>
 *
 * <p>The retention keeps a task until its {@code within} has ended.
 */
public final class Unique {

  /** When a task gives up its key. */
  public enum Until {
    /**
     * Just before its first attempt starts, when it goes to its queue. So a change that this
     * attempt may miss gets another run.
     */
    STARTED,
    /** When it has succeeded, has failed for good, was cancelled or has expired. */
    FINISHED
  }

  private final @Nullable String key;
  private final @Nullable Until until;
  private final @Nullable Duration window;

  private Unique(@Nullable String key, @Nullable Until until, @Nullable Duration window) {
    this.key = key;
    this.until = until;
    this.window = window;
  }

  /** Calls with this key, of 1 to 200 characters, are duplicates until the first has finished. */
  public static Unique of(String key) {
    return new Unique(Objects.requireNonNull(key, "key"), null, null);
  }

  /**
   * Calls whose arguments would arrive equal are duplicates until the first has finished. Subtypes
   * and zones count; the order of a set or a map does not.
   */
  public static Unique byArguments() {
    return new Unique(null, null, null);
  }

  /** Returns this rule with another end, in place of a window. */
  public Unique until(Until end) {
    return new Unique(key, end, null);
  }

  /** Returns this rule for a time from the first call, whatever becomes of its task. */
  public Unique within(Duration time) {
    return new Unique(key, null, time);
  }

  Map<String, Object> option() {
    Map<String, Object> option = new LinkedHashMap<>();
    if (key != null) {
      option.put("key", key);
    }
    if (until != null) {
      option.put("until", until.name().toLowerCase(Locale.ROOT));
    }
    if (window != null) {
      option.put("within", window.toString());
    }
    return option;
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof Unique unique && option().equals(unique.option());
  }

  @Override
  public int hashCode() {
    return option().hashCode();
  }

  @Override
  public String toString() {
    return "Unique" + option();
  }
}
