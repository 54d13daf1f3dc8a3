package dev.warren.engine.flow;

import dev.warren.engine.db.Database;
import dev.warren.engine.db.SqlValues;
import dev.warren.engine.dispatch.HandedOutTasks;
import dev.warren.engine.flow.KeyTakeovers.Takeover;
import dev.warren.engine.flow.TurnRequests.Kind;
import dev.warren.engine.flow.TurnRequests.Request;
import dev.warren.engine.flow.TurnRows.Place;
import dev.warren.engine.flow.TurnRows.Stage;
import dev.warren.engine.flow.TurnRows.TurnOf;
import dev.warren.engine.task.AfterCommit;
import dev.warren.engine.task.Flow;
import dev.warren.engine.task.Identity;
import dev.warren.engine.task.StoredTask;
import dev.warren.engine.task.TaskReads;
import dev.warren.engine.task.TaskRows;
import dev.warren.engine.task.TaskState;
import dev.warren.wire.IntakeFormat;
import dev.warren.wire.Turn;
import dev.warren.wire.TurnNote;
import dev.warren.wire.step.GiveBack;
import dev.warren.wire.step.PlanFormat;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The first half of a round of the admission: frees the permits of tasks that have finished or are
 * parked, and puts the tasks that ask for a turn into their lanes. Not thread-safe.
 *
 * <ol>
 *   <li><b>I1</b> A permit is an admitted turn whose task is unfinished and not parked. Nothing
 *       counts permits, so none can leak or be freed twice, and none has a timer.
 *   <li><b>I2</b> An ordered lane has at most one turn that does not wait: its holder.
 *   <li><b>I3</b> A task keeps its ordered key until its undo has ended.
 *   <li><b>I4</b> A failed child yields its key to the retries of its ancestors and the undos of
 *       its family, and to no other task. Their calls wait directly ahead of it, with negative
 *       numbers, until one of them has repeated it. So a retry that is cancelled leaves the key
 *       stopped.
 * </ol>
 */
final class TurnChanges {

  /** The relay, which ends expired tasks, may have a slightly different time. */
  private static final Duration SURELY_EXPIRED = Duration.ofSeconds(1);

  private static final Duration CLOCKS_DIFFER = Duration.ofSeconds(1);

  private static final int RETURNING = -1;
  private static final int REFUSALS_IN_PLACE = 10;

  /** A task that its partner never takes must not lower the limit of all others without end. */
  private static final int REFUSALS_THAT_TEACH = 3;

  /** The end of an undo asks for a review sooner. */
  private static final Duration LOOK_AT_UNDO = Duration.ofMinutes(1);

  private static final Duration RETRY_AFTER_UNDO = Duration.ofSeconds(1);

  /** The delay lets the next round park the task before the relay sees it. */
  private static final GiveBack RECALLED =
      new GiveBack(
          GiveBack.Reason.LOST, Duration.ofSeconds(1), HandedOutTasks.PROCESS_LOST.error());

  private final Database database;
  private final TurnRows rows;
  private final LaneRows lanes;
  private final Gates gates;
  private final Instant now;
  private final KeyTakeovers takeovers;
  private final Map<UUID, Set<StoredTask>> failuresByLane = new HashMap<>();
  private final Map<UUID, List<UUID>> predecessors = new HashMap<>(); // of retries
  private final Map<UUID, TurnOf> stored = new HashMap<>();
  private final Map<UUID, TurnOf> turns = new HashMap<>();
  private final Map<UUID, Instant> admittedAt = new HashMap<>();
  private final Map<String, Integer> unstarted = new HashMap<>();
  private final Map<String, Integer> freed = new HashMap<>();
  private final List<Request> later = new ArrayList<>();
  private final List<UUID> withdrawn = new ArrayList<>();
  private final List<UUID> expired = new ArrayList<>();
  private final List<Stranded> stranded = new ArrayList<>();

  /** A task with permits that is handed out to a stopped queue, and does not run. */
  private record Stranded(UUID task, String queue, Instant heardAt) {}

  /** Where a task is. */
  private record Whereabouts(TaskState state, boolean isParked, boolean isDeferred) {

    static final Whereabouts DELETED = new Whereabouts(TaskState.REVOKED, true, false);

