package dev.warren.engine.api;

import dev.warren.engine.history.SeriesQuery.Dimension;
import dev.warren.engine.history.SeriesQuery.Metric;
import dev.warren.engine.search.TaskFilter;
import dev.warren.engine.search.TaskFilter.Condition;
import dev.warren.engine.search.TaskFilter.Field;
import dev.warren.engine.task.TaskOutcome;
import dev.warren.engine.task.TaskState;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A search for tasks, as far as it applies to their counts.
 *
 * @param filter its conditions on queue, task, worker and key
 * @param ends the final states that it names; empty if it names no state, or only others
 * @param ignored the fields that do not apply
 */
record SeriesSearch(TaskFilter filter, Set<TaskOutcome> ends, List<String> ignored) {

  private static final Set<Field> KNOWN =
      EnumSet.of(Field.QUEUE, Field.TASK, Field.WORKER, Field.KEY);

  static SeriesSearch of(TaskFilter search) {
    List<Condition> all = search.conditions();
    Set<TaskOutcome> ends =
        all.stream().noneMatch(one -> one.field() == Field.STATE)
            ? Set.of()
            : search.states().stream()
                .filter(TaskState::isFinished)
                .map(state -> TaskOutcome.valueOf(state.name()))
                .collect(Collectors.toSet());
    return new SeriesSearch(
        new TaskFilter(all.stream().filter(one -> KNOWN.contains(one.field())).toList()),
        ends,
        all.stream()
            .map(Condition::field)
            .filter(field -> !KNOWN.contains(field))
            .filter(field -> field != Field.STATE || ends.isEmpty())
            .map(field -> field.name().toLowerCase(Locale.ROOT))
            .distinct()
            .toList());
  }

  /** Which tasks count. Only a chart of outcomes also has those that have not finished. */
  Set<TaskOutcome> outcomes(Metric metric, Dimension by) {
    if (!ends.isEmpty()) {
      return ends;
    }
    return metric == Metric.THROUGHPUT && by == Dimension.OUTCOME
        ? EnumSet.allOf(TaskOutcome.class)
        : Arrays.stream(TaskOutcome.values())
            .filter(TaskOutcome::isEnd)
            .collect(Collectors.toSet());
  }
}
