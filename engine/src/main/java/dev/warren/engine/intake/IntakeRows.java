package dev.warren.engine.intake;

import dev.warren.engine.FailPoint;
import dev.warren.engine.accept.TaskInserts;
import dev.warren.engine.db.Database;
import dev.warren.engine.db.SqlValues;
import dev.warren.engine.result.ResultUpdates;
import dev.warren.engine.retention.Retention;
import dev.warren.engine.task.Content;
import dev.warren.engine.task.DurableState;
import dev.warren.engine.task.Flow;
import dev.warren.engine.task.Idempotency;
import dev.warren.engine.task.Identity;
import dev.warren.engine.task.NewRow;
import dev.warren.engine.task.TaskRows;
import dev.warren.engine.task.TaskUpdate;
import dev.warren.wire.IntakeFormat;
import dev.warren.wire.TaskError;
import dev.warren.wire.TaskStatus;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.DuplicateKeyException;

/**
 * Stores tasks whose ids their callers have chosen. Thread-safe. Each call is one transaction, and
 * throws {@link dev.warren.engine.db.StoreUnavailableException} if that fails.
 *
 * <ol>
 *   <li><b>I1</b> The first task with an id stays. Only a refused call makes way for another.
 *   <li><b>I2</b> A refused call is a failed task, with its arguments as far as they can be read.
 * </ol>
 */
public final class IntakeRows {

  private final Database database;
  private final Identity identity;
  private final Retention retention;
  private final TaskInserts inserts;
  private final ResultUpdates results;

  /**
   * A task from the intake.
   *
   * @param refusal why it must not run, or null
   */
  public record Arrival(NewRow row, @Nullable Recipient recipient, @Nullable String refusal) {

    public UUID id() {
      return row.task().id();
    }

    Idempotency key() {
      return Idempotency.ofCall(id(), row.task().options());
    }
  }

  /**
   * A task whose id the store had before, with its arguments unless they are removed; or a call
   * that leads to another task, because it is a duplicate. A task that has continued as another
   * call has an empty name here.
   *
   * @param context of the first call with the id, see {@link Idempotency#context}
   */
  public record Known(String task, @Nullable Content content, @Nullable String context) {}

  public IntakeRows(
      Database database, TaskInserts inserts, ResultUpdates results, Retention retention) {
    this.database = database;
    this.identity = new Identity(database);
    this.inserts = inserts;
    this.results = results;
    this.retention = retention;
  }

  /**
   * Adds tasks with different ids.
   *
   * @return the tasks that were not added, because their id is in use
   */
  public Map<UUID, Known> add(List<Arrival> arrivals, Instant now) {
    // New ids need no read: if a call comes again all the same, the primary key refuses it.
    Optional<Map<UUID, Known>> inserted =
        arrivals.stream().anyMatch(IntakeRows::mayBeKnown)
            ? Optional.empty()
            : database.tryOptimistically(() -> insert(arrivals, new HashMap<>(), now));
    return inserted.orElseGet(() -> database.write(() -> insert(arrivals, known(arrivals), now)));
  }

  static boolean mayBeKnown(Arrival arrival) {
    return arrival.row.task().options().flow().mayBeDuplicate()
        || arrival.row.task().mayHaveForerunner();
  }

  private Map<UUID, Known> insert(List<Arrival> arrivals, Map<UUID, Known> known, Instant now) {
    List<Arrival> added = arrivals.stream().filter(one -> !known.containsKey(one.id())).toList();
    Map<UUID, UUID> duplicates;
    try {
      duplicates = inserts.insert(rows(added, false));
      inserts.insertUnsifted(rows(added, true));
      identity.addAliases(duplicates);
      inserts.insertKeys(keys(added, duplicates));
    } catch (DuplicateKeyException e) {
      throw Database.lostRace("another engine has stored one of the tasks meanwhile");
    }
    Recipients.add(database, added, duplicates);
    noteDuplicates(added, duplicates, Map.of(), known);
    List<TaskUpdate> refusals =
        added.stream().filter(one -> one.refusal != null).map(one -> refusal(one, now)).toList();
    if (!refusals.isEmpty()) {
      results.applyNow(refusals, now, false);
    }
    FailPoint.INTAKE_BEFORE_COMMIT.hit();
    return known;
  }

