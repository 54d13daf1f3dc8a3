package dev.warren.engine.claim;

import dev.warren.concurrent.BackgroundLoop;
import dev.warren.engine.FailPoint;
import dev.warren.engine.ProducerProperties;
import dev.warren.engine.db.Database;
import dev.warren.engine.db.DatabaseTime;
import dev.warren.engine.db.IdleState;
import dev.warren.engine.db.StoreUnavailableException;
import dev.warren.engine.dispatch.HandedOutTasks;
import dev.warren.engine.dispatch.StoreKeeps;
import dev.warren.engine.dispatch.TaskMessages;
import dev.warren.engine.durable.DurableTasks;
import dev.warren.engine.result.ReplyRecorder;
import dev.warren.engine.result.TaskRevoker;
import dev.warren.engine.task.AfterCommit;
import dev.warren.engine.task.DurableState;
import dev.warren.engine.task.Flow;
import dev.warren.engine.task.NewRow;
import dev.warren.engine.task.StepState;
import dev.warren.engine.task.StoredTask;
import dev.warren.engine.task.TaskOptions;
import dev.warren.engine.task.TaskState;
import dev.warren.engine.worker.WorkerRegistry;
import dev.warren.time.Deadline;
import dev.warren.wire.step.ClaimedTask;
import dev.warren.wire.step.Claimer;
import dev.warren.wire.step.Claimers;
import dev.warren.wire.step.GiveBack;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Claims due tasks for the workers of this process. One thread; thread-safe.
 *
 * <ol>
 *   <li><b>I1</b> It claims while tasks may be due and a worker has room. A commit here tells it so
 *       at once. For other instances and for timers it polls, unless the store is idle.
 *   <li><b>I2</b> A new task begins without a claim only if the last claim has left no due task,
 *       and none has become due since. So it overtakes nothing.
 * </ol>
 */
public final class ClaimLoop implements AutoCloseable {
  private static final Duration POLL = Duration.ofMillis(200);
  private static final Duration AFTER_FAILURE = Duration.ofMillis(500);
  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(5);
  private static final StepState ANY_CHILD =
      new StepState(
          null,
          StepState.Run.NONE,
          new StepState.ParentStep(new UUID(0, 0), ""),
          false,
          DurableState.NONE);
  private static final Logger log = LoggerFactory.getLogger(ClaimLoop.class);

  private final Claimers claimers;
  private final IdleState idle;
  private final StoreKeeps keeps;
  private final DurableTasks rules;
  private final AfterCommit after;
  private final Clock clock;
  private final TaskMessages messages;
  private final DueTasks due;
  private final InstanceLease lease;
  private final OwnedTasks owned;
  private final Orphans orphans;
  private final Events events = new Events();
  private final BackgroundLoop loop = new BackgroundLoop("warren-claims", this::round);
  private final Semaphore wake = new Semaphore(0);

  /** Counts the news of due tasks. */
  private final AtomicLong news = new AtomicLong(1);

  private volatile long caughtUpWith; // the news before the last claim that has left nothing

  // The thread's.
  private final Map<Claimer, QueueTurns> turns = new HashMap<>();
  private Deadline poll = Deadline.in(Duration.ZERO);

  /** The classes that write the ends of runs. */
  public record Writers(
      ReplyRecorder recorder, HandedOutTasks handedOut, TaskRevoker revoker, DurableTasks rules) {}

  /** What this instance's lease needs: the workers that it reports, and its length. */
  public record Instance(WorkerRegistry workers, ProducerProperties settings) {}

  public ClaimLoop(
      Claimers claimers,
      Database database,
      StoreKeeps keeps,
      TaskMessages messages,
      Writers writers,
      Instance instance,
      AfterCommit after,
      Clock clock) {
    this.claimers = claimers;
    this.idle = database.idle();
    this.keeps = keeps;
    this.rules = writers.rules;
    this.after = after;
    this.clock = clock;
    this.messages = messages;
    this.due = new DueTasks(database);
    this.lease =
        new InstanceLease(database, claimers, instance.workers, instance.settings.lease(), clock);
    this.owned =
        new OwnedTasks(
            database, lease, messages, writers.recorder, writers.handedOut, writers.revoker);
    this.orphans = new Orphans(database, writers.handedOut, owned);
  }

