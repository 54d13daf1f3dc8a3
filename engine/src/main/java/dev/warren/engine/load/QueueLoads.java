package dev.warren.engine.load;

import dev.warren.QueueStatus;
import dev.warren.WarrenException;
import dev.warren.WarrenException.BrokerUnavailableException;
import dev.warren.control.RemoteControl;
import dev.warren.engine.load.QueueLoad.Reading;
import dev.warren.engine.queue.PausedQueues;
import dev.warren.engine.worker.CeleryWorkers;
import dev.warren.engine.worker.KnownWorker;
import dev.warren.engine.worker.QueueShare;
import dev.warren.engine.worker.Throughput;
import dev.warren.engine.worker.WorkerRegistry;
import dev.warren.transport.QueueCounts;
import dev.warren.transport.Queues;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BinaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Computes the load of the configured queues, from the broker, the database and the workers'
 * heartbeats. Thread-safe.
 */
public final class QueueLoads implements AutoCloseable {

  private static final Logger log = LoggerFactory.getLogger(QueueLoads.class);
  private static final double MILLIS = 1_000;

  private final Queues broker;
  private final Backlogs backlogs;
  private final StoredBacklog rows;
  private final WorkerRegistry workers;
  private final CeleryWorkers celery;
  private final RemoteControl commands;
  private final Throughput throughput;
  private final PausedQueues paused;
  private final Clock clock;
  private final RefreshedValue<Map<String, QueueStatus>> queues;
  private final RefreshedValue<Stored> stored;
  private volatile @Nullable QueueCounts intake; // written by the reader of queues
  private final Map<String, Growth> growth = new ConcurrentHashMap<>();

  /** What the database knows: the outbox by queue, and the oldest published task of each queue. */
  private record Stored(Map<String, Backlog> outbox, Map<String, Instant> oldest) {}

  /** What counts in the database: with a broker, and where instances claim. */
  record Counters(Backlogs backlogs, StoredBacklog rows) {}

  QueueLoads(
      Queues broker,
      Counters counters,
      WorkerRegistry workers,
      CeleryWorkers celery,
      RemoteControl commands,
      Throughput throughput,
      PausedQueues paused,
      Clock clock) {
    this.broker = broker;
    this.backlogs = counters.backlogs;
    this.rows = counters.rows;
    this.workers = workers;
    this.celery = celery;
    this.commands = commands;
    this.throughput = throughput;
    this.paused = paused;
    this.clock = clock;
    this.queues =
        new RefreshedValue<>(
            this::readQueues,
            late -> new BrokerUnavailableException("the broker did not answer in time", late));
    this.stored = RefreshedValue.ofStore(this::readStored);
  }

  /**
   * The load of a queue, at most 2 s old. Blocks for up to 4 s, and for 2 s if the broker does not
   * answer.
   *
   * @param target how soon the backlog should have begun
   * @param max the largest number of wanted slots
   * @throws BrokerUnavailableException if the broker does not answer
   */
  public QueueLoad of(String queue, Duration target, int max) {
    broker.requireConnected();
    stored.refresh();
    QueueStatus status = queues.get().get(queue);
    return QueueLoad.of(
        reading(status == null ? broker.queueStatus(queue) : status, stored.get()), target, max);
  }

  /** The last known load of a queue; null if it is unknown. Never blocks. */
  public @Nullable QueueLoad latest(String queue, Duration target, int max) {
    QueueStatus status = status(queue);
    Stored database = stored.latest();
    return status == null || database == null
        ? null
        : QueueLoad.of(reading(status, database), target, max);
  }

  /** The last known status of a queue; null if it is unknown. Never blocks. */
  public @Nullable QueueStatus status(String queue) {
    Map<String, QueueStatus> all = queues.latest();
    return all == null ? null : all.get(queue);
  }

  /** The last known counts of the intake; null if they are unknown. Never blocks. */
  public @Nullable QueueCounts intake() {
    return queues.latest() == null ? null : intake;
  }

  /** The last known outbox of a queue; null if it is unknown. Never blocks. */
  @Nullable Backlog outbox(String queue) {
    Stored database = stored.latest();
    return database == null ? null : database.outbox().getOrDefault(queue, Backlog.NONE);
  }

  /** The last known outbox of all queues that are not paused, as {@link #outbox(String)}. */
  public @Nullable Backlog outbox() {
    Stored database = stored.latest();
    return database == null
        ? null
        : database.outbox().entrySet().stream()
            .filter(entry -> !paused.isPaused(entry.getKey()))
            .map(Map.Entry::getValue)
            .reduce(Backlog.NONE, Backlog::plus);
  }

  /** Whether a queue is paused. Never blocks. */
  boolean isPaused(String queue) {
    return paused.isPaused(queue);
  }

  /** Messages that workers have not acknowledged. */
  long held(String queue) {
    return shares(queue).stream().mapToLong(QueueShare::held).sum();
  }

