package dev.warren.engine.durable;

import dev.warren.engine.task.StoredTask;
import dev.warren.engine.task.TaskState;
import dev.warren.wire.codec.ShortText;
import dev.warren.wire.step.CaughtFailures;
import dev.warren.wire.step.ChildTry;
import dev.warren.wire.step.FailedStep;
import dev.warren.wire.step.PlanFormat;
import dev.warren.wire.step.StepOrder;
import dev.warren.wire.step.StepRecord;
import dev.warren.wire.step.StepRecord.Kind;
import dev.warren.wire.step.UndoOwner;
import java.time.Instant;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Decides which steps a retry gets from its earlier task.
 *
 * @param outline the earlier task's steps in the order of its code
 * @param before the index of the first step that runs again in any case
 * @param handled the numbers of the failed children that do not run again
 */
@NullMarked
record RetrySteps(StoredTask earlier, List<StepRecord> outline, int before, BitSet handled) {
  private static final int MAX_LISTED_STEPS = 20;
  private static final int MAX_QUOTED_LENGTH = 200;

  private RetrySteps(StoredTask earlier, List<StepRecord> outline, int before) {
    this(earlier, outline, before, handledChildren(earlier, outline, before));
  }

  /** A caught failure stays if a later step may have had an effect, as its fallback would. */
  private static BitSet handledChildren(StoredTask earlier, List<StepRecord> outline, int before) {
    CaughtFailures failures =
        CaughtFailures.parse(earlier.steps().durable().story().caughtChildren());
    List<StepRecord> own = outline.subList(0, countOwn(outline));
    BitSet caught = failures.handled();
    // Only a chosen step says which failures are meant.
    if (before < own.size()
        && own.stream()
            .skip(before + 1L)
            .noneMatch(step -> step.number() == failures.firstHandler())) {
      caught.or(childrenToKeep(outline, failures.doubtful(), own.get(before)));
    }
    StepOrder order = earlier.steps().durable().story().codeOrder();
    int lastEffect = own.size() - 1;
    while (lastEffect > 0
        && !(mayHaveHadEffect(own.get(lastEffect)) && order.isReached(own.get(lastEffect)))) {
      lastEffect--;
    }
    BitSet handled = new BitSet();
    own.stream()
        .limit(Math.max(0, Math.min(lastEffect, before)))
        .forEach(step -> handled.set(step.number()));
    handled.and(caught);
    return handled;
  }

  private static boolean mayHaveHadEffect(StepRecord step) {
    return step.mayHaveEffect() && (step.kind() == Kind.CHILD || step.error() == null);
  }

  /** Counts the steps of the task's own code. Its undo follows them. */
  private static int countOwn(List<StepRecord> outline) {
    return (int) outline.stream().filter(step -> step.number() < StepEnds.NUMBER_OF_UNDO).count();
  }

  /** Returns all tries of the doubtful children, except the chosen one and those that succeeded. */
  private static BitSet childrenToKeep(
      List<StepRecord> outline, BitSet doubtful, StepRecord chosen) {
    Function<StepRecord, String> childName = childNames(outline);
    Set<String> names = new HashSet<>();
    outline.stream()
        .filter(step -> doubtful.get(step.number()))
        .forEach(step -> names.add(childName.apply(step)));
    outline.stream()
        .filter(step -> step.equals(chosen) || step.hasSucceeded())
        .forEach(step -> names.remove(childName.apply(step)));
    BitSet numbers = new BitSet();
    outline.stream()
        .filter(step -> names.contains(childName.apply(step)))
        .forEach(step -> numbers.set(step.number()));
    return numbers;
  }

  /** Gives the name that all tries of a child share, and to any other step its own. */
  private static Function<StepRecord, String> childNames(List<StepRecord> outline) {
    return ChildTry.among(outline).compose(StepRecord::name).andThen(ChildTry::step);
  }

  /** Returns the steps of a plain retry. */
  static RetrySteps plain(StoredTask earlier, List<StepRecord> byNumber) {
    return new RetrySteps(earlier, inCodeOrder(earlier, byNumber), countOwn(byNumber));
  }

  private static List<StepRecord> inCodeOrder(StoredTask earlier, List<StepRecord> byNumber) {
    return earlier.steps().durable().story().codeOrder().sort(byNumber);
  }

