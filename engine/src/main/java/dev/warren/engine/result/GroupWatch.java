package dev.warren.engine.result;

import dev.warren.engine.ProducerProperties;
import dev.warren.engine.search.QueryStore;
import dev.warren.engine.task.TaskGroup;
import java.util.Collection;
import java.util.UUID;
import java.util.function.Consumer;
import org.springframework.stereotype.Component;

/** Notifies waiting callers of the progress of groups. */
@Component
public final class GroupWatch extends Watch<TaskGroup> {

  private final QueryStore store;

  GroupWatch(ProducerProperties properties, QueryStore store) {
    super("groups", properties.maxWaiters());
    this.store = store;
  }

  @Override
  UUID id(TaskGroup group) {
    return group.id();
  }

  @Override
  public boolean isFinished(TaskGroup group) {
    return group.isFinished();
  }

  /** One query per group: each sums up as many as 100,000 parts. */
  @Override
  void read(Collection<UUID> ids, Consumer<TaskGroup> found) {
    ids.forEach(id -> store.findGroup(id).ifPresent(found));
  }
}
