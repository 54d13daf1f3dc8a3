package dev.warren.engine.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import com.fasterxml.jackson.annotation.JsonRawValue;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.warren.Progress;
import dev.warren.engine.task.Flow;
import dev.warren.engine.task.GroupPart;
import dev.warren.engine.task.ScheduledTick;
import dev.warren.engine.task.StepState;
import dev.warren.engine.task.StoredTask;
import dev.warren.engine.task.TaskOptions;
import dev.warren.engine.task.TaskOrigin;
import dev.warren.engine.task.TaskState;
import dev.warren.wire.TaskError;
import dev.warren.wire.TaskIds;
import dev.warren.wire.TraceHeaders;
import dev.warren.wire.codec.Secrets;
import dev.warren.wire.step.LaterSteps;
import io.swagger.v3.oas.annotations.media.Schema;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A task as callers see it.
 *
 * @param argsBrief the first 100 characters of the arguments; present in lists with {@code
 *     args=true}
 * @param result the value as JSON text; present if the task has succeeded, except in lists and for
 *     parts of groups, whose results the group has
 * @param resultRemoved true if the result has been removed; left out otherwise
 * @param error present if the task, or its latest attempt, has failed
 * @param options present if the task has options
 * @param progress present if the task has reported progress
 * @param group present if the task is a part of a group
 */
