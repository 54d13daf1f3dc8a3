package dev.warren.engine.accept;

import dev.warren.engine.accept.TaskInserts.Earlier;
import dev.warren.engine.db.Database;
import dev.warren.engine.db.ParameterBinder;
import dev.warren.engine.db.SqlValues;
import dev.warren.engine.flow.TurnRequests;
import dev.warren.engine.flow.TurnRequests.Kind;
import dev.warren.engine.flow.TurnRequests.Request;
import dev.warren.engine.flow.UniqueKeys;
import dev.warren.engine.task.AfterCommit;
import dev.warren.engine.task.CountedTask;
import dev.warren.engine.task.Idempotency;
import dev.warren.engine.task.Identity;
import dev.warren.engine.task.NewRow;
import dev.warren.engine.task.NotAcceptedException;
import dev.warren.engine.task.NotAcceptedException.Reason;
import dev.warren.engine.task.OrphanedBlobs;
import dev.warren.engine.task.Relatives;
import dev.warren.engine.task.StoredTask;
import dev.warren.engine.task.TaskCache;
import dev.warren.engine.task.TaskOutcome;
import dev.warren.engine.task.TaskReads;
import dev.warren.engine.task.TaskRows;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Inserts tasks with their idempotency keys. Every door ends here. Thread-safe.
 *
 * <ol>
 *   <li><b>I1</b> The row of a key decides. The transaction that inserts the row also inserts the
 *       task. Other transactions with the same key wait for its commit, and then find the task.
 *   <li><b>I2</b> A task and its place in the outbox ({@code publish_at}) are stored in one
 *       transaction. While a task has a place, some engine will publish it.
 *   <li><b>I3</b> An accepted task is never withdrawn.
 * </ol>
 */
public final class TaskInserts {

  private static final String INSERT_KEY =
      "insert into idempotency (request_key, fingerprint, context, task_id) values (?, ?, ?, ?)"
          + " {ifAbsent request_key}";

  private static final String HOLDERS =
      "select request_key, task_id from idempotency where request_key {in :keys}";

  private static final String EARLIER =
      "select k.request_key, k.fingerprint, k.context, k.task_id, t.accepted from idempotency k"
          + " left join task t on t.id = k.task_id where k.request_key {in :keys}";

  private static final String MARK_RETRIED =
      "update task {index primary} set retried_as = ? where id = ?";

  /** A withdrawn retry does not count, but another retry of the same task does. */
  private static final String UNMARK_RETRIED =
      "update task {index primary} set retried_as = (select later.id from (select distinct id, retry_of from task where retry_of {in :earlier}) later"
          + " where later.retry_of = task.id limit 1)"
          + " where id {in :earlier} and retried_as {in :ids}";

  private final Database database;
  private final TaskReads reads;

  private final AfterCommit after;
  private final Relatives relatives;

  public TaskInserts(Database database, AfterCommit after, Relatives relatives) {
    this.database = database;
    this.reads = new TaskReads(database);
    this.after = after;
    this.relatives = relatives;
  }

  /**
   * Adds tasks, within a transaction. Skips a row whose idempotency key or unique key is taken.
   *
   * @return for each row, in the same order: the earlier request with its key, or null if the row
   *     was added
   */
  public List<@Nullable Earlier> addNow(List<NewRow> rows) {
    Set<NewRow> repeated = repeated(rows);
    List<NewRow> added = rows.stream().filter(row -> !repeated.contains(row)).toList();
    UniqueKeys.Sifted sifted = insert(added);
    List<@Nullable Earlier> earlier = earlier(rows, repeated);
    if (sifted.rows().size() == added.size()) {
      return earlier;
    }
    Map<UUID, StoredTask> holders = new HashMap<>();
    reads
        .findAll(Set.copyOf(sifted.duplicates().values()))
        .forEach(task -> holders.put(task.id(), task));
    for (int i = 0; i < rows.size(); i++) {
      NewRow row = rows.get(i);
      UUID holder = sifted.duplicates().get(row.task().id());
      UUID other = sifted.conflicts().get(row.task().id());
      if (holder != null) {
        redirectKey(row, row.task().options().origin().retryOf() == null ? holder : null);
        earlier.set(i, new Earlier(Earlier.DUPLICATE, holder, holders.get(holder), true));
      } else if (other != null) {
        redirectKey(row, null);
        earlier.set(i, new Earlier(Earlier.CONFLICT, other, null, true));
      }
    }
    return earlier;
  }

