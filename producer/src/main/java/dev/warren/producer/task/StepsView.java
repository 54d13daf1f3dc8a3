package dev.warren.producer.task;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonRawValue;
import dev.warren.engine.durable.StepStore;
import dev.warren.engine.task.StoredTask;
import dev.warren.engine.task.TaskState;
import dev.warren.wire.TaskError;
import dev.warren.wire.codec.Secrets;
import dev.warren.wire.step.StepRecord;
import io.swagger.v3.oas.annotations.media.Schema;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The steps of a durable task, in the order in which it began them.
 *
 * @param next the cursor of the next page; left out on the last one
 */
public record StepsView(
    List<StepView> steps, @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String next) {

  /**
   * One step.
   *
   * @param kind {@code step}, {@code sleep}, {@code signal}, {@code child} or {@code undo}
   * @param state {@code WAITING}, {@code SUCCEEDED}, {@code FAILED} or {@code TIMED_OUT}; {@code
   *     ABANDONED} if the task has finished during the wait
   * @param value present if the step has one, except for an undo and with {@code values=false}
   * @param child the task of a child; only its id once it is pruned
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record StepView(
      String name,
      String kind,
      String state,
      @JsonRawValue @Schema(implementation = Object.class) @Nullable String value,
      TaskView.@Nullable ErrorView error,
      @Nullable ChildView child,
      Instant startedAt,
      @Nullable Instant endedAt) {}

  /**
   * The task of a child.
   *
   * @param hasSteps whether it is durable itself
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record ChildView(
      UUID id,
      @Nullable String task,
      @Nullable String queue,
      @Nullable TaskState state,
      boolean hasSteps) {}

  static StepsView of(StoredTask task, StepStore.Timeline timeline) {
    List<StepRecord> steps = timeline.steps();
    return new StepsView(
        steps.stream().map(step -> of(task, step, timeline.children())).toList(),
        timeline.hasMore() && !steps.isEmpty()
            ? String.valueOf(steps.get(steps.size() - 1).number())
            : null);
  }

  private static StepView of(StoredTask task, StepRecord step, Map<UUID, StoredTask> children) {
    TaskError error = step.error();
    String value =
        step.kind() == StepRecord.Kind.UNDO || step.endedAt() == null ? null : step.value();
    return new StepView(
        step.name(),
        step.kind() == StepRecord.Kind.ATTEMPT
            ? "step"
            : step.kind().name().toLowerCase(Locale.ROOT),
        state(task, step),
        value == null || value.isEmpty() ? null : Secrets.hideIfThere(value),
        error == null ? null : new TaskView.ErrorView(error.type(), error.message(), null),
        step.child() == null ? null : child(step.child(), children.get(step.child())),
        step.startedAt(),
        step.endedAt());
  }

  private static String state(StoredTask task, StepRecord step) {
    if (step.endedAt() == null) {
      return task.state().isFinished() && step.child() == null ? "ABANDONED" : "WAITING";
    }
    return step.error() != null ? "FAILED" : step.hasTimedOut() ? "TIMED_OUT" : "SUCCEEDED";
  }

  private static ChildView child(UUID id, @Nullable StoredTask child) {
    return child == null
        ? new ChildView(id, null, null, null, false)
        : new ChildView(id, child.task(), child.queue(), child.state(), child.steps().isDurable());
  }
}
