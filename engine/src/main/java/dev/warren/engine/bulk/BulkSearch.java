package dev.warren.engine.bulk;

import dev.warren.engine.bulk.BulkOperation.Action;
import dev.warren.engine.bulk.BulkOperation.Matches;
import dev.warren.engine.search.FoundTasks;
import dev.warren.engine.search.TaskFilter;
import dev.warren.engine.search.TaskQuery.Place;
import dev.warren.engine.task.StoredTask;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;

/**
 * Counts the tasks that an action would apply to. Blocks for the database, for about 2 s at most.
 */
public final class BulkSearch {

  private static final int MOST_COUNTED = 10_000;
  private static final int AT_ONCE = 2_000;
  private static final int SAMPLE = 20;
  private static final long TIME = TimeUnit.SECONDS.toNanos(2);

  private BulkSearch() {}

  /**
   * The matches.
   *
   * @param sample the newest ones
   */
  public record Result(Matches matches, List<StoredTask> sample) {}

  public static Result search(
      BulkOperations operations, Action action, TaskFilter filter, Instant now) {
    return count(
        (before, limit) -> operations.find(action, filter, before, limit), Place.upTo(now));
  }

  /** Counts what a walk finds behind a place. */
  public static Result count(BiFunction<Place, Integer, FoundTasks> walk, Place from) {
    long end = System.nanoTime() + TIME;
    List<StoredTask> sample = new ArrayList<>();
    long count = 0;
    Place next = from;
    do {
      FoundTasks found = walk.apply(next, AT_ONCE);
      found.tasks().stream().limit(SAMPLE - sample.size()).forEach(sample::add);
      count += found.tasks().size();
      next = found.next();
    } while (next != null && count < MOST_COUNTED && System.nanoTime() - end < 0);
    return new Result(new Matches(count, next == null), sample);
  }
}
