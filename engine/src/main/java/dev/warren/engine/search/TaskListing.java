package dev.warren.engine.search;

import dev.warren.engine.db.Database;
import dev.warren.engine.db.SqlValues;
import dev.warren.engine.search.TaskQuery.Place;
import dev.warren.engine.task.StoredTask;
import dev.warren.engine.task.TaskState;
import dev.warren.time.Deadline;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Lists and counts the tasks of a table, which has an index of state, timestamp and id. */
public final class TaskListing {

  /** A search without an index ends after this many steps, */
  private static final int MOST_STEPS = 20;

  /** or after this time. */
  private static final Duration LONGEST = Duration.ofSeconds(2);

  private final Database database;
  private final TaskWalk walk;

  public TaskListing(TaskWalk walk) {
    this.database = walk.database();
    this.walk = walk;
  }

  /** Lists tasks. If the search ends early, fewer tasks than the limit come with a next place. */
  public FoundTasks list(TaskQuery query) {
    if (query.group() != null && query.filter().ofArguments().isEmpty()) {
      return new FoundTasks(parts(query), null);
    }
    Set<TaskState> states = query.possibleStates();
    TaskFilter search = query.search();
    Deadline deadline = Deadline.in(LONGEST);
    List<StoredTask> found = new ArrayList<>();
    Place next = query.before() == null ? Place.FIRST : query.before();
    for (int steps = 0; steps < MOST_STEPS && !deadline.hasPassed(); steps++) {
      FoundTasks step = walk.step(states, search, "", next, query.limit() - found.size());
      found.addAll(step.tasks());
      next = step.next();
      if (next == null || found.size() == query.limit()) {
        break;
      }
    }
    return new FoundTasks(found, next);
  }

  /** A group has few parts beside all other tasks, and an index of its own. */
  private List<StoredTask> parts(TaskQuery query) {
    TaskConditions search =
        new TaskConditions(query.search(), walk.missing(), database.dialect().hasFastLike());
    Place before = query.before() == null ? Place.FIRST : query.before();
    return walk.bound(
            "select "
                + walk.columns()
                + " from "
                + walk.table()
                + " where {filter state {in :states}}"
                + " and submitted_at <= :time and (submitted_at < :time or id < :before)"
                + search.indexed()
                + search.others()
                + " order by submitted_at desc, id desc limit :limit",
            search,
            before)
        .param(
            "states",
            SqlValues.texts(query.possibleStates().stream().map(TaskState::name).toList()))
        .param("limit", query.limit())
        .query(walk.mapper())
        .list();
  }

  /** Reads no more entries of the index than the limit for each state. */
  public Map<TaskState, Integer> counts(int limit) {
    Map<TaskState, Integer> counts = new EnumMap<>(TaskState.class);
    for (TaskState state : TaskState.values()) {
      counts.put(
          state,
          database
              .sql(
                  "select count(*) from (select 1 from "
                      + walk.table()
                      + " where state = :state limit :limit) as counted")
              .param("state", state.name())
              .param("limit", limit)
              .query((row, index) -> row.getInt(1))
              .single());
      counts.computeIfPresent(state, (any, n) -> n < limit ? n : Math.max(n, estimate(state)));
    }
    return counts;
  }

  /** The number of rows that the database's statistics expect; 0 on H2, whose plans have none. */
  private int estimate(TaskState state) {
    String query = "select 1 from %s where state = '%s'".formatted(walk.table(), state);
    return Math.clamp(database.estimateRows(query), 0, Integer.MAX_VALUE);
  }
}
