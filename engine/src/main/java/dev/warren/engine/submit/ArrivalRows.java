package dev.warren.engine.submit;

import dev.warren.engine.FailPoint;
import dev.warren.engine.accept.Resubmission;
import dev.warren.engine.accept.TaskInserts;
import dev.warren.engine.accept.TaskInserts.Earlier;
import dev.warren.engine.db.Database;
import dev.warren.engine.db.SqlValues;
import dev.warren.engine.flow.UniqueKeys;
import dev.warren.engine.result.ResultUpdates;
import dev.warren.engine.retention.Retention;
import dev.warren.engine.task.CallerContext;
import dev.warren.engine.task.Flow;
import dev.warren.engine.task.Idempotency;
import dev.warren.engine.task.Identity;
import dev.warren.engine.task.NewRow;
import dev.warren.engine.task.StoredTask;
import dev.warren.engine.task.TaskOptions;
import dev.warren.engine.task.TaskUpdate;
import dev.warren.schedule.Hash;
import dev.warren.wire.IntakeFormat;
import dev.warren.wire.TaskError;
import dev.warren.wire.TaskStatus;
import dev.warren.wire.Turn;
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
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.DuplicateKeyException;

/**
 * Stores the calls of the {@link Acceptor}. Thread-safe. Each call is one transaction, and throws
 * {@link dev.warren.engine.db.StoreUnavailableException} if that fails.
 *
 * <ol>
 *   <li><b>I1</b> The first task with an id stays. Only a refused call makes way for another.
 *   <li><b>I2</b> A refused call is a failed task, with its arguments as far as they can be read.
 *   <li><b>I3</b> The id of an idempotency key is an alias of its first call. The id of a later
 *       call leads to the same task, or to its own refusal.
 * </ol>
 */
