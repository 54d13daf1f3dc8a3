package dev.warren.engine.claim;

import dev.warren.concurrent.Gathering;
import dev.warren.concurrent.SerialScheduler;
import dev.warren.concurrent.Threads;
import dev.warren.engine.db.Database;
import dev.warren.engine.db.GroupCommit;
import dev.warren.engine.db.SqlValues;
import dev.warren.engine.db.StoreUnavailableException;
import dev.warren.engine.dispatch.HandedOutTasks;
import dev.warren.engine.dispatch.TaskMessages;
import dev.warren.engine.durable.DurableTasks;
import dev.warren.engine.result.ReplyRecorder;
import dev.warren.engine.result.TaskRevoker;
import dev.warren.engine.task.StepState;
import dev.warren.engine.task.StoredTask;
import dev.warren.engine.task.TaskRows;
import dev.warren.rabbit.reply.ReplyBatches;
import dev.warren.wire.ReplyMessage;
import dev.warren.wire.TaskMessage;
import dev.warren.wire.step.ClaimedTask;
import dev.warren.wire.step.GiveBack;
import dev.warren.wire.step.StepAnswer;
import dev.warren.wire.step.Ticket;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.core.RowCallbackHandler;

/**
 * The rows that this process owns, from their claim to the commit of their end. Thread-safe.
 *
 * <ol>
 *   <li><b>I1</b> An end is written until the store has it. The store takes it once, and only from
 *       the run that owns the task.
 *   <li><b>I2</b> A run is interrupted once its row has another owner. One that holds an order or a
 *       limit is interrupted before that can happen.
 * </ol>
 */
public final class OwnedTasks implements AutoCloseable {
  private static final int MAX_AT_ONCE = 1000;
  private static final Duration RETRY_PAUSE = Duration.ofMillis(250);
  private static final Duration FENCE_CHECK = Duration.ofMillis(250);

  private static final Duration PROBLEM_LASTS = Duration.ofMinutes(10);

  /** More rows are checked in parts, one each second, so that the lease's thread stays free. */
  private static final int CHECKED_AT_ONCE = 2_000;

  private static final int MAX_CHECK_PARTS = 5;

  private static final Logger log = LoggerFactory.getLogger(OwnedTasks.class);

  private static final String CHECK =
      "select id, owner, dispatch, cancel_requested from task where id {in :ids} and "
          + HandedOutTasks.IS_HANDED_OUT;

  private final Database database;
  private final InstanceLease lease;
  private final TaskMessages messages;
  private final TaskRevoker revoker;
  private final GroupCommit<ReplyMessage, Boolean> ends;
  private final GroupCommit<HandedOutTasks.Return, Boolean> returns;
  private final SerialScheduler timer = new SerialScheduler("warren-claims-timer");
  private final Map<UUID, Owned> owned = new ConcurrentHashMap<>();
  private long fencedLease; // of the timer: the lease under which no run was left to interrupt
  private int checkedPart; // of the thread that checks

  OwnedTasks(
      Database database,
      InstanceLease lease,
      TaskMessages messages,
      ReplyRecorder recorder,
      HandedOutTasks handedOut,
      TaskRevoker revoker) {
    this.database = database;
    this.lease = lease;
    this.messages = messages;
    this.revoker = revoker;
    this.ends =
        new GroupCommit<>(
            "warren-claims-end",
            MAX_AT_ONCE,
            ReplyMessage::size,
            new Gathering(Gathering.FOR_CALLERS),
            replies -> record(recorder, replies));
    this.returns =
        new GroupCommit<>(
            "warren-claims-return", MAX_AT_ONCE, GroupCommit.forAll(handedOut::giveBack));
    timer.every(FENCE_CHECK, this::fence);
  }

  /** Returns for each reply whether it is recorded. */
  private static List<Boolean> record(ReplyRecorder recorder, List<ReplyMessage> replies) {
    try {
      recorder.onReplies(replies);
      return Collections.nCopies(replies.size(), true);
    } catch (ReplyBatches.PostponedException locked) {
      return replies.stream().map(reply -> !locked.replies().contains(reply)).toList();
    }
  }

  /** Notes that a row is claimed, or about to be inserted as claimed. */
  ClaimedTask add(DueTasks.Row row, long owner, UUID run) {
    Owned task = new Owned(row, owner, run);
    Owned earlier = owned.put(row.task().id(), task);
    if (earlier != null) {
      earlier.lose();
    }
    return task;
  }

  void clear() {
    owned.clear();
  }

  boolean contains(UUID task) {
    return owned.containsKey(task);
  }

  private void fence() { // I2
    long id = lease.id();
    if (id == fencedLease && lease.isValid(id)) {
      return;
    }
    boolean isAnyLost = false;
    int interrupted = 0;
    for (Owned task : owned.values()) {
      if (task.owner != id || (task.isExclusive() && !lease.isValid(task.owner))) {
        isAnyLost = true;
        interrupted += task.lose() ? 1 : 0;
      }
    }
    fencedLease = isAnyLost ? 0 : id;
    if (interrupted > 0) {
      String why =
          "the lease was not renewed for %d s, so %d running tasks are interrupted, and run again; check the database and the load, or raise warren.producer.lease"
              .formatted(lease.validFor().toSeconds(), interrupted);
      log.warn("In this instance, {}", why);
      database.jobs().report("instance-lease", why, PROBLEM_LASTS);
    }
  }