    boolean isOut() {
      return !state.isFinished() && !isParked;
    }
  }

  TurnChanges(Database database, LaneRows lanes, Gates gates, Instant now) {
    this.database = database;
    this.rows = new TurnRows(database);
    this.lanes = lanes;
    this.gates = gates;
    this.now = now;
    this.takeovers = new KeyTakeovers(database);
  }

  /**
   * Counts the permits in the gates, and frees the others.
   *
   * @param parks false for a reader, which must not write
   * @param isStopped the queues whose tasks cannot start, and so need no permits
   */
  void countPermits(boolean parks, Predicate<String> isStopped, WorkerLiveness workers) {
    Map<UUID, ProbeRun> runs = new HashMap<>();
    List<Request> givenBack = new ArrayList<>();
    List<TurnOf> admitted = new ArrayList<>();
    Map<UUID, Whereabouts> tasks = new HashMap<>();
    rows.admittedWithTasks(row -> {
      TurnOf turn = TurnRows.turn(row, 0);
      admitted.add(turn);
      admittedAt.put(
          turn.task(), Objects.requireNonNullElse(TaskRows.timestamp(row, "admitted_at"), now));
      if (row.getString("state") != null) {
        Whereabouts found = whereabouts(row);
        tasks.put(turn.task(), found);
        runs.put(turn.task(), ProbeRun.read(row, found.state));
      }
      Instant dueAt = TaskRows.timestamp(row, "publish_at");
      Whereabouts task = tasks.getOrDefault(turn.task(), Whereabouts.DELETED);
      if (turn.turn().limits().isEmpty() || !task.isOut()) {
        return;
      }
      Instant heardAt = TaskRows.timestamp(row, "heard_at");
      if (dueAt != null) {
        if (dueAt.isAfter(now) ? dueAt.equals(heardAt) : isStopped.test(turn.queue())) {
          givenBack.add(Request.of(turn.task(), Kind.TURN, dueAt));
        }
      } else if (heardAt != null
          && task.state != TaskState.STARTED
          && isStopped.test(turn.queue())) {
        stranded.add(new Stranded(turn.task(), turn.queue(), heardAt));
      }
    });
    if (parks) {
      park(givenBack, tasks);
    }
    gates.load(admitted.stream().map(TurnOf::turn).toList());
    List<TurnOf> ended = new ArrayList<>();
    for (TurnOf turn : admitted) {
      stored.put(turn.task(), turn);
      turns.put(turn.task(), turn);
      Whereabouts task = tasks.getOrDefault(turn.task(), Whereabouts.DELETED);
      ProbeRun run = runs.get(turn.task());
      if (run != null) {
        reviewProbe(turn, task, run, workers, parks);
      }
      if (task.isOut()) {
        boolean hasStarted = task.state == TaskState.STARTED;
        gates.hold(turn.turn(), hasStarted, admittedAt.getOrDefault(turn.task(), now));
        unstarted.merge(turn.queue(), hasStarted || task.isDeferred ? 0 : 1, Integer::sum);
      } else {
        ended.add(turn);
        gates.release(turn.turn());
        freed.merge(turn.queue(), 1, Integer::sum);
      }
    }
    gates.all().forEach(Gate::countStarts);
    loadLanes(ended.stream().filter(turn -> turn.order() != Flow.Order.NONE));
    ended.forEach(turn -> review(turn, tasks.getOrDefault(turn.task(), Whereabouts.DELETED)));
  }

  /** Keeps the gates whose lone probe a task is from learning anything from a lost run. */
  private void reviewProbe(
      TurnOf turn, Whereabouts task, ProbeRun run, WorkerLiveness workers, boolean writes) {
    Instant admitted = admittedAt.getOrDefault(turn.task(), now);
    List<Gate> probed = gates.probedBy(turn.turn(), admitted);
    if (probed.isEmpty()) {
      return;
    }
    if (!task.isOut() && (run.isLost() || withdrawn.contains(turn.task()))) {
      probed.forEach(Gate::forgetProbe);
      return;
    }
    Instant dated = run.redate(probed, admitted, now);
    admittedAt.put(turn.task(), dated);
    if (writes && !dated.equals(admitted)) {
      rows.admit(List.of(turn.task()), dated);
    }
    if (task.isOut()) {
      run.confirm(probed, workers);
    }
  }