public record ArrivalRows(
    Database database, TaskInserts inserts, ResultUpdates results, Retention retention) {

  /** Adds calls with different ids, and returns the verdict of each in the same order. */
  public List<Verdict> add(List<Arrival> arrivals, Instant now) {
    // In auto-commit a lost connection leaves the outcome open, so its caller must be able to
    // repeat.
    boolean canRepeat = arrivals.stream().allMatch(Arrival::hasCallersId);
    FailPoint beforeCommit =
        canRepeat ? FailPoint.INTAKE_BEFORE_COMMIT : FailPoint.S1_BEFORE_COMMIT;
    Function<EarlierCalls, List<Verdict>> work =
        known -> {
          List<Verdict> verdicts = insert(arrivals, known, now);
          beforeCommit.hit();
          return verdicts;
        };
    // New ids need no read: if a call comes again all the same, the primary key refuses it.
    Optional<List<Verdict>> inserted =
        arrivals.stream().anyMatch(Arrival::mayBeKnown)
            ? Optional.empty()
            : database.tryOptimistically(() -> work.apply(EarlierCalls.NONE), canRepeat);
    List<Verdict> verdicts =
        inserted.orElseGet(() -> database.write(() -> work.apply(known(arrivals))));
    (canRepeat ? FailPoint.INTAKE_COMMITTED : FailPoint.S2_COMMITTED).hit();
    return verdicts;
  }

  private List<Verdict> insert(List<Arrival> arrivals, EarlierCalls known, Instant now) {
    List<Arrival> fresh =
        arrivals.stream()
            .filter(one -> known.taskOf(one) == null && known.difference(one) == null)
            .toList();
    List<Verdict> verdicts = new ArrayList<>(arrivals.size());
    Map<UUID, UUID> aliases = new HashMap<>();
    Map<UUID, Arrival> refused = new LinkedHashMap<>();
    Map<UUID, Arrival> others = new LinkedHashMap<>();
    try {
      known.removeKeys(database, fresh.stream().filter(one -> one.refusal() == null).toList());
      Iterator<Verdict> ofFresh = insertNew(fresh, aliases, refused).iterator();
      for (Arrival one : arrivals) {
        UUID task = known.taskOf(one);
        String why = known.difference(one);
        verdicts.add(
            why != null ? Verdict.refused(why) : task == null ? ofFresh.next() : Verdict.REPEATED);
        if (why != null && (known.has(one.id()) || known.isReserved(one))) {
          Arrival other = refusedAs(newId(one), one, searchable(one.row().task().options()), why);
          others.put(other.id(), other);
        } else if (why != null) {
          refused.put(
              one.id(), refusedAs(one.id(), one, searchable(one.row().task().options()), why));
        } else if (task != null && !known.has(one.id())) {
          aliases.put(one.id(), task);
        }
      }
      new Identity(database).addAliases(aliases);
      others.keySet().removeIf(known(List.copyOf(others.values()))::has);
      refused.putAll(others);
      if (!refused.isEmpty()) {
        inserts.insertUnsifted(refused.values().stream().map(Arrival::row).toList());
      }
    } catch (DuplicateKeyException e) {
      throw Database.lostRace("another engine has stored one of the tasks meanwhile");
    }
    addRecipients(Stream.concat(fresh.stream(), others.values().stream()).toList(), aliases);
    if (!refused.isEmpty()) {
      results.applyNow(
          refused.values().stream().map(one -> refusal(one, now)).toList(), now, false);
    }
    return verdicts;
  }

  /**
   * Inserts calls whose ids and keys are new, and returns their verdicts.
   *
   * @param aliases receives the ids that have to lead to other tasks
   * @param refused receives the calls that have to become failed tasks
   */
  private List<Verdict> insertNew(
      List<Arrival> arrivals, Map<UUID, UUID> aliases, Map<UUID, Arrival> refused) {
    Iterator<@Nullable Earlier> each =
        inserts
            .addNow(
                arrivals.stream().filter(one -> one.refusal() == null).map(Arrival::row).toList())
            .iterator();
    List<Verdict> verdicts = new ArrayList<>(arrivals.size());
    Map<Idempotency, UUID> keys = new LinkedHashMap<>();
    for (Arrival one : arrivals) {
      String why = one.refusal();
      Earlier first = why == null ? each.next() : null;
      if (why != null) {
        refused.put(one.id(), one);
      } else if (first != null && first.isConflict() && one.hasCallersId()) {
        why = UniqueKeys.refusal(one.row().task());
        TaskOptions options = one.row().task().options();
        refused.put(
            one.id(),
            refusedAs(one.id(), one, Resubmission.untimed(options, options.origin()), why));
      } else if (one.hasCallersId()) {
        UUID task = first == null ? one.id() : first.id();
        one.ids().stream().filter(id -> !id.equals(task)).forEach(id -> aliases.put(id, task));
        if (one.hasKey()) {
          keys.put(one.key(), task);
        }
      }
      verdicts.add(why != null ? Verdict.refused(why) : new Verdict(first == null, first, null));
    }
    inserts.insertKeys(keys);
    return verdicts;
  }

  /** The caller of a duplicate gets the reply of the task that exists. */
  private void addRecipients(List<Arrival> arrivals, Map<UUID, UUID> aliases) {
    List<Arrival> awaited = arrivals.stream().filter(one -> one.replyTo() != null).toList();
    database.batch(
        "insert into task_recipient (task_id, reply_to, correlation_id) values (?, ?, ?) {ifAbsent task_id}",
        awaited,
        (to, one) -> {
          Arrival.ReplyTo client = Objects.requireNonNull(one.replyTo());
          to.id(aliases.getOrDefault(one.id(), one.id()))
              .text(client.queue())
              .text(client.correlationId());
        });
    database.batch(
        "update task {index primary} set reply_at = ? where id = ?",
        awaited,
        (to, one) ->
            to.timestamp(one.row().task().submittedAt())
                .id(aliases.getOrDefault(one.id(), one.id())));
  }

  /** The id depends on the call only, so a message that comes again adds no second refusal. */
  private static UUID newId(Arrival arrival) {
    NewRow row = arrival.row();
    return Hash.uuid(
        arrival.id(),
        row.task().task()
            + row.args()
            + row.kwargs()
            + CallerContext.of(row.task().options()).text());
  }

  private static Arrival refusedAs(UUID id, Arrival arrival, TaskOptions options, String why) {
    NewRow row = arrival.row();
    StoredTask task =
        StoredTask.submitted(
            id, row.task().task(), row.task().queue(), options, row.task().submittedAt(), null);
    return new Arrival(NewRow.due(task, row.args(), row.kwargs()), true, arrival.replyTo(), why);
  }

  /** Keeps the labels and the key, by which an erasure finds a call. */
  private static TaskOptions searchable(TaskOptions options) {
    return TaskOptions.NONE
        .with(draft -> draft.labels = options.labels())
        .withFlow(Flow.NONE.with(new Turn(options.flow().key(), List.of())));
  }

  /** Finds the earlier calls, and removes those that were refused (I1). */
  private EarlierCalls known(List<Arrival> arrivals) {
    EarlierCalls known = EarlierCalls.of(database, arrivals);
    if (!known.refused().isEmpty() && lockRefused(known.refused()) < known.refused().size()) {
      throw Database.lostRace("another engine has replaced a refused call meanwhile");
    }
    retention.remove(known.refused());
    return known;
  }

  private int lockRefused(List<UUID> ids) {
    return database
        .sql(
            "select id from task {index primary} where id {in :ids} and error_type = :type and worker is null order by id for update")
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
