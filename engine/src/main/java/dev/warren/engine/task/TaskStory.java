package dev.warren.engine.task;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.warren.wire.step.FailedTries;
import dev.warren.wire.step.StepKeys;
import dev.warren.wire.step.StepOrder;
import dev.warren.wire.step.StepRequest;
import java.time.Instant;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * What a durable task or a workflow keeps mainly for those who look at it. An engine of an earlier
 * release may drop it, which costs at most a needless warning, a later second cancel, another
 * resume, or a retry that chooses its steps as that release does.
 *
 * @param firstStartedAt when its first run began; null until a second one has begun
 * @param tries of the steps that have failed last
 * @param stages what each stage of a plan calls, in words
 * @param passedChildren see {@link StepRequest.Remarks}
 * @param caughtChildren see {@link StepRequest.Remarks}
 * @param order see {@link StepRequest.Remarks}
 * @param cancelledAt the time of the first cancel, if that has not ended the task at once
 * @param lastStepAtResume the highest step number at the latest resume; null if there was none
 * @param keys null unless the task is a retry that has inherited idempotency keys
 */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record TaskStory(
    @Nullable Instant firstStartedAt,
    List<FailedTries> tries,
    List<String> stages,
    String passedChildren,
    String caughtChildren,
    String order,
    @Nullable Instant cancelledAt,
    @Nullable Integer lastStepAtResume,
    @Nullable StepKeys keys) {
  static final TaskStory NONE =
      new TaskStory(null, List.of(), List.of(), "", "", "", null, null, null);

  // Each read of the task's row includes this record.
  private static final int MOST_STEPS = 20;

  public TaskStory {
    tries = Objects.requireNonNullElse(tries, List.of());
    stages = Objects.requireNonNullElse(stages, List.of());
    passedChildren = Objects.requireNonNullElse(passedChildren, "");
    caughtChildren = Objects.requireNonNullElse(caughtChildren, "");
    order = Objects.requireNonNullElse(order, "");
  }

  /** A run begins after one that began at this time, if that is not null. */
  public TaskStory after(@Nullable Instant run) {
    return firstStartedAt == null ? with(draft -> draft.firstStartedAt = run) : this;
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
    return with(draft -> draft.tries = byStep.values().stream().skip(dropped).toList());
  }

  /** Returns the failed tries of a step; null if none are known. */
  public @Nullable FailedTries of(String step) {
    return tries.stream().filter(one -> one.step().equals(step)).findFirst().orElse(null);
  }

  public TaskStory planned(List<String> calls) {
    return with(draft -> draft.stages = calls);
  }

  /** The task is cancelled. The time of the first cancel stays. */
  public TaskStory cancelled(Instant now) {
    return cancelledAt == null ? with(draft -> draft.cancelledAt = now) : this;
  }

  /** Notes a resume of a task whose highest step number is {@code lastStep}. */
  public TaskStory resumed(int lastStep) {
    return with(draft -> draft.lastStepAtResume = lastStep);
  }

  /** Returns the step numbers of the children that the code has gone on from. */
  public BitSet passedChildNumbers() {
    return StepRequest.Condition.numbers(passedChildren);
  }

  /** The code has gone on from more children. */
  public TaskStory passed(String children) {
    BitSet all = passedChildNumbers();
    all.or(StepRequest.Condition.numbers(children));
    return with(draft -> draft.passedChildren = StepRequest.Condition.text(all));
  }

  /** Replaces the children whose failures the code has caught. */
  public TaskStory caught(String children) {
    return with(draft -> draft.caughtChildren = children);
  }

  /** Replaces the text of the {@link StepOrder}. */
  public TaskStory reordered(String text) {
    return with(draft -> draft.order = text);
  }

  public TaskStory keyed(StepKeys inherited) {
    return with(draft -> draft.keys = inherited);
  }

  /** Returns the order in which the task's code reaches its steps. */
  public StepOrder codeOrder() {
    return StepOrder.parse(order);
  }

  /** The steps of the next round have the same names. */
  TaskStory continued() {
    return new TaskStory(firstStartedAt, List.of(), stages, "", "", "", cancelledAt, null, null);
  }

  private TaskStory with(Consumer<Draft> change) {
    Draft draft = new Draft();
    change.accept(draft);
    return new TaskStory(
        draft.firstStartedAt,
        draft.tries,
        draft.stages,
        draft.passedChildren,
        draft.caughtChildren,
        draft.order,
        draft.cancelledAt,
        draft.lastStepAtResume,
        draft.keys);
  }

  /** A mutable copy of the story. */
  private final class Draft {
    @Nullable Instant firstStartedAt = TaskStory.this.firstStartedAt;
    List<FailedTries> tries = TaskStory.this.tries;
    List<String> stages = TaskStory.this.stages;
    String passedChildren = TaskStory.this.passedChildren;
    String caughtChildren = TaskStory.this.caughtChildren;
    String order = TaskStory.this.order;
    @Nullable Instant cancelledAt = TaskStory.this.cancelledAt;
    @Nullable Integer lastStepAtResume = TaskStory.this.lastStepAtResume;
    @Nullable StepKeys keys = TaskStory.this.keys;
  }
}