  public void start() {
    after.onClaimable(this::tasksAreDue);
    claimers.addListener(events);
    lease.start(events);
    loop.start();
  }

  /** Ends the threads, once the lease is taken. From then on only {@link #step} claims tasks. */
  public void stopLoop() {
    loop.stop();
    wake.release();
    loop.join(CLOSE_TIMEOUT);
    lease.keepForGood();
  }

  /** Claims for the room that the workers have now, on this thread. */
  public void step() {
    turns.clear();
    claimAll(lease.id());
  }

  /** Forgets the rows that this process owns, because the store is emptied. */
  public void clear() {
    owned.clear();
  }

  private void tasksAreDue() {
    news.incrementAndGet();
    wake.release();
  }

  private boolean isBehind() {
    return caughtUpWith != news.get();
  }

  private final class Events implements Claimers.Listener, InstanceLease.Listener {

    @Override
    public void changed() {
      keeps.lease().keepSoon();
      lease.renewNow();
    }

    @Override
    public void hasRoom() {
      if (isBehind() && wake.availablePermits() == 0) {
        wake.release();
      }
    }

    @Override
    public void renewed() {
      wake.release(); // the store may no longer be idle
      owned.check();
    }

    @Override
    public void ended() {
      orphans.leaseEnded();
      wake.release();
    }

    @Override
    public void serves(Set<String> names) {
      if (!names.isEmpty()) {
        due.wakeUnknown(names, clock.instant());
      }
      tasksAreDue();
    }
  }

  private void round() throws InterruptedException {
    var _ = wake.tryAcquire(POLL.toMillis(), TimeUnit.MILLISECONDS);
    wake.drainPermits();
    long owner = lease.id();
    if (loop.isStopping() || !keeps.lease().serves() || !lease.isValid(owner)) {
      return;
    }
    try {
      orphans.searchIfDue(owner);
      if (isBehind() || (poll.hasPassed() && !idle.isIdle())) {
        poll = Deadline.in(POLL);
        claimAll(owner);
      }
    } catch (StoreUnavailableException e) {
      log.debug("Database unavailable; claiming tasks later", e);
      orphans.claimInDoubt();
      news.incrementAndGet();
      Thread.sleep(AFTER_FAILURE.toMillis());
    }
  }

  private void claimAll(long owner) {
    // Its first call reads the store. If that failed in a slot, the slot's task would fail.
    var _ = messages.replyQueue().get();
    long seen = news.get();
    List<Claimer> workers = List.copyOf(claimers.all());
    List<Claimer.Offer> offers = workers.stream().map(Claimer::offer).toList();
    turns.keySet().retainAll(workers);
    boolean isDrained = true;
    for (int i = 0; i < workers.size(); i++) {
      isDrained &= claim(workers.get(i), offers.get(i), offers, owner);
    }
    if (isDrained) {
      caughtUpWith = seen;
    } else if (!isBehind()) {
      tasksAreDue();
    }
  }