  /**
   * Lets a repeated request find the same task.
   *
   * @param holder null for a refused request, which may be repeated later
   */
  private void redirectKey(NewRow row, @Nullable UUID holder) {
    Idempotency key = row.idempotency();
    if (key != null && holder == null) {
      database
          .sql("{deleteFrom idempotency, primary} where request_key = ?")
          .param(key.key())
          .update();
    } else if (key != null) {
      database
          .sql("update idempotency {index primary} set task_id = ? where request_key = ?")
          .param(holder)
          .param(key.key())
          .update();
    }
  }

  /**
   * Adds tasks whose ids may exist already, within a transaction that no other one with the same
   * ids runs beside.
   *
   * @return the tasks that were added
   */
  public List<NewRow> addMissing(List<NewRow> rows) {
    return insert(missing(rows)).rows();
  }

  /**
   * As {@link #addMissing}, for follow-ups. Nobody would hear of a refusal, so one whose key
   * another context holds runs without that key.
   */
  public void addFollowUps(List<NewRow> rows) {
    Set<UUID> conflicts = insert(missing(rows)).conflicts().keySet();
    if (!conflicts.isEmpty()) {
      insertUnsifted(rows.stream().filter(row -> conflicts.contains(row.task().id())).toList());
    }
  }

  private List<NewRow> missing(List<NewRow> rows) {
    Set<UUID> known =
        new HashSet<>(reads.existing(rows.stream().map(row -> row.task().id()).toList()));
    return rows.stream().filter(row -> !known.contains(row.task().id())).toList();
  }

  /**
   * Inserts tasks, except duplicates and conflicts. A task that may still be withdrawn is counted
   * by its publisher, and a part by the release of its group.
   */
  public UniqueKeys.Sifted insert(List<NewRow> rows) {
    UniqueKeys.Sifted sifted = new UniqueKeys(database, reads).sift(rows);
    insertUnsifted(sifted.rows());
    new OrphanedBlobs(database).add(sifted.orphans());
    return sifted;
  }

  /** Inserts tasks that neither take a unique key nor yield to one. */
  public void insertUnsifted(List<NewRow> added) {
    List<NewRow> waiting = added.stream().filter(row -> !row.isStarted()).toList();
    database.batchAtOnce(TaskRows.INSERT, waiting, TaskRows::bindInsert);
    database.batchAtOnce(
        TaskRows.INSERT_STARTED,
        added.stream().filter(NewRow::isStarted).toList(),
        TaskRows::bindInsertStarted);
    database.batchAtOnce(TaskRows.INSERT_CONTENT, added, TaskRows::bindContent);
    TaskRows.insertLabels(database, added);
    new TaskCache(database).wrote(added.stream().map(NewRow::task).toList());
    markRetried(added);
    relatives.added(waiting);
    after.added(added.size());
    after.due(added.stream().filter(NewRow::isDue).map(NewRow::task).toList());
    after.count(
        added.stream()
            .filter(row -> row.accepted() && row.publishAt() != null)
            .map(row -> CountedTask.of(row.task(), TaskOutcome.SUBMITTED))
            .toList());
    TurnRequests.add(
        database,
        after,
        added.stream()
            .filter(row -> row.publishAt() != null && row.task().takesTurns())
            .map(row -> Request.of(row.task().id(), Kind.TURN, row.task().dueAt()))
            .toList());
  }

  private void markRetried(List<NewRow> added) {
    Map<UUID, UUID> retries = new TreeMap<>(); // sorted, which prevents deadlocks
    for (NewRow row : added) {
      UUID earlier = row.task().options().origin().retryOf();
      if (earlier != null) {
        retries.put(earlier, row.task().id());
      }
    }
    if (retries.isEmpty()) {
      return;
    }
    Identity identity = new Identity(database);
    for (UUID again : identity.retries(retries.keySet()).keySet()) {
      retries.put(identity.lastFailure(again), Objects.requireNonNull(retries.remove(again)));
    }
    database.batch(
        MARK_RETRIED,
        List.copyOf(retries.entrySet()),
        (to, one) -> to.id(one.getValue()).id(one.getKey()));
  }

