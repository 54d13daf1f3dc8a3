package dev.warren.engine.flow;

import dev.warren.engine.db.Database;
import dev.warren.engine.db.SqlValues;
import dev.warren.engine.task.CallerContext;
import dev.warren.engine.task.Content;
import dev.warren.engine.task.ExactJson;
import dev.warren.engine.task.Flow;
import dev.warren.engine.task.Identity;
import dev.warren.engine.task.NewRow;
import dev.warren.engine.task.NotAcceptedException;
import dev.warren.engine.task.OrphanedBlobs;
import dev.warren.engine.task.OrphanedBlobs.Orphan;
import dev.warren.engine.task.StoredTask;
import dev.warren.engine.task.TaskBuilder;
import dev.warren.engine.task.TaskReads;
import dev.warren.engine.task.TaskRows;
import dev.warren.engine.task.TaskState;
import dev.warren.schedule.Hash;
import dev.warren.wire.codec.ValueIdentity;
import dev.warren.wire.step.PlanFormat;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Finds the duplicates among new tasks, within their transaction.
 *
 * <ol>
 *   <li><b>I1</b> The row of a key is locked until the commit, so its calls follow each other.
 *   <li><b>I2</b> Nothing gives a key back. It is held while the task that took it can still run,
 *       which never becomes true again.
 *   <li><b>I3</b> A debounced task changes only while it is parked and has not run. It then takes
 *       the arguments and the options of the newest call together.
 *   <li><b>I4</b> Calls merge only within one {@link CallerContext}. A named key that another
 *       context holds is a conflict. A call that is unique by its arguments takes their row, or a
 *       row of its own while another context holds that. The first row's lock covers both.
 *   <li><b>I5</b> The row of arguments is that of their {@link ValueIdentity}. Older releases took
 *       the row of the arguments without hints. A call with hints reads that row too, and is a
 *       duplicate of its task only if that is the same call.
 * </ol>
 */
public record UniqueKeys(Database database, TaskReads reads) {

  private static final UUID KEYS = UUID.fromString("e3a9415d-6c08-47b2-b1f7-90d52c7a8e64");

  private static final String UNADMITTED =
      "attempts = 0 and dispatch is null and finished_at is null and " + TaskRows.PARKED;

  /** After this time, the store knows whether a task has begun. */
  private static final Duration START_IS_HEARD = Duration.ofSeconds(5);

  /**
   * New tasks without their duplicates.
   *
   * @param duplicates the task that each duplicate leads to
   * @param conflicts the calls that have to be refused (I4), and the task that holds the key of
   *     each
   * @param orphans to be listed once the rows are inserted
   */
  public record Sifted(
      List<NewRow> rows,
      Map<UUID, UUID> duplicates,
      Map<UUID, UUID> conflicts,
      List<Orphan> orphans) {}

  private record Holder(UUID id, @Nullable Instant until) {}

  /**
   * The rows that a call may hold (I4).
   *
   * @param context null for a named key, which all callers share
   * @param older the row that an older release has taken, if that is another one (I5)
   */
  private record Key(UUID shared, @Nullable String context, @Nullable UUID older) {

    /** Returns the rows that are only read. */
    List<UUID> olderRows() {
      return older == null ? List.of() : List.of(older, new Key(older, context, null).own());
    }

    UUID own() {
      return context == null ? shared : hash("context", shared.toString(), context);
    }
  }

