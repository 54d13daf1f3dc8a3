package dev.warren.producer.group;

import dev.warren.engine.api.GroupsApi;
import dev.warren.engine.task.TaskGroup;
import dev.warren.producer.web.Problem;
import dev.warren.producer.web.ProblemException;
import dev.warren.producer.web.ReadLimiter;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.springframework.stereotype.Component;

/** Finds the group that a path names. Blocks for the database. */
@Component
record GroupLookup(GroupsApi api, ReadLimiter readLimiter) {

  /**
   * The group as it is now.
   *
   * @throws ProblemException {@code group-not-found}, or {@code overloaded}
   */
  TaskGroup find(UUID id) {
    Optional<TaskGroup> found = readLimiter.call(() -> api.find(id));
    return found.orElseThrow(() -> unknown(id));
  }

  /** As {@link GroupsApi#items}. */
  List<GroupsApi.Item> items(TaskGroup group, int from) {
    return readLimiter.call(() -> api.items(group, from));
  }

  static ProblemException unknown(UUID id) {
    return new ProblemException(
            Problem.GROUP_NOT_FOUND, "no group has this id, or it finished too long ago")
        .with("id", id);
  }
}
