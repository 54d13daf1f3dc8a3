package dev.warren.engine.store;

import dev.warren.engine.store.ResultStore.Cancelled;
import java.util.List;
import java.util.stream.Stream;

/**
 * What the rules of durable tasks have done in a transaction. Its caller tells those who wait, the
 * workers and the relay.
 *
 * @param changed tasks that were claimed, suspended, woken or added
 * @param cancelled the children of tasks that have ended without success
 * @param added how many tasks are new
 */
public record StepEffects(List<StoredTask> changed, List<Cancelled> cancelled, int added) {
  public static final StepEffects NONE = new StepEffects(List.of(), List.of(), 0);

  /** Whether a task is to be published now. */
  public boolean hasDue() {
    return changed.stream().anyMatch(task -> task.state() == TaskState.QUEUED)
        || cancelled.stream().anyMatch(one -> one.further().hasDue());
  }

  /** The cancellations of all descendants. */
  public List<Cancelled> allCancelled() {
    return withDescendants(cancelled);
  }

  /** Returns cancellations together with those that they have caused. */
  public static List<Cancelled> withDescendants(List<Cancelled> cancelled) {
    return cancelled.stream()
        .flatMap(one -> Stream.concat(Stream.of(one), one.further().allCancelled().stream()))
        .toList();
  }
}
