package dev.warren.engine.task;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.warren.wire.TaskError;
import dev.warren.wire.step.FailedTries;
import dev.warren.wire.step.RepairState;
import dev.warren.wire.step.StepKeys;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * What a durable task or a workflow keeps of its past, for repairs and for those who look at it.
 *
 * @param firstStartedAt when its first run began; null until a second one has begun
 * @param tries of the steps that have failed last
 * @param stages what each stage of a plan calls, in words
 * @param cancelledAt the time of the first cancel, if that has not ended the task at once
 * @param repairs null if it equals {@link RepairState#NONE}
 * @param keys null unless a retry, or a resume from a step, has left idempotency keys
 * @param failure with which the task ends after its undo replay; null unless a person has failed it
 */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record TaskStory(
    @Nullable Instant firstStartedAt,
    List<FailedTries> tries,
    List<String> stages,
    @Nullable Instant cancelledAt,
    @Nullable RepairState repairs,
    @Nullable StepKeys keys,
    @Nullable TaskError failure) {
  static final TaskStory NONE = new TaskStory(null, List.of(), List.of(), null, null, null, null);

  // Each read of the task's row includes this record.
  private static final int MOST_STEPS = 20;

  public TaskStory {
    tries = Objects.requireNonNullElse(tries, List.of());
    stages = Objects.requireNonNullElse(stages, List.of());
  }

  /** A run begins after one that began at this time, if that is not null. */
  public TaskStory after(@Nullable Instant run) {
    return firstStartedAt == null
        ? new TaskStory(run, tries, stages, cancelledAt, repairs, keys, failure)
        : this;
  }

  /** More tries have failed. */
  public TaskStory failed(List<FailedTries> more) {
    Map<String, FailedTries> byStep = new LinkedHashMap<>();
    tries.forEach(known -> byStep.put(known.step(), known));
    for (FailedTries later : more) {
      FailedTries known = byStep.remove(later.step());
      byStep.put(later.step(), known == null ? later : known.and(later));
    }
    int dropped = Math.max(0, byStep.size() - MOST_STEPS);
    List<FailedTries> latest = byStep.values().stream().skip(dropped).toList();
    return new TaskStory(firstStartedAt, latest, stages, cancelledAt, repairs, keys, failure);
  }

  /** Returns the failed tries of a step; null if none are known. */
  public @Nullable FailedTries of(String step) {
    return tries.stream().filter(one -> one.step().equals(step)).findFirst().orElse(null);
  }

  public TaskStory planned(List<String> calls) {
    return new TaskStory(firstStartedAt, tries, calls, cancelledAt, repairs, keys, failure);
  }

  /** The task is cancelled. The time of the first cancel stays. */
  public TaskStory cancelled(Instant now) {
    return cancelledAt == null
        ? new TaskStory(firstStartedAt, tries, stages, now, repairs, keys, failure)
        : this;
  }

  public TaskStory failingWith(@Nullable TaskError error) {
    TaskError brief = TaskStateMachine.brief(error);
    return new TaskStory(firstStartedAt, tries, stages, cancelledAt, repairs, keys, brief);
  }

  public RepairState repair() {
    return Objects.requireNonNullElse(repairs, RepairState.NONE);
  }

  public TaskStory repaired(RepairState state) {
    RepairState stored = state.equals(RepairState.NONE) ? null : state;
    return new TaskStory(firstStartedAt, tries, stages, cancelledAt, stored, keys, failure);
  }

  public TaskStory keyed(StepKeys inherited) {
    return new TaskStory(firstStartedAt, tries, stages, cancelledAt, repairs, inherited, failure);
  }

  /** The steps of the next round have the same names. */
  TaskStory continued() {
    return new TaskStory(firstStartedAt, List.of(), stages, cancelledAt, null, null, failure);
  }
}