  public Sifted sift(List<NewRow> rows) {
    Map<Key, List<NewRow>> byKey = new TreeMap<>(Comparator.comparing(Key::own));
    for (NewRow row : rows) {
      if (row.task().part() == null && row.task().options().flow().mayBeDuplicate()) {
        byKey.computeIfAbsent(key(row), first -> new ArrayList<>()).add(row);
      }
    }
    if (byKey.isEmpty()) {
      return new Sifted(rows, Map.of(), Map.of(), List.of());
    }
    Map<UUID, Holder> holders = lock(byKey.keySet().stream().map(Key::shared).toList());
    holders.putAll(
        read(byKey.keySet().stream().filter(key -> key.context != null).map(Key::own).toList()));
    Map<UUID, Holder> older =
        readUnlocked(byKey.keySet().stream().flatMap(key -> key.olderRows().stream()).toList());
    Map<UUID, StoredTask> tasks = new HashMap<>();
    reads
        .findAll(
            Stream.concat(holders.values().stream(), older.values().stream())
                .map(Holder::id)
                .distinct()
                .toList())
        .forEach(one -> tasks.put(one.id(), one));
    Map<UUID, NewRow> kept = new LinkedHashMap<>();
    rows.forEach(row -> kept.put(row.task().id(), row));
    Map<UUID, UUID> duplicates = new HashMap<>();
    Map<UUID, Holder> taken = new HashMap<>();
    List<Orphan> orphans = new ArrayList<>();
    Map<UUID, UUID> conflicts = new HashMap<>();
    byKey.forEach((key, all) -> {
      StoredTask task = holding(holders.get(key.shared), tasks, all.getLast());
      boolean isFree = task == null && !taken.containsKey(key.shared);
      if (key.context != null && (task == null || !agree(all.getFirst().task(), task))) {
        task = holding(holders.get(key.own()), tasks, all.getLast());
      }
      for (UUID row : key.olderRows()) {
        StoredTask its = task == null ? holding(older.get(row), tasks, all.getLast()) : null;
        if (its != null && isRepeatedBy(its, all.getFirst())) {
          task = its;
        }
      }
      StoredTask target = task != null ? task : all.getFirst().task();
      List<NewRow> calls = new ArrayList<>();
      for (NewRow call : all) {
        if (key.context != null || agree(call.task(), target)) {
          calls.add(call);
        } else {
          kept.remove(call.task().id());
          conflicts.put(call.task().id(), target.id());
        }
      }
      if (calls.isEmpty()) {
        return;
      }
      NewRow newest = calls.getLast();
      StoredTask first = calls.getFirst().task();
      boolean isHeld = task != null;
      if (isHeld && first.options().flow().debounce() != null) {
        join(target, newest);
      }
      if (isFree || !isHeld) {
        taken.put(isFree ? key.shared : key.own(), holder(target.id(), target));
      }
      UUID winner = target.id();
      NewRow staying =
          first.options().flow().debounce() != null ? newest : isHeld ? null : calls.get(0);
      calls.stream()
          // A call that meets its own task is no duplicate.
          .filter(call -> !isHeld || !call.task().id().equals(winner))
          .forEach(call -> orphans.addAll(orphans(call, staying, target, id -> id)));
      for (NewRow call : calls.subList(isHeld ? 0 : 1, calls.size())) {
        kept.remove(call.task().id());
        duplicates.put(call.task().id(), winner);
      }
      if (!isHeld && first.options().flow().debounce() != null) {
        kept.computeIfPresent(
            winner,
            (id, row) ->
                new NewRow(
                    joined(row.task(), newest),
                    newest.args(),
                    newest.kwargs(),
                    row.publishAt(),
                    row.accepted(),
                    row.idempotency()));
      }
    });
    insert(taken.keySet().stream().filter(hash -> !holders.containsKey(hash)).toList());
    take(taken);
    return new Sifted(List.copyOf(kept.values()), duplicates, conflicts, orphans);
  }

  /** Returns whether the task that holds an older row is the same call (I5). */
  private boolean isRepeatedBy(StoredTask holder, NewRow call) {
    Flow.Uniqueness unique = holder.options().flow().unique();
    if (!agree(call.task(), holder) || (unique != null && unique.identity() != null)) {
      return false;
    }
    // Encrypted or removed arguments tell no more than their row does.
    return (unique != null && unique.digest() != null)
        || reads
            .content(holder.id())
            .map(its -> its.mayBeSame(call.content(), holder.task()))
            .orElse(true);
  }

  private static boolean agree(StoredTask call, StoredTask holder) {
    return CallerContext.of(call.options()).agreesWith(CallerContext.of(holder.options()));
  }

  /** Returns why a call is refused whose key is a conflict (I4). */
  public static String refusal(StoredTask call) {
    return CallerContext.refusal(
        call.options().flow().debounce() != null ? "debounce key" : "unique key");
  }

  /**
   * Returns the blobs that were made for a dropped call. Those of a retry or a shared value have
   * other owners.
   */
  private static List<Orphan> orphans(
      NewRow dropped, @Nullable NewRow staying, StoredTask holder, UnaryOperator<UUID> ownId) {
    return OrphanedBlobs.blobsOf(dropped).stream()
        .filter(blob ->
            blob.storedTask() != null && ownId.apply(blob.storedTask()).equals(dropped.task().id()))
        .filter(blob -> staying == null || !OrphanedBlobs.blobsOf(staying).contains(blob))
        .map(blob -> new Orphan(blob.text(), holder.id(), holder.queue()))
        .toList();
  }

