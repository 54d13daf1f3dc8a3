package dev.warren.engine.flow;

import dev.warren.engine.db.Database;
import dev.warren.engine.db.ParameterBinder;
import dev.warren.engine.db.SqlStatement;
import dev.warren.engine.db.SqlValues;
import dev.warren.engine.flow.TurnRows.TurnOf;
import dev.warren.engine.task.Flow;
import dev.warren.engine.task.TaskRows;
import dev.warren.wire.Turn;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The lanes and their sets as one transaction sees them: it reads each row once, and writes those
 * that have changed. Not thread-safe.
 */
final class LaneRows {

  private static final int MOST_WOKEN = 1000;

  /**
   * Far less than a turn of any weight. It keeps the lanes of one round in their order of arrival.
   */
  private static final double TIE_BREAK = 1e-9;

  private final Database database;
  private final Map<UUID, Lane> lanes = new LinkedHashMap<>();
  private final Map<UUID, Row> rows = new HashMap<>();
  private final Map<String, LaneSet> sets = new HashMap<>();
  private final Map<String, Long> servedOfRows = new HashMap<>();

  /** The columns that change. */
  private record Row(
      List<String> limits,
      int weight,
      long waiting,
      @Nullable UUID holder,
      @Nullable Instant notBefore,
      @Nullable String readyIn,
      double pass) {

    static Row of(Lane lane) {
      return new Row(
          lane.limits,
          lane.weight,
          lane.waiting,
          lane.holder,
          lane.notBefore,
          lane.readyIn(),
          lane.pass);
    }
  }

  LaneRows(Database database) {
    this.database = database;
    database
        .sql("select name, pass, served from lane_set")
        .query(row -> {
          LaneSet set = new LaneSet(TaskRows.text(row, "name"));
          set.pass = row.getDouble("pass");
          set.served = row.getLong("served");
          sets.put(set.name, set);
          servedOfRows.put(set.name, set.served);
        });
  }

  List<LaneSet> sets() {
    return List.copyOf(sets.values());
  }

  /** Loads lanes, and returns the tasks that hold their keys. */
  List<UUID> holders(Collection<UUID> ids) {
    load(ids);
    return ids.stream()
        .distinct()
        .map(lanes::get)
        .filter(Objects::nonNull)
        .map(lane -> lane.holder)
        .filter(Objects::nonNull)
        .toList();
  }

  void load(Collection<UUID> ids) {
    List<UUID> missing = ids.stream().distinct().filter(id -> !lanes.containsKey(id)).toList();
    if (!missing.isEmpty()) {
      known(
          database
              .sql("select * from lane where id {in :ids}")
              .param("ids", SqlValues.ids(missing)));
    }
  }

  /** The lane of a turn, which is new unless it was loaded. */
  Lane of(TurnOf turn) {
    return lanes.computeIfAbsent(
        turn.place().lane(),
        id -> new Lane(id, turn.queue(), turn.turn().key(), turn.order() != Flow.Order.NONE));
  }

  /** Makes the lanes ready whose keys are open again. */
  void wake(Instant now) {
    known(
            database
                .sql(
                    "select * from lane where not_before %s and not_before <= :now order by not_before limit :most"
                        .formatted(SqlValues.IS_SET))
                .param("now", SqlValues.time(now))
                .param("most", MOST_WOKEN))
        .forEach(lane -> lane.notBefore = null);
  }

  /** The first lanes of a set. A set without lanes ends. */
  List<Lane> ready(LaneSet set, int most) {
    List<Lane> ready =
        known(
            database
                .sql(
                    "select * from lane where ready_in = :set order by ready_in, pass, id limit :most")
                .param("set", set.name)
                .param("most", most));
    if (ready.isEmpty()) {
      sets.remove(set.name);
    }
    return ready;
  }

  private List<Lane> known(SqlStatement query) {
    return query.query(LaneRows::lane).list().stream()
        .map(read ->
            lanes.computeIfAbsent(
                read.id,
                id -> {
                  rows.put(id, Row.of(read));
                  return read;
                }))
        .toList();
  }

  static Lane lane(ResultSet row, int index) throws SQLException {
    Lane lane =
        new Lane(
            TaskRows.uuid(row, "id"),
            TaskRows.text(row, "queue"),
            TaskRows.text(row, "lane_key"),
            row.getBoolean("ordered"));
    lane.limits = Turn.names(TaskRows.text(row, "limits"));
    lane.weight = row.getInt("weight");
    lane.waiting = row.getLong("waiting");
    lane.holder = SqlValues.id(row, "holder");
    lane.notBefore = TaskRows.timestamp(row, "not_before");
    lane.pass = row.getDouble("pass");
    return lane;
  }

  /** The changed lanes that are ordered and ready. */
  List<Lane> changedHeads() {
    return lanes.values().stream()
        .filter(lane -> lane.isOrdered && lane.readyIn() != null && rows.containsKey(lane.id))
        .filter(lane -> !Row.of(lane).equals(rows.get(lane.id)))
        .toList();
  }

  void write() {
    List<Lane> added = new ArrayList<>();
    List<Lane> changed = new ArrayList<>();
    List<Lane> idle = new ArrayList<>();
    int arrived = 0;
    for (Lane lane : lanes.values()) {
      Row before = rows.remove(lane.id);
      String set = lane.readyIn();
      if (set != null && (before == null || !set.equals(before.readyIn))) {
        sets.computeIfAbsent(set, LaneSet::new).enqueue(lane);
        lane.pass += arrived++ * TIE_BREAK;
      }
      if (!lane.isIdle()) {
        Row after = Row.of(lane);
        rows.put(lane.id, after);
        if (!after.equals(before)) {
          (before == null ? added : changed).add(lane);
        }
      } else if (before != null) {
        idle.add(lane);
      }
    }
    database.batch("{deleteFrom lane, primary} where id = ?", idle, (to, lane) -> to.id(lane.id));
    database.batchAtOnce(
        "update lane {index primary} set limits = ?, weight = ?, waiting = ?, holder = ?, not_before = ?, ready_in = ?, pass = ? where id = ?",
        changed,
        LaneRows::bind);
    database.batch(
        "insert into lane (limits, weight, waiting, holder, not_before, ready_in, pass, id, queue, lane_key, ordered) values (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)",
        added,
        (to, lane) -> bind(to, lane).text(lane.queue).text(lane.key).flag(lane.isOrdered));
  }

  private static ParameterBinder bind(ParameterBinder to, Lane lane) throws SQLException {
    to.text(String.join(",", lane.limits)).count(lane.weight).number(lane.waiting).id(lane.holder);
    return to.timestamp(lane.notBefore).text(lane.readyIn()).real(lane.pass).id(lane.id);
  }

  /** Writes the sets, once and after the lanes. */
  void writeSets() {
    database.batch(
        "{deleteFrom lane_set, primary} where name = ?",
        servedOfRows.keySet().stream().filter(name -> !sets.containsKey(name)).toList(),
        ParameterBinder::text);
    Database.ItemBinding<LaneSet> binding =
        (to, set) -> to.real(set.pass).number(set.served).text(set.name);
    database.batch(
        "update lane_set {index primary} set pass = ?, served = ? where name = ?",
        sets().stream()
            .filter(set -> servedOfRows.getOrDefault(set.name, set.served) != set.served)
            .toList(),
        binding);
    database.batch(
        "insert into lane_set (pass, served, name) values (?, ?, ?)",
        sets().stream().filter(set -> !servedOfRows.containsKey(set.name)).toList(),
        binding);
  }
}
