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
 */
public record FoundTasks(List<StoredTask> tasks, @Nullable Place next) {}