  /**
   * Returns the steps of a retry that begins at a step, or at a group of children.
   *
   * @throws IllegalArgumentException if the earlier task has no such step
   */
  static RetrySteps from(StoredTask earlier, List<StepRecord> byNumber, String name) {
    List<StepRecord> outline = inCodeOrder(earlier, byNumber);
    List<StepRecord> own = outline.subList(0, countOwn(outline));
    Function<StepRecord, String> childName = childNames(own);
    // All tries of a child stand for the earliest one that the task has.
    String wanted =
        own.stream()
            .filter(step -> step.name().equals(name) || step.name().startsWith(name + "["))
            .findFirst()
            .map(childName)
            .orElse(name);
    Optional<StepRecord> chosen =
        own.stream() // a step's attempt has a value, and is no try of a child whatever its name
            .filter(step -> step.kind() == Kind.ATTEMPT && step.value() != null)
            .filter(step -> step.name().equals(name))
            .findFirst()
            .or(
                () ->
                    own.stream().filter(step -> childName.apply(step).equals(wanted)).findFirst());
    if (chosen.isPresent()) {
      return new RetrySteps(earlier, outline, outline.indexOf(chosen.get()));
    }
    if (own.stream().anyMatch(step -> step.name().equals(name + ChildTry.FIRST))) {
      return from(earlier, byNumber, name + ChildTry.FIRST);
    }
    int more = own.size() - MAX_LISTED_STEPS;
    throw new IllegalArgumentException(
        "must be the name of one of the task's steps, not '%s'; it has %s%s"
            .formatted(
                ShortText.of(name, MAX_QUOTED_LENGTH),
                own.stream().limit(MAX_LISTED_STEPS).map(StepRecord::name).toList(),
                more > 0 ? " and " + more + " more" : ""));
  }

  /**
   * Warns if the retry keeps a step that a later one may have reversed. Only the operator knows
   * whether it has, so the retry runs.
   */
  List<String> cleanUpWarnings() {
    String kept = lastSuccess(leading());
    String later = lastSuccess(outline.subList(before + 1, countOwn(outline)));
    return kept == null || later == null
        ? List.of()
        : List.of(
            "this retry keeps the steps up to '%s', and the earlier task has run further ones, up to '%s'. That is safe unless one of them has reversed a kept step, as an unlock reverses a lock; in that case, cancel this retry and retry from the reversed step"
                .formatted(kept, later));
  }

  private static @Nullable String lastSuccess(List<StepRecord> steps) {
    return steps.stream()
        .filter(StepRecord::hasSucceeded)
        .map(StepRecord::name)
        .filter(name -> !name.startsWith(StepRecord.SINCE))
        .reduce((first, last) -> last)
        .orElse(null);
  }

  /** Returns the steps that may be kept. */
  List<StepRecord> leading() {
    return outline.subList(0, before);
  }

  /** As {@link #leading}, but without the tries of a child that another try follows. */
  List<StepRecord> lastTries() {
    return leading().stream().filter(hasNextTry(leading()).negate()).toList();
  }

  /**
   * Returns the steps that do not run again. An undo call inside a step goes with that step, which
   * has another idempotency key if it runs again. Any other that has run, and that the code no
   * longer reaches, may belong to a step that the retry never begins.
   */
  List<StepRecord> kept() {
    StepOrder order = earlier.steps().durable().story().codeOrder();
    Set<String> names =
        leading().stream()
            .filter(step -> step.kind() != Kind.UNDO || !isUndone() || order.isReached(step))
            .filter(this::isFinal)
            .map(StepRecord::name)
            .collect(Collectors.toSet());
    Set<Long> owners = names.stream().map(UndoOwner::hash).collect(Collectors.toSet());
    return outline.stream()
        .filter(
            step -> {
              UndoOwner owner = UndoOwner.of(step);
              return owner == null ? names.contains(step.name()) : owners.contains(owner.step());
            })
        .toList();
  }

  /**
   * Returns the undo calls that have not run, and whose steps the retry drops although it may not
   * repeat them: those of a failed try, or of a fallback that the code no longer reaches.
   */
  List<String> orphans(Set<String> kept) {
    if (isUndone()) {
      return List.of();
    }
    StepOrder order = earlier.steps().durable().story().codeOrder();
    Set<Long> succeeded =
        outline.stream()
            .filter(StepRecord::hasSucceeded)
            .map(step -> UndoOwner.hash(step.name()))
            .collect(Collectors.toSet());
    return outline.stream()
        .filter(step -> step.kind() == Kind.UNDO && !kept.contains(step.name()))
        .filter(
            undo -> {
              UndoOwner owner = UndoOwner.of(undo);
              return !order.isReached(undo) || (owner != null && !succeeded.contains(owner.step()));
            })
        .map(StepRecord::name)
        .toList();
  }

  /**
   * Returns the hashes of the steps that get a new idempotency key: the chosen one, those that have
   * succeeded and run again, and those whose own undo call has run.
   */
  Set<Long> repeated(List<StepRecord> kept) {
    Set<StepRecord> staying = new HashSet<>(kept);
    Set<Long> steps = new HashSet<>();
    for (int i = 0; i < countOwn(outline); i++) {
      StepRecord step = outline.get(i);
      UndoOwner owner = UndoOwner.of(step);
      if (staying.contains(step)) {
        continue;
      }
      if (owner != null && isUndone()) {
        steps.add(owner.step());
      } else if (i == before || (step.kind() == Kind.STEP && step.hasSucceeded())) {
        steps.add(UndoOwner.hash(step.name()));
      }
    }
    return steps;
  }

