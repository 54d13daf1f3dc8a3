package dev.warren.engine.flow;

import dev.warren.engine.db.Database;
import dev.warren.engine.db.PagedIndex;
import dev.warren.engine.task.AfterCommit;
import dev.warren.engine.task.Flow;
import dev.warren.engine.task.StoredTask;
import dev.warren.engine.task.TaskReads;
import dev.warren.engine.task.TaskRows;
import dev.warren.wire.Turn;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Reads what the admission holds back, and why. Thread-safe; takes no lock. Blocks, and throws
 * {@link dev.warren.engine.db.StoreUnavailableException}.
 */
public final class FlowReads {

  /** How many tasks are counted, where each costs a row. */
  private static final int MOST_COUNTED = 10_000;

  /** How many limits and keys below their ceilings are looked at. */
  private static final int MOST_LOWERED = 2 * LimitRows.MOST;

  /** Of a lane. Any ordered lane keeps its failed holder until the next round. */
  private static final String STOPPED_AT =
      """
      (select finished_at from task where task.id = holder and state = 'FAILED'
        and (select ordering from turn where turn.task_id = task.id) = 'STRICT')
      """;

  private static final String IS_STOPPED = "holder is not null and " + STOPPED_AT + " is not null";

  private static final PagedIndex<UUID> LANES = PagedIndex.ofIds("lane");

  private final Database database;
  private final TurnRows turns;
  private final LimitRows limits;

  /**
   * Why a task is not admitted.
   *
   * @param gates its gates that are not open
   * @param holder the task that its ordered key waits for, or null
   * @param ahead the tasks of its lane before it, counted up to 10,000
   */
  public record Held(String key, List<Gate> gates, @Nullable StoredTask holder, long ahead) {}

  /**
   * The use of a limit.
   *
   * @param closedUntil the time of its next token, if it has to wait for that
   */
  public record Use(
      Limit limit, int admitted, long waiting, @Nullable Instant closedUntil, Gate.Value value) {}

  /**
   * The waiting tasks of a key.
   *
   * @param stoppedBy the failed task that has stopped it, or null
   * @param stoppedAt when that task has failed, or null
   */
  public record KeyBacklog(
      String queue,
      String key,
      List<String> limits,
      boolean inOrder,
      long waiting,
      @Nullable UUID stoppedBy,
      @Nullable Instant stoppedAt) {}

  /**
   * Tasks behind a limit of 0.
   *
   * @param key null if the limit is 0 for all keys
   */
  public record Paused(String limit, @Nullable String key, long waiting) {}

  /** A limit or a key that has let no task through since a refusal. */
  public record Closed(Gate.Id gate, long waiting, Instant since) {}

  public FlowReads(Database database) {
    this.database = database;
    this.turns = new TurnRows(database);
    this.limits = new LimitRows(database, new AfterCommit());
  }

  private Gates gates(Instant now) {
    Gates gates = limits.gates(now);
    new TurnChanges(database, new LaneRows(database), gates, now)
        .countPermits(false, _ -> false, WorkerLiveness.ASSUMED);
    return gates;
  }

  /** Why a parked task waits. */
  public Held held(StoredTask task, Instant now) {
    Flow flow = task.options().flow();
    UUID lane = Lane.id(task.queue(), flow);
    return database.read(() ->
        new Held(
            flow.key(),
            blocking(flow.turn(), now),
            database
                .sql("select holder from lane where id = ? and holder <> ?")
                .params(lane, task.id())
                .query(UUID.class)
                .optional()
                .flatMap(new TaskReads(database)::find)
                .orElse(null),
            Math.floorMod(turns.heads(lane, MOST_COUNTED).indexOf(task.id()), MOST_COUNTED + 1)));
  }

  private List<Gate> blocking(Turn turn, Instant now) {
    List<Gate> its = gates(now).of(turn.limits(), turn.key());
    its.forEach(Gate::refillPermits);
    return its.stream().filter(gate -> !gate.reserve(turn.tokens())).toList();
  }

