package dev.warren.wire.step;

import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.NullMarked;

/**
 * A signal that an unfinished task has not taken. It may have come before its wait, so another name
 * is no error.
 *
 * @param awaited the signals that the task waits for now
 */
@NullMarked
public record UntakenSignal(String name, Set<String> awaited) {
  public boolean mayBeMistyped() {
    return !awaited.isEmpty() && !awaited.contains(name);
  }

  /** Returns one sentence for people. */
  public String explanation() {
    return mayBeMistyped()
        ? "the task waits for %s, not for %s; the signal is kept for a later wait"
            .formatted(String.join(" or ", new TreeSet<>(awaited)), name)
        : "the task has not taken %s yet; the signal is kept for it".formatted(name);
  }
}