  private static List<NewRow> rows(List<Arrival> arrivals, boolean refused) {
    return arrivals.stream()
        .filter(one -> (one.refusal != null) == refused)
        .map(Arrival::row)
        .toList();
  }

  private static void noteDuplicates(
      List<Arrival> arrivals,
      Map<UUID, UUID> duplicates,
      Map<UUID, String> contexts,
      Map<UUID, Known> known) {
    for (Arrival one : arrivals) {
      if (duplicates.containsKey(one.id())) {
        known.put(one.id(), new Known(one.row.task().task(), null, contexts.get(one.id())));
      }
    }
  }

  private Map<UUID, Known> known(List<Arrival> arrivals) {
    Map<UUID, Known> known = new HashMap<>();
    Map<UUID, String> contexts = contexts(arrivals);
    noteDuplicates(
        arrivals,
        identity.aliases(
            arrivals.stream().filter(IntakeRows::mayBeKnown).map(Arrival::id).toList()),
        contexts,
        known);
    List<UUID> refused = new ArrayList<>();
    database
        .sql(
            "select id, task, error_type, worker, flow, durable_state, args, kwargs from task left join task_content on task_id = id where id = any(:ids)",
            arrivals.stream().map(Arrival::id).toList())
        .query(
            row -> {
              UUID id = TaskRows.uuid(row, "id");
              boolean hasContinued = DurableState.read(row.getString("durable_state")).round() > 0;
              // Later calls of its series replace the arguments of a debounced task.
              boolean mayDiffer =
                  hasContinued || Flow.read(row.getString("flow")).debounce() != null;
              String args = mayDiffer ? null : row.getString("args");
              if (IntakeFormat.REFUSED.equals(row.getString("error_type"))
                  && row.getString("worker") == null) {
                refused.add(id);
              } else {
                known.put(
                    id,
                    new Known(
                        hasContinued ? "" : TaskRows.text(row, "task"),
                        args == null ? null : new Content(args, TaskRows.text(row, "kwargs")),
                        contexts.get(id)));
              }
            });
    if (!refused.isEmpty() && lockRefused(refused) < refused.size()) {
      throw Database.lostRace("another engine has replaced a refused call meanwhile");
    }
    retention.remove(refused);
    return known;
  }

  /** Returns the contexts of the first calls with these ids. */
  private Map<UUID, String> contexts(List<Arrival> arrivals) {
    Map<String, UUID> ids = new HashMap<>();
    keys(arrivals, Map.of()).forEach((key, id) -> ids.put(key.key(), id));
    Map<UUID, String> contexts = new HashMap<>();
    if (!ids.isEmpty()) {
      database
          .sql("select request_key, context from idempotency where request_key = any(:keys)")
          .param("keys", SqlValues.texts(List.copyOf(ids.keySet())))
          .query(
              row -> {
                contexts.put(ids.get(row.getString("request_key")), row.getString("context"));
              });
    }
    return contexts;
  }

  /**
   * Returns the keys of the calls whose ids another caller may choose too, with their tasks. The
   * row of a task cannot tell whose call an id was: it may stand for many.
   */
  private static Map<Idempotency, UUID> keys(List<Arrival> arrivals, Map<UUID, UUID> duplicates) {
    Map<Idempotency, UUID> keys = new LinkedHashMap<>();
    for (Arrival one : arrivals) {
      if (one.refusal == null && one.id().version() != 7) {
        keys.put(one.key(), duplicates.getOrDefault(one.id(), one.id()));
      }
    }
    return keys;
  }

  private int lockRefused(List<UUID> ids) {
    return database
        .sql(
            "select id from task where id = any(:ids) and error_type = :type and worker is null order by id for update")
        .param("ids", SqlValues.ids(ids))
        .param("type", IntakeFormat.REFUSED)
        .query(UUID.class)
        .list()
        .size();
  }

  private static TaskUpdate refusal(Arrival arrival, Instant now) {
    TaskError why = new TaskError(IntakeFormat.REFUSED, String.valueOf(arrival.refusal), null);
    return TaskUpdate.decided(arrival.id(), TaskStatus.FAILURE, null, why, 1, now);
  }

  /** Whether the store has no task at all. */
  public boolean isEmpty() {
    return database.standalone("select id from task limit 1").query(UUID.class).list().isEmpty();
  }
}