  /**
   * Stops the runs that another instance has cancelled or taken over. Short runs cost no statement.
   * Call it every second; blocks.
   */
  void check() {
    Map<UUID, Owned> old = new HashMap<>();
    int parts = Math.clamp(owned.size() / CHECKED_AT_ONCE, 1, MAX_CHECK_PARTS);
    checkedPart = (checkedPart + 1) % parts;
    for (Owned task : owned.values()) {
      if (task.isOld && Math.floorMod(task.row.task().id().hashCode(), parts) == checkedPart) {
        old.put(task.row.task().id(), task);
      }
      task.isOld = true;
    }
    if (old.isEmpty()) {
      return;
    }
    List<StoredTask> cancelled = new ArrayList<>();
    RowCallbackHandler stillOwned =
        result -> {
          Owned task = Objects.requireNonNull(old.get(TaskRows.uuid(result, "id")));
          if (result.getLong("owner") == task.owner
              && result.getInt("dispatch") == task.facts.ticket().dispatch()) {
            old.remove(task.row.task().id());
            if (result.getBoolean("cancel_requested")) {
              cancelled.add(task.row.task());
            }
          }
        };
    database.standalone(CHECK).param("ids", SqlValues.ids(old.keySet())).query(stillOwned);
    revoker.revokeAll(cancelled);
    old.values().forEach(Owned::lose);
  }

  /** Writes the ends that wait. */
  @Override
  public void close() {
    timer.close();
    ends.close();
    returns.close();
    owned.clear();
  }

  private final class Owned implements ClaimedTask {
    private final DueTasks.Row row;
    private final long owner;
    private final Facts facts;
    private volatile boolean isOld; // written by the thread that checks
    private @Nullable Runnable interrupt; // guarded by this, as are the next two
    private boolean isLost;
    private boolean isEnding;
    private volatile boolean isReplaced;

    Owned(DueTasks.Row row, long owner, UUID run) {
      this.row = row;
      this.owner = owner;
      StoredTask task = row.task();
      StepState.Run before = task.steps().run();
      Instant eta = task.options().eta();
      boolean isFirst = task.steps().current() == 0;
      this.facts =
          new Facts(
              task.queue(),
              run,
              new Ticket(task.steps().current(), before.turn() + (isStarted(run) ? 0 : 1)),
              before.forgiven(),
              task.options().flow().turn(),
              row.isCancelled(),
              !isFirst
                  ? null
                  : eta != null && eta.isAfter(task.submittedAt()) ? eta : task.submittedAt(),
              (int) Math.min(Integer.MAX_VALUE, row.bytes()));
    }

    private boolean isStarted(UUID run) {
      return run.equals(row.task().steps().run().owner());
    }

    boolean isExclusive() {
      return row.task().options().flow().isExclusive();
    }

    @Override
    public Facts facts() {
      return facts;
    }

    @Override
    public @Nullable Instant unknownSince() {
      return row.task().dueAt();
    }

    @Override
    public TaskMessage read() {
      StoredTask task = row.task();
      int earlier = task.attempts() - (isStarted(facts.run()) ? 1 : 0);
      return messages.call(task, row.args(), row.kwargs(), earlier);
    }

    @Override
    public @Nullable StepAnswer started() {
      return isStarted(facts.run()) ? DurableTasks.firstGrant(row.task()) : null;
    }

    @Override
    public synchronized boolean isOwned() {
      return !isLost && lease.isValid(owner);
    }

    @Override
    public synchronized void onLost(Runnable action) {
      interrupt = action;
    }

    /**
     * Interrupts the run, and returns whether that is news. It is called again while the run goes
     * on, because the first call may come too early.
     */
    synchronized boolean lose() {
      boolean isNews = !isLost && interrupt != null && !isEnding;
      isLost = true;
      if (isReplaced) {
        forget();
      } else if (interrupt != null && !isEnding) {
        interrupt.run();
      }
      return isNews;
    }

    @Override
    public void report(ReplyMessage progress) {
      var _ = ends.add(progress);
    }

    @Override
    public CompletableFuture<?> end(ReplyMessage reply) {
      return commit(() -> ends.add(reply));
    }

    @Override
    public CompletableFuture<?> giveBack(GiveBack why) {
      HandedOutTasks.Return task =
          new HandedOutTasks.Return(row.task().id(), owner, facts.ticket().dispatch(), why);
      return commit(() -> returns.add(task));
    }

    private CompletableFuture<?> commit(Supplier<CompletableFuture<Boolean>> write) {
      synchronized (this) {
        isEnding = true;
      }
      CompletableFuture<Boolean> committed = new CompletableFuture<>();
      commit(write, committed);
      return committed;
    }

    private void commit(
        Supplier<CompletableFuture<Boolean>> write, CompletableFuture<Boolean> committed) { // I1
      var _ =
          write
              .get()
              .whenComplete((isRecorded, failure) -> {
                boolean isRefused =
                    failure != null && !(failure instanceof StoreUnavailableException);
                if (isRefused) {
                  log.error(
                      "Failed to record the end of task {}; it runs again",
                      row.task().id(),
                      failure);
                }
                if (Boolean.TRUE.equals(isRecorded) || isRefused || timer.isShutdown()) {
                  forget();
                  committed.complete(true);
                } else {
                  log.debug("Failed to record the end of a task; trying again", failure);
                  Threads.later(timer, RETRY_PAUSE.toMillis(), () -> commit(write, committed));
                }
              });
    }

    @Override
    public void forget() {
      owned.remove(row.task().id(), this);
    }

    @Override
    public void replaced() {
      isReplaced = true;
    }
  }
}
