package dev.warren.worker.execute;

import dev.warren.wire.step.ChildTry;
import dev.warren.wire.step.StepOrder;
import dev.warren.wire.step.StepRecord;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Merges the way of a run into the {@link StepOrder} that the store has, and needs for a retry. A
 * step that runs goes behind all that the run has passed, and ahead of the loose steps that it has
 * not reached. Not thread-safe.
 */
@NullMarked
final class StepPath {
  /**
   * The position of a step.
   *
   * @param index of the loaded step that it is, or that it precedes
   * @param rank among those with that index: the highest number when it got there
   * @param move tells moved steps of one rank apart; 0 for any other
   */
  private record Place(int index, int rank, int move, int number) {}

  private static final int LOADED = Integer.MAX_VALUE; // the rank of a step that has not moved
  private static final Comparator<Place> ORDER =
      Comparator.comparingInt(Place::index)
          .thenComparingInt(Place::rank)
          .thenComparingInt(Place::move);

  private final StepHistory history;
  private final Map<String, Place> places = new HashMap<>();
  private final List<Place> replaced = new ArrayList<>(); // the store may refuse their successors
  private final Set<String> reached = new HashSet<>();
  private final Set<String> sequential = new HashSet<>(); // reached outside parallel jobs
  private final Map<String, Integer> begunAt = new HashMap<>(); // the indexes of steps that run
  private List<StepRecord> loaded = List.of();
  private int onlyUndosFrom; // an index of the loaded steps, as are the next three
  private int passed;
  private int passedInSequence;
  private int storedUnreachedFrom;
  private int moves;
  private boolean mayDiffer;
  private String stored = "";

  StepPath(StepHistory history) {
    this.history = history;
  }

  /** Takes the text of the store's order, once the history is loaded. */
  void load(String order) {
    loaded = StepOrder.parse(order).sort(history.all());
    for (int i = 0; i < loaded.size(); i++) {
      StepRecord step = loaded.get(i);
      places.put(step.name(), new Place(i, LOADED, 0, step.number()));
      onlyUndosFrom = step.kind() == StepRecord.Kind.UNDO ? onlyUndosFrom : i + 1;
    }
    stored = order;
    storedUnreachedFrom = loaded.size();
    mayDiffer = !order.isEmpty();
  }

  /** Notes that the run has reached a step. The earliest try of a child tells where that is. */
  void reach(ChildTry step, boolean isSequential) {
    if (isSequential) {
      sequential.add(step.name());
    }
    List<String> tries = step.namesSoFar().filter(places::containsKey).toList();
    reached.addAll(tries);
    Place first = tries.isEmpty() ? null : places.get(tries.get(0));
    if (first == null || first.rank != LOADED) {
      return;
    }
    if (isSequential && history.isLoose(step.name()) && first.index < passedInSequence) {
      for (String name : tries) {
        places.computeIfPresent(
            name, (same, old) -> new Place(passed, history.lastNumber(), ++moves, old.number));
      }
      mayDiffer = true;
    } else {
      pass(first.index + 1, isSequential);
    }
  }

  /** Returns whether the run has reached a step outside parallel jobs. */
  boolean isSequential(String name) {
    return sequential.contains(name);
  }

  private void pass(int index, boolean isSequential) {
    passed = Math.max(passed, index);
    passedInSequence = isSequential ? Math.max(passedInSequence, index) : passedInSequence;
  }

  /** Notes where a step runs. Its failure may be recorded only after later steps are replayed. */
  void begin(String name) {
    reached.add(name);
    begunAt.put(name, firstUnreached());
    pass(passed, sequential.contains(name));
  }

  /** Undo calls at the end are those of a step whose worker has died, and stay ahead of it. */
  private int firstUnreached() {
    while (passed < loaded.size()) {
      String name = loaded.get(passed).name();
      if (passed < onlyUndosFrom && history.isLoose(name) && !reached.contains(name)) {
        break;
      }
      passed++;
    }
    return passed;
  }

  /** Places steps that are about to be recorded. */
  void add(List<StepRecord> steps) {
    for (StepRecord step : steps) {
      Place old = places.get(step.name());
      int number = step.number();
      if (old != null && old.number == number) {
        continue;
      }
      if (old != null) {
        replaced.add(old);
      }
      Integer index = begunAt.get(step.name());
      if (old != null && index == null) { // it has not run
        places.put(step.name(), new Place(old.index, old.rank, old.move, number));
        mayDiffer = true;
      } else {
        int at = index == null ? firstUnreached() : index;
        places.put(step.name(), new Place(at, number, 0, number));
        mayDiffer |= at != storedUnreachedFrom;
      }
    }
  }

  /** Returns the last step or child outside parallel jobs since a place of the history. */
  @Nullable String lastEffectSince(int place) {
    return history.askedSince(place).stream()
        .filter(sequential::contains)
        .map(history::get)
        .filter(step -> step != null && step.mayHaveEffect())
        .map(StepRecord::name)
        .reduce((first, last) -> last)
        .orElse(null);
  }

  boolean hasUnsent() {
    return mayHaveChanged() && !text().equals(stored);
  }

  private boolean mayHaveChanged() {
    return mayDiffer || passed > storedUnreachedFrom;
  }

  /** Returns the text of the order if the store has another; otherwise null. */
  @Nullable String takeUnsent() {
    if (!mayHaveChanged()) {
      return null;
    }
    String before = stored;
    stored = text();
    storedUnreachedFrom = passed;
    mayDiffer = false;
    return stored.equals(before) ? null : stored;
  }

  private String text() {
    Place unreached = new Place(firstUnreached(), LOADED, 0, 0);
    List<Place> all =
        Stream.concat(replaced.stream(), places.values().stream()).sorted(ORDER).toList();
    return StepOrder.text(
        all.stream().map(Place::number).toList(),
        (int) all.stream().filter(place -> ORDER.compare(place, unreached) < 0).count());
  }
}