  /**
   * A task that is given back until a later time, or whose queue is stopped, needs a new permit.
   */
  private void park(List<Request> givenBack, Map<UUID, Whereabouts> tasks) {
    for (Request one :
        database.changed(
            "update task {index primary} set publish_at = null, heard_at = null where id = ? and {filter publish_at = ? and finished_at is null}",
            givenBack,
            (to, request) -> to.id(request.task()).timestamp(request.dueAt()))) {
      database.rowCache().evict(List.of(one.task()));
      tasks.computeIfPresent(one.task(), (_, task) -> new Whereabouts(task.state, true, false));
      later.add(one);
      withdrawn.add(one.task());
    }
  }

  /**
   * Gives the tasks back whose messages wait in a stopped queue, which makes those messages void.
   * Only a task whose worker has vanished during its run is charged a loss.
   */
  void recallStranded(Predicate<String> canRecall, AfterCommit after) {
    List<UUID> locked =
        database
            .changed(
                "update task {index primary} set heard_at = null where id = ? and {filter heard_at = ? and publish_at is null and finished_at is null} and state <> 'STARTED'",
                stranded.stream()
                    .filter(one -> canRecall.test(one.queue))
                    .sorted(Comparator.comparing(Stranded::task))
                    .toList(),
                (to, one) -> to.id(one.task).timestamp(one.heardAt))
            .stream()
            .map(Stranded::task)
            .toList();
    if (!locked.isEmpty()) {
      HandedOutTasks.makeDue(database, after, locked, _ -> RECALLED, now);
    }
  }

  /** A task that has not begun because of a closing or a stopped queue keeps its place. */
  void holdWithdrawn(Predicate<String> isStopped) {
    for (UUID id : withdrawn) {
      TurnOf turn = Objects.requireNonNull(stored.get(id));
      if (gates.withdraw(turn.turn(), admittedAt.getOrDefault(id, now))
          || isStopped.test(turn.queue())) {
        turns.putIfAbsent(id, turn.at(Stage.HOLDING));
      }
    }
  }

  private void loadLanes(Stream<TurnOf> of) {
    lanes.load(of.map(turn -> turn.place().lane()).toList());
  }

  private Whereabouts whereabouts(ResultSet row) throws SQLException {
    Instant heardAt = TaskRows.timestamp(row, "heard_at");
    return new Whereabouts(
        TaskState.valueOf(TaskRows.text(row, "state")),
        row.getBoolean("parked"),
        heardAt != null && heardAt.isAfter(now.plus(CLOCKS_DIFFER)));
  }

  /** Brings a turn in line with its task. */
  private void review(TurnOf turn, Whereabouts task) {
    boolean waits = turn.stage() == Stage.WAITING;
    if (task.state.isFinished()) {
      if (!waits
          && turn.place().seq() < 0
          && (task.state == TaskState.SUCCEEDED || task.state == TaskState.FAILED)) {
        removeRepeated(turn.task());
      }
      if (turn.order() != Flow.Order.NONE
          && task.state != TaskState.SUCCEEDED
          && (!waits || turn.place().rank() == RETURNING)
          && isBeingUndone(turn.task())) { // I3
        if (waits) {
          lanes.of(turn).waiting--;
          lanes.of(turn).holder = turn.task();
        }
        turns.put(turn.task(), turn.at(Stage.HOLDING));
        later.add(Request.of(turn.task(), Kind.REVIEW, now.plus(LOOK_AT_UNDO)));
      } else if ((!waits || turn.place().seq() < 0) // I4
          && task.state == TaskState.FAILED
          && turn.order() == Flow.Order.STRICT) {
        turns.put(turn.task(), waits ? turn : turn.at(Stage.HOLDING));
      } else {
        remove(turn);
      }
    } else if (!waits && turn.order() != Flow.Order.NONE) {
      turns.put(turn.task(), turn.at(task.isParked ? Stage.HOLDING : Stage.ADMITTED));
    } else if (turn.stage() == Stage.ADMITTED && task.isParked) {
      remove(turn);
    }
  }

  private boolean isBeingUndone(UUID task) {
    return database.exists(
        "select 1 from task_step where task_id = ? and name = ? and ended_at is null",
        task,
        PlanFormat.UNDO);
  }