  private boolean isUndone() {
    return earlier.state() != TaskState.SUCCEEDED && !earlier.steps().durable().skipsUndo();
  }

  /** Returns the text of the {@link StepOrder} for the steps that the retry has got. */
  String orderOf(Set<String> names) {
    return StepOrder.text(
        outline.stream()
            .filter(step -> names.contains(step.name()))
            .map(StepRecord::number)
            .toList());
  }

  /** Returns whether the outcome of a step holds for a retry. */
  boolean isFinal(StepRecord step) {
    Instant endedAt = step.endedAt();
    if (endedAt == null || step.kind() == Kind.ATTEMPT) {
      return false;
    }
    return step.error() == null
        || (step.kind() == Kind.CHILD ? handled.get(step.number()) : !followsCancel(step, endedAt));
  }

  /**
   * The answer to a failure that the store gets after the cancel ends the run, so no handler of it
   * has begun. The test kit's clock stands still; there, that failure is the last step.
   */
  private boolean followsCancel(StepRecord step, Instant endedAt) {
    Instant cancelledAt = earlier.steps().durable().story().cancelledAt();
    return cancelledAt != null
        && (endedAt.isAfter(cancelledAt)
            || (endedAt.equals(cancelledAt)
                && outline.stream().noneMatch(other -> other.number() > step.number())));
  }

  /**
   * Returns the failed tries that the retry gets. That of a durable child or a workflow names it,
   * so that the next try keeps its steps.
   *
   * @param adopted the children that the retry has got already
   */
  Collection<StepRecord> failedTries(
      Set<String> adopted, Function<Collection<UUID>, List<StoredTask>> find) {
    Map<String, StepRecord> tries = new HashMap<>();
    checkedTries(adopted).forEach(step -> tries.put(step.name(), step));
    Map<UUID, StepRecord> failed = restartableChildren(adopted);
    for (StoredTask child : find.apply(failed.keySet())) {
      if (child.steps().isDurable()) {
        StepRecord step = Objects.requireNonNull(failed.get(child.id()));
        StepRecord checked = tries.get(step.name());
        tries.put(
            step.name(), failedTry(step, checked == null ? null : checked.value(), child.id()));
      }
    }
    return tries.values();
  }

  /**
   * Returns failed tries for the failures that kept steps follow. A worker checks at such a try
   * that it does not run behind its finally block. Each check costs a run, so of adjacent children
   * only the first and the last failure get one.
   */
  private List<StepRecord> checkedTries(Set<String> adopted) {
    List<StepRecord> kept = kept();
    if (kept.isEmpty() || !hasDurableCode()) {
      return List.of();
    }
    Predicate<StepRecord> hasNextTry = hasNextTry(outline);
    List<StepRecord> tries = new ArrayList<>();
    int adjacent = 0;
    for (StepRecord step : outline.subList(0, outline.indexOf(kept.get(kept.size() - 1)))) {
      boolean needsTry =
          step.error() != null
              && !isFinal(step)
              && !adopted.contains(step.name())
              && !hasNextTry.test(step);
      if (step.kind() != Kind.CHILD) {
        adjacent = 0;
      } else if (needsTry && ++adjacent > 2) {
        tries.remove(tries.size() - 1);
      }
      if (needsTry) {
        tries.add(failedTry(step, new FailedStep(0, null, null).text(), null));
      }
    }
    return tries;
  }

  /** Returns the last tries of the failed children that can have another, by their ids. */
  private Map<UUID, StepRecord> restartableChildren(Set<String> adopted) {
    Predicate<StepRecord> hasNextTry = hasNextTry(outline);
    Map<UUID, StepRecord> failed = new HashMap<>();
    for (StepRecord step : leading()) {
      if (step.child() != null
          && step.error() != null
          && !isFinal(step)
          && !adopted.contains(step.name())
          && !hasNextTry.test(step)) {
        failed.put(step.child(), step);
      }
    }
    return failed;
  }

  private boolean hasDurableCode() {
    return earlier.steps().durable().holdsFailures() && !PlanFormat.is(earlier.task());
  }

  private Predicate<StepRecord> hasNextTry(List<StepRecord> among) {
    Function<String, ChildTry> tries = ChildTry.among(outline);
    Set<ChildTry> begun =
        among.stream()
            .filter(step -> step.kind() == Kind.CHILD)
            .map(step -> tries.apply(step.name()))
            .collect(Collectors.toSet());
    return step -> begun.contains(tries.apply(step.name()).next());
  }

  static StepRecord failedTry(StepRecord step, @Nullable String value, @Nullable UUID child) {
    return new StepRecord(
        step.name(),
        step.number(),
        Kind.ATTEMPT,
        value,
        step.error(),
        child,
        step.startedAt(),
        step.endedAt());
  }
}
