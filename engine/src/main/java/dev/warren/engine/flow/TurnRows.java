package dev.warren.engine.flow;

import dev.warren.engine.db.Database;
import dev.warren.engine.db.SqlValues;
import dev.warren.engine.task.Flow;
import dev.warren.engine.task.TaskRows;
import dev.warren.wire.Turn;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.springframework.jdbc.core.RowCallbackHandler;

/** The statements on the table {@code turn}. It has no joins whose plans depend on statistics. */
public record TurnRows(Database database) {

  private static final String HEAD =
      "select %s from turn where waits_in = %s order by waits_in, turn_rank, seq limit %s";

  enum Stage {
    WAITING,
    ADMITTED,
    /** It holds no permit, but its ordered key, or its place after a refusal. */
    HOLDING
  }

  /** The place of a task in its lane. Lower ranks go first, and within a rank lower numbers. */
  record Place(UUID lane, int rank, long seq) {
    /**
     * Above the number of any request. A task that yields its key waits at a negative multiple of
     * it, which leaves room ahead.
     */
    static final long RANGE = 1L << 44;
  }

  /** A row. */
  public record TurnOf(
      UUID task, String queue, Turn turn, Flow.Order order, Place place, Stage stage) {

    TurnOf at(Stage other) {
      return new TurnOf(task, queue, turn, order, place, other);
    }
  }

  /** Reads the admitted turns, each with its task's state, which is null if that is deleted. */
  void admittedWithTasks(RowCallbackHandler each) {
    String task =
        database.isPostgres() // the limit leaves the planner only a lookup by id
            ? "lateral (select * from task where id = task_id limit 1) as task on true"
            : "task on id = task_id";
    database
        .sql(
            "select turn.*, state, heard_at, publish_at, worker, started_at, error_type, %s as parked from turn left join %s where admitted = true"
                .formatted(TaskRows.PARKED, task))
        .query(each);
  }

  public List<TurnOf> of(Collection<UUID> tasks) {
    return tasks.isEmpty()
        ? List.of()
        : database
            .sql("select * from turn where task_id {in :ids}")
            .param("ids", SqlValues.ids(tasks))
            .query(TurnRows::turn)
            .list();
  }

  static TurnOf turn(ResultSet row, int index) throws SQLException {
    return new TurnOf(
        TaskRows.uuid(row, "task_id"),
        TaskRows.text(row, "queue"),
        new Turn(
            TaskRows.text(row, "lane_key"),
            Turn.names(TaskRows.text(row, "limits")),
            row.getInt("cost")),
        Flow.Order.valueOf(TaskRows.text(row, "ordering")),
        new Place(TaskRows.uuid(row, "lane_id"), row.getInt("turn_rank"), row.getLong("seq")),
        row.getBoolean("admitted")
            ? Stage.ADMITTED
            : row.getObject("waits_in") == null ? Stage.HOLDING : Stage.WAITING);
  }

  /** The first waiting tasks of a lane. */
  List<UUID> heads(UUID lane, int count) {
    return database
        .sql(HEAD.formatted("task_id", ":lane", ":count"))
        .param("lane", lane)
        .param("count", count)
        .query((row, index) -> TaskRows.uuid(row, "task_id"))
        .list();
  }

  /** Returns the costs of the first waiting tasks of a lane. */
  List<Integer> costs(UUID lane, int count) {
    return database
        .sql(HEAD.formatted("cost", ":lane", ":count"))
        .param("lane", lane)
        .param("count", count)
        .query((row, index) -> row.getInt("cost"))
        .list();
  }

  /** A column of the first waiting task of each lane that has one, as text. */
  Map<UUID, String> heads(List<UUID> lanes, String column) {
    Map<UUID, String> heads = new HashMap<>();
    if (!lanes.isEmpty()) {
      database
          .sql(
              "select id, (%s) as head from lane where id {in :ids}"
                  .formatted(HEAD.formatted(column, "lane.id", 1)))
          .param("ids", SqlValues.ids(lanes))
          .query(row -> {
            String head = row.getString("head");
            if (head != null) {
              heads.put(TaskRows.uuid(row, "id"), head);
            }
          });
    }
    return heads;
  }

  /** Returns the tasks of ordered lanes that wait at a multiple of {@link Place#RANGE}. */
  List<UUID> yielding(List<UUID> lanes) {
    if (lanes.isEmpty()) {
      return List.of();
    }
    String ahead =
        "select task_id from turn where waits_in = %s and turn_rank = 0 and seq < 0 and mod(seq, "
            + Place.RANGE
            + ") = 0 order by waits_in, turn_rank, seq";
    return database
        .sql(
            "select id from lane where id {in :ids} and (%s limit 1) is not null"
                .formatted(ahead.formatted("lane.id")))
        .param("ids", SqlValues.ids(lanes))
        .query(UUID.class)
        .list()
        .stream()
        .flatMap(lane ->
            database
                .sql(ahead.formatted("?"))
                .param(lane)
                .query((row, index) -> TaskRows.uuid(row, "task_id"))
                .list()
                .stream())
        .toList();
  }

  void insert(Collection<TurnOf> turns) {
    database.batch(
        "insert into turn (task_id, lane_id, queue, lane_key, limits, ordering, turn_rank, seq, waits_in, admitted, cost) values (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)",
        List.copyOf(turns),
        (to, one) -> {
          to.id(one.task).id(one.place.lane).text(one.queue).text(one.turn.key());
          to.text(String.join(",", one.turn.limits())).text(one.order.name());
          to.count(one.place.rank).number(one.place.seq);
          to.id(one.stage == Stage.WAITING ? one.place.lane : null);
          to.flag(one.stage == Stage.ADMITTED ? Boolean.TRUE : null).count(one.turn.cost());
        });
  }

  void admit(Collection<UUID> tasks, Instant now) {
    if (!tasks.isEmpty()) {
      database
          .sql(
              "update turn {index primary} set waits_in = null, admitted = true, admitted_at = :now where task_id {in :ids}")
          .param("now", SqlValues.time(now))
          .param("ids", SqlValues.ids(tasks))
          .update();
    }
  }

  void delete(Collection<UUID> tasks) {
    if (!tasks.isEmpty()) {
      database
          .sql("{deleteFrom turn, primary} where task_id {in :ids}")
          .param("ids", SqlValues.ids(tasks))
          .update();
    }
  }
}