  /** A retry takes the place of its task, but not while that is undone. */
  private boolean followsAnUndo(StoredTask task) {
    return Stream.of(turnOfPredecessor(task), firstYielding(task))
        .anyMatch(earlier -> earlier != null && isBeingUndone(earlier.task()));
  }

  private @Nullable TurnOf turnOfPredecessor(StoredTask retry) {
    return predecessors.getOrDefault(retry.id(), List.of()).stream()
        .map(turns::get)
        .filter(Objects::nonNull)
        .findFirst()
        .orElse(null);
  }

  private void remove(TurnOf turn) {
    turns.remove(turn.task());
    if (turn.stage() == Stage.WAITING) {
      lanes.of(turn).waiting--;
    } else if (turn.order() != Flow.Order.NONE) {
      lanes.of(turn).holder = null;
    }
  }

  /** Carries out requests, in their order. */
  void take(List<Request> requests) {
    if (requests.isEmpty()) {
      return;
    }
    Set<UUID> ids = requests.stream().map(Request::task).collect(Collectors.toSet());
    Map<UUID, StoredTask> tasks = new HashMap<>();
    Map<UUID, Whereabouts> places = new HashMap<>();
    database
        .sql(
            "select %s, heard_at, %s as parked from task where id {in :ids}"
                .formatted(TaskRows.BRIEF, TaskRows.PARKED))
        .param("ids", SqlValues.ids(ids))
        .query(row -> {
          StoredTask task = TaskRows.task(row, 0);
          tasks.put(task.id(), task);
          places.put(task.id(), whereabouts(row));
        });
    load(ids, tasks.values());
    for (Request request : requests) {
      StoredTask task = tasks.get(request.task());
      Whereabouts place = places.getOrDefault(request.task(), Whereabouts.DELETED);
      TurnOf turn = turns.get(request.task());
      if (turn != null) {
        review(turn, place);
      }
      if (task != null) {
        close(task, place, TurnNote.read(request.closing()));
        if (place.isParked && !place.state.isFinished()) {
          takeParked(request, task);
        } else if (turn == null && request.kind() == Kind.TURN && stopsKeyUnrun(task)) {
          enter(task, request.seq()); // when its turn comes, it holds the key as any failure does
        }
      }
    }
  }

  /** Closes a limit for a refused task, whose turn stays so that it keeps its place. */
  private void close(StoredTask task, Whereabouts place, @Nullable TurnNote note) {
    if (note == null) {
      return;
    }
    gates.close(
        task.options().flow().turn(),
        note,
        admittedAt.getOrDefault(task.id(), now),
        task.attempts() > REFUSALS_THAT_TEACH);
    TurnOf turn = stored.get(task.id());
    if (turn != null
        && turn.stage() == Stage.ADMITTED
        && place.isParked
        && !place.state.isFinished()) {
      turns.put(task.id(), turn.at(Stage.HOLDING));
    }
  }

  /**
   * Returns the number of a refused task in its lane. A task that is always refused would be every
   * probe and stop its limit, so it falls back by doubling distances.
   */
  private static long placeAfterRefusal(StoredTask task, long before, long last) {
    int excess = Math.min(task.attempts() - REFUSALS_IN_PLACE, Integer.SIZE);
    return excess <= 0 ? before : Math.min(last, before + (1L << excess));
  }

  private static boolean stopsKeyUnrun(StoredTask task) {
    return task.options().flow().order() == Flow.Order.STRICT
        && task.error() != null
        && task.error().type().equals(IntakeFormat.REFUSED);
  }

  private void load(Set<UUID> ids, Collection<StoredTask> tasks) {
    for (StoredTask task : tasks) {
      UUID retryOf = task.options().origin().retryOf();
      if (retryOf != null && task.steps().parent() == null) { // a child follows I4
        predecessors.put(
            task.id(),
            task.options().flow().order() == Flow.Order.NONE
                ? List.of(retryOf)
                : new Identity(database).predecessors(task.id(), retryOf));
      }
    }
    loadTurns(
        Stream.concat(ids.stream(), predecessors.values().stream().flatMap(List::stream)).toList());
    loadFailures(tasks);
    lanes.load(
        Stream.concat(
                turns.values().stream()
                    .filter(turn -> turn.stage() != Stage.ADMITTED || ids.contains(turn.task()))
                    .map(turn -> turn.place().lane()),
                tasks.stream().map(TurnChanges::laneOf))
            .toList());
  }

