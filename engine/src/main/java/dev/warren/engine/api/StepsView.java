package dev.warren.engine.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonRawValue;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.warren.engine.durable.StepEnds;
import dev.warren.engine.durable.StepStore;
import dev.warren.engine.task.DurableState;
import dev.warren.engine.task.StoredTask;
import dev.warren.engine.task.TaskState;
import dev.warren.wire.TaskError;
import dev.warren.wire.codec.Secrets;
import dev.warren.wire.step.FailedTries;
import dev.warren.wire.step.StepRecord;
import io.swagger.v3.oas.annotations.media.Schema;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The steps of a durable task, in the order in which they were first recorded.
 *
 * @param next the cursor of the next page; left out on the last one
 * @param signals the oldest 100 that no wait has taken, on the first page; left out if there are
 *     none
 * @param retryKeeps of a finished task, the steps of this page that a plain retry does not run
 *     again
 */
public record StepsView(
    List<StepView> steps,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String next,
    @JsonUnwrapped CodeView code,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) @Nullable List<UntakenView> signals,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable List<String> retryKeeps) {

  /**
   * The code that has run the task last; these are members of the answer.
   *
   * @param round how often the task has continued as another call, or was resumed from a step
   * @param warnings risks that its runs have noticed
   */
  @JsonInclude(JsonInclude.Include.NON_EMPTY)
  public record CodeView(
      @Nullable String application,
      @Nullable String version,
      @Nullable Integer round,
      @Nullable List<String> warnings) {}

  /**
   * A signal that no wait has taken.
   *
   * @param setAside why it did not fit its wait; left out if it still waits
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record UntakenView(String name, @Nullable String setAside) {}

  /**
   * One step.
   *
   * @param kind {@code step}, {@code sleep}, {@code signal}, {@code child} or {@code undo}
   * @param state {@code WAITING}, {@code SUCCEEDED}, {@code FAILED} or {@code TIMED_OUT}; {@code
   *     ABANDONED} if the task has finished during the wait. An undo is {@code ARMED} until it
   *     runs, and {@code UNUSED} if it never will
   * @param value present if the step has one, except for an undo and with {@code values=false}
   * @param child the task of a child; only its id once it is pruned
   * @param failedTries present if tries of the step have thrown, for the last 20 such steps
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record StepView(
      String name,
      String kind,
      String state,
      @JsonRawValue @Schema(implementation = Object.class) @Nullable String value,
      TaskView.@Nullable ErrorView error,
      @Nullable ChildView child,
      @Nullable TriesView failedTries,
      @JsonUnwrapped SpanView span) {}

  /**
   * When a step began and ended; these are members of the step.
   *
   * @param tryNumber of a child that a repair has started again; left out for its first try
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record SpanView(
      Instant startedAt, @Nullable Instant endedAt, @Nullable Integer tryNumber) {}

  /**
   * The tries of a step that have thrown.
   *
   * @param since when the first of them began
   * @param error of the last of them
   */
  public record TriesView(int count, Instant since, TaskView.ErrorView error) {
    static @Nullable TriesView of(@Nullable FailedTries tries) {
      return tries == null
          ? null
          : new TriesView(
              tries.count(),
              tries.since(),
              Objects.requireNonNull(TaskView.ErrorView.brief(tries.error())));
    }
  }

  /**
   * The task of a child.
   *
   * @param hasSteps whether it is durable itself
   * @param error of its latest attempt, while it is unfinished
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record ChildView(
      UUID id,
      @Nullable String task,
      @Nullable String queue,
      @Nullable TaskState state,
      boolean hasSteps,
      @Nullable Integer attempts,
      TaskView.@Nullable WaitView waitingFor,
      TaskView.@Nullable ErrorView error) {}

  /** Takes the outline of a task that has finished, and an empty one of any other. */
  static StepsView of(
      StoredTask task,
      StepStore.Timeline timeline,
      List<StepRecord> outline,
      List<StepStore.Untaken> signals) {
    DurableState durable = task.steps().durable();
    Set<String> kept =
        StepEnds.keptByARetry(task, outline).stream()
            .map(StepRecord::name)
            .collect(Collectors.toSet());
    List<StepRecord> steps = timeline.steps();
    return new StepsView(
        steps.stream().map(step -> of(task, step, timeline)).toList(),
        timeline.hasMore() && !steps.isEmpty()
            ? String.valueOf(steps.get(steps.size() - 1).number())
            : null,
        new CodeView(
            durable.application(),
            durable.version(),
            durable.round() == 0 ? null : durable.round(),
            durable.warnings()),
        signals.stream().map(signal -> new UntakenView(signal.name(), signal.reason())).toList(),
        outline.isEmpty()
            ? null
            : steps.stream().map(StepRecord::name).filter(kept::contains).toList());
  }

  private static StepView of(StoredTask task, StepRecord step, StepStore.Timeline timeline) {
    TaskError error = timeline.error(step);
    UUID child = step.child();
    boolean isUndo = step.kind() == StepRecord.Kind.UNDO;
    String value = isUndo || error != null || step.endedAt() == null ? null : step.value();
    return new StepView(
        step.name(),
        step.kind() == StepRecord.Kind.ATTEMPT
            ? "step"
            : step.kind().name().toLowerCase(Locale.ROOT),
        timeline.state(task, step),
        value == null || value.isEmpty() ? null : Secrets.hideIfThere(value),
        TaskView.ErrorView.brief(error),
        child == null ? null : child(child, timeline.children().get(child)),
        TriesView.of(task.steps().durable().story().of(step.name())),
        new SpanView(step.startedAt(), step.endedAt(), step.tryNumber()));
  }

  private static ChildView child(UUID id, @Nullable StoredTask child) {
    return child == null
        ? new ChildView(id, null, null, null, false, null, null, null)
        : new ChildView(
            id,
            child.task(),
            child.queue(),
            child.state(),
            child.steps().isDurable(),
            child.attempts(),
            TaskView.WaitView.of(child),
            child.state().isFinished() ? null : TaskView.ErrorView.brief(child.error()));
  }
}