  private static Key key(NewRow row) {
    StoredTask task = row.task();
    Flow flow = task.options().flow();
    if (hasNamedKey(flow)) {
      return new Key(ofNamedKey(task.task(), row.args(), task.queue(), flow), null, null);
    }
    Flow.Uniqueness unique = Objects.requireNonNull(flow.unique());
    String name = task.task();
    UUID older =
        unique.digest() != null ? unique.digest() : ofArguments(name, row.content().compared(name));
    UUID shared =
        unique.digest() != null
            ? Objects.requireNonNullElse(unique.identity(), older)
            : ofArguments(name, row.content().identity(name));
    return new Key(
        shared, CallerContext.of(task.options()).text(), shared.equals(older) ? null : older);
  }

  /** Returns the task of a row if it holds that row against a call; else null. */
  private @Nullable StoredTask holding(
      @Nullable Holder holder, Map<UUID, StoredTask> tasks, NewRow call) {
    StoredTask task = holder == null ? null : tasks.get(holder.id);
    return holder != null && task != null && isHeld(task, holder, call) ? task : null;
  }

  /** Returns whether the caller has named a unique key or a debounce key. */
  public static boolean hasNamedKey(Flow flow) {
    return flow.debounce() != null || (flow.unique() != null && flow.unique().key() != null);
  }

  /** Names the tasks of each stage, which tell one workflow from another. */
  private static List<Set<String>> members(JsonNode stages) {
    List<Set<String>> names = new ArrayList<>();
    for (JsonNode stage : stages) {
      Set<String> its = new TreeSet<>();
      for (JsonNode call : stage.has("call") ? List.of(stage.path("call")) : stage.path("calls")) {
        String task = call.path("task").asString("");
        its.add(task.equals(PlanFormat.WORKFLOW) ? task + members(call.path("args")) : task);
      }
      names.add(its);
    }
    return names;
  }

  /** Returns the hash of a call for which {@link #hasNamedKey} is true. */
  public static UUID ofNamedKey(String task, String args, String queue, Flow flow) {
    String name = task.equals(PlanFormat.WORKFLOW) ? task + members(ExactJson.read(args)) : task;
    if (flow.debounce() != null) {
      // A task cannot move to another lane, so calls for different ones are different series.
      return hash(
          "debounce",
          name,
          String.join("\n", flow.debounce().key(), queue, flow.order().name(), flow.turn().text()));
    }
    return hash("key", name, Objects.requireNonNull(Objects.requireNonNull(flow.unique()).key()));
  }

  /** Returns the task that has taken a unique key last, if the store still has it. */
  public Optional<UUID> holder(String task, String key) {
    return database
        .sql("select task_id from task_key where hash = ?")
        .param(hash("key", task, key))
        .query(UUID.class)
        .optional();
  }

  /** Returns the hash of a task's arguments, in one of the forms that {@link Content} gives. */
  public static UUID ofArguments(String task, JsonNode arguments) {
    return hash("arguments", task, ExactJson.canonical(arguments));
  }

  /** Neither a kind nor a task's name has a line break. */
  private static UUID hash(String kind, String task, String key) {
    return Hash.uuid(KEYS, kind + "\n" + task + "\n" + key);
  }

  private static Holder holder(UUID id, StoredTask task) {
    Flow.Uniqueness unique = task.options().flow().unique();
    Duration within = unique == null ? null : unique.within();
    return new Holder(id, within == null ? null : task.submittedAt().plus(within));
  }

  private Map<UUID, Holder> lock(List<UUID> hashes) {
    List<UUID> sorted = hashes.stream().distinct().sorted().toList(); // which prevents deadlocks
    insert(sorted);
    Map<UUID, Holder> holders = read(sorted);
    if (holders.size() < sorted.size()) {
      throw Database.lostRace("a key was deleted with its task meanwhile");
    }
    return holders;
  }

  /** A new row names no task: its own hash stands in. */
  private void insert(List<UUID> hashes) {
    database.batch(
        "insert into task_key (hash, task_id) values (?, ?) {ifAbsent hash}",
        hashes,
        (to, hash) -> to.id(hash).id(hash));
  }

  /** Locks the rows that exist. */
  private Map<UUID, Holder> read(List<UUID> hashes) {
    return read(hashes, " order by hash for update");
  }

  private Map<UUID, Holder> readUnlocked(List<UUID> hashes) {
    return read(hashes, "");
  }