  /** By queue, the waiting tasks that only slots are missing for; counted up to 10,000. */
  public Map<String, Long> admissible(Instant now) {
    LaneRows lanes = new LaneRows(database);
    Map<String, Long> counts = new HashMap<>();
    Map<String, List<LaneSet>> byQueue =
        lanes.sets().stream().collect(Collectors.groupingBy(set -> set.queue));
    byQueue.forEach((queue, sets) ->
        new Choice(gates(now), new HeadCosts(turns), lanes::ready, any -> MOST_COUNTED)
            .of(sets, MOST_COUNTED)
            .values()
            .forEach(count -> counts.merge(queue, (long) count, Long::sum)));
    return counts;
  }

  /** The use of each limit, by name. Reads all lanes. */
  public SortedMap<String, Use> uses(Instant now) {
    return database.read(() -> {
      SortedMap<String, Limit> all = limits.read();
      SortedMap<String, Use> uses = new TreeMap<>();
      if (all.isEmpty()) {
        return uses;
      }
      Map<String, Long> waiting = new HashMap<>();
      LANES.forEachPage(
          database,
          "select limits, sum(waiting) as tasks from " + LANES.rows() + " group by limits",
          page ->
              page.query(row -> {
                long tasks = row.getLong("tasks");
                Turn.names(TaskRows.text(row, "limits"))
                    .forEach(name -> waiting.merge(name, tasks, Long::sum));
              }));
      for (Gate gate : gates(now).of(List.copyOf(all.keySet()), null)) {
        String name = gate.id().limit();
        uses.put(
            name,
            new Use(
                Objects.requireNonNull(all.get(name)),
                gate.admitted(),
                waiting.getOrDefault(name, 0L),
                gate.openAt().isAfter(now) ? gate.openAt() : null,
                gate.value()));
      }
      return uses;
    });
  }

  /** Returns the limits and keys that are closed or probe, and have let no task through since. */
  public List<Closed> closedSince(Instant since, Instant now) {
    return database.read(() -> {
      List<Gate.Id> lowered = limits.lowered(MOST_LOWERED);
      if (lowered.isEmpty()) {
        return List.of();
      }
      Map<Gate.Id, Gate> closed = new LinkedHashMap<>();
      for (Gate gate : gates(now).of(lowered)) {
        Instant began = gate.value().closedSince();
        if (began != null && !began.isAfter(since)) {
          closed.put(gate.id(), gate);
        }
      }
      Map<Gate.Id, Long> waiting = closed.isEmpty() ? Map.of() : waitingAt(closed.keySet());
      return closed.values().stream()
          .filter(gate -> waiting.containsKey(gate.id()) || gate.openAt().isAfter(now))
          .map(gate ->
              new Closed(
                  gate.id(),
                  waiting.getOrDefault(gate.id(), 0L),
                  Objects.requireNonNull(gate.value().closedSince())))
          .toList();
    });
  }

  /** Counts the tasks behind those of some gates that have any. Reads all lanes. */
  private Map<Gate.Id, Long> waitingAt(Set<Gate.Id> gates) {
    Map<Gate.Id, Long> waiting = new HashMap<>();
    List<String> keys = gates.stream().map(id -> Objects.toString(id.key(), "")).toList();
    String sql =
        """
        select limits, named, sum(waiting) as tasks from (
          select limits, waiting, case when lane_key in (:keys) then lane_key end as named
          from %s and waiting > 0) l
        group by limits, named
        """
            .formatted(LANES.rows());
    LANES.forEachPage(
        database,
        sql,
        page ->
            page.param("keys", keys)
                .query(row -> {
                  String key = row.getString("named");
                  for (String limit : Turn.names(TaskRows.text(row, "limits"))) {
                    waiting.merge(new Gate.Id(limit, null), row.getLong("tasks"), Long::sum);
                    if (key != null) {
                      waiting.merge(new Gate.Id(limit, key), row.getLong("tasks"), Long::sum);
                    }
                  }
                }));
    return waiting;
  }

