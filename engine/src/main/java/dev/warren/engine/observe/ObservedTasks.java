package dev.warren.engine.observe;

import dev.warren.engine.db.Database;
import dev.warren.engine.db.OldRows;
import dev.warren.engine.db.SqlValues;
import dev.warren.engine.search.FoundTasks;
import dev.warren.engine.search.TaskFilter.Field;
import dev.warren.engine.search.TaskListing;
import dev.warren.engine.search.TaskQuery;
import dev.warren.engine.search.TaskWalk;
import dev.warren.engine.task.AfterCommit;
import dev.warren.engine.task.Content;
import dev.warren.engine.task.CountedTask;
import dev.warren.engine.task.ObservedTask;
import dev.warren.engine.task.StoreIds;
import dev.warren.engine.task.StoredTask;
import dev.warren.engine.task.TaskReads;
import dev.warren.engine.task.TaskRows;
import dev.warren.engine.task.TaskState;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.DuplicateKeyException;

/**
 * The tasks that other programs have submitted, as the events of workers describe them, shared by
 * all producers. Thread-safe; blocks for the database, and throws {@link
 * dev.warren.engine.db.StoreUnavailableException} if that fails.
 */
public final class ObservedTasks implements OldRows {

  /** What events do not say about a task. */
  public static final Set<Field> UNKNOWN_FIELDS =
      Set.of(
          Field.GROUP,
          Field.SCHEDULE,
          Field.LABEL,
          Field.TRACE,
          Field.ARG,
          Field.ARGS,
          Field.KWARGS,
          Field.HELD,
          Field.PARENT,
          Field.KEY,
          Field.LIMIT,
          Field.WAITING,
          Field.APPLICATION,
          Field.VERSION);

  /** How long a task is kept after its first event. */
  private static final Duration KEPT = Duration.ofDays(1);

  /** Of more tasks, the oldest are deleted. */
  private static final int MOST = 200_000;

  private static final int PRUNE_AT_ONCE = 5_000;

  private final Database database;
  private final AfterCommit after;
  private final TaskListing listing;

  /** Uses a database that has its tables. */
  public ObservedTasks(Database database, AfterCommit after) {
    this.database = database;
    this.after = after;
    this.listing =
        new TaskListing(
            new TaskWalk(
                database,
                "observed_task",
                ObservedRows.BRIEF,
                UNKNOWN_FIELDS,
                ObservedRows::asStored));
  }

  // --- events ------------------------------------------------------------------------------------

  /**
   * Adds what new events say, and counts the changes for the charts. Tasks that a producer has
   * submitted are ignored.
   *
   * @param events applied one by one, in the order of their times, because the stored task decides
   *     which of them belong to a new run
   * @param skipped what was known before about tasks that are not stored
   * @param isWanted whether to store a task that is not stored yet
   * @return the tasks that were not wanted
   */
  public List<ObservedTask> add(
      Collection<ObservedTask> events,
      Map<UUID, ObservedTask> skipped,
      Predicate<ObservedTask> isWanted) {
    Map<UUID, List<ObservedTask>> sorted = // by id, so no deadlocks
        events.stream()
            .sorted(Comparator.comparing(event -> event.step().at()))
            .collect(Collectors.groupingBy(ObservedTask::id, TreeMap::new, Collectors.toList()));
    return database.write(() -> addSorted(sorted, skipped, isWanted));
  }

  private List<ObservedTask> addSorted(
      Map<UUID, List<ObservedTask>> events,
      Map<UUID, ObservedTask> skipped,
      Predicate<ObservedTask> isWanted) {
    List<UUID> ids = List.copyOf(events.keySet());
    Set<UUID> submitted = submittedHere(ids);
    Map<UUID, ObservedTask> known = known(ids);
    List<ObservedTask> fresh = new ArrayList<>();
    List<ObservedTask> changed = new ArrayList<>();
    List<ObservedTask> unwanted = new ArrayList<>();
    List<CountedTask> counted = new ArrayList<>();
    for (Map.Entry<UUID, List<ObservedTask>> ofOne : events.entrySet()) {
      UUID id = ofOne.getKey();
      ObservedTask before = known.get(id);
      ObservedTask task =
          Stream.of(
                  Stream.ofNullable(before),
                  Stream.ofNullable(skipped.get(id)),
                  ofOne.getValue().stream())
              .flatMap(Function.identity())
              .reduce(ObservedTask::merge)
              .orElseThrow();
      if (before != null) {
        if (!task.equals(before)) {
          changed.add(task);
          counted.addAll(CountedTask.observed(before, task));
        }
      } else if (!submitted.contains(StoreIds.inStore(task.id()))) {
        (isWanted.test(task) ? fresh : unwanted).add(task);
        counted.addAll(CountedTask.observed(skipped.get(task.id()), task));
      }
    }
    database.batch(ObservedRows.UPDATE, changed, ObservedRows::bind);
    try {
      database.batch(ObservedRows.INSERT, fresh, ObservedRows::bind);
    } catch (DuplicateKeyException e) {
      throw Database.lostRace("another producer has stored the same task");
    }
    after.count(counted);
    return unwanted;
  }