  /** Reads everything in the background. Call it every few seconds. */
  void refresh() {
    learnQueuesOfOthers();
    queues.refresh();
    stored.refresh();
    celery.refresh(workers.live(), commands);
    for (String queue : broker.knownQueues().names()) {
      QueueLoad load = latest(queue, Duration.ofMinutes(1), 1);
      if (load != null) {
        Waiting now = load.waiting();
        growth
            .computeIfAbsent(queue, name -> new Growth(System::nanoTime))
            .add(now.waiting() + now.due() + now.outbox());
      }
    }
  }

  /** The heartbeats of other instances come through the store, so no listener has seen them. */
  private void learnQueuesOfOthers() {
    workers.live().stream()
        .filter(one -> !commands.reaches(one.name()))
        .flatMap(one -> one.event().queues().keySet().stream())
        .filter(queue -> !broker.knownQueues().accepts(queue))
        .forEach(queue -> {
          broker.declare(queue);
          broker.knownQueues().learn(queue);
        });
  }

  // --- readings ----------------------------------------------------------------------------------

  private Map<String, QueueStatus> readQueues() {
    Map<String, QueueStatus> all = new HashMap<>();
    for (String queue : broker.knownQueues().names()) {
      try {
        all.put(queue, broker.queueStatus(queue));
      } catch (BrokerUnavailableException e) {
        throw e;
      } catch (WarrenException e) {
        log.debug("Failed to measure queue {}", queue, e);
      }
    }
    intake = readIntake();
    return all;
  }

  private @Nullable QueueCounts readIntake() {
    try {
      return broker.intakeCount();
    } catch (WarrenException e) {
      log.debug("Failed to measure the intake", e);
      return null;
    }
  }

  private Stored readStored() {
    Map<String, Instant> oldest = new HashMap<>();
    for (String queue : broker.knownQueues().names()) {
      backlogs.oldestPublished(queue).ifPresent(due -> oldest.put(queue, due));
    }
    BinaryOperator<Instant> earlier = BinaryOperator.minBy(Comparator.naturalOrder());
    return new Stored(
        rows.outside(clock.instant(), (queue, since) -> oldest.merge(queue, since, earlier)),
        oldest);
  }

  private Reading reading(QueueStatus status, Stored database) {
    String queue = status.name();
    Backlog outbox = database.outbox().getOrDefault(queue, Backlog.NONE);
    boolean isVague =
        workers.live().stream().anyMatch(one -> one.event().isVague() && one.consumes(queue));
    long unadmitted = rows.inQueue(outbox);
    return new Reading(
        queue,
        new Waiting(
            status.size() + unadmitted,
            status.due(),
            Math.min(Waiting.MOST_COUNTED, outbox.due() - unadmitted),
            Math.min(Waiting.MOST_COUNTED, outbox.soon()),
            age(outbox.oldest(), database.oldest().get(queue))),
        prefetched(queue),
        work(queue),
        paused.isPaused(queue),
        isVague);
  }

  private @Nullable Double age(@Nullable Instant one, @Nullable Instant other) {
    Instant oldest = one == null || other != null && other.isBefore(one) ? other : one;
    return oldest == null
        ? null
        : Math.max(0, Duration.between(oldest, clock.instant()).toMillis() / MILLIS);
  }

  /** Leaves out silent workers, whose tasks the broker may have requeued. */
  private long prefetched(String queue) {
    return workers.online().stream()
        .flatMap(one -> Optional.ofNullable(one.event().queues().get(queue)).stream())
        .mapToLong(share -> Math.max(0, share.held() - share.running()))
        .sum();
  }

  private Work work(String queue) {
    List<KnownWorker> consuming =
        workers.live().stream()
            .filter(one -> !one.isPresumedLost() && one.consumes(queue))
            .toList();
    List<QueueShare> shares = shares(queue);
    double out = throughput.perSecond(queue);
    double grows = Optional.ofNullable(growth.get(queue)).map(Growth::perSecond).orElse(0.0);
    return new Work(
        shares.stream().mapToInt(QueueShare::running).sum(),
        shares.stream().mapToInt(QueueShare::renewed).sum(),
        Work.Slots.of(consuming),
        new Work.Rate(Math.max(0, out + grows), out),
        meanSeconds(queue, shares));
  }

  /** If no attempt has ended lately, the mean since the workers' start is the best estimate. */
  private @Nullable Double meanSeconds(String queue, List<QueueShare> shares) {
    Double latest = throughput.meanSeconds(queue);
    long finished = shares.stream().mapToLong(QueueShare::finished).sum();
    return latest != null || finished == 0
        ? latest
        : Double.valueOf(shares.stream().mapToDouble(QueueShare::seconds).sum() / finished);
  }

  private List<QueueShare> shares(String queue) {
    return workers.live().stream()
        .filter(one -> !one.isPresumedLost())
        .flatMap(one -> Optional.ofNullable(one.event().queues().get(queue)).stream())
        .toList();
  }

  @Override
  public void close() {
    queues.close();
    stored.close();
  }
}
