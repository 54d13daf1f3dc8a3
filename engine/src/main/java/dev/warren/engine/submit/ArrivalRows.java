package dev.warren.engine.submit;

import dev.warren.engine.FailPoint;
import dev.warren.engine.accept.TaskInserts;
import dev.warren.engine.accept.TaskInserts.Earlier;
import dev.warren.engine.db.Database;
import dev.warren.engine.db.SqlValues;
import dev.warren.engine.result.ResultUpdates;
import dev.warren.engine.retention.Retention;
import dev.warren.engine.task.CallerContext;
import dev.warren.engine.task.Content;
import dev.warren.engine.task.DurableState;
import dev.warren.engine.task.Flow;
import dev.warren.engine.task.Idempotency;
import dev.warren.engine.task.Identity;
import dev.warren.engine.task.NewRow;
import dev.warren.engine.task.StoredTask;
import dev.warren.engine.task.TaskOptions;
import dev.warren.engine.task.TaskRows;
import dev.warren.engine.task.TaskUpdate;
import dev.warren.schedule.Hash;
import dev.warren.wire.IntakeFormat;
import dev.warren.wire.TaskError;
import dev.warren.wire.TaskStatus;
import dev.warren.wire.Turn;
import dev.warren.wire.codec.Envelope;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.DuplicateKeyException;

/**
 * Stores the calls of the {@link Acceptor}. Thread-safe. Each call is one transaction, and throws
 * {@link dev.warren.engine.db.StoreUnavailableException} if that fails.
 *
 * <ol>
 *   <li><b>I1</b> The first task with an id stays. Only a refused call makes way for another.
 *   <li><b>I2</b> A refused call is a failed task, with its arguments as far as they can be read.
 * </ol>
 */
public final class ArrivalRows {

  private final Database database;
  private final Identity identity;
  private final Retention retention;
  private final TaskInserts inserts;
  private final ResultUpdates results;

  /**
   * A task whose id the store had before, with its arguments unless they are removed; or a call
   * that leads to another task, because it is a duplicate. A task that has continued as another
   * call has an empty name here.
   *
   * @param context of the first call with the id, see {@link Idempotency#context}
   */
  private record Known(String task, @Nullable Content content, @Nullable String context) {

    /** Returns why a call is not the one that the store has under its id; null if it may be. */
    @Nullable String difference(Arrival call) {
      if (!isSame(call.row())) {
        return "its id, or its idempotency key, is that of another call, with another task or other arguments: "
            + call.id();
      }
      return call.key().hasOtherContext(context)
          ? "its id, or its idempotency key, is that of a call with other headers or another key. All callers share these keys, so put the tenant into it; and give a repeat the same context as the first call"
          : null;
    }

    private boolean isSame(NewRow row) {
      return (task.isEmpty() || task.equals(row.task().task()))
          && (content == null
              || Envelope.mayBeEqual(content.asMeant(task), row.content().asMeant(task)));
    }
  }

  public ArrivalRows(
      Database database, TaskInserts inserts, ResultUpdates results, Retention retention) {
    this.database = database;
    this.identity = new Identity(database);
    this.inserts = inserts;
    this.results = results;
    this.retention = retention;
  }

  /** Adds calls with different ids, and returns the verdict of each in the same order. */
  public List<Verdict> add(List<Arrival> arrivals, Instant now) {
    // In auto-commit a lost connection leaves the outcome open, so its caller must be able to
    // repeat.
    boolean canRepeat = arrivals.stream().allMatch(Arrival::hasCallersId);
    FailPoint beforeCommit =
        canRepeat ? FailPoint.INTAKE_BEFORE_COMMIT : FailPoint.S1_BEFORE_COMMIT;
    Function<Map<UUID, Known>, List<Verdict>> work =
        known -> {
          List<Verdict> verdicts = insert(arrivals, known, now);
          beforeCommit.hit();
          return verdicts;
        };
    // New ids need no read: if a call comes again all the same, the primary key refuses it.
    Optional<List<Verdict>> inserted =
        arrivals.stream().anyMatch(Arrival::mayBeKnown)
            ? Optional.empty()
            : database.tryOptimistically(() -> work.apply(Map.of()), canRepeat);
    List<Verdict> verdicts =
        inserted.orElseGet(() -> database.write(() -> work.apply(known(arrivals))));
    (canRepeat ? FailPoint.INTAKE_COMMITTED : FailPoint.S2_COMMITTED).hit();
    return verdicts;
  }

  private List<Verdict> insert(List<Arrival> arrivals, Map<UUID, Known> known, Instant now) {
    List<Arrival> added = arrivals.stream().filter(one -> !known.containsKey(one.id())).toList();
    Map<UUID, Earlier> earlier = insertNew(added, now);
    List<Verdict> verdicts = new ArrayList<>(arrivals.size());
    Map<UUID, Arrival> others = new LinkedHashMap<>();
    for (Arrival one : arrivals) {
      Known first = known.get(one.id());
      String why = first == null ? one.refusal() : first.difference(one);
      if (why != null) {
        verdicts.add(Verdict.refused(why));
      } else if (earlier.containsKey(one.id())) {
        verdicts.add(new Verdict(false, earlier.get(one.id()), null));
      } else {
        verdicts.add(first == null ? Verdict.ADDED : Verdict.REPEATED);
      }
      if (why != null && first != null) {
        Arrival other = underNewId(one, why, now);
        others.put(other.id(), other);
      }
    }
    if (!others.isEmpty()) {
      others.keySet().removeAll(known(List.copyOf(others.values())).keySet());
      insertNew(List.copyOf(others.values()), now);
    }
    return verdicts;
  }

