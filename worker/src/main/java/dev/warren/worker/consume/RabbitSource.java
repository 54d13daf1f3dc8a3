package dev.warren.worker.consume;

import dev.warren.client.stored.StepClient;
import dev.warren.concurrent.SerialScheduler;
import dev.warren.concurrent.Threads;
import dev.warren.rabbit.Broker;
import dev.warren.rabbit.delay.DelayMover;
import dev.warren.rabbit.publish.DelayQueues;
import dev.warren.transport.QueueCounts;
import dev.warren.wire.WireFormat;
import dev.warren.worker.ConsumedQueue;
import dev.warren.worker.WorkerProperties;
import dev.warren.worker.delivery.ClaimWatch;
import dev.warren.worker.delivery.LostAttempts;
import dev.warren.worker.delivery.TaskClaims;
import dev.warren.worker.delivery.WaitingDeliveries;
import dev.warren.worker.job.HeldTask;
import dev.warren.worker.job.JobLifecycle;
import dev.warren.worker.job.Source;
import dev.warren.worker.job.WorkerQueues;
import dev.warren.worker.settle.Chords;
import dev.warren.worker.settle.Continuations;
import dev.warren.worker.settle.Delivery;
import dev.warren.worker.settle.PauseDetector;
import dev.warren.worker.settle.Replies;
import dev.warren.worker.settle.Republisher;
import dev.warren.worker.settle.Settlement;
import dev.warren.worker.settle.SharedQueues;
import dev.warren.worker.slot.Batches;
import dev.warren.worker.slot.Slots;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The jobs that RabbitMQ delivers: assembles the consumers and the settlement, and keeps them up.
 */
public final class RabbitSource implements Source {

  private static final Logger log = LoggerFactory.getLogger(RabbitSource.class);
  private static final int RENEWAL_CHECKS = 10;
  private static final Duration SWEEP = Duration.ofMillis(250);
  private static final Duration PREFETCH_CHECK = Duration.ofMillis(50);

  private final Broker broker;
  private final JobLifecycle lifecycle;
  private final WorkerQueues queues;
  private final SerialScheduler upkeep;
  private final Replies replies;
  private final SharedQueues shared;
  private final DeliveryRenewals renewals;
  private final TaskClaims claims;
  private final WaitingDeliveries waiting;
  private final RedeliveryThrottle throttle;
  private final Consumers consumers;
  private final DelayMover mover;
  private final Optional<CeleryDelays> celeryDelays;
  private final SerialScheduler renewing = new SerialScheduler("warren-renewals");
  private final AdaptivePrefetch prefetching = new AdaptivePrefetch();

  /**
   * @param upkeep runs repeated actions that wait for the broker
   */
  public RabbitSource(
      Broker broker,
      WireFormat wire,
      JobLifecycle lifecycle,
      WorkerQueues queues,
      SerialScheduler upkeep) {
    this.broker = broker;
    this.lifecycle = lifecycle;
    this.queues = queues;
    this.upkeep = upkeep;
    WorkerProperties properties = lifecycle.properties();
    Slots slots = lifecycle.slots();
    ScheduledExecutorService timer = slots.timer();
    List<String> names = queues.served();
    this.replies = new Replies(broker, wire, names, properties.name(), timer);
    this.shared = new SharedQueues(broker, properties.celery().sharedQueues());
    this.renewals = new DeliveryRenewals(broker, properties.renewAfter());
    Republisher republisher = new Republisher(broker, timer, shared);
    Continuations continuations =
        new Continuations(
            broker,
            wire,
            replies,
            Set.copyOf(names),
            shared,
            lifecycle.storeRuns().spans(),
            timer,
            properties.celery().inheritPriority());
    Settlement settlement =
        new Settlement(broker, wire, republisher, replies, continuations, lifecycle);
    LostAttempts losses =
        new LostAttempts(lifecycle.suspects(), republisher, broker, renewals::recordStart);
    losses.exempt(slots.registry()::isDurable);
    this.claims =
        new TaskClaims(lifecycle.storeRuns(), new StepClient(broker, wire, timer), broker.clock());
    Chords chords = new Chords(broker, wire, settlement, republisher, replies);
    this.waiting =
        new WaitingDeliveries(
            new WaitingDeliveries.Parts(
                lifecycle, settlement, republisher, losses, claims, chords, prefetching::ran),
            queues.all(),
            wire);
    this.throttle = new RedeliveryThrottle(broker, waiting);
    PauseDetector pauses = new PauseDetector(System::nanoTime);
    repeat(timer, PauseDetector.PERIOD, pauses::tick);
    repeat(timer, Duration.ofSeconds(1), new ClaimWatch(lifecycle.running(), pauses)::tick);
    this.consumers =
        new Consumers(
            broker,
            waiting,
            lifecycle.unsettled(),
            queues,
            shared::isShared,
            pauses,
            properties.concurrency());
    this.mover =
        new DelayMover(
            broker,
            broker.clock(),
            properties.renewAfter(),
            slots.revocations()::isRevoked,
            lifecycle.unsettled()::released);
    slots.revocations().onRevoked(mover::revoked);
    this.celeryDelays =
        Optional.ofNullable(properties.celery().delayedDelivery())
            .map(type -> new CeleryDelays(broker, names, type));
  }

