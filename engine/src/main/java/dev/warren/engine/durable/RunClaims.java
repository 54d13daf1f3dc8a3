package dev.warren.engine.durable;

import dev.warren.engine.durable.StepMachine.CallRules;
import dev.warren.engine.task.DurableState;
import dev.warren.engine.task.StepState;
import dev.warren.engine.task.StepState.Run;
import dev.warren.engine.task.StepState.Wait;
import dev.warren.engine.task.StoreIds;
import dev.warren.engine.task.StoredTask;
import dev.warren.engine.task.TaskBuilder;
import dev.warren.engine.task.TaskReads.Locked;
import dev.warren.engine.task.TaskState;
import dev.warren.engine.task.TaskStateMachine;
import dev.warren.engine.task.TaskStory;
import dev.warren.wire.TaskError;
import dev.warren.wire.step.Life;
import dev.warren.wire.step.RunRequest;
import dev.warren.wire.step.StepAnswer;
import dev.warren.wire.step.StepAnswer.Done;
import dev.warren.wire.step.StepAnswer.Granted;
import dev.warren.wire.step.StepAnswer.Released;
import dev.warren.wire.step.StepAnswer.Unfit;
import dev.warren.wire.step.StepAnswer.Written;
import dev.warren.wire.step.StepRequest.Change;
import dev.warren.wire.step.StepRequest.Commit;
import dev.warren.wire.step.StepRequest.ReadPage;
import dev.warren.wire.step.StepRequest.ReadSlice;
import dev.warren.wire.step.StepRequest.RunClaim;
import dev.warren.wire.step.StepRequest.Write;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;

/**
 * Decides which run owns a task, durable or not, and passes on only the requests of that run.
 * Within one transaction; not thread-safe.
 *
 * <p>A claim is granted if it names the task's life, its dispatch is current and its turn the
 * highest so far, or if its run is the owner already. A task with an order or a limit stays with
 * its owner's message and the copies of that message.
 */
final class RunClaims {
  private final StepTables tables;
  private final StepMachine steps;

  private final Map<UUID, Locked> held = new HashMap<>();

  RunClaims(StepTables tables, CallRules calls, Instant now) {
    this.tables = tables;
    this.steps = new StepMachine(tables, calls, now, this::keep);
  }

  /** Returns the answers in the order of the requests. */
  List<StepAnswer> answer(List<RunRequest> requests) {
    tables
        .lock(requests.stream().map(request -> StoreIds.inStore(request.task())).toList())
        .forEach(row -> held.put(row.task().id(), row));
    return requests.stream().map(this::answer).toList();
  }

  private StepAnswer answer(RunRequest request) {
    Locked row = held.get(StoreIds.inStore(request.task()));
    if (row == null) {
      return request.request() instanceof RunClaim claim
              && claim.life() != null
              && !Objects.equals(claim.life(), Life.NONE)
          ? new Released() // its message names this store, which has deleted it
          : new Unfit(
              "the store behind this worker's warren.intake does not have the task; set warren.intake as in the task's engine");
    }
    StoredTask task = row.task();
    boolean isOwner = request.run().equals(task.steps().run().owner());
    if (task.state().isFinished()
        || !StoreIds.inMessage(task.id(), task.generation()).equals(request.task())
        || (!isOwner && !(request.request() instanceof RunClaim))) {
      return new Released();
    }
    boolean isCancelled = row.cancelRequested();
    return switch (request.request()) {
      case RunClaim claim -> claim(row, request.run(), claim);
      case ReadPage(String after) -> StepPages.paged(isCancelled, page(task, after));
      case Commit _ -> new Done(isCancelled, List.of());
      case Write it ->
          new Written(isCancelled, tables.write(task.id(), request.run(), it.writing()));
      case ReadSlice it -> StepPages.slice(isCancelled, StepPages.value(tables, task, it), it);
      case Change change -> steps.answer(row, change);
    };
  }

  private StoredTask keep(StoredTask task) {
    held.computeIfPresent(task.id(), (id, row) -> new Locked(task, row.cancelRequested()));
    return task;
  }

