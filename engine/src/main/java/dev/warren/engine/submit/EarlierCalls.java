package dev.warren.engine.submit;

import dev.warren.engine.db.Database;
import dev.warren.engine.db.SqlValues;
import dev.warren.engine.task.CallerContext;
import dev.warren.engine.task.Content;
import dev.warren.engine.task.DurableState;
import dev.warren.engine.task.Flow;
import dev.warren.engine.task.Idempotency;
import dev.warren.engine.task.Identity;
import dev.warren.engine.task.NewRow;
import dev.warren.engine.task.TaskRows;
import dev.warren.wire.IntakeFormat;
import dev.warren.wire.TaskIds;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the calls that had the ids or the idempotency keys of new ones, and tells a repeat from
 * another call.
 *
 * @param refused the refused calls with these ids, which make way
 */
record EarlierCalls(
    Map<UUID, UUID> aliases, Map<UUID, Row> tasks, Map<String, Key> keys, List<UUID> refused) {

  /** Stands for calls whose ids are certainly new. */
  static final EarlierCalls NONE = new EarlierCalls(Map.of(), Map.of(), Map.of(), List.of());

  /**
   * What the row of a task still tells of its first call.
   *
   * @param task empty if it has continued as another call
   * @param content null if the arguments are removed or replaced
   */
  record Row(String task, @Nullable Content content, @Nullable String headers) {

    boolean mayBe(NewRow call) {
      return (task.isEmpty() || task.equals(call.task().task()))
          && (content == null || content.mayBeSame(call.content(), task));
    }
  }

  /** What the store has noted of the first call with an id; see {@link Idempotency#ofCall}. */
  record Key(String arguments, @Nullable String context, UUID holder) {

    /** Returns why a call is not the one that has reserved this key; null if it may be. */
    @Nullable String refusal(Arrival call) {
      if (hasOtherArguments(call, this)) {
        return otherCall(call);
      }
      return call.reservation().hasOtherContext(context) ? CallerContext.refusal("id") : null;
    }
  }

  /** Reads within a transaction. */
  static EarlierCalls of(Database database, List<Arrival> all) {
    List<Arrival> calls = all.stream().filter(Arrival::hasCallersId).toList();
    if (calls.isEmpty()) {
      return NONE;
    }
    List<UUID> chosen =
        calls.stream().filter(Arrival::mayBeKnown).flatMap(call -> call.ids().stream()).toList();
    EarlierCalls found =
        new EarlierCalls(
            new Identity(database).aliases(chosen),
            new HashMap<>(),
            keys(database, calls),
            new ArrayList<>());
    Stream<UUID> firstsOfKeys =
        found.aliases.entrySet().stream()
            .filter(alias -> isOfOneKey(alias.getKey(), alias.getValue()))
            .map(Map.Entry::getValue);
    database
        .sql(
            "select id, task, error_type, worker, flow, headers, durable_state, args, kwargs from task left join task_content on task_id = id where id {in :ids}",
            Stream.concat(calls.stream().flatMap(call -> call.ids().stream()), firstsOfKeys)
                .distinct()
                .toList())
        .query(found::add);
    return found;
  }

  private static Map<String, Key> keys(Database database, List<Arrival> calls) {
    List<String> names =
        calls.stream()
            .filter(Arrival::hasKey)
            .map(call -> Idempotency.nameOfCall(call.keyId()))
            .toList();
    return names.isEmpty()
        ? Map.of()
        : database
            .sql(
                "select request_key, fingerprint, context, task_id from idempotency where request_key {in :keys}")
            .param("keys", SqlValues.texts(names))
            .query(
                TaskRows.mapBy(
                    "request_key",
                    String.class,
                    (row, index) ->
                        new Key(
                            TaskRows.text(row, "fingerprint"),
                            row.getString("context"),
                            TaskRows.uuid(row, "task_id"))));
  }

  private void add(ResultSet row) throws SQLException {
    UUID id = TaskRows.uuid(row, "id");
    if (IntakeFormat.REFUSED.equals(row.getString("error_type"))
        && row.getString("worker") == null) {
      refused.add(id);
      return;
    }
    boolean hasContinued = DurableState.read(row.getString("durable_state")).round() > 0;
    // Later calls of its series replace the arguments of a debounced task.
    boolean mayDiffer = hasContinued || Flow.read(row.getString("flow")).debounce() != null;
    String args = mayDiffer ? null : row.getString("args");
    tasks.put(
        id,
        new Row(
            hasContinued ? "" : TaskRows.text(row, "task"),
            args == null ? null : new Content(args, TaskRows.text(row, "kwargs")),
            row.getString("headers")));
  }

  private static boolean isOfOneKey(UUID one, UUID other) {
    return TaskIds.stem(one).equals(TaskIds.stem(other));
  }

  /** Returns whether an id leads to a task. */
  boolean has(UUID id) {
    return aliases.containsKey(id) || tasks.containsKey(id);
  }

  /** Returns the task that the id of a call, or else its key, leads to; null if the call is new. */
  @Nullable UUID taskOf(Arrival call) {
    return call.ids().stream()
        .filter(this::has)
        .findFirst()
        .map(id -> aliases.getOrDefault(id, id))
        .orElse(null);
  }

  /** Returns why a call is not the one that has its id or key; null if it may be, or is new. */
  @Nullable String difference(Arrival call) {
    UUID task = taskOf(call);
    if (task == null) {
      return isReserved(call) ? Objects.requireNonNull(keyOf(call)).refusal(call) : null;
    }
    Key first = isReserved(call) ? null : keyOf(call);
    Row row = isOfOneKey(task, call.id()) ? tasks.get(task) : null; // else it was a duplicate
    if ((row != null && !row.mayBe(call.row()))
        || ((row == null || row.content == null) && hasOtherArguments(call, first))) {
      return otherCall(call);
    }
    boolean agrees =
        first != null
            ? !call.key().hasOtherContext(first.context)
            : row == null
                || CallerContext.of(call.row().task().options().headers(), "")
                    .agreesWith(CallerContext.of(row.headers, ""));
    return agrees ? null : CallerContext.refusal("id, or its idempotency key,");
  }

  private static String otherCall(Arrival call) {
    return "its id, or its idempotency key, is that of another call, with another task or other arguments: "
        + call.id();
  }

  private @Nullable Key keyOf(Arrival call) {
    return keys.get(Idempotency.nameOfCall(call.keyId()));
  }

  /**
   * Returns whether the id of a call is kept for one that has not come; see {@link IdReservations}.
   */
  boolean isReserved(Arrival call) {
    Key key = keyOf(call);
    return key != null && IdReservations.isToken(key.holder);
  }

  /** Deletes the keys that were read for calls which have no task yet, within a transaction. */
  void removeKeys(Database database, Collection<Arrival> calls) {
    database.batch(
        "{deleteFrom idempotency, primary} where request_key = ? and task_id = ?",
        calls.stream().filter(call -> keyOf(call) != null).toList(),
        (to, call) ->
            to.text(Idempotency.nameOfCall(call.keyId()))
                .id(Objects.requireNonNull(keyOf(call)).holder));
  }

  private static boolean hasOtherArguments(Arrival call, @Nullable Key first) {
    return first != null && ArgumentsHash.differ(first.arguments, ArgumentsHash.of(call.row()));
  }
}