public record TaskView(
    UUID id,
    @JsonUnwrapped SubmitterView submitter,
    String task,
    String queue,
    TaskState state,
    @JsonInclude(Include.NON_NULL) @Nullable String argsBrief,
    @JsonRawValue
        @JsonInclude(Include.NON_NULL)
        @Schema(implementation = Object.class, description = "there only if the task has succeeded")
        @Nullable String result,
    @JsonInclude(Include.NON_NULL) @Nullable Boolean resultRemoved,
    @JsonInclude(Include.NON_NULL) @Nullable ErrorView error,
    @JsonInclude(Include.NON_NULL) @Nullable OptionsView options,
    @JsonInclude(Include.NON_NULL) @Nullable ProgressView progress,
    int attempts,
    int retries,
    @Nullable String worker,
    @JsonUnwrapped TimesView times,
    @JsonUnwrapped OriginView origin,
    @JsonInclude(Include.NON_NULL) @Nullable PartView group) {

  /**
   * What marks the task of another program; these are members of the task.
   *
   * @param source {@code observed} if another program has submitted the task; left out otherwise
   * @param messageId the id that it chose for the task, if that is not {@code id}
   */
  @JsonInclude(Include.NON_NULL)
  public record SubmitterView(@Nullable String source, @Nullable String messageId) {}

  /**
   * When the task reached its states; these are members of the task.
   *
   * @param dueAt present if the task waits for a timestamp
   * @param waitingFor present while a durable task waits; its state is SCHEDULED then
   * @param calledAt the time in its id, by its caller's clock; present if the store got the call
   *     more than a second later
   * @param firstStartedAt present if a durable task has had several runs; {@code startedAt} is of
   *     the last one
   */
  public record TimesView(
      Instant submittedAt,
      @JsonInclude(Include.NON_NULL) @Nullable Instant dueAt,
      @Nullable Instant startedAt,
      @Nullable Instant finishedAt,
      @JsonInclude(Include.NON_NULL) @Nullable WaitView waitingFor,
      @JsonInclude(Include.NON_NULL) @Nullable Instant calledAt,
      @JsonInclude(Include.NON_NULL) @Nullable Instant firstStartedAt,
      @JsonInclude(Include.NON_NULL)
          @Schema(description = "for If-Match; there until the task has finished")
          @Nullable String etag) {

    static TimesView of(StoredTask task) {
      Instant called = task.id().version() == 7 ? TaskIds.createdAt(task.id().toString()) : null;
      return new TimesView(
          task.submittedAt(),
          task.dueAt(),
          task.startedAt(),
          task.finishedAt(),
          WaitView.of(task),
          called != null && called.plusSeconds(1).isBefore(task.submittedAt()) ? called : null,
          task.steps().durable().story().firstStartedAt(),
          task.state().isFinished() ? null : task.entityTag());
    }
  }

  /**
   * Why a held task needs a choice.
   *
   * @param failed the step that runs again in any case
   * @param laterSteps the first 10 that the task has begun after that failure; none if the choice
   *     is about the step's idempotency key
   * @param detail what each choice repeats and keeps
   */
  public record ChoiceView(String failed, List<String> laterSteps, String detail) {}

  /**
   * What a durable task waits for.
   *
   * @param reason {@code sleep}, {@code signal} or {@code children}; {@code repair} if it is held
   * @param children how many more must end
   * @param signals the JSON Schema of each signal that ends the wait, by its name
   * @param choice present if a resume needs {@code from} or {@code keep}
   */
  @JsonInclude(Include.NON_NULL)
  public record WaitView(
      String reason,
      @Nullable String step,
      @Nullable String signal,
      @Nullable Integer children,
      @Schema(implementation = Object.class) @Nullable Map<String, JsonNode> signals,
      @Nullable ChoiceView choice) {
    static @Nullable WaitView of(StoredTask task) {
      StepState.Wait wait = task.waitsFor();
      LaterSteps later = task.undecided();
      return wait == null
          ? null
          : new WaitView(
              wait.reason(),
              wait.step(),
              wait.signal(),
              wait.reason().equals("children") ? wait.open() : null,
              schemas(wait.signals()),
              later == null
                  ? null
                  : new ChoiceView(later.failed(), later.steps(), later.choices()));
    }

    private static @Nullable Map<String, JsonNode> schemas(@Nullable Map<String, String> texts) {
      if (texts == null || texts.isEmpty()) {
        return null;
      }
      Map<String, JsonNode> schemas = new LinkedHashMap<>();
      texts.forEach((name, text) -> schemas.put(name, JsonMapper.shared().readTree(text)));
      return schemas;
    }
  }

  /**
   * Why the task exists; these are members of the task.
   *
   * @param retryOf the finished task that this one runs again
   * @param schedule the id of the schedule that submitted the task
   * @param scheduledFor the tick of the schedule
   * @param traceId present if the task belongs to a trace
   * @param parent the task that waits for this one
   * @param stages of a workflow or an undo that has begun: what its first stages call, in words
   */
  @JsonInclude(Include.NON_NULL)
  public record OriginView(
      @Nullable UUID retryOf,
      @Nullable String schedule,
      @Nullable Instant scheduledFor,
      @Nullable String traceId,
      @Nullable UUID parent,
      @Nullable List<String> stages) {
    static OriginView of(TaskOrigin origin, StepState steps) {
      StepState.ParentStep parent = steps.parent();
      List<String> stages = steps.durable().story().stages();
      ScheduledTick scheduled = origin.scheduled();
      String trace = origin.traceParent();
      return new OriginView(
          origin.retryOf(),
          scheduled == null ? null : scheduled.schedule(),
          scheduled == null ? null : scheduled.tick(),
          trace == null ? null : TraceHeaders.traceId(trace),
          parent == null ? null : parent.task(),
          stages.isEmpty() ? null : stages);
    }
  }

  /** Why there is no result. */
  public record ErrorView(
      String type, String message, @JsonInclude(Include.NON_NULL) @Nullable String trace) {

    /** Shows an error without its trace. */
    static @Nullable ErrorView brief(@Nullable TaskError error) {
      return error == null ? null : new ErrorView(error.type(), error.message(), null);
    }
  }

  /**
   * The options of a task. A countdown is shown as the eta that it leads to.
   *
   * @param softTimeLimit in seconds
   * @param timeLimit in seconds
   */
  @JsonInclude(Include.NON_NULL)
  public record OptionsView(
      @Nullable Integer priority,
      @Nullable Instant eta,
      @Nullable Instant expires,
      @Nullable BigDecimal softTimeLimit,
      @Nullable BigDecimal timeLimit,
      @Nullable Integer maxRetries,
      @Nullable Map<String, String> labels,
      @JsonUnwrapped FlowView flow,
      @Nullable BigDecimal retryDelay) {

    private static final OptionsView NONE =
        new OptionsView(null, null, null, null, null, null, null, FlowView.of(Flow.NONE), null);

    /** Leaves out the headers, which may be as secret as arguments. */
    static @Nullable OptionsView of(TaskOptions options) {
      OptionsView view =
          new OptionsView(
              options.priority(),
              options.eta(),
              options.expires(),
              seconds(options.softTimeLimit()),
              seconds(options.timeLimit()),
              options.maxRetries() == 0 ? null : options.maxRetries(),
              options.labels().isEmpty() ? null : options.labels(),
              FlowView.of(options.flow()),
              options.more().retryDelay());
      return view.equals(NONE) ? null : view;
    }

    private static @Nullable BigDecimal seconds(@Nullable Duration time) {
      if (time == null) {
        return null;
      }
      BigDecimal seconds = BigDecimal.valueOf(time.toMillis(), 3).stripTrailingZeros();
      return seconds.scale() < 0 ? seconds.setScale(0) : seconds; // 100, not 1E+2
    }
  }

  /** The progress of a task; {@code total} is 0 or less if it is unknown. */
  public record ProgressView(long current, long total, double fraction) {

    static @Nullable ProgressView of(@Nullable Progress progress) {
      return progress == null
          ? null
          : new ProgressView(progress.current(), progress.total(), progress.fraction());
    }
  }

  /**
   * The items of a group that the task computes, and how many of them have an outcome.
   *
   * @param star true if each item is a list of arguments; left out otherwise
   */
  public record PartView(
      UUID id,
      int first,
      int items,
      int done,
      int failed,
      @JsonInclude(Include.NON_NULL) @Nullable Boolean star) {

    static @Nullable PartView of(@Nullable GroupPart part) {
      return part == null
          ? null
          : new PartView(
              part.group(),
              part.first(),
              part.items(),
              part.done(),
              part.failed(),
              part.star() ? true : null);
    }
  }

  public static TaskView of(StoredTask task) {
    boolean isRemoved =
        task.state() == TaskState.SUCCEEDED && task.part() == null && task.result() == null;
    return of(task, null, isRemoved ? true : null, null, null);
  }

  /** The view in a list, whose tasks are read without results. */
  public static TaskView brief(StoredTask task) {
    return brief(task, null);
  }

  static TaskView brief(StoredTask task, @Nullable String argsBrief) {
    return of(task, null, null, argsBrief, null);
  }

  /** The view of a task that another program has submitted. */
  public static TaskView observed(StoredTask task) {
    return observed(task, null, null);
  }

  public static TaskView observed(
      StoredTask task, @Nullable String argsBrief, @Nullable String messageId) {
    return of(task, TaskSource.OBSERVED.toString(), null, argsBrief, messageId);
  }

  private static TaskView of(
      StoredTask task,
      @Nullable String source,
      @Nullable Boolean resultRemoved,
      @Nullable String argsBrief,
      @Nullable String messageId) {
    TaskError error = task.error();
    return new TaskView(
        task.id(),
        new SubmitterView(source, messageId),
        task.task(),
        task.queue(),
        task.state(),
        argsBrief,
        task.part() == null ? Secrets.hideIfThere(task.result()) : null,
        resultRemoved,
        error == null ? null : new ErrorView(error.type(), error.message(), error.trace()),
        OptionsView.of(task.options()),
        ProgressView.of(task.progress()),
        task.attempts(),
        task.retries(),
        task.worker(),
        TimesView.of(task),
        OriginView.of(task.options().origin(), task.steps()),
        PartView.of(task.part()));
  }
}
