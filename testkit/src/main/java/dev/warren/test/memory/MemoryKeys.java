package dev.warren.test.memory;

import dev.warren.engine.flow.UniqueKeys;
import dev.warren.engine.task.Flow;
import dev.warren.engine.task.NewRow;
import dev.warren.engine.task.StoredTask;
import dev.warren.engine.task.TaskBuilder;
import dev.warren.test.memory.MemoryStore.Row;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;

/** The keys of unique and debounced tasks in memory. Thread-safe. */
final class MemoryKeys {

  private final Map<UUID, Row> holders = new HashMap<>(); // guarded by this

  synchronized void reset() {
    holders.clear();
  }

  /** Returns the task that a call leads to: its own, or the one that holds its key. */
  synchronized Row take(Row call) {
    if (!call.task.options().flow().mayBeDuplicate()) {
      return call;
    }
    return holders.merge(
        UniqueKeys.hash(call.added),
        call,
        (holder, own) -> holds(holder, own.added) ? holder : own);
  }

  /** A debounced task that holds its key then has the call's arguments. */
  private static boolean holds(Row holder, NewRow call) {
    synchronized (holder) {
      StoredTask task = holder.task;
      Instant now = call.task().submittedAt();
      boolean waits = !holder.isPublished && !task.state().isFinished();
      Flow.Debounce debounce = call.task().options().flow().debounce();
      if (debounce != null && waits) {
        TaskBuilder moved = new TaskBuilder(task);
        moved.dueAt = debounce.dueAfterCall(task.dueAt(), task.submittedAt(), now);
        holder.task = moved.done();
        holder.added = holder.added.calling(call.args(), call.kwargs());
      }
      Flow.Uniqueness unique = task.options().flow().unique();
      if (unique == null || unique.untilStarted()) {
        return waits;
      }
      return unique.within() == null
          ? !task.state().isFinished()
          : task.submittedAt().plus(unique.within()).isAfter(now);
    }
  }
}
