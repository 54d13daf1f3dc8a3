package dev.warren.engine.store.jdbc;

import dev.warren.engine.FailPoint;
import dev.warren.engine.store.NewRow;
import dev.warren.engine.store.StepEffects;
import dev.warren.engine.store.StepTables;
import dev.warren.engine.store.StoredTask;
import dev.warren.engine.store.SubmissionStore;
import dev.warren.engine.store.series.TaskCounts;
import dev.warren.engine.store.state.StepEnds;
import dev.warren.wire.step.StepRecord;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import javax.sql.DataSource;

/**
 * The transactions of durable tasks. Thread-safe. Each call is one transaction, and throws {@link
 * dev.warren.engine.store.StoreUnavailableException} if that fails.
 */
public final class StepStore {
  private final Database database;

  /** The result of a transaction, and what it has done. */
  public record Committed<T>(T result, StepEffects effects) {}

  /**
   * Steps with what their children are now.
   *
   * @param children by their ids, without results; a child that is pruned is missing
   */
  public record Timeline(List<StepRecord> steps, Map<UUID, StoredTask> children, boolean hasMore) {}

  public StepStore(DataSource source, TaskCounts counts) {
    this.database = new Database(source, counts);
  }

  /** Runs rules on the tables. They run again after a conflict with another transaction. */
  public <T> Committed<T> write(Instant now, Function<StepTables, T> rules) {
    return database.write(
        () -> {
          StepRows rows = new StepRows(database, now);
          T result = rules.apply(rows);
          Committed<T> done = new Committed<>(result, rows.flush());
          FailPoint.STEP_BEFORE_COMMIT.hit();
          return done;
        });
  }

  /**
   * Adds the retry of a task, which has the steps before one.
   *
   * @return the task of an earlier request with the same idempotency key, if there is one
   * @throws IllegalArgumentException if the task has no such step
   */
  public Committed<Optional<SubmissionStore.Earlier>> retry(
      StoredTask earlier, NewRow retry, String from) {
    Instant now = retry.task().submittedAt();
    return write(
        now,
        rows -> {
          SubmissionStore.Earlier first =
              new TaskInserts(database, new TaskReads(database)).addNow(List.of(retry)).get(0);
          if (first == null) {
            StepRows.remove(database, List.of(retry.task().id())); // those of a plain retry
            new StepEnds(rows, now).inheritBefore(earlier, retry, from);
          }
          return Optional.ofNullable(first);
        });
  }

  /**
   * The steps of a task after a number, in their order.
   *
   * @param withValues whether to read the values; the list then ends early once they are large
   */
  public Timeline timeline(UUID task, int after, int limit, boolean withValues) {
    return database.read(
        () -> {
          StepRows rows = new StepRows(database, Instant.EPOCH);
          List<StepRecord> all =
              rows.outline(task).stream().filter(step -> step.number() > after).toList();
          List<StepRecord> steps = all.subList(0, Math.min(limit, all.size()));
          if (withValues) {
            steps = valued(rows, task, steps);
          }
          Map<UUID, StoredTask> children = new HashMap<>();
          database
              .sql("select " + TaskRows.BRIEF + " from task where id = any(:ids)")
              .param(
                  "ids",
                  SqlValues.ids(
                      steps.stream().map(StepRecord::child).filter(Objects::nonNull).toList()))
              .query(TaskRows::task)
              .list()
              .forEach(child -> children.put(child.id(), child));
          return new Timeline(steps, children, steps.size() < all.size());
        });
  }

  private static List<StepRecord> valued(StepRows rows, UUID task, List<StepRecord> steps) {
    int atOnce = 20;
    List<StepRecord> whole = new ArrayList<>();
    long characters = 0;
    for (int from = 0;
        from < steps.size() && characters < 4L * StepRecord.MOST_BYTES;
        from += atOnce) {
      List<String> names =
          steps.subList(from, Math.min(steps.size(), from + atOnce)).stream()
              .map(StepRecord::name)
              .toList();
      for (StepRecord step : rows.steps(task, names)) {
        whole.add(step);
        characters += step.value() == null ? 0 : step.value().length();
      }
    }
    whole.sort(Comparator.comparingInt(StepRecord::number));
    return whole;
  }
}