  /** Inserts the keys, and returns the rows whose key belongs to another task. */
  private Set<NewRow> repeated(List<NewRow> rows) {
    List<NewRow> keyed =
        rows.stream()
            .filter(row -> row.idempotency() != null)
            .sorted(
                Comparator.comparing(row -> key(row).key())) // prevents deadlocks between producers
            .toList();
    if (keyed.isEmpty()) {
      return Set.of();
    }
    database.batch(INSERT_KEY, keyed, (to, row) -> bindKey(to, key(row), row.task().id()));
    Map<String, UUID> holders =
        database
            .sql(HOLDERS)
            .param("keys", SqlValues.texts(keys(keyed)))
            .query(
                TaskRows.mapBy(
                    "request_key", String.class, (row, index) -> TaskRows.uuid(row, "task_id")));
    return keyed.stream()
        .filter(row -> !row.task().id().equals(holders.get(key(row).key())))
        .collect(Collectors.toSet());
  }

  private List<@Nullable Earlier> earlier(List<NewRow> rows, Set<NewRow> repeated) {
    Map<NewRow, Earlier> known = repeated.isEmpty() ? Map.of() : known(repeated);
    List<@Nullable Earlier> all = new ArrayList<>(rows.size());
    for (NewRow row : rows) {
      Earlier earlier = repeated.contains(row) ? known.get(row) : null;
      if (repeated.contains(row)
          && (earlier == null || (earlier.task() == null && !earlier.accepted()))) {
        throw withdrawn();
      }
      all.add(earlier);
    }
    return all;
  }

  /** Whether an earlier request had this key. */
  public boolean knows(Idempotency request) {
    return !database.read(() -> findKeys(List.of(request.key()))).isEmpty();
  }

  private List<Known> findKeys(List<String> keys) {
    return database.sql(EARLIER).param("keys", SqlValues.texts(keys)).query(Known::of).list();
  }

  private Map<NewRow, Earlier> known(Collection<NewRow> repeated) {
    List<Known> found = findKeys(keys(repeated));
    Map<UUID, StoredTask> tasks = new HashMap<>();
    reads
        .findAll(found.stream().map(Known::task).toList())
        .forEach(task -> tasks.put(task.id(), task));
    Map<String, Known> byKey = found.stream().collect(Collectors.toMap(Known::key, key -> key));
    Map<NewRow, Earlier> earlier = new HashMap<>();
    for (NewRow row : repeated) {
      Idempotency request = key(row);
      Known first = byKey.get(request.key());
      if (first != null) {
        boolean isAlike = first.context() != null && first.context().equals(request.context());
        String fingerprint = isAlike ? request.fingerprint() : first.fingerprint();
        earlier.put(
            row, new Earlier(fingerprint, first.task(), tasks.get(first.task()), first.accepted()));
      }
    }
    return earlier;
  }

  private static List<String> keys(Collection<NewRow> rows) {
    return rows.stream().map(row -> key(row).key()).distinct().toList();
  }

  private static RuntimeException withdrawn() {
    return Database.lostRace("the earlier request was withdrawn meanwhile");
  }

  /** The task or group of a key. A pruned task and a group were accepted. */
  private record Known(
      String key, String fingerprint, @Nullable String context, UUID task, boolean accepted) {
    static Known of(ResultSet row, int index) throws SQLException {
      return new Known(
          TaskRows.text(row, "request_key"),
          TaskRows.text(row, "fingerprint"),
          row.getString("context"),
          TaskRows.uuid(row, "task_id"),
          !Boolean.FALSE.equals(row.getObject("accepted", Boolean.class)));
    }
  }

  private static Idempotency key(NewRow row) {
    return Objects.requireNonNull(row.idempotency(), "a row without an idempotency key");
  }

  private static void bindKey(ParameterBinder to, Idempotency key, UUID task) throws SQLException {
    to.text(key.key()).text(key.fingerprint()).text(key.context()).id(task);
  }

  /** Inserts keys with the task that each leads to, within a transaction. Fails if one exists. */
  public void insertKeys(Map<Idempotency, UUID> keys) {
    database.batchAtOnce(
        "insert into idempotency (request_key, fingerprint, context, task_id) values (?, ?, ?, ?)",
        List.copyOf(keys.entrySet()),
        (to, one) -> bindKey(to, one.getKey(), one.getValue()));
  }