  /** Returns whether no task is left that this worker could take. */
  private boolean claim(Claimer worker, Claimer.Offer offer, List<Claimer.Offer> all, long owner) {
    Map<String, Integer> weights = new LinkedHashMap<>(offer.queues());
    weights.keySet().removeIf(keeps.paused()::isPaused);
    Claimer.Room room = weights.isEmpty() ? Claimer.Room.NONE : worker.reserve();
    if (room.tasks() == 0) {
      return weights.isEmpty();
    }
    List<ClaimedTask> tasks = new ArrayList<>();
    try {
      QueueTurns order = turns.computeIfAbsent(worker, first -> new QueueTurns(System::nanoTime));
      Instant now = DatabaseTime.micros(clock.instant());
      UUID run = lease.nextRun(owner);
      StoredTask template = StoredTask.submitted(run, "", "", TaskOptions.NONE, now, null);
      DueTasks.Request request =
          new DueTasks.Request(
              owner,
              order.lanes(weights, room.tasks()),
              room.tasks(),
              lease.peers().elsewhere(offer, all),
              new DueTasks.FirstAttempts(
                  room.beginsAtOnce() ? offer.plain() : Set.of(),
                  room.beginsAtOnce() ? offer.durable() : Set.of(),
                  rules.started(template, run, offer, true),
                  rules.started(template.with(ANY_CHILD), run, offer, false).steps().durable()),
              now);
      List<DueTasks.Row> rows = due.claim(request);
      if (!rows.isEmpty()) {
        FailPoint.CLAIM_COMMITTED.hit();
        orphans.claimed();
        after.started(
            rows.stream()
                .map(DueTasks.Row::task)
                .filter(task -> task.state() == TaskState.STARTED)
                .toList());
      }
      rows.forEach(row -> tasks.add(owned.add(row, owner, run)));
      boolean isDrained = order.claimed(weights, request, rows);
      if (!isDrained) {
        wake.release();
      }
      return isDrained;
    } finally {
      worker.run(room, tasks);
    }
  }

  /**
   * Reserves slots for new tasks, which may then be inserted as running (I2). Never blocks.
   *
   * @return null unless all of them can begin at once
   */
  public @Nullable EagerClaims reserve(List<NewRow> rows) {
    long owner = lease.id();
    if (isBehind() || !keeps.lease().serves() || !lease.isValid(owner)) {
      return null;
    }
    for (Claimer worker : claimers.all()) {
      Claimer.Offer offer = worker.offer();
      Claimer.Room room =
          rows.stream().allMatch(row -> beginsAtOnce(row, offer))
              ? worker.reserve(rows.size())
              : Claimer.Room.NONE;
      if (room.tasks() > 0) {
        EagerClaims claims = new EagerClaims(worker, room, orphans);
        UUID run = lease.nextRun(owner);
        for (NewRow row : rows) {
          boolean isDurable = offer.durable().contains(row.task().task());
          StoredTask task = rules.started(row.task(), run, offer, isDurable);
          long bytes = (long) row.args().length() + row.kwargs().length();
          claims.add(
              row.with(task),
              owned.add(
                  new DueTasks.Row(
                      task, row.args(), row.kwargs(), task.submittedAt(), bytes, false),
                  owner,
                  run));
        }
        return claims;
      }
    }
    return null;
  }

  private boolean beginsAtOnce(NewRow row, Claimer.Offer offer) {
    StoredTask task = row.task();
    return row.isDue()
        && row.accepted()
        && task.state() == TaskState.QUEUED
        && task.steps().equals(StepState.NONE)
        && task.options().flow().equals(Flow.NONE)
        && task.options().expires() == null
        && task.options().origin().retryOf() == null
        && (offer.plain().contains(task.task()) || offer.durable().contains(task.task()))
        && offer.queues().containsKey(task.queue())
        && !keeps.paused().isPaused(task.queue())
        && !owned.contains(task.id());
  }

  /** Call it after the workers have stopped. Another instance can then take over at once. */
  @Override
  public void close() {
    claimers.removeListener(events);
    loop.stop();
    wake.release();
    loop.join(CLOSE_TIMEOUT);
    owned.close();
    try {
      if (lease.isValid(lease.id()) && keeps.lease().serves()) {
        orphans.search(lease.id(), GiveBack.stopped(null));
      }
    } catch (StoreUnavailableException e) {
      log.debug("Database unavailable; this instance's tasks are due when its lease has ended", e);
    }
    lease.close();
  }
}
