package dev.warren.engine.search;

import dev.warren.engine.search.TaskQuery.Place;
import dev.warren.engine.task.StoredTask;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Some of the tasks that match a search, from new to old.
 *
 * @param tasks without results and traces; there may be none although more follow
 * @param next the place behind which more may follow; null if there are no more
 * @param unsearchable how many other tasks up to that place might match, because the search cannot
 *     see all of their arguments. Children do not count
 */
public record FoundTasks(List<StoredTask> tasks, @Nullable Place next, int unsearchable) {

  /** Of a search that has seen all. */
  public FoundTasks(List<StoredTask> tasks, @Nullable Place next) {
    this(tasks, next, 0);
  }
}
