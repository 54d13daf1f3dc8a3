package dev.warren.worker.execute;

import dev.warren.wire.step.ChildTry;
import dev.warren.wire.step.FailedStep;
import dev.warren.wire.step.StepRecord;
import dev.warren.wire.step.StepRecord.Kind;
import dev.warren.wire.step.UndoOwner;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The recorded steps of a task, and which of them this run has asked for. Not thread-safe. */
final class StepHistory {
  private static final String CHILD = " (child)";

  private final Map<String, StepRecord> known = new HashMap<>();
  private final Set<String> loose = new HashSet<>();
  private final Set<String> asked = new LinkedHashSet<>();

  /** Recorded by earlier runs, and neither asked for nor dropped. */
  private final Map<String, StepRecord> unasked = new HashMap<>();

  private final Map<String, Integer> childTries = new HashMap<>();

  // of the names that this run has looked up
  private final Set<String> children = new HashSet<>();
  private final Set<String> numbered = new HashSet<>(); // without their suffixes
  private final Map<String, ChildTry> laterTries = new HashMap<>();

  private final Map<String, String> formerNames = new LinkedHashMap<>();
  private int lastNumber;
  private int reached;
  private long bytes;
  private long undoBytes;

  /** Adds a page of what earlier runs have recorded. */
  void load(List<StepRecord> steps, Collection<String> areLoose) {
    loose.addAll(areLoose);
    for (StepRecord step : steps) {
      know(step);
      unasked.put(step.name(), step);
      ChildTry child = ChildTry.of(step.name());
      if (child.number() > 1 && (step.kind() == Kind.CHILD || step.kind() == Kind.ATTEMPT)) {
        childTries.merge(child.step(), child.number(), Math::max);
      }
    }
  }

  void know(StepRecord step) {
    StepRecord before = known.put(step.name(), step);
    lastNumber = Math.max(lastNumber, step.number());
    int more =
        StepRecord.bytes(step.value()) - (before == null ? 0 : StepRecord.bytes(before.value()));
    bytes += more;
    undoBytes += step.kind() == Kind.UNDO ? more : 0;
  }

  @Nullable StepRecord get(String name) {
    return known.get(name);
  }

  Collection<StepRecord> all() {
    return known.values();
  }

  long bytes() {
    return bytes;
  }

  long undoBytes() {
    return undoBytes;
  }

  boolean isFull() {
    return asked.size() > StepRecord.MOST || known.size() >= StepRecord.MOST;
  }

  int lastNumber() {
    return lastNumber;
  }

  int nextNumber() {
    return ++lastNumber;
  }

  void renamed(String before, String now) {
    formerNames.put(now, before);
  }

  void dropped(String pattern) {
    unasked.keySet().removeIf(name -> rest(pattern, name) != null);
  }

  /** What a name has behind a pattern: an index of a group, or whatever a star stands for. */
  private static @Nullable String rest(String pattern, String name) {
    String start = pattern.endsWith("*") ? pattern.substring(0, pattern.length() - 1) : pattern;
    if (!name.startsWith(start)) {
      return null;
    }
    String rest = name.substring(start.length());
    return pattern.endsWith("*") || rest.matches("(\\[[0-9]+])?( \\(try [0-9]+\\))*") ? rest : null;
  }

  /** A name, and then those that the step had in earlier versions. */
  List<String> names(String name) {
    List<String> names = new ArrayList<>(List.of(name));
    for (int i = 0; i < names.size() && i < formerNames.size(); i++) {
      String later = names.get(i);
      formerNames.forEach(
          (now, before) -> {
            String rest = rest(now, later);
            if (rest != null) {
              names.add(before.replaceFirst("\\*$", "") + rest);
            }
          });
    }
    names.replaceAll(this::escaped);
    return names;
  }

  /** A name that a later try of a child may need gets the suffix of a first try as well. */
  private String escaped(String name) {
    ChildTry alike = ChildTry.of(name);
    if (alike.number() == 1 || !children.contains(alike.step())) {
      return name;
    }
    String first = name + ChildTry.FIRST;
    // Earlier releases have recorded it without, and then no further try.
    boolean mayBeOwn =
        known.containsKey(name) && childTries.getOrDefault(alike.step(), 1) <= alike.number();
    return mayBeOwn && !isRecorded(first) ? name : first;
  }

