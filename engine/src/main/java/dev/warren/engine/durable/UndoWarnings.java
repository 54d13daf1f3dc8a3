package dev.warren.engine.durable;

import dev.warren.engine.task.StepState;
import dev.warren.engine.task.StoredTask;
import dev.warren.engine.task.TaskState;
import dev.warren.engine.task.TaskStateMachine;
import dev.warren.wire.TaskError;
import dev.warren.wire.step.FailedStep;
import dev.warren.wire.step.PlanFormat;
import dev.warren.wire.step.StepRecord;
import dev.warren.wire.step.StepRecord.Kind;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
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
  static final String OF_CHILDREN =
      "the task has ended before it went on from children that have succeeded: ";

  private static final int MAX_NAMES = 5;
  private static final String REMEDY =
      "Make up for a missing call yourself, unless you retry the task and the retry keeps the step that the call would undo";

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
    if (!mayPrecedeUndoCall(last)) {
      return List.of();
    }
    StepRecord step = lastStepExcept(Kind.SLEEP).orElse(null);
    if (step == null) {
      return List.of();
    }
    String then = step.equals(last) ? "" : " and then '%s'".formatted(last.name());
    return List.of(
        "the task has ended early, after step '%s'%s. An undoWith that it has not reached is not recorded, and its call does not run. %s"
            .formatted(step.name(), then, REMEDY));
  }

  /** True unless the code is known not to have got past its last call. */
  private boolean mayPrecedeUndoCall(StepRecord last) {
    boolean isHeld = StepState.Wait.REPAIR.equals(task.steps().run().waits());
    boolean wasBetweenRuns = !isHeld && TaskStateMachine.CANCELLED.equals(task.error());
    boolean wasWoken = wasBetweenRuns && task.retries() == 0 && last.endedAt() != null;
    return switch (last.kind()) {
      case STEP, UNDO -> true;
      case SLEEP -> last.hasWaited() && !wasWoken;
      case SIGNAL -> last.hasWaited() && !(wasWoken && last.hasTimedOut());
      case CHILD -> !wasWoken && !unpassedChildren().contains(last.name());
      case ATTEMPT -> isCommitting(last) || (isHeld ? !hasHeldTask(last) : !wasBetweenRuns);
    };
  }

  private static boolean isCommitting(StepRecord attempt) {
    TaskError error = attempt.error();
    return error != null && error.type().equals(FailedStep.COMMITTING);
  }

  /** A step whose exception has left the method gets all its tries anew. */
  private boolean hasHeldTask(StepRecord attempt) {
    return tables.steps(task.id(), List.of(attempt.name())).stream()
        .allMatch(step -> FailedStep.of(step).tries() == 0);
  }

  /** Returns the last step that is no undo call, no since, and not of this kind. */
  private Optional<StepRecord> lastStepExcept(Kind kind) {
    return outline.stream()
        .filter(step -> step.kind() != Kind.UNDO && step.kind() != kind)
        .filter(step -> !step.name().startsWith(StepRecord.SINCE))
        .reduce((earlier, later) -> later);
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
        ? error.type().equals(TaskError.WORKER_LOST) || error.exceedsTimeLimit()
        : !error.message().equals("terminated");
  }

  /** A record after the loss shows that the worker was between two steps, unless it had threads. */
  private List<String> ofLostWorker() {
    StepState.Run run = task.steps().run();
    if (run.losses() == 0
        || (run.losses() <= run.forgiven() && tables.newestLooseSteps(task.id(), 1).isEmpty())) {
      return List.of();
    }
    String step =
        lastStepExcept(Kind.ATTEMPT)
            .map(last -> "the step after '%s'".formatted(last.name()))
            .orElse("its first step");
    return List.of(
        "the task has lost a worker, which may have begun %s. Unless that is a stepOnce, its effect is neither recorded nor undone, so check for it. An undoWith behind that step is not recorded either"
            .formatted(step));
  }

  List<String> ofChildren() {
    List<String> names = unpassedChildren();
    return names.isEmpty()
        ? List.of()
        : List.of(
            "%s%s. If they need an undo, look for it among the recorded undo calls. %s"
                .formatted(OF_CHILDREN, quoted(names), REMEDY));
  }

  private List<String> unpassedChildren() {
    BitSet passed = task.steps().durable().story().passedChildNumbers();
    return outline.stream()
        .filter(step -> step.kind() == Kind.CHILD && step.hasSucceeded())
        .filter(step -> !passed.get(step.number()) && !step.name().equals(PlanFormat.UNDO))
        .map(StepRecord::name)
        .toList();
  }

  private static String quoted(List<String> names) {
    String first = names.stream().limit(MAX_NAMES).collect(Collectors.joining("', '", "'", "'"));
    return names.size() > MAX_NAMES
        ? first + " and " + (names.size() - MAX_NAMES) + " more"
        : first;
  }
}