  /** Returns the values that a limit has had in the last hour, the oldest first. */
  public List<LimitHistory.LimitValue> history(String limit) {
    return new LimitHistory(database).of(limit);
  }

  /**
   * The keys with the most waiting tasks. Reads all lanes.
   *
   * @param limit only keys under this limit; null for all
   */
  public List<KeyBacklog> longest(@Nullable String limit, boolean onlyStopped, int most) {
    String condition =
        (limit == null ? "true" : "position(:name in ',' || limits || ',') > 0")
            + (onlyStopped ? " and " + IS_STOPPED : "");
    String sql =
        """
        select l.*, %s as stopped_at
        from (select * from %s and %s order by waiting desc, id limit :most) l
        order by waiting desc, id
        """
            .formatted(STOPPED_AT, LANES.rows(), condition);
    List<KeyBacklog> ofPages = new ArrayList<>();
    LANES.forEachPage(
        database,
        sql,
        page ->
            ofPages.addAll(
                page.param("name", "," + limit + ",")
                    .param("most", most)
                    .query(FlowReads::keyBacklog)
                    .list()));
    return ofPages.stream()
        .sorted(Comparator.comparingLong(KeyBacklog::waiting).reversed())
        .limit(most)
        .toList();
  }

  private static KeyBacklog keyBacklog(ResultSet row, int index) throws SQLException {
    Lane lane = LaneRows.lane(row, index);
    Instant stoppedAt = TaskRows.timestamp(row, "stopped_at");
    return new KeyBacklog(
        lane.queue,
        lane.key,
        lane.limits,
        lane.isOrdered,
        lane.waiting,
        stoppedAt == null ? null : lane.holder,
        stoppedAt);
  }

  /** The limits of 0 that tasks wait behind, and up to so many such keys. */
  public List<Paused> paused(Instant now, int mostKeys) {
    return database.read(() -> {
      Gates gates = limits.gates(now);
      List<String> closed =
          limits.read().keySet().stream()
              .filter(name ->
                  gates.pauseKeys(List.of(name))
                      || gates.of(List.of(name), null).stream()
                          .anyMatch(gate -> gate.block() == Gate.Block.PAUSED))
              .toList();
      List<Paused> paused = new ArrayList<>();
      if (!closed.isEmpty()) {
        uses(now)
            .forEach((name, use) -> {
              if (closed.contains(name) && use.waiting() > 0) {
                paused.add(new Paused(name, null, use.waiting()));
              }
            });
      }
      for (Lane lane : behindZero(mostKeys)) {
        gates.of(lane.limits, lane.key).stream()
            .filter(gate -> gate.block() == Gate.Block.PAUSED)
            .map(gate -> gate.id().limit())
            .filter(name -> !closed.contains(name))
            .forEach(name -> paused.add(new Paused(name, lane.key, lane.waiting)));
      }
      return paused;
    });
  }

  /**
   * Returns the lanes of keys that have a number of 0. A lane itself does not show its pause,
   * because the admission skips the lanes of a stopped queue.
   */
  private List<Lane> behindZero(int most) {
    List<String> pauses = KeyLimits.pauses(database);
    if (pauses.isEmpty()) {
      return List.of();
    }
    List<Lane> lanes = new ArrayList<>();
    LANES.forEachPage(
        database,
        "select * from "
            + LANES.rows()
            + " and waiting > 0 and lane_key in (select limit_key from key_limit where definition in (:pauses)) limit :most",
        page ->
            lanes.addAll(
                page.param("pauses", pauses)
                    .param("most", most - lanes.size())
                    .query(LaneRows::lane)
                    .list()));
    return List.copyOf(lanes);
  }

  /** How many keys a failed task has stopped. Reads all lanes. */
  public long stoppedKeys() {
    LongAdder stopped = new LongAdder();
    LANES.forEachPage(
        database,
        "select count(*) from " + LANES.rows() + " and " + IS_STOPPED,
        page -> stopped.add(page.query(Long.class).single()));
    return stopped.sum();
  }
}
