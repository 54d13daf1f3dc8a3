package dev.warren.engine.queue;

import dev.warren.WarrenException.BrokerUnavailableException;
import dev.warren.concurrent.SerialScheduler;
import dev.warren.engine.db.StoreUnavailableException;
import dev.warren.engine.worker.WorkerRegistry;
import dev.warren.time.Deadline;
import dev.warren.transport.KnownQueues;
import dev.warren.transport.Queues;
import java.time.Clock;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the {@link KnownQueues} in the database, and finds out which of them exist. So a queue
 * stays known over a restart, and while its workers are scaled to zero. One thread.
 */
public final class QueueDiscovery implements AutoCloseable {

  private static final Duration ROUND = Duration.ofSeconds(1);
  private static final Duration COMPARE_EVERY = Duration.ofSeconds(10);
  private static final Duration RENEW_EVERY = Duration.ofHours(1);

  /** A queue without a worker and without a task is forgotten after this time. */
  private static final Duration REMEMBERED = Duration.ofDays(35);

  private static final Logger log = LoggerFactory.getLogger(QueueDiscovery.class);

  private final Queues broker;
  private final KnownQueues known;
  private final QueueNames store;
  private final WorkerRegistry workers;
  private final Clock clock;
  private final SerialScheduler thread = new SerialScheduler("warren-queues");
  private Set<String> stored = Set.of(); // these four are the thread's
  private Set<String> asked = Set.of();
  private Deadline compare = Deadline.in(Duration.ZERO);
  private Deadline renew = Deadline.in(COMPARE_EVERY);

  QueueDiscovery(Queues broker, QueueNames store, WorkerRegistry workers, Clock clock) {
    this.broker = broker;
    this.known = broker.knownQueues();
    this.store = store;
    this.workers = workers;
    this.clock = clock;
  }

  /**
   * The first round is over when this returns, so that schedules and requests find their queues.
   */
  void start() {
    round();
    thread.every(ROUND, this::round);
  }

  private void round() {
    boolean isDue = compare.hasPassed();
    if (isDue) {
      compare = Deadline.in(COMPARE_EVERY);
    }
    try {
      exchange(isDue);
    } catch (StoreUnavailableException e) {
      compare = Deadline.in(ROUND);
      log.debug("Database unavailable; the known queues stay as they are", e);
    }
    Set<String> learned = Set.copyOf(known.learned());
    try {
      if (isDue || !learned.equals(asked)) {
        known.found(learned.stream().filter(broker::exists).toList());
        asked = learned;
      }
    } catch (BrokerUnavailableException e) {
      log.debug("Broker unavailable; the known queues stay as they are", e);
    }
  }

  private void exchange(boolean isDue) {
    Set<String> heard = new HashSet<>(known.learned());
    heard.removeAll(stored);
    if (renew.hasPassed()) {
      workers.live().forEach(worker -> heard.addAll(worker.event().queues().keySet()));
      heard.retainAll(known.learned());
    }
    if (!heard.isEmpty()) {
      store.heard(heard, clock.instant());
    }
    if (renew.hasPassed()) {
      store.forget(clock.instant().minus(REMEMBERED));
      renew = Deadline.in(RENEW_EVERY);
    }
    if (isDue || !heard.isEmpty()) {
      Set<String> before = stored;
      stored = Set.copyOf(store.all());
      known.learned().removeIf(queue -> before.contains(queue) && !stored.contains(queue));
      stored.forEach(known::learn);
    }
  }

  @Override
  public void close() {
    thread.close();
  }
}
