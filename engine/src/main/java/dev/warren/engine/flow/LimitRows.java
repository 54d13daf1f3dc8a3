package dev.warren.engine.flow;

import dev.warren.engine.db.Database;
import dev.warren.engine.db.OldRows;
import dev.warren.engine.db.PagedIndex;
import dev.warren.engine.db.SqlValues;
import dev.warren.engine.task.AfterCommit;
import dev.warren.engine.task.TaskRows;
import dev.warren.wire.Precondition;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/**
 * The limits and their buckets. Thread-safe. Each public call is one transaction, and throws {@link
 * dev.warren.engine.db.StoreUnavailableException} if that fails.
 */
public record LimitRows(Database database, AfterCommit after) implements OldRows {

  /** With the length of a name, this bounds what each round of the admission reads. */
  public static final int MOST = 1000;

  private static final int PRUNE_AT_ONCE = 1000;
  private static final PagedIndex<OffsetDateTime> GATES =
      PagedIndex.ofTimes("gate {onlyIndex gate_full_at}", "true", "full_at");
  private static final PagedIndex<OffsetDateTime> RESTING_LANES =
      PagedIndex.ofTimes("lane {onlyIndex lane_not_before}", "true", "not_before");

  /** Resets token buckets and what they have learned. Past starts count under a new rate, too. */
  static final String RESET_GATES =
      "update gate {index primary} set open_at = :never, adaptive = null where limit_name = :name";

  private static final String TOTAL = "";

  KeyLimits keys() {
    return new KeyLimits(database, after);
  }

  /** All limits by name. */
  public SortedMap<String, Limit> all() {
    return database.read(this::read);
  }

  SortedMap<String, Limit> read() {
    SortedMap<String, Limit> all = new TreeMap<>();
    database
        .sql("select name, definition from flow_limit")
        .query(row -> {
          all.put(TaskRows.text(row, "name"), Limit.read(TaskRows.text(row, "definition")));
        });
    return all;
  }

  /** Creates or replaces a limit, and returns whether it is new. */
  public boolean put(String name, Limit limit, Precondition expected) {
    return database.write(() -> {
      lockAsExpected(name, expected);
      return putNow(name, limit);
    });
  }

  private void lockAsExpected(String name, Precondition expected) {
    AdmissionRound.lock(database);
    Limit before = read().get(name);
    expected.require("limit", before == null ? null : before.entityTag());
  }

  private boolean putNow(String name, Limit given) {
    Limit before = read().get(name);
    Limit limit = given.replacing(before);
    if (!limit.equals(before)) {
      database
          .sql(
              before == null
                  ? "insert into flow_limit (definition, name) values (?, ?)"
                  : "update flow_limit {index primary} set definition = ? where name = ?")
          .params(limit.text(), name)
          .update();
      changed(name, before == null || !before.hasRatesOf(limit));
    }
    return before == null;
  }

  /**
   * The times in buckets belong to the rate that has set them. A lane that wakes too early rests
   * again.
   */
  private void changed(String name, boolean hasNewRate) {
    if (hasNewRate) {
      GATES.forEachPage(
          database,
          "update gate {index gate_full_at} set open_at = {epoch}, adaptive = null where limit_name = :name and "
              + GATES.condition(),
          page -> page.param("name", name).update());
      database.sql("{deleteFrom limit_value, primary} where limit_name = ?").param(name).update();
    }
    wakeLanes(database, "position(:value in ',' || limits || ',') > 0", "," + name + ",");
    after.wakeAdmission(false);
  }

  /** Ends the rest of the lanes that meet a condition with the parameter {@code :value}. */
  static void wakeLanes(Database database, String condition, String value) {
    RESTING_LANES.forEachPage(
        database,
        SqlValues.time(Instant.EPOCH),
        "update lane {index lane_not_before} set not_before = {epoch} where %s and %s"
            .formatted(RESTING_LANES.condition(), condition),
        page -> page.param("value", value).update());
  }

  /** Stores the limits of the settings that differ from what the settings said before. */
  public void declare(Map<String, Limit> limits) {
    database.write(() -> {
      AdmissionRound.lock(database);
      limits.forEach(this::declare);
    });
  }

  private void declare(String name, Limit limit) {
    boolean isKnown =
        database
            .sql("select declared from flow_limit where name = ? and declared is not null")
            .param(name)
            .query((row, index) -> Limit.read(TaskRows.text(row, "declared")))
            .list()
            .contains(limit);
    if (!isKnown) {
      putNow(name, limit);
      database
          .sql("update flow_limit {index primary} set declared = ? where name = ?")
          .params(limit.text(), name)
          .update();
    }
  }

  /** Deletes a limit, which frees its tasks. Returns whether it existed. */
  public boolean delete(String name, Precondition expected) {
    return database.write(() -> {
      lockAsExpected(name, expected);
      GATES.forEachPage(
          database,
          "{deleteFrom gate, gate_full_at} where limit_name = :name and " + GATES.condition(),
          page -> page.param("name", name).update());
      changed(name, true);
      return database.sql("{deleteFrom flow_limit, primary} where name = ?").param(name).update()
          > 0;
    });
  }

