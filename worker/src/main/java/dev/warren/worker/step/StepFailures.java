package dev.warren.worker.step;

import dev.warren.wire.codec.Causes;
import dev.warren.wire.step.EndNote;
import dev.warren.wire.step.LaterSteps;
import dev.warren.wire.step.RepairState;
import dev.warren.wire.step.StepRecord;
import dev.warren.wire.step.StepRecord.Kind;
import dev.warren.worker.RetryLater;
import dev.warren.worker.Snooze;
import dev.warren.worker.outcome.TaskArgumentException;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Decides what an exception that leaves a durable method means, and which steps run again. Guarded
 * by its {@link StepJournal}.
 *
 * <ul>
 *   <li>F1: the failures that have left the method are those among the exception's causes. Only
 *       these run again. {@link Snooze} and {@link RetryLater} ask for another try of the steps
 *       that have failed last.
 *   <li>F2: if a step has begun since one of them, in any thread, a person chooses.
 *   <li>F3: if the latest repair covers them all, the next run follows instead of a hold.
 *   <li>F4: if a repair only gets to a kept failure and an exception without it, the task is held,
 *       and says how to repeat that failure. The choice to keep steps repeats the last failures.
 * </ul>
 */
@NullMarked
final class StepFailures {
  /**
   * A failure that the code has got.
   *
   * @param place how many steps the run had asked for then
   */
  private record Failure(StepRecord step, int place) {}

  private final StepHistory history;
  private final StepRecorder recorder;
  private final RunState state;
  private final DurableRules rules;
  private final IdentityHashMap<Throwable, Failure> thrown = new IdentityHashMap<>();
  private final Map<String, Integer> awaitedAt = new HashMap<>();

  StepFailures(StepHistory history, StepRecorder recorder, RunState state, DurableRules rules) {
    this.history = history;
    this.recorder = recorder;
    this.state = state;
    this.rules = rules;
  }

  /** Notes that a wait for a failed child is over. The code may clean up before it calls get. */
  void awaited(StepRecord child) {
    awaitedAt.putIfAbsent(child.name(), history.place());
  }

  /** Notes that the code gets the recorded failure of a step or a child. */
  void thrown(StepRecord step, Exception exception) {
    thrown.put(exception, new Failure(step, awaitedAt.getOrDefault(step.name(), history.place())));
  }

  /** Returns whether an exception stems from a recorded failure. */
  boolean isRecorded(Throwable exception) {
    return !named(exception).isEmpty();
  }

  private List<Failure> named(Throwable exception) {
    return Causes.of(exception).stream()
        .flatMap(one -> Stream.concat(Stream.of(one), Stream.of(one.getSuppressed())))
        .map(thrown::get)
        .filter(Objects::nonNull)
        .toList();
  }

  private List<Failure> unfollowed() {
    return thrown.values().stream().filter(failure -> failure.place == history.place()).toList();
  }

  /** Returns null if the task's own retries decide. */
  private @Nullable EndNote meaning(Throwable exception) {
    Failure direct = thrown.get(DurableRules.unwrapped(exception));
    if (isMisfit(exception)) {
      return EndNote.HELD;
    }
    if (rules.isFinal(exception)
        || (direct != null && direct.step.kind() == Kind.CHILD && rules.isFinal(direct.step))) {
      return EndNote.FINAL;
    }
    return isRecorded(exception) ? EndNote.HELD : null; // a step has had its tries
  }

  private boolean isMisfit(Throwable exception) {
    return Causes.of(exception).stream().anyMatch(LinkageError.class::isInstance)
        || (exception instanceof TaskArgumentException && !history.all().isEmpty());
  }

  /** Judges the exception of a rehearsal, and returns whether any build would end so. */
  boolean rehearsed(Throwable exception, boolean isFailing) {
    state.endAs(meaning(exception));
    return !history.hasMissed()
        && (isRecorded(exception)
            || rules.isFinal(exception)
            || (isFailing && !isMisfit(exception) && !unfollowed().isEmpty()));
  }