  private Set<UUID> submittedHere(List<UUID> ids) {
    return new HashSet<>(
        new TaskReads(database).existing(ids.stream().map(StoreIds::inStore).toList()));
  }

  private Map<UUID, ObservedTask> known(List<UUID> ids) {
    return database
        .sql(
            "select * from observed_task {index primary} where id {in :ids} order by id for update")
        .param("ids", SqlValues.ids(ids))
        .query(TaskRows.mapBy("id", UUID.class, ObservedRows::task));
  }

  // --- reading -----------------------------------------------------------------------------------

  /** The task as it is now; empty if it is unknown or has been deleted. */
  public Optional<StoredTask> find(UUID id) {
    return database
        .standalone("select * from observed_task where id = :id")
        .param("id", id)
        .query(ObservedRows::asStored)
        .optional();
  }

  /** The ids that callers chose for these tasks, where they are not the texts of the UUIDs. */
  public Map<UUID, String> messageIds(List<UUID> ids) {
    if (ids.isEmpty()) {
      return new HashMap<>();
    }
    return database
        .standalone(
            "select id, message_id from observed_task where id {in :ids} and message_id is not null")
        .param("ids", SqlValues.ids(ids))
        .query(TaskRows.mapBy("id", UUID.class, (row, index) -> TaskRows.text(row, "message_id")));
  }

  /** The arguments of a task as Python writes them; each is empty if it is unknown. */
  public Optional<Content> arguments(UUID id) {
    return database
        .standalone("select args, kwargs from observed_task where id = :id")
        .param("id", id)
        .query((row, index) ->
            new Content(
                Objects.requireNonNullElse(row.getString("args"), ""),
                Objects.requireNonNullElse(row.getString("kwargs"), "")))
        .optional();
  }

  /**
   * Tasks, newest first, without results and traces. A long search may end with fewer tasks than
   * the limit, and a place from which to continue.
   */
  public FoundTasks list(TaskQuery query) {
    return database.read(() -> listing.list(query));
  }

  /**
   * The tasks around a task of a chain or chord, without results; oldest first.
   *
   * @param parent the task that has submitted it; null if that task is unknown
   * @param children up to 20 tasks that it has submitted
   * @param root up to 79 tasks with the same root, also the task itself
   */
  public record Workflow(
      @Nullable StoredTask parent, List<StoredTask> children, List<StoredTask> root) {}

  /** The workflow of a task; its lists are empty if the task is unknown. */
  public Workflow workflow(UUID id) {
    String sameRoot = "root_id = (select root_id from observed_task where id = :id)";
    return database.read(() ->
        new Workflow(
            where("id = (select parent_id from observed_task where id = :id)", id, 1).stream()
                .findFirst()
                .orElse(null),
            where(sameRoot + " and parent_id = :id", id, 20),
            where(sameRoot, id, 79)));
  }

  private List<StoredTask> where(String condition, UUID id, int limit) {
    return database
        .sql(
            "select %s from observed_task where %s order by root_id, submitted_at limit %d"
                .formatted(ObservedRows.BRIEF, condition, limit))
        .param("id", id)
        .query(ObservedRows::asStored)
        .list();
  }

  /** How many tasks are in each state; from a limit on an estimate, which is at least the limit. */
  public Map<TaskState, Integer> counts(int limit) {
    return database.read(() -> listing.counts(limit));
  }

  // --- retention ---------------------------------------------------------------------------------

  /** Deletes tasks that are older than a day, and the oldest of more than 200,000. */
  @Override
  public boolean prune(Instant now) {
    forgetBefore(now.minus(KEPT));
    database
        .standalone(
            "select submitted_at from observed_task order by submitted_at desc"
                + " limit 1 offset :most")
        .param("most", MOST)
        .query((row, index) -> TaskRows.instant(row, "submitted_at"))
        .optional()
        .ifPresent(last -> forgetBefore(last.plusNanos(1_000)));
    return false;
  }

  private void forgetBefore(Instant before) {
    int deleted;
    do {
      deleted =
          database
              .standalone(
                  database
                      .dialect()
                      .deleteSome("observed_task", "submitted_at < :before", "submitted_at"))
              .param("before", SqlValues.time(before))
              .param("limit", PRUNE_AT_ONCE)
              .update();
    } while (deleted == PRUNE_AT_ONCE);
  }
}
