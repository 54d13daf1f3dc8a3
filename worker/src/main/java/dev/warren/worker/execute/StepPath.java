package dev.warren.worker.execute;

import dev.warren.wire.step.ChildTry;
import dev.warren.wire.step.StepOrder;
import dev.warren.wire.step.StepRecord;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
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
   * @param rank among the steps with that index
   */
  private record Place(int index, int rank, int number) {}

  private static final int LOADED = Integer.MAX_VALUE; // the rank of a step that has not moved
  private static final Comparator<Place> ORDER =
      Comparator.comparingInt(Place::index).thenComparingInt(Place::rank);

  private final StepHistory history;
  private final Map<String, Place> places = new HashMap<>();
  private final Set<String> sequential = new HashSet<>(); // asked for outside parallel jobs
  private final Map<String, Integer> begunAt = new HashMap<>(); // the indexes of steps that run
  private List<StepRecord> loaded = List.of();
  private int passed; // how many of the loaded steps are behind the run
  private int passedInSequence; // the same, without parallel jobs
  private boolean mayDiffer;
  private String stored = "";

  StepPath(StepHistory history) {
    this.history = history;
  }

  /** Takes the text of the store's order, once the history is loaded. */
  void load(String order) {
    loaded =
        StepOrder.parse(order)
            .sort(
                history.all().stream()
                    .sorted(Comparator.comparingInt(StepRecord::number))
                    .toList());
    for (int i = 0; i < loaded.size(); i++) {
      places.put(loaded.get(i).name(), new Place(i, LOADED, loaded.get(i).number()));
    }
    stored = order;
    mayDiffer = !order.isEmpty(); // it may name steps that the store has refused
  }

  /** Notes that the run has reached a step. The earliest try of a child tells where that is. */
  void reach(String name, boolean isSequential) {
    if (isSequential) {
      sequential.add(name);
    }
    List<String> tries = recordedTries(name);
    Place first = tries.isEmpty() ? null : places.get(tries.get(0));
    if (first == null || first.rank != LOADED) {
      return;
    }
    if (isSequential && history.isLoose(name) && first.index < passedInSequence) {
      for (String one : tries) {
        places.computeIfPresent(
            one, (same, place) -> new Place(passed, history.nextNumber(), place.number));
      }
      mayDiffer = true;
    } else {
      pass(first.index + 1, isSequential);
    }
  }

  private void pass(int count, boolean isSequential) {
    passed = Math.max(passed, count);
    passedInSequence = isSequential ? Math.max(passedInSequence, count) : passedInSequence;
  }

  private List<String> recordedTries(String name) {
    ChildTry last = ChildTry.of(name);
    return IntStream.rangeClosed(1, last.number())
        .mapToObj(number -> new ChildTry(last.step(), number).name())
        .filter(places::containsKey)
        .toList();
  }

  /** Notes where a step runs. Its failure may be recorded only after later steps are replayed. */
  void begin(String name) {
    begunAt.put(name, nextIndex());
    pass(passed, sequential.contains(name));
  }

  private int nextIndex() {
    while (passed < loaded.size() && !history.isUnaskedAndLoose(loaded.get(passed).name())) {
      passed++;
    }
    return passed;
  }

  /** Places steps that are about to be recorded. */
  void add(List<StepRecord> steps) {
    for (StepRecord step : steps) {
      Place earlier = places.get(step.name());
      Integer index = begunAt.get(step.name());
      int number = step.number();
      if (earlier == null || earlier.number != number) {
        Place place =
            index == null && earlier != null
                ? new Place(earlier.index, earlier.rank, number)
                : new Place(index == null ? nextIndex() : index, number, number);
        places.put(step.name(), place);
        mayDiffer |= place.index < loaded.size();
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
    return mayDiffer && !text().equals(stored);
  }

  /** Returns the text of the order if the store has another; otherwise null. */
  @Nullable String takeUnsent() {
    String before = stored;
    stored = mayDiffer ? text() : stored;
    mayDiffer = false;
    return stored.equals(before) ? null : stored;
  }

  private String text() {
    return StepOrder.text(places.values().stream().sorted(ORDER).map(Place::number).toList());
  }
}
