package dev.warren.test.rig;

import dev.warren.AsyncResult;
import dev.warren.Signal;
import dev.warren.StoredTasks;
import dev.warren.TaskCall;
import dev.warren.TaskId;
import dev.warren.client.stored.ForwardingTasks;
import dev.warren.client.stored.Intake;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/** The stored tasks of a {@link ProbeWarren}. Thread-safe. */
final class ProbeTasks extends ForwardingTasks implements Intake {
  private final Rig rig;
  private final ProbeWarren warren;
  private final StoredTasks tasks;
  private final Intake intake;

  ProbeTasks(Rig rig, ProbeWarren warren) {
    this.rig = rig;
    this.warren = warren;
    this.tasks = rig.client.stored();
    this.intake = Intake.of(tasks);
  }

  @Override
  protected StoredTasks others() {
    return tasks;
  }

  @Override
  public StoredTasks atOnce() {
    return this;
  }

  private <R> TaskCall<R> seen(TaskCall<R> given, boolean isTransactional) {
    TaskCall<R> call = warren.interceptors().apply(given);
    warren.record(call, isTransactional);
    return call;
  }

  @Override
  public <R> List<TaskId<R>> enqueueAll(Iterable<? extends TaskCall<R>> calls) {
    return enqueueAll(calls, entry -> false);
  }

  @Override
  public <R> List<TaskId<R>> enqueueAll(
      Iterable<? extends TaskCall<R>> calls, Predicate<Entry> goesAnotherWay) {
    List<TaskCall<R>> all = new ArrayList<>();
    calls.forEach(call -> all.add(seen(call, false)));
    List<TaskId<R>> ids = intake.enqueueAll(all, goesAnotherWay);
    ids.forEach(id -> rig.runs.submitted(id.toString()));
    rig.submitted();
    return ids;
  }

  // --- calls in transactions ---------------------------------------------------------------------

  @Override
  public Entry write(TaskCall<?> call) {
    Entry entry = intake.write(seen(call, true));
    rig.runs.submitted(entry.id().toString());
    Transactions.whenOver(
        isCommitted -> {
          if (isCommitted) {
            rig.submitted();
          }
        });
    return entry;
  }

  @Override
  public CompletableFuture<Void> send(Entry entry) {
    CompletableFuture<Void> sent =
        intake.send(entry).thenRun(() -> rig.underWay.storedUnseen(entry.id()));
    Patience.await("the engine has stored task " + entry.id(), sent::isDone);
    rig.submitted();
    return sent;
  }

  /** Waits while the broker is stopped, because an outbox would try again only after seconds. */
  @Override
  public CompletableFuture<Void> commit(Entry entry) {
    return rig.brokerIsBack()
        .thenCompose(back -> intake.commit(entry))
        .thenRun(
            () -> {
              rig.underWay.storedUnseen(entry.id());
              rig.submittedInTheBackground();
            });
  }

  @Override
  public void fedBy(BooleanSupplier hasRows) {
    rig.underWay.addOutbox(hasRows);
  }

  // --- tasks that exist --------------------------------------------------------------------------

  @Override
  public <R> AsyncResult<R> result(TaskId<R> id) {
    return result(id, () -> false);
  }

  @Override
  public <R> AsyncResult<R> result(TaskId<R> id, BooleanSupplier isOnItsWay) {
    return rig.handles.of(intake.result(id, isOnItsWay));
  }

  @Override
  public boolean cancel(TaskId<?> id) {
    boolean wasUnfinished = super.cancel(id);
    rig.submitted();
    return wasUnfinished;
  }

  @Override
  public <R> TaskId<R> retry(TaskId<R> id) {
    TaskId<R> next = super.retry(id);
    rig.submitted();
    return next;
  }

  @Override
  public <T> void signal(TaskId<?> id, Signal<T> signal, T value) {
    super.signal(id, signal, value);
    rig.submitted();
  }

  @Override
  public boolean resume(TaskId<?> id) {
    boolean wasHeld = super.resume(id);
    rig.submitted();
    return wasHeld;
  }

  @Override
  public boolean fail(TaskId<?> id, boolean undo) {
    boolean wasHeld = super.fail(id, undo);
    rig.submitted();
    return wasHeld;
  }
}