  private void loadTurns(Collection<UUID> ids) {
    for (TurnOf turn : rows.of(ids)) {
      if (stored.putIfAbsent(turn.task(), turn) == null) {
        turns.put(turn.task(), turn);
      }
    }
  }

  /** Loads the failed tasks that stop the keys of these tasks, or yield them (I4). */
  private void loadFailures(Collection<StoredTask> tasks) {
    List<UUID> ordered =
        tasks.stream().filter(KeyTakeovers::concerns).map(TurnChanges::laneOf).toList();
    List<UUID> candidates = new ArrayList<>(lanes.holders(ordered));
    candidates.addAll(rows.yielding(ordered));
    List<StoredTask> failed =
        new TaskReads(database)
            .findBrief(candidates).stream()
                .filter(task -> task.state() == TaskState.FAILED)
                .filter(task -> task.options().flow().order() == Flow.Order.STRICT)
                .toList();
    failed.forEach(
        task -> failuresByLane.computeIfAbsent(laneOf(task), lane -> new HashSet<>()).add(task));
    loadTurns(failed.stream().map(StoredTask::id).toList());
  }

  private static UUID laneOf(StoredTask task) {
    return Lane.id(task.queue(), task.options().flow());
  }

  /** Returns the turns of the failed tasks at a task's key to which it relates in these ways. */
  private Stream<TurnOf> failures(StoredTask task, Takeover... ways) {
    return !KeyTakeovers.concerns(task)
        ? Stream.empty()
        : failuresByLane.getOrDefault(laneOf(task), Set.of()).stream()
            .filter(failed -> List.of(ways).contains(takeovers.decide(task, failed)))
            .map(failed -> turns.get(failed.id()))
            .filter(Objects::nonNull);
  }

  /** Returns the turn of the first failed task that yields to a task (I4). */
  private @Nullable TurnOf firstYielding(StoredTask task) {
    return failures(task, Takeover.PASSES, Takeover.REPLACES)
        .min(
            Comparator.comparingLong(
                turn -> turn.stage() == Stage.WAITING ? turn.place().seq() : Long.MIN_VALUE))
        .orElse(null);
  }

  /** Removes the failed tasks that a task has repeated, with or without success (I4). */
  private void removeRepeated(UUID finished) {
    List<StoredTask> found = new TaskReads(database).findBrief(List.of(finished));
    loadFailures(found);
    found.stream()
        .flatMap(task -> failures(task, Takeover.REPLACES))
        .distinct()
        .toList()
        .forEach(this::remove);
  }

  /**
   * Lets a failed holder wait at the head of its lane, and returns its number there. It stops the
   * key again when its turn comes.
   */
  private long yieldKey(TurnOf failed) {
    if (failed.stage() == Stage.WAITING) {
      return failed.place().seq();
    }
    remove(failed);
    // No task that waits with a negative number is ahead of the holder's.
    long seq = Math.floorDiv(Math.min(failed.place().seq(), -1), Place.RANGE) * Place.RANGE;
    Place place = new Place(failed.place().lane(), 0, seq);
    turns.put(
        failed.task(),
        new TurnOf(
            failed.task(), failed.queue(), failed.turn(), failed.order(), place, Stage.WAITING));
    lanes.of(failed).waiting++;
    return place.seq();
  }

  private void takeParked(Request request, StoredTask task) {
    TurnOf turn = turns.get(task.id());
    boolean waits = turn != null && turn.stage() == Stage.WAITING;
    Instant expires = task.options().expires();
    Instant end = expires == null ? null : expires.plus(SURELY_EXPIRED);
    if (request.kind() == Kind.REVIEW) {
      if (turn != null && waits && end != null && !end.isAfter(now)) {
        remove(turn);
        expired.add(task.id());
      } else if (turn != null
          && waits
          && turn.place().rank() == 0
          && turn.place().seq() >= 0
          && firstYielding(task) != null
          && !followsAnUndo(task)) {
        remove(turn); // it may pass a stopped key; migration V39 asks for this review
        enter(task, turn.place().seq());
      }
    } else if (task.dueAt() != null && task.dueAt().isAfter(now)) {
      later.add(Request.of(task.id(), Kind.TURN, task.dueAt()));
    } else if (followsAnUndo(task)) {
      later.add(Request.of(task.id(), Kind.TURN, now.plus(RETRY_AFTER_UNDO)));
    } else if (turn == null || !waits || !turn.turn().equals(task.options().flow().turn())) {
      enter(task, request.seq());
      if (end != null) {
        later.add(Request.of(task.id(), Kind.REVIEW, end));
      }
    }
  }