  private static void repeat(ScheduledExecutorService thread, Duration pause, Runnable action) {
    var _ =
        thread.scheduleWithFixedDelay(
            action, pause.toMillis(), pause.toMillis(), TimeUnit.MILLISECONDS);
  }

  @Override
  public void declare() {
    queues.served().forEach(broker::declare);
    shared.inspect(queues.served());
    celeryDelays.ifPresent(CeleryDelays::start);
  }

  @Override
  public void start() {
    repeat(upkeep, SWEEP, new ConnectionWatchdog(broker, lifecycle.signs().jobs()));
    repeat(upkeep, SWEEP, this::offerWaitingLong);
    repeat(upkeep, PREFETCH_CHECK, this::adaptPrefetch);
    repeat(
        renewing,
        lifecycle.properties().renewAfter().dividedBy(RENEWAL_CHECKS),
        this::renewRunningLong);
    mover.start();
    if (broker.ownEngine().holdsWorker()) {
      broker.ownEngine().workerMayStart().thenRun(consumers::start);
    } else {
      consumers.start();
    }
    replies.start();
  }

  private void offerWaitingLong() {
    try {
      waiting.requeueHeldFor(lifecycle.properties().renewAfter());
      waiting.requeuePassedOver();
      waiting.offerWaitingLong(this::mayHaveIdleWorker);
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
      Instant longAgo = broker.clock().instant().minus(AdaptivePrefetch.LONG);
      if (lifecycle.running().all().anyMatch(run -> run.startedAt().isBefore(longAgo))) {
        prefetching.isSlow();
      }
      Batches batches = lifecycle.slots().batches();
      prefetching.atLeast(batches.wanted(lifecycle.slots().threads().count()));
      Set<String> due = new HashSet<>(batches.withDeferredCalls());
      due.addAll(throttle.update());
      consumers.adaptPrefetch(prefetching, due, waiting.idle());
    } catch (RuntimeException e) {
      log.error("failed to adapt the prefetch; it stays as it is", e);
    }
  }

  private void renewRunningLong() {
    try {
      renewals.renew(
          lifecycle.unsettled().unsettled().stream()
              .filter(Delivery.class::isInstance)
              .map(Delivery.class::cast)
              .toList());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt(); // the worker stops
    } catch (RuntimeException e) {
      log.error("failed to renew the deliveries of tasks that run for long", e);
    }
  }

  @Override
  public void stop() {
    Threads.bounded("warren-cancel", Duration.ofSeconds(5), consumers::stop, mover::close);
  }

  @Override
  public int giveBackWaiting() {
    return waiting.requeueWaiting();
  }

  @Override
  public void close() {
    renewing.shutdownNow();
    mover.close();
    celeryDelays.ifPresent(CeleryDelays::stop);
    replies.stop();
    claims.close();
    consumers.close();
  }

  @Override
  public boolean add(ConsumedQueue queue) {
    replies.forbid(queue.name());
    return consumers.add(queue);
  }

  @Override
  public boolean cancel(String queue) {
    return consumers.cancel(queue);
  }

  @Override
  public void pause(String queue) {
    consumers.pause(queue);
  }

  @Override
  public void resume(String queue) {
    consumers.resume(queue);
  }

  @Override
  public synchronized int resize(int more) {
    int count = lifecycle.slots().resize(more);
    consumers.resize(count);
    return count;
  }

  @Override
  public Map<String, Integer> consuming() {
    return consumers.consuming();
  }

  /** A worker that waits for the engines of another release is ready, or no rollout would end. */
  @Override
  public @Nullable String reasonNotReady() {
    return consumers.isConsuming() || broker.ownEngine().holdsWorker()
        ? null
        : "a slot does not listen on its queues yet";
  }

  @Override
  public void noteVersion(String queue, long version) {
    claims.noteVersion(queue, version);
  }

  @Override
  public boolean mayReplyTo(String queue) {
    return replies.isAllowed(queue);
  }

  @Override
  public Set<String> heldOf(Set<String> ids) {
    Set<String> held = mover.heldOf(ids); // first: tasks that move on meanwhile are found below
    held.addAll(lifecycle.unsettled().heldOf(ids));
    held.addAll(replies.deferredOf(ids)); // their replies wait for an unavailable queue
    held.addAll(shared.heldOf(ids));
    return held;
  }

  @Override
  public List<Delayed> delayed(int max) {
    return Stream.concat(
            mover.waiting(max).stream()
                .map(message -> new Delayed(message, DelayQueues.queue(message))),
            shared.waiting().stream()
                .limit(max)
                .map(one -> new Delayed(one.message(), one.queue())))
        .toList();
  }

  @Override
  public boolean movesDelays() {
    return mover.isMoving();
  }

  @Override
  public @Nullable Duration delaysExpireAfter() {
    return mover.expiresAfter();
  }

  @Override
  public Collection<? extends HeldTask> renewed() {
    return renewals.renewed();
  }

  @Override
  public Map<String, String> connection() {
    return broker.connectionProperties();
  }
}
