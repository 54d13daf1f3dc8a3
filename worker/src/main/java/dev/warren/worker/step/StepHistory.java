package dev.warren.worker.step;

import dev.warren.wire.step.FailedStep;
import dev.warren.wire.step.StepRecord;
import dev.warren.wire.step.StepRecord.Kind;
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
import org.jspecify.annotations.Nullable;

/** The recorded steps of a task, and which of them this run has asked for. Not thread-safe. */
final class StepHistory {
  private final Map<String, StepRecord> known = new HashMap<>();
  private final Set<String> loose = new HashSet<>();
  private final Set<String> asked = new LinkedHashSet<>();
  private final Set<StepRecord> loadedFailures = new HashSet<>();

  /** Recorded by earlier runs, and neither asked for nor dropped. */
  private final Map<String, StepRecord> unasked = new HashMap<>();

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
      if (step.error() != null) {
        loadedFailures.add(step);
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

  /** Returns the number of a step that is to be recorded. One that runs again keeps its place. */
  int numberFor(String name) {
    StepRecord before = known.get(name);
    return before != null && before.kind() == Kind.ATTEMPT ? before.number() : ++lastNumber;
  }

  /** Returns the number of a child's next try, from 1. */
  int nextTry(String name) {
    StepRecord before = known.get(name);
    return before != null && before.isFailedTryOfChild() ? before.tries() + 1 : 1;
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
    return pattern.endsWith("*") || rest.matches("(\\[[0-9]+])?") ? rest : null;
  }

  /** A name, and then those that the step had in earlier versions. */
  List<String> names(String name) {
    List<String> names = new ArrayList<>(List.of(name));
    for (int i = 0; i < names.size() && i < formerNames.size(); i++) {
      String later = names.get(i);
      formerNames.forEach((now, before) -> {
        String rest = rest(now, later);
        if (rest != null) {
          names.add(before.replaceFirst("\\*$", "") + rest);
        }
      });
    }

    return names;
  }

  /** The name under which a step is recorded, or will be. */
  String recordedAs(String name) {
    return names(name).stream().filter(known::containsKey).findFirst().orElse(name);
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

  /** Returns whether an earlier run has recorded this failure. */
  boolean isLoadedFailure(StepRecord step) {
    return loadedFailures.contains(step);
  }

  boolean hasSucceeded(String name) {
    StepRecord step = known.get(name);
    return step != null && step.hasSucceeded();
  }

  /** Returns whether a step has succeeded, or is a recorded undo call. */
  boolean isDone(String name) {
    return hasSucceeded(name) || (known.containsKey(name) && known.get(name).kind() == Kind.UNDO);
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

  /** Frees later runs from asking for a step that is about to be recorded. */
  void loosen(String name) {
    loose.add(name);
  }

  /**
   * Returns whether a kept undo call was made behind a step that this run has skipped, such as a
   * fallback that a repair has made needless.
   */
  boolean followsSkippedStep(StepRecord undo) {
    return loose.contains(undo.name())
        && known.values().stream()
            .filter(step -> step.number() < undo.number() && step.mayHaveEffect())
            .max(Comparator.comparingInt(StepRecord::number))
            .filter(step -> step.hasSucceeded() && !isAsked(step.name()))
            .isPresent();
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

  /** Whether there is a {@link #missed} step. */
  boolean hasMissed() {
    return unasked.values().stream().anyMatch(this::isBinding);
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
                .filter(step -> step.tries() == 1)
                .anyMatch(step -> isAsked(step.name()) && !loose.contains(step.name()))
        ? first
        : null;
  }

  /** Whether an earlier run has come further than this one is now. */
  boolean isBehind() {
    return unasked.values().stream().anyMatch(step -> isBinding(step) || step.number() > reached);
  }
}
