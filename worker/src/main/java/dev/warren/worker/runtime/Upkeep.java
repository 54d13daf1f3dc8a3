package dev.warren.worker.runtime;

import dev.warren.concurrent.FailingJobs;
import dev.warren.concurrent.Threads;
import dev.warren.rabbit.Broker;
import dev.warren.rabbit.connection.QueueCounts;
import dev.warren.worker.claim.StoreSource;
import dev.warren.worker.consume.AdaptivePrefetch;
import dev.warren.worker.consume.Consumers;
import dev.warren.worker.consume.DeliveryRenewals;
import dev.warren.worker.control.CommandLog;
import dev.warren.worker.settle.Delivery;
import dev.warren.worker.settle.UnsettledDeliveries;
import dev.warren.worker.slot.SpareSlots;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The repeated actions of a worker, on one thread that waits for the broker's answers. They offer
 * waiting tasks to other workers, adapt the prefetch, and renew the messages of long-running tasks.
 * An action that fails runs again.
 */
final class Upkeep implements Executor, AutoCloseable {

  private static final Logger log = LoggerFactory.getLogger(Upkeep.class);
  private static final int RENEWAL_CHECKS = 10;
  private static final Duration SWEEP = Duration.ofMillis(250);
  private static final Duration PREFETCH_CHECK = Duration.ofMillis(50);
  private static final Duration STREAM_CHECK = Duration.ofSeconds(10);

  /** A shorter wait for a task is not worth a channel. */
  private static final Duration LENDING_GRACE = Duration.ofMillis(200);

  private final Broker broker;
  private final SlotParts slot;
  private final Optional<StoreSource> stored;
  private final Consumers consumers;
  private final DeliveryRenewals renewals;
  private final RedeliveryThrottle throttle;
  private final SpareSlots spare;
  private final UnsettledDeliveries unsettled;
  private final Duration renewAfter;
  private final Clock clock;
  private final AdaptivePrefetch prefetching = new AdaptivePrefetch();
  private final ScheduledExecutorService thread = Threads.scheduler("warren-upkeep");

  Upkeep(WorkerContext context, SlotParts slot, ConsumeParts consume) {
    this.broker = context.broker();
    this.slot = slot;
    this.stored = consume.stored();
    this.consumers = consume.consumers();
    this.renewals = consume.renewals();
    this.throttle = new RedeliveryThrottle(broker, slot.slots());
    this.spare =
        new SpareSlots(slot.jobs().threads(), LENDING_GRACE, consumers::queues, consumers::resize);
    this.unsettled = consume.unsettled();
    this.renewAfter = context.properties().renewAfter();
    this.clock = context.clock();
    slot.runner().onRun(prefetching::ran);
  }

  /** As {@link SpareSlots#blocked}. */
  int blockedSlots() {
    return spare.blocked();
  }

  void start(List<CommandLog> logs, FailingJobs jobs) {
    if (broker.inProcess() == null) {
      repeat(STREAM_CHECK, () -> logs.forEach(CommandLog::redeclare));
      repeat(SWEEP, new ConnectionWatchdog(broker, jobs));
    }
    repeat(SWEEP, this::offerWaitingLong);
    stored.ifPresent(source -> repeat(SWEEP, source::giveBackOverdue));
    if (!broker.isStepped()) {
      repeat(PREFETCH_CHECK, this::adaptPrefetch);
    }
    repeat(renewAfter.dividedBy(RENEWAL_CHECKS), this::renewRunningLong);
  }

  private void repeat(Duration pause, Runnable action) {
    thread.scheduleWithFixedDelay(
        action, pause.toMillis(), pause.toMillis(), TimeUnit.MILLISECONDS);
  }

  /** Runs a command that waits for the broker, after the current action. */
  @Override
  public void execute(Runnable command) {
    thread.execute(command);
  }

  private void offerWaitingLong() {
    try {
      slot.slots().requeueHeldFor(renewAfter);
      slot.slots().requeuePassedOver();
      slot.slots().offerWaitingLong(this::mayHaveIdleWorker);
    } catch (RuntimeException e) {
      log.debug("failed to offer waiting tasks to other workers: {}", e.toString());
    }
  }

  /** Without another consumer, an offered task would only come back behind newer ones. */
  private boolean mayHaveIdleWorker(String source) {
    if (!broker.isEmpty(source)) {
      return false;
    }
    Integer own = consumers.consuming().get(source);
    QueueCounts counts = own == null ? null : broker.counts(source);
    return own == null || counts == null || counts.consumers() > own;
  }

  private void adaptPrefetch() {
    try {
      spare.update();
      Instant longAgo = clock.instant().minus(AdaptivePrefetch.LONG);
      if (slot.running().all().stream().anyMatch(running -> running.hasRunSince(longAgo))) {
        prefetching.isSlow();
      }
      prefetching.atLeast(slot.jobs().batches().wanted(consumers.slotCount().all()));
      Set<String> due = new HashSet<>(slot.jobs().batches().withDeferredCalls());
      due.addAll(throttle.update());
      consumers.adaptPrefetch(prefetching, due, slot.slots().idle());
    } catch (RuntimeException e) {
      log.error("failed to adapt the prefetch; it stays as it is", e);
    }
  }

  private void renewRunningLong() {
    try {
      renewals.renew(
          unsettled.unsettled().stream()
              .filter(Delivery.class::isInstance)
              .map(Delivery.class::cast)
              .toList());
    } catch (RuntimeException e) {
      log.error("failed to renew the deliveries of tasks that run for long", e);
    }
  }

  /** Interrupts the current action, and begins no other. */
  @Override
  public void close() {
    thread.shutdownNow();
  }
}