  /** Returns the earlier requests of the calls that are not added, by the ids of those calls. */
  private Map<UUID, Earlier> insertNew(List<Arrival> arrivals, Instant now) {
    List<Arrival> valid = arrivals.stream().filter(one -> one.refusal() == null).toList();
    List<Arrival> refused = arrivals.stream().filter(one -> one.refusal() != null).toList();
    Map<UUID, Earlier> earlier = new HashMap<>();
    Map<UUID, UUID> aliases = new HashMap<>();
    try {
      Iterator<@Nullable Earlier> each =
          inserts.addNow(valid.stream().map(Arrival::row).toList()).iterator();
      for (Arrival one : valid) {
        Earlier first = each.next();
        if (first != null) {
          earlier.put(one.id(), first);
          if (one.hasCallersId()) {
            aliases.put(one.id(), first.id());
          }
        }
      }
      if (!refused.isEmpty()) {
        inserts.insertUnsifted(refused.stream().map(Arrival::row).toList());
      }
      identity.addAliases(aliases);
      inserts.insertKeys(keys(valid, aliases));
    } catch (DuplicateKeyException e) {
      throw Database.lostRace("another engine has stored one of the tasks meanwhile");
    }
    addRecipients(arrivals, aliases);
    if (!refused.isEmpty()) {
      results.applyNow(refused.stream().map(one -> refusal(one, now)).toList(), now, false);
    }
    return earlier;
  }

  /** The caller of a duplicate gets the reply of the task that exists. */
  private void addRecipients(List<Arrival> arrivals, Map<UUID, UUID> aliases) {
    List<Arrival> awaited = arrivals.stream().filter(one -> one.replyTo() != null).toList();
    database.batch(
        "insert into task_recipient (task_id, reply_to, correlation_id) values (?, ?, ?) on conflict do nothing",
        awaited,
        (to, one) -> {
          Arrival.ReplyTo client = Objects.requireNonNull(one.replyTo());
          to.id(aliases.getOrDefault(one.id(), one.id()))
              .text(client.queue())
              .text(client.correlationId());
        });
    database.batch(
        "update task set reply_at = ? where id = ?",
        awaited,
        (to, one) ->
            to.timestamp(one.row().task().submittedAt())
                .id(aliases.getOrDefault(one.id(), one.id())));
  }

  /** The id depends on the call only, so a message that comes again adds no second refusal. */
  private static Arrival underNewId(Arrival arrival, String why, Instant now) {
    NewRow row = arrival.row();
    StoredTask task =
        StoredTask.submitted(
            Hash.uuid(
                arrival.id(),
                row.task().task()
                    + row.args()
                    + row.kwargs()
                    + CallerContext.of(row.task().options())),
            row.task().task(),
            row.task().queue(),
            searchable(row.task().options()),
            now,
            null);
    return new Arrival(NewRow.due(task, row.args(), row.kwargs()), true, arrival.replyTo(), why);
  }

  /** Keeps the labels and the key, by which an erasure finds a call. */
  private static TaskOptions searchable(TaskOptions options) {
    return TaskOptions.NONE
        .with(draft -> draft.labels = options.labels())
        .withFlow(Flow.NONE.with(new Turn(options.flow().key(), List.of())));
  }

  private Map<UUID, Known> known(List<Arrival> all) {
    List<Arrival> arrivals = all.stream().filter(Arrival::hasCallersId).toList();
    if (arrivals.isEmpty()) {
      return Map.of();
    }
    Map<UUID, Known> known = new HashMap<>();
    Map<UUID, String> contexts = contexts(arrivals);
    Map<UUID, UUID> aliases =
        identity.aliases(arrivals.stream().filter(Arrival::mayBeKnown).map(Arrival::id).toList());
    for (Arrival one : arrivals) {
      if (aliases.containsKey(one.id())) {
        known.put(one.id(), new Known(one.row().task().task(), null, contexts.get(one.id())));
      }
    }
    List<UUID> refused = new ArrayList<>();
    database
        .sql(
            "select id, task, error_type, worker, flow, durable_state, args, kwargs from task left join task_content on task_id = id where id = any(:ids)",
            arrivals.stream().map(Arrival::id).toList())
        .query(row -> {
          UUID id = TaskRows.uuid(row, "id");
          boolean hasContinued = DurableState.read(row.getString("durable_state")).round() > 0;
          // Later calls of its series replace the arguments of a debounced task.
          boolean mayDiffer = hasContinued || Flow.read(row.getString("flow")).debounce() != null;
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
    return Map.copyOf(known);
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
          .query(row -> {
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
      if (one.hasCallersId() && one.refusal() == null && one.id().version() != 7) {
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
    TaskError why = new TaskError(IntakeFormat.REFUSED, String.valueOf(arrival.refusal()), null);
    return TaskUpdate.decided(arrival.id(), TaskStatus.FAILURE, null, why, 1, now);
  }

  /** Whether the store has no task at all. */
  public boolean isEmpty() {
    return database.standalone("select id from task limit 1").query(UUID.class).list().isEmpty();
  }
}
