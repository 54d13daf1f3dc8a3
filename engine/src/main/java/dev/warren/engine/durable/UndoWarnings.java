package dev.warren.engine.durable;

import dev.warren.engine.task.StepState;
import dev.warren.engine.task.StoredTask;
import dev.warren.engine.task.TaskState;
import dev.warren.wire.TaskError;
import dev.warren.wire.step.FailedStep;
import dev.warren.wire.step.PlanFormat;
import dev.warren.wire.step.StepRecord;
import dev.warren.wire.step.StepRecord.Kind;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Names the effects of a failed or cancelled task that may lack an undo call. Only the code after a
 * step knows whether it has one.
 *
 * @param outline the task's steps by their numbers
 */
@NullMarked
record UndoWarnings(StepTables tables, StoredTask task, List<StepRecord> outline) {
  private static final int MAX_NAMES = 5;
  private static final String REMEDY =
      "A retry that keeps a step records its call. Only without such a retry, undo the step yourself";

  /** Returns whether a task has ended in a way that runs the undo calls of its own code. */
  static boolean applyTo(StoredTask task) {
    return task.state().isFinished()
        && task.state() != TaskState.SUCCEEDED
        && task.steps().isDurable()
        && task.attempts() > 0
        && !task.steps().durable().skipsUndo()
        && !PlanFormat.is(task.task());
  }

  /** Returns the warnings at the end of the task. */
  List<String> all() {
    return Stream.of(ofLastStep(), ofLostWorker(), ofChildren()).flatMap(List::stream).toList();
  }

  private List<String> ofLastStep() {
    if (outline.isEmpty() || !wasInterrupted()) {
      return List.of();
    }
    List<String> loose = tables.newestLooseSteps(task.id(), MAX_NAMES);
    if (!loose.isEmpty()) {
      return List.of(
          "the task has ended early, and has run steps in other threads or in a catch or finally block, such as %s. Any of its steps may lack the call of its undoWith, so compare them with the recorded undo calls. %s"
              .formatted(quoted(loose), REMEDY));
    }
    StepRecord last = outline.get(outline.size() - 1);
    TaskError error = last.error();
    return last.hasSucceeded() || (error != null && error.type().equals(FailedStep.COMMITTING))
        ? List.of(
            "the task has ended early, after step '%s'. If an undoWith follows that step, its call is not recorded and does not run. %s"
                .formatted(last.name(), REMEDY))
        : List.of();
  }

  /** Whether the last run has neither failed by itself, nor reached a wait, nor seen the cancel. */
  private boolean wasInterrupted() {
    StepState.Wait wait = task.steps().run().waits();
    TaskError error = task.error();
    if (error == null) {
      return false;
    }
    if (wait != null) {
      return wait.equals(StepState.Wait.REPAIR);
    }
    return task.state() == TaskState.FAILED
        ? error.type().equals(TaskError.WORKER_LOST)
        : !error.message().equals("terminated");
  }

  /** A record after the loss shows that the worker was between two steps, unless it had threads. */
  private List<String> ofLostWorker() {
    StepState.Run run = task.steps().run();
    if (task.state() != TaskState.REVOKED
        || run.losses() == 0
        || (run.losses() <= run.forgiven() && tables.newestLooseSteps(task.id(), 1).isEmpty())) {
      return List.of();
    }
    String step =
        outline.isEmpty()
            ? "its first step"
            : "the step after '%s'".formatted(outline.get(outline.size() - 1).name());
    return List.of(
        "the task has lost a worker, which may have begun %s. Unless that is a stepOnce, its effect is neither recorded nor undone, so check for it"
            .formatted(step));
  }

  /**
   * Warns of children that the code may not have got to: they have succeeded while a step was open
   * whose end the last run has not seen. As many undo calls as results count as complete.
   */
  List<String> ofChildren() {
    Instant since =
        outline.stream()
            .filter(this::wasOpenInLastRun)
            .map(StepRecord::startedAt)
            .min(Comparator.naturalOrder())
            .orElse(Instant.MAX);
    List<StepRecord> children =
        outline.stream()
            .filter(step -> step.kind() == Kind.CHILD && step.hasSucceeded())
            .filter(step -> Objects.requireNonNull(step.endedAt()).isAfter(since))
            .toList();
    if (children.isEmpty()) {
      return List.of();
    }
    List<StepRecord> later = outline.subList(outline.indexOf(children.get(0)), outline.size());
    return later.stream().filter(step -> step.kind() == Kind.UNDO).count()
            >= later.stream().filter(StepRecord::hasSucceeded).count()
        ? List.of()
        : List.of(
            "the task may have ended before it reached the undoWith of a child that has succeeded: %s. If its children need an undo, compare them with the recorded undo calls. %s"
                .formatted(quoted(children.stream().map(StepRecord::name).toList()), REMEDY));
  }

  private boolean wasOpenInLastRun(StepRecord step) {
    Instant end = step.endedAt();
    Instant run = task.startedAt();
    return end == null || step.wasRevoked() || run == null || end.isAfter(run);
  }

  private static String quoted(List<String> names) {
    String first = names.stream().limit(MAX_NAMES).collect(Collectors.joining("', '", "'", "'"));
    return names.size() > MAX_NAMES ? first + " and others" : first;
  }
}