  private StepAnswer claim(Locked row, UUID run, RunClaim claim) {
    StoredTask task = row.task();
    if (claim.attempt() == null && !task.task().equals(claim.name())) {
      return new Unfit(
          "task %s is durable, and cannot replace another task; enqueue it instead"
              .formatted(claim.name()));
    }

    if (task.life() != null && !task.life().equals(claim.life())) {
      return new Released(); // the claim does not come from the task's message
    }
    Run before = task.steps().run();
    Wait wait = before.waits();
    boolean isAsleep = task.waitsFor() != null && task.dueAt() == null;
    if (!run.equals(before.owner())) {
      boolean isOverdue =
          !task.steps().isClaimed() && claim.attempt() != null && claim.attempt() < task.attempts();
      if (isAsleep
          || before.isDuplicate(claim.lineage())
          || isOverdue
          || claim.ticket().dispatch() != task.steps().current()
          || claim.ticket().turn() <= before.turn()) {
        return new Released();
      }
      if (wait != null && wait.step() != null) { // only its deadline has published this dispatch
        steps.endWait(task.id(), wait.step(), null);
      }
    }
    StepTables.StepPage page = page(task, "");
    if (!run.equals(before.owner())) {
      tables.claimed(task, keep(claimed(task, run, claim, !page.steps().isEmpty())));
    }
    StoredTask owned = Objects.requireNonNull(held.get(task.id())).task();
    return new Granted(grant(owned), StepPages.paged(row.cancelRequested(), page));
  }

  static StepAnswer.Grant grant(StoredTask task) {

    TaskStory story = task.steps().durable().story();
    return new StepAnswer.Grant(
        task.queue(),
        task.attempts(),
        task.retries() - task.steps().durable().retriesBefore(),
        task.options().maxRetries(),
        task.steps().run().forgiven(),
        task.scope().equals(task.id()) ? null : task.scope(),
        story.keys(),
        story.repairs());
  }

  private StepTables.StepPage page(StoredTask task, String after) {
    return task.steps().isDurable()
        ? tables.page(task.id(), after)
        : new StepTables.StepPage(List.of(), false);
  }

  /** A run after a wait goes on with the same attempt. */
  static StoredTask claimed(StoredTask task, UUID run, RunClaim claim, boolean hasSteps) {
    Run before = task.steps().run();
    boolean hasAwaitedABuild =
        task.error() != null && task.error().type().equals(TaskError.NOT_REGISTERED);
    boolean isNew =
        task.attempts() == 0 || (task.state() == TaskState.RETRYING && !hasAwaitedABuild);
    boolean begins =
        claim.maxLosses() == null || claim.losses() - before.forgiven() < claim.maxLosses();
    int afterLosses = Math.max(0, claim.losses() - before.losses() - (begins ? 0 : 1));
    TaskBuilder draft = new TaskBuilder(task);
    draft.state = TaskState.STARTED;
    draft.attempts =
        claim.attempt() != null
            ? Math.max(task.attempts(), claim.attempt())
            : task.attempts() + (isNew ? 1 : 0) + afterLosses;
    draft.progress =
        claim.attempt() == null || draft.attempts == task.attempts() ? task.progress() : null;

    if (begins) {
      draft.worker = TaskStateMachine.shortened(claim.worker(), TaskStateMachine.LONGEST_NAME);
      draft.startedAt = TaskStateMachine.timestamp(claim.at());
    }
    draft.dueAt = null;
    draft.error = null;
    boolean isCodeKept = claim.attempt() == null || task.steps().parent() != null; // for repairs
    DurableState durable = task.steps().durable().runBy(isCodeKept ? claim.code() : null, hasSteps);
    draft.steps =
        new StepState(
            task.steps().current(),
            new Run(
                claim.ticket().turn(),
                run,
                claim.losses(),
                before.forgiven(),
                null,
                claim.lineage()),
            task.steps().parent(),
            claim.attempt() != null,
            claim.attempt() == null
                ? durable.with(durable.story().after(task.startedAt()))
                : durable);
    return draft.done();
  }
}