  private Map<UUID, Holder> read(List<UUID> hashes, String locking) {
    if (hashes.isEmpty()) {
      return Map.of();
    }
    return database
        .sql("select * from task_key {index primary} where hash {in :keys}" + locking)
        .param("keys", SqlValues.ids(hashes))
        .query(
            TaskRows.mapBy(
                "hash",
                UUID.class,
                (row, index) ->
                    new Holder(
                        TaskRows.uuid(row, "task_id"), TaskRows.timestamp(row, "held_until"))));
  }

  private void take(Map<UUID, Holder> taken) {
    database.batch(
        "update task_key {index primary} set task_id = ?, held_until = ? where hash = ?",
        List.copyOf(taken.entrySet()),
        (to, one) -> to.id(one.getValue().id).timestamp(one.getValue().until).id(one.getKey()));
  }

  /** Whether a task holds its key against a call. */
  private boolean isHeld(StoredTask task, Holder holder, NewRow call) {
    if (call.task().options().flow().debounce() != null) {
      return !hasExpired(task, call.task().submittedAt()) && lockUnadmitted(task);
    }
    if (holder.until != null) {
      return holder.until.isAfter(call.task().submittedAt());
    }
    if (task.state().isFinished()
        || hasExpired(task, call.task().submittedAt().minus(START_IS_HEARD))) {
      return false;
    }
    Flow.Uniqueness unique = task.options().flow().unique();
    if (unique == null || !unique.untilStarted()) {
      // A durable task may be cancelled, and wait for its replay.
      return (task.state() != TaskState.STARTED && !task.steps().isDurable())
          || !reads.isCancelRequested(task.id()).orElse(true);
    }
    return lockUnadmitted(task); // the store hears of a start too late
  }

  private static boolean hasExpired(StoredTask task, Instant now) {
    Instant expires = task.options().expires();
    return task.state() != TaskState.STARTED && expires != null && !expires.isAfter(now);
  }

  /** Gives a debounced task, whose row is locked, the arguments and options of a call. */
  private void join(StoredTask task, NewRow call) {
    reads
        .content(task.id())
        .map(old -> NewRow.due(task, old.args(), old.kwargs()))
        .map(old -> orphans(old, call, task, new Identity(database)::own))
        .ifPresent(new OrphanedBlobs(database)::add);
    StoredTask moved = joined(task, call);
    TaskRows.replaceCall(database, NewRow.due(moved, call.args(), call.kwargs()));
    if (task.dueAt() != null && moved.dueAt() != null && moved.dueAt().isBefore(task.dueAt())) {
      TurnRequests.bringForward(database, task.id(), task.dueAt(), moved.dueAt());
    }
  }

  /** A series after one more call. */
  private static StoredTask joined(StoredTask series, NewRow call) {
    Flow.Debounce debounce = Objects.requireNonNull(call.task().options().flow().debounce());
    TaskBuilder moved = new TaskBuilder(series.with(call.task().options()));
    moved.dueAt =
        debounce.dueAfterCall(series.dueAt(), series.submittedAt(), call.task().submittedAt());
    return moved.done();
  }

  /** The lock keeps the admission behind this call. */
  private boolean lockUnadmitted(StoredTask task) {
    return database.exists(
        "select id from task {index primary} where id = ? and {filter "
            + UNADMITTED
            + "} for update",
        task.id());
  }

  /**
   * Returns the group that makes one that is about to be sealed a duplicate, or null.
   *
   * @throws NotAcceptedException if a group of another context holds its key
   */
  public @Nullable UUID earlierGroup(UUID group) {
    StoredTask part = reads.parts(group, 0, 1).stream().findFirst().orElse(null);
    Flow.Uniqueness unique = part == null ? null : part.options().flow().unique();
    if (part == null || unique == null) {
      return null;
    }
    UUID key = hash("group", part.task(), String.valueOf(unique.key()));
    Holder holder = Objects.requireNonNull(lock(List.of(key)).get(key));
    boolean isHeld =
        holder.until != null
            ? holder.until.isAfter(part.submittedAt())
            : database.exists(
                "select id from task where group_id = ? and {filter finished_at is null} and cancel_requested = false limit 1",
                holder.id);
    if (!isHeld) {
      take(Map.of(key, holder(group, part)));
    } else if (reads.parts(holder.id, 0, 1).stream().anyMatch(its -> !agree(part, its))) {
      throw new NotAcceptedException(NotAcceptedException.Reason.DUPLICATE, refusal(part));
    }
    return isHeld ? holder.id : null;
  }
}
