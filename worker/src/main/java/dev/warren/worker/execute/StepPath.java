package dev.warren.worker.execute;

import dev.warren.wire.step.ChildTry;
import dev.warren.wire.step.StepOrder;
import dev.warren.wire.step.StepRecord;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The steps that a run has asked for outside parallel jobs, in the order of its code. The store
 * needs that {@link StepOrder} for a retry. Not thread-safe.
 */
@NullMarked
final class StepPath {
  private final StepHistory history;
  private final Map<String, Integer> indexes = new LinkedHashMap<>();
  private int unordered; // later steps of the path are in the order of their numbers
  private boolean isChanged;
  private String sent = "";

  StepPath(StepHistory history) {
    this.history = history;
  }

  /** Adds a step. Only a loose one can have been recorded before the steps that lead to it. */
  void add(String name) {
    indexes.put(name, indexes.size());
    if (history.isLoose(name)) {
      unordered = indexes.size();
      isChanged = true;
    }
  }

  /** Notes that a step is recorded, with a new number if it has failed before. */
  void recorded(String name) {
    isChanged |= indexes.getOrDefault(name, unordered) < unordered;
  }

  /** Returns the last step or child of the path since a place of the history. */
  @Nullable String lastEffectSince(int place) {
    return history.askedSince(place).stream()
        .filter(indexes::containsKey)
        .map(history::get)
        .filter(step -> step != null && step.mayHaveEffect())
        .map(StepRecord::name)
        .reduce((first, last) -> last)
        .orElse(null);
  }

  boolean hasUnsent() {
    isChanged = isChanged && !text().equals(sent);
    return isChanged;
  }

  /** Returns the text of the order if it has changed since the last call; otherwise null. */
  @Nullable String takeUnsent() {
    if (!hasUnsent()) {
      return null;
    }
    isChanged = false;
    sent = text();
    return sent;
  }

  /** An undo call inside a step is recorded right before that step, and stays with it. */
  private String text() {
    Set<Integer> innerUndos =
        history.all().stream()
            .filter(step -> step.kind() == StepRecord.Kind.UNDO)
            .filter(step -> !indexes.containsKey(step.name()))
            .map(StepRecord::number)
            .collect(Collectors.toSet());
    List<Integer> numbers = new ArrayList<>();
    for (String name : indexes.keySet().stream().limit(unordered).toList()) {
      StepRecord step = firstTry(name);
      if (step != null) {
        int number = step.number();
        while (step.kind() == StepRecord.Kind.STEP && innerUndos.contains(number - 1)) {
          number--;
        }
        while (number <= step.number()) {
          numbers.add(number++);
        }
      }
    }
    return StepOrder.text(numbers);
  }

  /** The earliest try of a child holds the place of all its tries. */
  private @Nullable StepRecord firstTry(String name) {
    ChildTry last = ChildTry.of(name);
    StepRecord first = null;
    for (int i = 1; first == null && i <= last.number(); i++) {
      first = history.get(new ChildTry(last.step(), i).name());
    }
    return first;
  }
}