  /** The gates of all limits, which have admitted nothing. */
  Gates gates(Instant now) {
    Map<String, Limit> limits = new HashMap<>();
    Set<String> withOwnKeys = new HashSet<>();
    AtomicBoolean hasBuckets = new AtomicBoolean();
    database
        .sql(
            "select name, definition, (select limit_key from key_limit where limit_name = name order by limit_name, limit_key limit 1) as own, (select min(gate_key) from gate) as bucket from flow_limit")
        .query(row -> {
          limits.put(TaskRows.text(row, "name"), Limit.read(TaskRows.text(row, "definition")));
          hasBuckets.set(row.getString("bucket") != null);
          if (row.getString("own") != null) {
            withOwnKeys.add(TaskRows.text(row, "name"));
          }
        });
    return new Gates(
        limits,
        hasBuckets.get() ? this::buckets : ids -> Map.of(),
        new Gates.OwnKeys(withOwnKeys, keys()::of),
        now);
  }

  private Map<Gate.Id, Gate.Bucket> buckets(Set<Gate.Id> ids) {
    Map<Gate.Id, Gate.Bucket> buckets = new HashMap<>();
    database
        .sql("select * from gate where gate_key {in :keys}")
        .param("keys", SqlValues.texts(ids.stream().map(LimitRows::key).distinct().toList()))
        .query(row -> {
          buckets.put(
              id(row),
              new Gate.Bucket(
                  TaskRows.instant(row, "open_at"),
                  row.getInt("unstarted"),
                  fromJson(row.getString("adaptive"), AdaptiveLimit.class),
                  fromJson(row.getString("starts"), RateWindows.Log.class)));
        });
    return buckets;
  }

  private static <T> @Nullable T fromJson(@Nullable String json, Class<T> type) {
    return json == null ? null : JsonMapper.shared().readValue(json, type);
  }

  private static @Nullable String toJson(@Nullable Object value) {
    return value == null ? null : JsonMapper.shared().writeValueAsString(value);
  }

  /** Returns gates that are below their ceilings: the totals, and the keys that open last. */
  List<Gate.Id> lowered(int most) {
    record Lowered(Gate.Id id, Instant openAt) {}
    List<Lowered> ofPages = new ArrayList<>();
    GATES.forEachPage(
        database,
        "select limit_name, gate_key, open_at from "
            + GATES.rows()
            + " and adaptive is not null order by case when gate_key = '' then 0 else 1 end, open_at desc limit :most",
        page ->
            ofPages.addAll(
                page.param("most", most)
                    .query((row, index) -> new Lowered(id(row), TaskRows.instant(row, "open_at")))
                    .list()));
    return ofPages.stream()
        .sorted(
            Comparator.comparing((Lowered one) -> one.id.key() != null)
                .thenComparing(Lowered::openAt, Comparator.reverseOrder()))
        .map(Lowered::id)
        .distinct()
        .limit(most)
        .toList();
  }

  private static Gate.Id id(ResultSet row) throws SQLException {
    String key = TaskRows.text(row, "gate_key");
    return new Gate.Id(
        TaskRows.text(row, "limit_name"), key.equals(TOTAL) ? null : key.substring(1));
  }

  static String key(Gate.Id id) {
    return id.key() == null ? TOTAL : "=" + id.key();
  }

  void write(Gates gates, Instant now) {
    new LimitHistory(database).add(gates.all(), now);
    Database.ItemBinding<Gate> binding =
        (to, gate) -> {
          Gate.Bucket bucket = Objects.requireNonNull(gate.changed());
          to.timestamp(bucket.openAt()).count(bucket.unstarted()).timestamp(gate.fullAt());
          to.text(toJson(bucket.adaptive())).text(toJson(bucket.starts()));
          to.text(key(gate.id())).text(gate.id().limit());
        };
    List<Gate> changed =
        new ArrayList<>(gates.all().stream().filter(gate -> gate.changed() != null).toList());
    changed.removeAll(
        database.changed(
            "update gate {index primary} set open_at = ?, unstarted = ?, full_at = ?, adaptive = ?, starts = ? where gate_key = ? and limit_name = ?",
            changed,
            binding));
    database.batch(
        "insert into gate (open_at, unstarted, full_at, adaptive, starts, gate_key, limit_name) values (?, ?, ?, ?, ?, ?, ?)",
        changed,
        binding);
  }

  /** Deletes full buckets. A round that has read one of them writes it anew. */
  @Override
  public boolean prune(Instant now) {
    String full = "full_at < :now and unstarted = 0";
    int deleted =
        database
            .standalone(database.dialect().deleteSome("gate", full, "full_at"))
            .param("limit", PRUNE_AT_ONCE)
            .param("now", SqlValues.time(now))
            .update();
    new LimitHistory(database).prune(now);
    return deleted == PRUNE_AT_ONCE;
  }
}
