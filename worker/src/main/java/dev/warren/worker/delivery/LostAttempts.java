package dev.warren.worker.delivery;

import dev.warren.WarrenException.BrokerUnavailableException;
import dev.warren.rabbit.Broker;
import dev.warren.rabbit.connection.QueueState;
import dev.warren.rabbit.connection.Topology;
import dev.warren.time.Pace;
import dev.warren.wire.WireFormat;
import dev.warren.worker.job.Job;
import dev.warren.worker.job.Suspects;
import dev.warren.worker.settle.Delivery;
import dev.warren.worker.settle.Republisher;
import java.time.Duration;
import java.util.Map;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ends a task that repeatedly takes down its workers, and no other task. Thread-safe.
 *
 * <p>The broker reports only that a message is redelivered. The task may have run, waited for a
 * slot, or been marked so by a crash of the broker. Hence:
 *
 * <ul>
 *   <li>L1: a redelivered message does not run. The worker requeues a copy whose header counts the
 *       loss, unless {@link BrokerOutages} explains it.
 *   <li>L2: redeliveries take a task no further than to its last attempt. The start of that attempt
 *       is recorded, and only the record counts the final loss. So no task fails that has not
 *       begun.
 *   <li>L3: last attempts take turns in {@link FairQueue}. So the task that kills a worker fails
 *       alone. In a large worker a task has several last attempts; see {@link Suspects}.
 *   <li>L4: a task reaches its last attempt after {@link #PAUSE}. A fault of the network may cut
 *       several connections within seconds, while the workers that held the task still live.
 *   <li>L5: if the headers have no room for a count, the count of a quorum queue is used. A classic
 *       queue has no count, so there the task ends at the first loss.
 *   <li>L6: a record ends no task if the broker closed its connection. Only its own worker knows
 *       that, and has {@link #PAUSE} to reconnect and declare a {@link Topology#closeMarker}.
 *   <li>L7: a new step resets the count of a durable task, so only its claim tells whether this is
 *       its last attempt. If it is, a copy says so, and takes its turn under L3.
 *   <li>L8: RabbitMQ ends the channels of a connection before it tells the client, and may
 *       redeliver from one to the next. So a loss counts only if its channel is still open after a
 *       call to the broker.
 * </ul>
 */
public final class LostAttempts {
  private static final Logger log = LoggerFactory.getLogger(LostAttempts.class);
  private static final Duration PAUSE = Duration.ofSeconds(10);

  /** Ends a durable task that takes its workers down before it can even claim. */
  private static final int MOST_OF_A_DURABLE = 1000;

  /** A lost connection fails one record. This many failures mean that the broker refuses them. */
  private static final int MAX_RECORD_FAILURES = 3;

  /** Records on the broker that a task begins. */
  public interface StartRecorder {
    /** Blocks, and returns whether the start is recorded. */
    boolean record(Delivery delivery) throws InterruptedException;
  }

  private final Duration pause = Pace.of(PAUSE);
  private volatile Predicate<String> isDurable = task -> false;
  private final int minLosses;
  private final int most;
  private final Republisher republisher;
  private final Broker broker;
  private final StartRecorder starts;
  private final BrokerOutages outages;

  public LostAttempts(
      Suspects suspects, Republisher republisher, Broker broker, StartRecorder starts) {
    this.minLosses = suspects.minLosses();
    this.most = suspects.maxLosses();
    this.republisher = republisher;
    this.broker = broker;
    this.starts = starts;
    this.outages = new BrokerOutages(broker.consuming()::lastOutageMillis);
  }

  /** Decides whether the loss of a new delivery counts, and whether it is a last attempt. */
  void classify(Delivery delivery) {
    boolean isAtLimit = delivery.history().lostAttempts() >= minLosses;
    boolean isOnlyMarked = delivery.isRedelivered() && !delivery.history().isFromRunningQueue();
    if (outages.explains(delivery) || (isAtLimit && isOnlyMarked && needsRecord(delivery))) {
      if (delivery.canBeCopied()) {
        delivery.excuse();
      }
    } else if (isAtLimit
        && !delivery.needsRecount()
        && !isTooOften(delivery)
        && !dependsOnClaim(delivery)) {
      delivery.markLastAttempt(isCountedByItsStore(delivery) ? minLosses : 0);
    }
  }

  private boolean dependsOnClaim(Delivery delivery) {
    return delivery.countLost() >= minLosses
        && isCountedByItsStore(delivery)
        && delivery.canBeCopied()
        && !delivery.history().isKnownLastAttempt();
  }

  /**
   * Requeues a claimed task if it turns out to be a last attempt (L7), or if its start cannot be
   * recorded. Returns whether it does. Blocks.
   */
  boolean requeueIfNotReady(Delivery delivery) {
    if (!dependsOnClaim(delivery) || delivery.countCharged() >= most) {
      return false;
    }
    if (delivery.countCharged() < minLosses) {
      return !recordStart(delivery); // under L2, nothing else would count its next loss
    }
    republisher.requeue(delivery, Map.of(WireFormat.LAST_ATTEMPT, delivery.countLost()));
    return true;
  }

  private boolean needsRecord(Delivery delivery) {
    return delivery.canBeCopied() && delivery.history().recordFailures() < MAX_RECORD_FAILURES;
  }

  /** Records that a run begins (L2). Blocks. Returns false if it has requeued the task instead. */
  boolean recordStart(Delivery delivery) {
    try {
      if (!delivery.canBeCopied() || starts.record(delivery)) {
        return true;
      }
      if (!needsRecord(delivery) && delivery.isOpen()) {
        log.warn(
            "task {} runs outside a queue warren.running.*, so any redelivery counts as a lost worker; let the broker's user configure and read those queues",
            WireFormat.taskId(delivery.message()));
        return true;
      }
      int failures = delivery.history().recordFailures() + 1;
      republisher.requeueLater(delivery, Map.of(WireFormat.RECORD_FAILURES, failures));
    } catch (InterruptedException e) { // the worker stops
      republisher.requeue(delivery);
    }
    return false;
  }

  /** Whether a delivery was lost, and its task may run once more. */
  boolean mayRunAgain(Delivery delivery) {
    return isLost(delivery) && !isTooOften(delivery);
  }

  /** Returns whether a lost delivery came on a closing connection (L8). Blocks for a call. */
  boolean isOnClosingConnection(Delivery delivery) {
    return !delivery.isExcused() && !delivery.pingChannel();
  }

  /** Requeues a delivery that was lost, with its new count. */
  void requeue(Delivery delivery) {
    if (delivery.isExcused()) {
      republisher.requeue(delivery);
      return;
    }
    boolean waits = delivery.countLost() == minLosses;
    log.info(
        "task {} lost its worker (loss {} {}); requeuing it{}",
        WireFormat.taskId(delivery.message()),
        delivery.countLost(),
        isCountedByItsStore(delivery) ? "since its start or last wait" : "of " + most,
        waits ? " in " + pause.toSeconds() + " s" : "");
    if (waits) {
      republisher.requeueAfter(pause, delivery);
    } else {
      republisher.requeue(delivery);
    }
  }

  /**
   * Requeues a task that may fail as lost, if its last worker lives or may yet say so (L6). Returns
   * whether it does. Call it before a claim, which would void that worker's run. Blocks for a call
   * to the broker.
   */
  boolean requeueIfWorkerMayLive(Delivery delivery) {
    String recordedIn = delivery.recordedIn();
    if (recordedIn == null || delivery.countLost() < most || !delivery.canBeCopied()) {
      return false;
    }
    String id = WireFormat.taskId(delivery.message());
    String marker = Topology.closeMarker(recordedIn);
    if (!marker.equals(recordedIn)) { // the copy names the marker, and so waits only once
      log.info(
          "task {} has lost {} workers; waiting up to {} s to learn whether the broker closed the last one's connection",
          id,
          delivery.countLost(),
          pause.toSeconds());
      Map<String, Object> headers = delivery.lossHeaders(0);
      headers.put(WireFormat.RECORDED_IN, marker);
      republisher.requeueAfter(pause, delivery, headers);
      return true;
    }
    try {
      QueueState state = broker.queueState(marker);
      if (state == QueueState.GONE || state == QueueState.HIDDEN) {
        return false;
      }
      log.info("the last loss of task {} does not count: the broker closed that connection", id);
      republisher.requeue(delivery, delivery.lossHeaders(-1));
    } catch (BrokerUnavailableException e) {
      republisher.requeueLater(delivery);
    }
    return true;
  }

  /**
   * Whether a delivery was lost as often as is allowed, or once if its losses cannot be counted.
   */
  boolean isTooOften(Delivery delivery) {
    int lost = delivery.countLost();
    return (lost >= most && (lost >= MOST_OF_A_DURABLE || !isCountedByItsStore(delivery)))
        || isUncountable(delivery);
  }

  /** Returns the losses of a delivery. Those of a durable task count only once it has claimed. */
  Job.Losses losses(Delivery delivery) {
    int lost = delivery.countLost();
    boolean awaitsClaim =
        lost > 0
            && lost < MOST_OF_A_DURABLE
            && !delivery.hasClaimed()
            && isCountedByItsStore(delivery);
    return new Job.Losses(
        lost, awaitsClaim ? 0 : delivery.countCharged(), !isUncountable(delivery));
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
        && !delivery.canBeCopied();
  }

  /**
   * Whether this worker must count a loss. A task whose headers have no room for a count runs
   * without being requeued, unless it was lost too often.
   */
  private boolean isLost(Delivery delivery) {
    return delivery.needsRecount() && delivery.canBeCopied();
  }
}