  private boolean isRecorded(String name) {
    return known.containsKey(name) || childTries.containsKey(name);
  }

  /** The name under which a step is recorded, or will be. */
  String recordedAs(String name, Kind kind) {
    List<String> names = names(name);
    String its = names.stream().filter(this::isRecorded).findFirst().orElse(names.get(0));
    if (kind == Kind.CHILD) {
      children.addAll(names);
      its = numbered.contains(name) ? childBehindItsTry(names) : its;
    }
    if (ChildTry.of(its).number() > 1) {
      names.forEach(one -> numbered.add(ChildTry.of(one).step()));
    }
    ChildTry last = new ChildTry(its, kind == Kind.CHILD ? childTries.getOrDefault(its, 1) : 1);
    if (last.number() > 1) {
      last.previous().namesSoFar().forEach(unasked::remove);
      laterTries.put(last.name(), last);
    }
    return last.name();
  }

  /** Names a child whose later tries would have a name that the code has used already. */
  private String childBehindItsTry(List<String> names) {
    return names.stream()
        .flatMap(one -> Stream.of(one + CHILD, one))
        .filter(one -> known.containsKey(one) || (one.endsWith(CHILD) && isRecorded(one)))
        .findFirst()
        .orElse(names.get(0) + CHILD);
  }

  /** Reads a name from {@link #recordedAs}. If the code gives it a suffix, that is no try. */
  ChildTry tryOf(String name) {
    return laterTries.getOrDefault(name, new ChildTry(name, 1));
  }

  /** Notes that the run asks for a step. Returns false if it has done so before. */
  boolean ask(String name) {
    StepRecord step = unasked.remove(name);
    if (step != null && !loose.contains(name)) {
      reached = Math.max(reached, step.number());
    }
    return asked.add(name);
  }

  boolean isAsked(String name) {
    return asked.contains(name);
  }

  /** How many steps the run has asked for. */
  int place() {
    return asked.size();
  }

  List<String> askedSince(int place) {
    return asked.stream().skip(place).toList();
  }

  boolean isLoose(String name) {
    return loose.contains(name);
  }

  boolean isOrphan(String undo) {
    StepRecord step = known.get(undo);
    return step != null && UndoOwner.ORPHAN.equals(UndoOwner.of(step));
  }

  /**
   * Returns whether a recorded undo call is neither from this task's tries of a step, nor from
   * another step. A retry can inherit it, with the idempotency key of the earlier task.
   */
  boolean isStale(StepRecord undo, UndoOwner caller) {
    UndoOwner owner = UndoOwner.of(undo);
    if (owner == null || owner.step() == caller.step()) {
      return !caller.equals(owner);
    }
    return owner.equals(UndoOwner.ORPHAN)
        || known.keySet().stream().noneMatch(name -> UndoOwner.hash(name) == owner.step());
  }

  /** Notes a step that this run begins in another thread. */
  void loosen(String name) {
    loose.add(name);
  }

  /** Returns whether the task's own thread has asked, since a place, for a step behind a number. */
  boolean hasAskedBehind(int number, int place) {
    return askedSince(place).stream()
        .filter(name -> !loose.contains(name))
        .anyMatch(name -> !known.containsKey(name) || known.get(name).number() > number);
  }

  /**
   * Returns the first step or child since a place. Loose ones count, as a retry's kept steps do.
   */
  @Nullable StepRecord firstEffectSince(int place) {
    return askedSince(place).stream()
        .map(known::get)
        .filter(step -> step != null && step.mayHaveEffect())
        .findFirst()
        .orElse(null);
  }

  /**
   * Returns the last step or child below a number, if it has succeeded and the run has skipped it.
   */
  @Nullable String unaskedSuccessBefore(int number) {
    return known.values().stream()
        .filter(step -> step.number() < number && step.mayHaveEffect())
        .max(Comparator.comparingInt(StepRecord::number))
        .filter(step -> step.hasSucceeded() && !isAsked(step.name()))
        .map(StepRecord::name)
        .orElse(null);
  }

