package dev.warren.producer.group;

import dev.warren.engine.search.QueryStore;
import dev.warren.engine.task.TaskGroup;
import dev.warren.producer.web.Problem;
import dev.warren.producer.web.ProblemException;
import dev.warren.producer.web.ReadLimiter;
import java.util.Optional;
import java.util.UUID;
import org.springframework.stereotype.Component;

/** Finds the group that a path names. Blocks for the database. */
@Component
final class GroupLookup {

  private final QueryStore store;
  private final ReadLimiter readLimiter;

  GroupLookup(QueryStore store, ReadLimiter readLimiter) {
    this.store = store;
    this.readLimiter = readLimiter;
  }

  /**
   * The group as it is now.
   *
   * @throws ProblemException {@code group-not-found}, or {@code overloaded}
   */
  TaskGroup find(UUID id) {
    Optional<TaskGroup> found = readLimiter.call(() -> store.findGroup(id));
    return found.orElseThrow(() -> unknown(id));
  }

  static ProblemException unknown(UUID id) {
    return new ProblemException(
            Problem.GROUP_NOT_FOUND, "no group has this id, or it finished too long ago")
        .with("id", id);
  }
}