  /** Judges the exception of a run, and records which steps run again. */
  void escaped(Throwable exception, RepairState repair) {
    EndNote note = meaning(exception);
    List<Failure> out = named(exception);
    if (out.isEmpty() && (exception instanceof Snooze || exception instanceof RetryLater)) {
      out = unfollowed().stream().filter(failure -> failure.step.kind() != Kind.CHILD).toList();
    } else if (out.isEmpty() && repair.isFresh() && !isMisfit(exception) && isStuck()) {
      repeatLastOrHold(exception, repair);
      return;
    }
    // Earlier code has gone on from a failure if a recorded step is still ahead.
    StepRecord ahead = history.missed();
    out =
        out.stream()
            .filter(failure -> ahead == null || !history.isLoadedFailure(failure.step))
            .toList();
    if (!out.isEmpty() && repeat(out, repair, note != EndNote.FINAL && !isMisfit(exception))) {
      state.runAgain();
    } else {
      state.endAs(note);
    }
  }

  /** Returns whether the run has only replayed all that is recorded, with a failure among it. */
  private boolean isStuck() {
    return !thrown.isEmpty()
        && !recorder.hasAdvanced()
        && !history.hasMissed()
        && thrown.values().stream().allMatch(failure -> history.isLoadedFailure(failure.step));
  }

  /** F4. */
  private void repeatLastOrHold(Throwable exception, RepairState repair) {
    List<Failure> last = unfollowed().stream().filter(failure -> mayHeal(failure.step)).toList();
    if (repair.keptUpTo() > 0 && !last.isEmpty() && repeat(last, repair, true)) {
      state.runAgain();
      return;
    }
    Failure newest = Collections.max(thrown.values(), Comparator.comparingInt(Failure::place));
    var _ =
        state.hold(
            ("the repair has run no step, and the task throws %1$s. The failure of '%2$s' is not its"
                    + " cause, so it counts as handled. To repeat it, resume from '%2$s' or an earlier step,"
                    + " such as a lock%3$s; or deploy code that keeps it as the cause")
                .formatted(
                    exception.getClass().getName(),
                    newest.step.name(),
                    last.isEmpty()
                        ? ""
                        : "; or resume with keep, which repeats only the last failures"),
            exception);
  }

  /** Records that failures run again. Returns whether they do so at once (F3). */
  private boolean repeat(List<Failure> out, RepairState repair, boolean mayGoOn) {
    Failure first = out.stream().min(Comparator.comparingInt(Failure::place)).orElseThrow();
    List<String> since = history.askedSince(first.place);

    List<StepRecord> later =
        since.stream()
            .filter(name -> !name.startsWith(StepRecord.SINCE))
            .map(history::get)
            .filter(step -> step != null && step.mayHaveEffect())
            .toList();
    boolean isCovered =
        mayGoOn
            && out.stream().allMatch(failure -> repair.covers(failure.step))
            && later.stream().allMatch(step -> step.number() <= repair.keptUpTo());
    recorder.recordRepeats(
        Stream.concat(out.stream().map(Failure::step), failedBeside(out))
            .distinct()
            .map(StepRecord::toRepeat)
            .toList(),
        since,
        isCovered || later.isEmpty()
            ? null
            : new LaterSteps(first.step.name(), later.stream().map(StepRecord::name).toList()));
    return isCovered;
  }

  /** Returns the failed members of the same groups that the code has not got. */
  private Stream<StepRecord> failedBeside(List<Failure> out) {
    Set<String> groups =
        out.stream()
            .filter(failure -> failure.step.kind() == Kind.CHILD)
            .map(failure -> failure.step.group())
            .collect(Collectors.toSet());
    Set<StepRecord> got = thrown.values().stream().map(Failure::step).collect(Collectors.toSet());
    return history.all().stream()
        .filter(step -> step.kind() == Kind.CHILD && step.error() != null)
        .filter(step -> history.isAsked(step.name()) && groups.contains(step.group()))
        .filter(step -> !got.contains(step) && mayHeal(step));
  }

  private boolean mayHeal(StepRecord child) {
    return !rules.isFinal(child)
        && !Objects.requireNonNull(child.error()).type().equals(StepRecord.TOO_LARGE);
  }
}