  /** The first step that the run must still ask for; null if there is none. */
  @Nullable StepRecord missed() {
    return unasked.values().stream()
        .filter(this::isBinding)
        .min(Comparator.comparingInt(StepRecord::number))
        .orElse(null);
  }

  /** A step that has only failed has had no effect that the task relies on. */
  private boolean isBinding(StepRecord step) {
    return !loose.contains(step.name())
        && (step.kind() != Kind.ATTEMPT || FailedStep.of(step).marker() != null);
  }

  /** A step that the task's own thread has tried beyond this run's place; null if there is none. */
  @Nullable StepRecord attemptAhead() {
    return unasked.values().stream()
        .filter(step -> step.kind() == Kind.ATTEMPT && step.number() > reached)
        .filter(step -> !loose.contains(step.name()))
        .findAny()
        .orElse(null);
  }

  /** Whether there is a {@link #missed} step. */
  boolean hasMissed() {
    return unasked.values().stream().anyMatch(this::isBinding);
  }

  /** Whether this run has not asked for a loose step that an undoWith may follow. */
  boolean hasUnaskedLooseStep() {
    return unasked.values().stream()
        .filter(step -> step.mayHaveEffect() && step.kind() != Kind.ATTEMPT)
        .filter(step -> step.kind() != Kind.CHILD || !step.hasSucceeded()) // see ChildReads
        .anyMatch(step -> loose.contains(step.name()) && !step.name().startsWith(StepRecord.SINCE));
  }

  /** Returns whether a {@link #missed} step precedes a step that this run has not asked for. */
  boolean hasMissedBefore(String name) {
    StepRecord later = unasked.get(name);
    StepRecord first = later == null ? null : missed();
    return later != null && first != null && first.number() < later.number();
  }

  /**
   * Returns the {@link #missed} step if it precedes a wait or a child's first try that is still
   * open.
   */
  @Nullable StepRecord missedBeforeOpenStep() {
    StepRecord first = missed();
    return first != null
            && known.values().stream()
                .filter(step -> step.endedAt() == null && step.number() > first.number())
                .map(StepRecord::name)
                .anyMatch(
                    name -> isAsked(name) && !loose.contains(name) && tryOf(name).number() == 1)
        ? first
        : null;
  }

  /**
   * Returns the first unasked step that a new one may be a rename of; null if there is none. Only
   * steps count that the task's own thread has gone past in an earlier run, and not yet in this
   * one.
   *
   * @param until later steps are from the running build
   */
  @Nullable StepRecord renameCandidate(Kind kind, Instant until) {
    int ahead =
        unasked.values().stream()
            .filter(step -> !loose.contains(step.name()))
            .mapToInt(StepRecord::number)
            .max()
            .orElse(0);
    return ahead <= reached
        ? null
        : unasked.values().stream()
            .filter(
                step ->
                    step.kind() == kind
                        && step.number() <= ahead
                        && !step.startedAt().isAfter(until))
            .min(Comparator.comparingInt(StepRecord::number))
            .orElse(null);
  }

  /** Whether an earlier run has come further than this one is now. */
  boolean isBehind() {
    return unasked.values().stream().anyMatch(step -> isBinding(step) || step.number() > reached);
  }

  /** Returns whether any step may be the {@linkplain #isCleanUp clean-up} of a failed try. */
  boolean mayHaveCleanUp(StepRecord attempt) {
    return FailedStep.of(attempt).tries() == 0
        && unasked.keySet().stream().anyMatch(name -> isCleanUp(name, attempt));
  }

  /** Returns whether a step ran after a failed try, while its exception left the method. */
  boolean isCleanUp(String name, StepRecord attempt) {
    StepRecord step = unasked.get(name);
    if (step == null
        || !loose.contains(name)
        || step.kind() == Kind.ATTEMPT
        || step.kind() == Kind.UNDO) {
      return false;
    }
    // The next try of a child is recorded without a value, when the exception has left.
    StepRecord failed =
        attempt.value() == null
            ? known.get(ChildTry.of(attempt.name()).previous().name())
            : attempt;
    return failed != null && step.number() > failed.number();
  }
}
