package dev.warren.engine.retention;

import dev.warren.concurrent.FailingJobs;
import dev.warren.engine.TaskProperties;
import dev.warren.engine.TaskProperties.RetentionRule;
import dev.warren.engine.db.Database;
import dev.warren.engine.db.PagedIndex;
import dev.warren.engine.db.SqlValues;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.UUID;

/**
 * How long finished tasks stay, by their name and outcome. It deletes those that go before the
 * longest time; {@link Retention} deletes the rest. An open failure goes only by a configured rule.
 * Thread-safe.
 *
 * <p>Each shorter time has a cursor that walks through the finished tasks, so a turn reads only
 * those that have reached its age since the last one.
 */
public final class TaskRetention {
  private static final int SLICE = 20_000;

  /** A task that has finished within this time may not be committed yet. */
  private static final Duration UNSETTLED = Duration.ofMinutes(1);

  /** The cursors begin anew, for tasks that were locked when they passed. */
  private static final Duration WALK_AGAIN = Duration.ofHours(1);

  private final Database database;
  private final Retention store;
  private final Duration general;
  private final List<RetentionRule> rules = new ArrayList<>();
  private final NavigableSet<Duration> times = new TreeSet<>();
  private final Map<Duration, Instant> cursors = new HashMap<>(); // guarded by this, as is the next
  private Instant walksSince = Instant.EPOCH;

  /**
   * Creates the rules.
   *
   * @param general the time of groups, and of tasks without a rule
   */
  public TaskRetention(
      Database database, Retention store, Duration general, List<RetentionRule> byName) {
    this.database = database;
    this.store = store;
    this.general = general;
    rules.addAll(byName);
    rules.sort(Comparator.comparingInt(TaskRetention::vagueness));
    rules.forEach(rule -> times.add(rule.time()));
    times.add(general);
  }

  /** A name counts more than an outcome. */
  private static int vagueness(RetentionRule rule) {
    return (rule.name().equals(TaskProperties.ALL_NAMES) ? 2 : 0)
        + (rule.outcome().equals(TaskProperties.ANY_OUTCOME) ? 1 : 0);
  }

  FailingJobs jobs() {
    return database.jobs();
  }

  boolean isIdle() {
    return database.idle().isIdle();
  }

  Duration shortest() {
    return times.first();
  }

  /** Lets the next turns read all finished tasks. */
  synchronized void walkAgain() {
    cursors.clear();
  }

  /** Deletes some tasks and groups that are old, and returns whether more may be left. */
  synchronized boolean prune(Instant now, Instant openBefore, int limit) {
    if (isIdle() && !hasAnyBefore(now.minus(shortest()))) {
      return false;
    }
    if (now.isAfter(walksSince.plus(WALK_AGAIN))) {
      walksSince = now;
      walkAgain();
    }
    boolean hasMore =
        store.prune(now.minus(times.last()), now.minus(general), openBefore, now, limit) == limit;
    for (Duration time : times.headSet(times.last(), !rules.isEmpty())) {
      hasMore |= walk(time, now, limit);
    }
    return hasMore;
  }

  private boolean hasAnyBefore(Instant time) {
    return database
        .standalone(
            "select exists (select 1 from task where finished_at <= :time)"
                + " or exists (select 1 from task_group where stage in ('OPEN', 'DROPPED'))"
                + " or exists (select 1 from task_group where stage = 'RELEASED' and submitted_at <= :time)")
        .param("time", SqlValues.time(time))
        .query(Boolean.class)
        .single();
  }

  private boolean walk(Duration time, Instant now, int limit) {
    Instant from = cursors.getOrDefault(time, Instant.EPOCH);
    Instant end = now.minus(time);
    OffsetDateTime last = SqlValues.time(end);
    OffsetDateTime sliceEnd =
        Retention.FINISHED.endOfPage(database, SqlValues.time(from), last, SLICE);
    boolean hasMore = sliceEnd.isBefore(last);
    Instant to = sliceEnd.toInstant();
    if (database.write(() -> store.removeSlice(lockOld(time, from, to, now, limit), limit))
        == limit) {
      return true;
    }
    cursors.put(time, hasMore ? to : Collections.min(List.of(end, now.minus(UNSETTLED))));
    return hasMore;
  }

  private List<UUID> lockOld(Duration time, Instant from, Instant to, Instant now, int limit) {
    List<Object> values = new ArrayList<>(List.of(SqlValues.time(from), SqlValues.time(to)));
    StringBuilder cases = new StringBuilder();
    for (RetentionRule rule : rules) {
      cases.append(" when true");
      if (!rule.name().equals(TaskProperties.ALL_NAMES)) {
        cases.append(" and task = ?");
        values.add(rule.name());
      }
      if (!rule.outcome().equals(TaskProperties.ANY_OUTCOME)) {
        cases.append(" and state = ?");
        values.add(rule.outcome().toUpperCase(Locale.ROOT));
      }
      cases.append(" then ").append(rule.time().compareTo(time) <= 0);
    }
    cases.append(
        general.compareTo(time) <= 0 ? " else not" + Retention.IS_OPEN_FAILURE : " else false");
    values.add(SqlValues.time(now));
    return database
        .sql(
            "select id from task {onlyIndex task_finished_at} where %s and %s and {filter case%s end and not%s and not %s} {indexOrder finished_at} limit %d for update skip locked"
                .formatted(
                    PagedIndex.range("finished_at", "?", "?"),
                    Retention.IS_IN_NO_GROUP,
                    cases,
                    Retention.IS_STILL_NEEDED,
                    Retention.holdsKey("task.id", "?"),
                    limit))
        .params(values)
        .query(UUID.class)
        .list();
  }
}