  /**
   * Inserts the key of a group, within a transaction.
   *
   * @return the group that has the key already, or null if it is this one's now
   */
  public @Nullable EarlierGroup claim(Idempotency key, UUID group) {
    if (!database
        .changed(INSERT_KEY, List.of(key), (to, one) -> bindKey(to, one, group))
        .isEmpty()) {
      return null;
    }
    Known known =
        findKeys(List.of(key.key())).stream().findFirst().orElseThrow(TaskInserts::withdrawn);
    return new EarlierGroup(known.fingerprint(), known.task());
  }

  /**
   * Removes tasks that the broker certainly did not take, with their idempotency keys. Tasks that
   * have been accepted meanwhile stay (I3).
   *
   * @return the ids of the removed tasks
   */
  public Set<UUID> withdraw(Collection<UUID> ids) {
    return database.write(() -> {
      List<UUID> sorted = ids.stream().distinct().sorted().toList();
      List<UUID> earlier =
          database
              .sql("select retry_of from task where id {in :ids} and retry_of is not null")
              .param("ids", SqlValues.ids(sorted))
              .query(UUID.class)
              .list();
      List<UUID> removed =
          database.changed(
              "{deleteFrom task, primary} where id = ? and accepted = false",
              sorted,
              ParameterBinder::id);
      after.added(-removed.size());
      for (String delete :
          List.of(
              "{deleteFrom task_content, primary}", "{deleteFrom idempotency, idempotency_task}")) {
        database
            .sql(delete + " where task_id {in :ids}")
            .param("ids", SqlValues.ids(removed))
            .update();
      }
      if (!earlier.isEmpty()) {
        TaskRows.removeSteps(database, removed);
        database
            .sql(UNMARK_RETRIED)
            .param(
                "earlier",
                SqlValues.ids(earlier.stream().map(new Identity(database)::lastFailure).toList()))
            .param("ids", SqlValues.ids(removed))
            .update();
      }
      return new HashSet<>(removed);
    });
  }

  /** Marks tasks as accepted, although it is unknown whether the broker has their messages. */
  public void accept(Collection<UUID> ids) {
    List<UUID> sorted = ids.stream().distinct().sorted().toList();
    database.write(() ->
        database.batch(
            "update task {index primary} set accepted = true where id = ? and accepted = false",
            sorted,
            ParameterBinder::id));
  }

  /**
   * An earlier request with the same idempotency key.
   *
   * @param fingerprint of the earlier request
   * @param task its task; null if the task has been pruned
   * @param accepted whether the earlier request was accepted; false while its outcome is open
   */
  public record Earlier(String fingerprint, UUID id, @Nullable StoredTask task, boolean accepted) {

    /** In place of a fingerprint: the task holds the unique key of the request. */
    public static final String DUPLICATE = "duplicate";

    /** In place of a fingerprint: the task holds that key, but is of another context. */
    static final String CONFLICT = "conflict";

    /** Whether the task holds the unique key or the debounce key of the request. */
    public boolean isDuplicate() {
      return fingerprint.equals(DUPLICATE) || isConflict();
    }

    /** Whether the request has to be refused, because another context holds its key. */
    public boolean isConflict() {
      return fingerprint.equals(CONFLICT);
    }

    /** Whether a request repeats this one. */
    public boolean isSame(NewRow row) {
      return row.idempotency() == null || fingerprint.equals(row.idempotency().fingerprint());
    }

    /**
     * Answers a request with the task of this one.
     *
     * @throws NotAcceptedException if that task cannot stand for the request
     */
    public Submitted answer(NewRow row) {
      if (isDuplicate() && row.task().options().origin().retryOf() != null) {
        throw new NotAcceptedException(Reason.DUPLICATE, Resubmission.duplicateOf(id));
      }
      if (isConflict()) {
        throw new NotAcceptedException(Reason.DUPLICATE, UniqueKeys.refusal(row.task()));
      }
      if (!isDuplicate() && !isSame(row)) {
        throw new NotAcceptedException(
            Reason.IDEMPOTENCY_MISMATCH, "this Idempotency-Key was used with another request");
      }
      if (!accepted || task == null) {
        throw new NotAcceptedException(
            Reason.IN_PROGRESS, "another request with this Idempotency-Key has no outcome yet");
      }
      return new Submitted(task, true);
    }
  }

  /** An earlier group with the same idempotency key. */
  public record EarlierGroup(String fingerprint, UUID id) {}
}