  /** A task that holds its key, or the retry of one, stays the first of its lane. */
  private void enter(StoredTask task, long seq) {
    Flow flow = task.options().flow();
    TurnOf holder = turns.getOrDefault(task.id(), turnOfPredecessor(task));
    boolean returns = holder != null && holder.stage() == Stage.HOLDING;
    boolean replaces = holder != null && holder.stage() == Stage.WAITING; // refused, or yielding
    long position =
        holder != null && (replaces || holder.place().seq() < 0) ? holder.place().seq() : seq;
    if (holder != null && returns && flow.order() == Flow.Order.NONE) {
      position = placeAfterRefusal(task, holder.place().seq(), seq);
    }
    TurnOf failed = holder == null ? firstYielding(task) : null;
    if (failed != null) {
      position = yieldKey(failed) - Place.RANGE + seq;
    }
    if (holder != null && (returns || replaces)) {
      remove(holder);
    }
    int priority = Objects.requireNonNullElse(task.options().priority(), 0);
    int rank = flow.order() == Flow.Order.NONE ? -priority : returns ? RETURNING : 0;
    TurnOf turn =
        new TurnOf(
            task.id(),
            task.queue(),
            flow.turn(),
            flow.order(),
            new Place(Lane.id(task.queue(), flow), rank, position),
            Stage.WAITING);
    turns.put(task.id(), turn);
    Lane lane = lanes.of(turn);
    if (lane.waiting++ == 0 || returns) {
      lane.limits = flow.limits();
    }
    lane.weight = flow.weight();
  }

  /** Lets the key of a failed task go on. Returns whether that task had stopped it. */
  boolean skip(UUID failed) {
    boolean hasFailed =
        database.exists("select 1 from task where id = ? and state = 'FAILED'", failed);
    List<TurnOf> stopping =
        rows.of(List.of(failed)).stream()
            .filter(turn -> hasFailed || turn.stage() != Stage.WAITING)
            .toList();
    loadLanes(stopping.stream());
    stopping.forEach(turn -> stored.put(failed, turn));
    stopping.forEach(this::remove);
    return stopping.stream().anyMatch(turn -> turn.order() == Flow.Order.STRICT);
  }

  /** Writes turns and lanes. Returns whether tasks are due in the outbox. */
  boolean write() {
    rows.delete(
        stored.keySet().stream()
            .filter(id -> !Objects.equals(stored.get(id), turns.get(id)))
            .toList());
    rows.insert(
        turns.values().stream().filter(turn -> !turn.equals(stored.get(turn.task()))).toList());
    List<Lane> ordered = lanes.changedHeads();
    Map<UUID, String> limits = rows.heads(ordered.stream().map(lane -> lane.id).toList(), "limits");
    ordered.forEach(lane -> lane.limits = Turn.names(limits.getOrDefault(lane.id, "")));
    lanes.write();
    TurnRequests.insert(database, later);
    database.batch(
        "update task {index primary} set publish_at = ? where id = ? and {filter finished_at is null}",
        expired,
        (to, id) -> to.timestamp(now).id(id));
    return !expired.isEmpty();
  }

  /** The admitted tasks of a queue that wait there for a slot. */
  int unstarted(String queue) {
    return unstarted.getOrDefault(queue, 0);
  }

  /** Returns whether admitted tasks wait for a slot in one of these queues. */
  boolean hasUnstarted(Predicate<String> queues) {
    return unstarted.entrySet().stream()
        .anyMatch(one -> one.getValue() > 0 && queues.test(one.getKey()));
  }

  /** Whether it has added requests for a later time. */
  boolean hasSetTimers() {
    return !later.isEmpty();
  }

  /** How many permits were freed, by queue. */
  Map<String, Integer> freed() {
    return freed;
  }
}
