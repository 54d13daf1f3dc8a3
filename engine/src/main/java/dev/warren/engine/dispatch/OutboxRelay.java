package dev.warren.engine.dispatch;

import dev.warren.WarrenException.BrokerUnavailableException;
import dev.warren.WarrenException.EncodingException;
import dev.warren.concurrent.BackgroundLoop;
import dev.warren.concurrent.Threads;
import dev.warren.engine.db.StoreUnavailableException;
import dev.warren.engine.task.Claim;
import dev.warren.engine.task.StoredTask;
import dev.warren.engine.task.TaskUpdate;
import dev.warren.logging.OncePerMinute;
import dev.warren.rabbit.publish.PublishOutcome;
import dev.warren.time.Deadline;
import dev.warren.transport.Queues;
import dev.warren.wire.TaskError;
import dev.warren.wire.TaskStatus;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Publishes the tasks that are due in the store. These are tasks with an eta, retries, parts of
 * groups, and tasks whose producer died or did not receive the broker's answer.
 *
 * <ol>
 *   <li><b>I1</b> An accepted task is published until the broker has it. After a full queue refuses
 *       a task, the relay leaves it alone for {@link #FULL_PAUSE} and then tries a few tasks. So
 *       other queues are not delayed.
 *   <li><b>I2</b> At most {@value #MOST_IN_FLIGHT_KB} kB wait for a confirm.
 *   <li><b>I3</b> While the broker is unavailable or blocked, no task is claimed. No task of a
 *       paused queue is claimed.
 *   <li><b>I4</b> After a start, a pause or an outage, leases have ended whose tasks have replied
 *       meanwhile. So the relay first lets this engine read the replies that wait.
 * </ol>
 *
 * One thread. Several producers may each run a relay on the same database.
 */
public final class OutboxRelay implements AutoCloseable {

  private static final Duration PAUSE = Duration.ofMillis(200);
  private static final Duration FULL_PAUSE = Duration.ofMillis(250);
  private static final Duration TRY_AGAIN = Duration.ofSeconds(1);
  private static final Duration CLOSE_LIMIT = Duration.ofSeconds(2);
  private static final Duration LONGEST_READING = Duration.ofSeconds(10);
  private static final Duration READING_POLL = Duration.ofMillis(50);
  private static final int BATCH = 500;
  private static final int MOST_IN_FLIGHT_KB = 16_384;

  /**
   * How many tasks a queue that was full receives next; the number grows with each accepted task.
   */
  private static final int FIRST_OFFER = 8;

  private static final Logger log = LoggerFactory.getLogger(OutboxRelay.class);

  private final OncePerMinute logLimit = new OncePerMinute();

  private final Supplier<Queues.State> broker;
  private final Supplier<Set<String>> paused;
  private final Consumer<String> missingQueue;
  private final TaskPublisher publisher;
  private final PublishedMarker marker;
  private final OutboxClaims store;
  private final Consumer<TaskUpdate> ends;
  private final Clock clock;
  private final Semaphore room = new Semaphore(MOST_IN_FLIGHT_KB); // in kB
  private final Map<String, Long> fullSince = new ConcurrentHashMap<>(); // on nanoTime's clock

  /** How many tasks each queue that was full recently may receive next. */
  private final Map<String, Integer> offers = new ConcurrentHashMap<>();

  // Not the loop's unpark: a wait for the database or for room would consume that permit.
  private final Semaphore wake = new Semaphore(0);
  private final BackgroundLoop loop = new BackgroundLoop("warren-relay", this::round);
  private volatile BooleanSupplier hasUnreadReplies = () -> true; // set once
  private volatile boolean takesOnlyPlans; // set once

  private Deadline attentive = Deadline.in(Duration.ZERO); // the thread's
  private boolean databaseAway; // the thread's

  public OutboxRelay(
      Supplier<Queues.State> broker,
      Supplier<Set<String>> paused,
      Consumer<String> missingQueue,
      TaskPublisher publisher,
      PublishedMarker marker,
      OutboxClaims store,
      Consumer<TaskUpdate> ends,
      Clock clock) {
    this.broker = broker;
    this.paused = paused;
    this.missingQueue = missingQueue;
    this.publisher = publisher;
    this.marker = marker;
    this.store = store;
    this.ends = ends;
    this.clock = clock;
  }

  /** Sets what tells whether replies wait for this engine (I4). */
  public void readsRepliesFirst(BooleanSupplier areWaiting) {
    hasUnreadReplies = areWaiting;
  }

  /**
   * Leaves the tasks of workers to the claims, and takes only those that the engine runs itself.
   */
  public void takeOnlyPlans() {
    takesOnlyPlans = true;
  }

  /** Starts the thread. */
  public void start() {
    loop.start();
  }

  /**
   * Returns the end of the lease for a new task that its writer passes to {@link #publishNew}; null
   * if the task has to wait for its turn in the store.
   */
  public @Nullable Instant leaseFor(String queue) {
    boolean isFree =
        !takesOnlyPlans
            && broker.get() == Queues.State.UP
            && !offers.containsKey(queue)
            && !paused.get().contains(queue);
    return isFree ? publisher.leaseEnd() : null;
  }

  /**
   * Publishes committed tasks, which saves claiming them. Blocks while too much awaits its confirm.
   */
  public void publishNew(List<Claim> claims) throws InterruptedException {
    publishAll(claims);
  }

  /** Wakes the thread, because a task is due. Never blocks. */
  public void wake() {
    wake.release();
  }

  /** Ends the thread. From then on only {@link #step} claims tasks. */
  public void stopLoop() {
    loop.stop();
    wake();
    loop.join(CLOSE_LIMIT);
  }

  /** Publishes some due tasks on this thread. Returns whether it found any. */
  public boolean step() throws InterruptedException {
    return broker.get() == Queues.State.UP && publishDue();
  }

  /** Whether a task waits for the broker's answer. Never blocks. */
  public boolean isPublishing() {
    return room.availablePermits() < MOST_IN_FLIGHT_KB;
  }

  /**
   * Stops, and waits briefly for pending confirms, so that the next producer does not publish these
   * tasks again.
   */
  @Override
  public void close() {
    stopLoop();
    try {
      if (room.tryAcquire(MOST_IN_FLIGHT_KB, CLOSE_LIMIT.toMillis(), TimeUnit.MILLISECONDS)) {
        log.debug("All published tasks are confirmed or refused");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void round() throws InterruptedException {
    try {
      boolean more = step();
      databaseAway = false;
      if (!more) {
        wake.tryAcquire(PAUSE.toMillis(), TimeUnit.MILLISECONDS);
        wake.drainPermits();
      }
    } catch (StoreUnavailableException e) {
      waitForDatabase(e);
    }
  }

  /** Whether more tasks may be due right now. */
  private boolean publishDue() throws InterruptedException {
    Instant now = clock.instant(); // before the check: no lease that ends in a later pause is due
    if (takesOnlyPlans) {
      return publishAll(store.claimDuePlans(now, publisher.leaseEnd(), BATCH, paused.get())) > 0;
    }
    if (attentive.hasPassed()) {
      awaitReplies();
    }
    attentive = Deadline.in(TaskPublisher.LEASE.dividedBy(2));
    Set<String> full = fullQueues();
    full.addAll(paused.get());
    Set<String> slow = new HashSet<>(offers.keySet());
    Set<String> except = new HashSet<>(slow);
    except.addAll(full);
    int claimed = publishAll(store.claimDue(now, publisher.leaseEnd(), BATCH, except));
    for (String queue : slow) {
      if (!full.contains(queue)) {
        int offer = Math.min(BATCH, offers.getOrDefault(queue, BATCH));
        int found = publishAll(store.claimDueOf(queue, now, publisher.leaseEnd(), offer));
        if (found == 0) { // nothing waits, so new tasks overtake none
          offers.remove(queue, offer);
        }
      }
    }
    return claimed > 0;
  }

  private void awaitReplies() throws InterruptedException {
    Deadline end = Deadline.in(LONGEST_READING);
    try {
      do {
        Thread.sleep(READING_POLL.toMillis());
      } while (!loop.isStopping() && !end.hasPassed() && hasUnreadReplies.getAsBoolean());
    } catch (BrokerUnavailableException e) {
      log.debug("Failed to count the replies that wait", e);
    }
  }

  private int publishAll(List<Claim> claims) throws InterruptedException {
    for (Claim claim : claims) {
      publishGuarded(claim);
    }
    return claims.size();
  }

  /**
   * A task that cannot be published does not delay the others. Its lease ends, and it is tried
   * again.
   */
  private void publishGuarded(Claim claim) throws InterruptedException {
    try {
      publish(claim);
    } catch (StoreUnavailableException e) {
      throw e;
    } catch (RuntimeException e) {
      log.error("Failed to publish task {}; retrying later", claim.task().id(), e);
    }
  }

  private Set<String> fullQueues() {
    long now = System.nanoTime();
    fullSince.values().removeIf(since -> now - since > FULL_PAUSE.toNanos());
    return new HashSet<>(fullSince.keySet());
  }

  private void publish(Claim claim) throws InterruptedException {
    StoredTask task = claim.task();
    Instant expires = task.options().expires();
    if (expires != null && expires.isBefore(clock.instant())) {
      end(task, TaskStatus.REVOKED, 0, new TaskError(TaskError.REVOKED, "expired", null));
      return;
    }

    if (fullSince.containsKey(task.queue())) {
      marker.postponed(claim.lease(), soon());
      return;
    }
    int size = kilobytes(claim);
    room.acquire(size);
    if (publisher.isEnding(claim.lease())) {
      room.release(size); // another claim follows
      return;
    }
    try {
      publisher
          .publish(claim.lease(), task.queue(), publisher.message(claim))
          .whenComplete((answer, impossible) -> {
            try {
              settle(task, answer);
            } finally {
              room.release(size);
            }
          });
    } catch (EncodingException e) { // the limit was lowered since
      room.release(size);
      tooLarge(task, e);
    } catch (RuntimeException e) {
      room.release(size);
      throw e;
    }
  }

  private void tooLarge(StoredTask task, EncodingException e) {
    TaskError why = new TaskError("EncodingException", String.valueOf(e.getMessage()), null);
    end(task, TaskStatus.FAILURE, task.attempts() + 1, why); // counts as a new attempt
  }

  /** Ends a task that cannot run. Blocks for the database. */
  private void end(StoredTask task, TaskStatus status, int attempt, TaskError why) {
    ends.accept(
        TaskUpdate.ofError(task.id(), task.generation(), status, why, attempt, clock.instant()));
  }

  private void settle(StoredTask task, TaskPublisher.Answer answer) {
    PublishOutcome outcome = answer.outcome();
    if (outcome == PublishOutcome.ACCEPTED) {
      marker.sent(answer.lease());
      offers.computeIfPresent(task.queue(), (queue, offer) -> offer >= BATCH ? null : offer + 1);
    } else if (outcome == PublishOutcome.FULL) {
      full(task.queue());
      marker.postponed(answer.lease(), soon());
    } else if (outcome == PublishOutcome.UNROUTABLE) {
      if (logLimit.tryAcquire("no queue")) {
        log.warn("The broker has no queue '{}'; its tasks wait in the store", task.queue());
      }
      missingQueue.accept(task.queue());
      marker.postponed(answer.lease(), clock.instant().plus(TRY_AGAIN));
    } else if (answer.failure() instanceof EncodingException e) { // above the broker's own limit
      // Not on this thread, which publishes for everybody.
      Threads.perJob("warren-relay")
          .execute(Threads.guarded("warren-relay", () -> tooLarge(task, e)));
    } else if (outcome == null) {
      marker.postponed(answer.lease(), clock.instant().plus(TRY_AGAIN));
    } // UNKNOWN: the lease ends, and the relay tries again
  }

  private void full(String queue) {
    fullSince.put(queue, System.nanoTime());
    offers.put(queue, FIRST_OFFER);
  }

  /** The share of a task in the limit: its arguments, and a fixed part for the rest. */
  private static int kilobytes(Claim claim) {
    long characters = (long) claim.args().length() + claim.kwargs().length();
    return (int) Math.min(MOST_IN_FLIGHT_KB, 4 + characters / 1024);
  }

  private Instant soon() {
    return clock.instant().plus(FULL_PAUSE);
  }

  private void waitForDatabase(StoreUnavailableException e) throws InterruptedException {
    if (!databaseAway) {
      log.warn("Database unavailable; the relay waits for it: {}", e.getMessage());
      databaseAway = true;
    }
    attentive = Deadline.in(Duration.ZERO);
    Thread.sleep(TRY_AGAIN.toMillis());
  }
}
