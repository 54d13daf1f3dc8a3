package dev.warren.engine.result;

import dev.warren.Progress;
import dev.warren.engine.ProducerProperties;
import dev.warren.engine.search.QueryStore;
import dev.warren.engine.task.GroupPart;
import dev.warren.engine.task.StepState;
import dev.warren.engine.task.StoredTask;
import dev.warren.engine.task.TaskState;
import java.util.Collection;
import java.util.UUID;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Notifies waiting callers of changes of tasks. */
@Component
public final class TaskWatch extends Watch<StoredTask> {

  private final QueryStore store;

  TaskWatch(ProducerProperties properties, QueryStore store) {
    super("tasks", properties.maxWaiters());
    this.store = store;
  }

  @Override
  UUID id(StoredTask task) {
    return task.id();
  }

  @Override
  public boolean isFinished(StoredTask task) {
    return task.state().isFinished();
  }

  @Override
  Object state(StoredTask task) {
    return new Visible(
        task.state(),
        task.attempts(),
        task.retries(),
        task.progress(),
        task.part(),
        task.waitsFor());
  }

  @Override
  void read(Collection<UUID> ids, Consumer<StoredTask> found) {
    store.findAll(ids).forEach(found);
  }

  private record Visible(
      TaskState state,
      int attempts,
      int retries,
      @Nullable Progress progress,
      @Nullable GroupPart part,
      StepState.@Nullable Wait waits) {}
}
