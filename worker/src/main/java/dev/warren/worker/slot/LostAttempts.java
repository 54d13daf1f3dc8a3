package dev.warren.worker.slot;

import dev.warren.control.Pace;
import dev.warren.rabbit.connection.Deadline;
import dev.warren.wire.WireFormat;
import dev.warren.worker.settle.Delivery;
import dev.warren.worker.settle.Republisher;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ends a task that repeatedly takes down its workers. Thread-safe; never blocks.
 *
 * <p>The broker reports only that a message is redelivered, because a channel that held it has
 * closed. The task may have run, waited for a slot, or been marked so by a crash of the broker.
 * Hence:
 *
 * <ul>
 *   <li>L1: a redelivered message does not run. The worker requeues a copy whose header counts the
 *       loss. Only tasks that are about to run are counted, so that a crash of the broker charges
 *       no task that waits in its queues.
 *   <li>L2: a task that was lost as often as is allowed ends. If its headers have no room for a
 *       count, the count of a quorum queue is used. A classic queue has no count, so there the task
 *       ends at the first loss.
 *   <li>L3: a task that would end with one more loss gets a last chance. It runs in a worker that
 *       has no other such task: none that waits, and none that is sent away but not yet
 *       acknowledged. So an innocent task is not charged again when another task kills the worker.
 *       To keep others from arriving as it begins, it waits until no other delivery makes room for
 *       one, at most {@link #LONGEST_WAIT}.
 *   <li>L4: the last chance comes after {@link #PAUSE}. A fault of the broker or the network may
 *       cut several connections within seconds, while the workers that held the task still live.
 *   <li>L5: no lost task runs while deferred tasks are prefetched, because it could take all other
 *       lost ones with it again. It is sent away, and ends that prefetch.
 * </ul>
 */
public final class LostAttempts {

  private static final Logger log = LoggerFactory.getLogger(LostAttempts.class);

  /**
   * How long a last chance waits in the worker before it begins. Others that arrived at the same
   * time are sent away meanwhile.
   */
  private static final Duration QUIET = Duration.ofMillis(500);

  private static final Duration PAUSE = Duration.ofSeconds(10);

  /** The maximum wait for the end of other deliveries from the same queues. */
  private static final Duration LONGEST_WAIT = Duration.ofSeconds(10);

  /** After this time, a prefetch that has ended delivers no more. */
  private static final Duration PREFETCH_ENDS = Duration.ofSeconds(4);

  /** How long after a lost task another one is likely to come. */
  private static final Duration MORE_MAY_COME = Duration.ofSeconds(12);

  private Deadline prefetched = Deadline.in(Duration.ZERO); // guarded by this
  private Deadline lostOnesCome = prefetched; // guarded by this

  private final Duration pause = Pace.of(PAUSE);

  /** Ends a durable task that takes its workers down before it can even claim. */
  private static final int MOST_OF_A_DURABLE = 1000;

  private volatile Predicate<String> isDurable = task -> false;
  private volatile boolean areAlone;
  private final int most;
  private final Republisher republisher;
  private final ScheduledExecutorService timer;
  private final AtomicReference<@Nullable Delivery> lastChance = new AtomicReference<>();

  /**
   * Deliveries in this worker from the queues that lost tasks come from. The end of one makes room
   * for another.
   */
  private final Set<Delivery> present = ConcurrentHashMap.newKeySet();

  private volatile long lastEnd = System.nanoTime(); // when one of them was settled last

  /**
   * @param most the number of lost workers at which a task ends, at least 2
   */
  public LostAttempts(int most, Republisher republisher, ScheduledExecutorService timer) {
    this.most = most;
    this.republisher = republisher;
    this.timer = timer;
  }

  /**
   * Lets a delivery wait for a slot: at once, or after {@link #QUIET} if it is a last chance. If
   * another task has its last chance here, defers the delivery instead.
   *
   * @param proceed makes the delivery wait for a slot
   */
  void admit(Delivery delivery, Runnable proceed) {
    if (delivery.isDue()) {
      present.add(delivery);
      delivery.done().whenComplete((done, failure) -> ended(delivery));
    }
    if (meetsAPrefetch(delivery)) {
      republisher.requeueLater(delivery);
    } else if (!isLastChance(delivery)) {
      proceed.run();
    } else if (lastChance.compareAndSet(null, delivery)) {
      delivery.done().whenComplete((done, failure) -> lastChance.compareAndSet(delivery, null));
      proceedLater(delivery, proceed);
    } else {
      republisher.requeueLater(delivery);
    }
  }

  /** Whether deferred tasks may be prefetched now (L5). Ask again and again while they are. */
  synchronized boolean mayPrefetchDue() {
    boolean may = lostOnesCome.hasPassed();
    if (may) {
      prefetched = Deadline.in(PREFETCH_ENDS);
    }
    return may;
  }

  private boolean meetsAPrefetch(Delivery delivery) {
    if (!delivery.isDue() || delivery.countLost() == 0) {
      return false;
    }
    synchronized (this) {
      lostOnesCome = Deadline.in(MORE_MAY_COME);
      return !delivery.isRedelivered() && !prefetched.hasPassed(); // L1 sends the others away
    }
  }

  private void ended(Delivery delivery) {
    lastEnd = System.nanoTime();
    present.remove(delivery);
  }

  /**
   * Whether a last chance that has a slot must wait again, because another such task may be here or
   * about to arrive. Use {@link #proceedLater} to check again.
   */
  boolean mustWait(Delivery delivery) {
    return lastChance.get() == delivery && !isAlone(delivery) && !delivery.isHeldFor(LONGEST_WAIT);
  }

  private boolean isAlone(Delivery delivery) {
    return present.stream().allMatch(delivery::equals)
        && System.nanoTime() - lastEnd >= QUIET.toNanos();
  }

  /**
   * Lets a delivery proceed after {@link #QUIET}.
   *
   * @param proceed makes the delivery wait for a slot
   */
  void proceedLater(Delivery delivery, Runnable proceed) {
    try {
      timer.schedule(proceed, QUIET.toMillis(), TimeUnit.MILLISECONDS);
    } catch (RejectedExecutionException e) {
      delivery.abandon(); // the worker stops; the broker redelivers the message
    }
  }

  private boolean isLastChance(Delivery delivery) {
    return !areAlone && !delivery.isRedelivered() && delivery.history().lostAttempts() >= most - 1;
  }

  /** Sets whether tasks arrive one at a time, so that a last chance need not wait to be alone. */
  public void arriveAlone(boolean oneAtATime) {
    areAlone = oneAtATime;
  }

  /** Whether a delivery was lost, and its task may run once more. */
  boolean mayRunAgain(Delivery delivery) {
    return isLost(delivery) && !isTooOften(delivery);
  }

  /** Requeues a delivery that was lost, with one more lost attempt. */
  void requeue(Delivery delivery) {
    log.info(
        "task {} lost its worker (loss {} of {}); requeuing it",
        WireFormat.taskId(delivery.message()),
        delivery.countLost(),
        most);
    if (delivery.countLost() == most - 1) {
      republisher.requeueAfter(pause, delivery);
    } else {
      republisher.requeue(delivery);
    }
  }

  /**
   * Whether a delivery was lost as often as is allowed, or once if its losses cannot be counted.
   */
  boolean isTooOften(Delivery delivery) {
    int lost = delivery.countLost();
    return (lost >= most && (lost >= MOST_OF_A_DURABLE || !isCountedByItsStore(delivery)))
        || isUncountable(delivery);
  }

  /** Names the tasks whose losses count only since their last step, which their store knows. */
  public void exempt(Predicate<String> durableTasks) {
    isDurable = durableTasks;
  }

  private boolean isCountedByItsStore(Delivery delivery) {
    return isDurable.test(String.valueOf(WireFormat.taskName(delivery.message())));
  }

  /** Whether the headers have no room for a count, and the queue, a classic one, keeps none. */
  private boolean isUncountable(Delivery delivery) {
    return delivery.isRedelivered()
        && delivery.history().deliveryCount() == null
        && !republisher.canBeCopied(delivery);
  }

  /**
   * Whether this worker must count a loss. A task whose headers have no room for a count runs
   * without being requeued, unless it was lost too often.
   */
  private boolean isLost(Delivery delivery) {
    return delivery.isRedelivered() && republisher.canBeCopied(delivery);
  }
}
