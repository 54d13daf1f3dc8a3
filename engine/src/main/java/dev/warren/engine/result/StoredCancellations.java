package dev.warren.engine.result;

import dev.warren.engine.store.ResultStore;
import dev.warren.engine.store.ResultStore.Cancelled;
import dev.warren.engine.store.StepEffects;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * Cancels tasks in the store, which is final for those that have not started. Then it asks all
 * workers to skip or stop them. A worker that connects later receives the request again when it
 * reports the start of such a task ({@link ReplyRecorder}).
 */
public final class StoredCancellations implements Cancellations {

  private final ResultStore store;
  private final TaskRevoker revocations;
  private final TaskWatch taskWatch;
  private final Clock clock;

  public StoredCancellations(
      ResultStore store, TaskRevoker revocations, TaskWatch taskWatch, Clock clock) {
    this.store = store;
    this.revocations = revocations;
    this.taskWatch = taskWatch;
    this.clock = clock;
  }

  @Override
  public Optional<Cancelled> cancel(UUID task) {
    Optional<Cancelled> cancelled = store.cancel(task, clock.instant());
    cancelled.ifPresent(one -> announce(List.of(one)));
    return cancelled;
  }

  @Override
  public List<Cancelled> cancelGroup(UUID group) {
    List<Cancelled> cancelled = store.cancelGroup(group, clock.instant());
    announce(cancelled);
    return cancelled;
  }

  /**
   * Asks the workers to stop tasks that are cancelled in the store, and notifies waiting callers.
   */
  public void announce(List<Cancelled> cancelled) {
    notifyCallers(cancelled);
    revoke(cancelled);
  }

  /** Notifies callers that wait for tasks, after the cancellation is committed. */
  public void notifyCallers(List<Cancelled> cancelled) {
    StepEffects.withDescendants(cancelled).stream()
        .filter(Cancelled::ended)
        .map(Cancelled::task)
        .forEach(taskWatch::changed);
  }

  /** Asks the workers to skip or stop tasks. Never blocks. */
  public void revoke(List<Cancelled> cancelled) {
    revocations.revokeAll(
        StepEffects.withDescendants(cancelled).stream()
            .filter(one -> one.ended() || one.requested())
            .map(Cancelled::task)
            .toList());
  }
}
