package dev.warren.engine.flow;

import dev.warren.concurrent.BackgroundLoop;
import dev.warren.engine.FailPoint;
import dev.warren.engine.ObserveProperties;
import dev.warren.engine.ObserveProperties.Observe;
import dev.warren.engine.db.StoreUnavailableException;
import dev.warren.engine.dispatch.OutboxRelay;
import dev.warren.engine.dispatch.StoreKeeps;
import dev.warren.engine.task.AfterCommit;
import dev.warren.engine.worker.KnownWorker;
import dev.warren.engine.worker.WorkerRegistry;
import dev.warren.time.Deadline;
import jakarta.annotation.PostConstruct;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs rounds of the admission, and publishes what they admit. One thread in each engine.
 *
 * <p>The transaction that submits or ends a task wakes this thread. It also looks twice a second,
 * for new workers and for what another engine has left.
 *
 * <p>The broker's queue knows no fairness. So only about twice as many admitted tasks wait there as
 * the queue has slots, and as many more as have finished in the last 100 ms.
 */
public final class Admission implements AutoCloseable {

  private static final Duration LOOK_EVERY = Duration.ofMillis(500);
  private static final Duration CLOSE_LIMIT = Duration.ofSeconds(2);
  private static final double RECENT_NANOS = 100e6;
  private static final int FEWEST_SLOTS = 2;

  private static final Logger log = LoggerFactory.getLogger(Admission.class);

  private final AdmissionRound rounds;
  private final Limits limits;
  private final OutboxRelay relay;
  private final StoreKeeps keeps;
  private final WorkerRegistry workers;
  private final StoppedQueues stopped;
  private final Clock clock;
  private final Semaphore wake = new Semaphore(0);
  private final BackgroundLoop loop = new BackgroundLoop("warren-admission", this::round);

  private volatile boolean awaitsStarts = true; // written by the thread

  // The thread's.
  private final Map<String, Double> recent = new HashMap<>();
  private final Map<String, Integer> slots = new HashMap<>();
  private long recentAt = System.nanoTime();
  private Deadline slotsKnown = Deadline.in(Duration.ZERO);
  private Instant next = Instant.EPOCH;

  Admission(
      AdmissionRound rounds,
      Limits limits,
      OutboxRelay relay,
      StoreKeeps keeps,
      WorkerRegistry workers,
      ObserveProperties observe,
      AfterCommit after,
      Clock clock) {
    this.rounds = rounds;
    this.limits = limits;
    this.relay = relay;
    this.keeps = keeps;
    this.workers = workers;
    this.stopped = new StoppedQueues(keeps, observe.observe() != Observe.OFF);
    this.clock = clock;
    after.onTurns(this::wake);
  }

  @PostConstruct
  void start() {
    loop.start();
  }

  /** Never blocks. */
  public void wake(boolean onlyStarts) {
    if (!onlyStarts || awaitsStarts) {
      wake.release();
    }
  }

  private void round() throws InterruptedException {
    Duration wait = Duration.between(clock.instant(), next);
    boolean isDue = wait.compareTo(LOOK_EVERY) <= 0;
    boolean isWoken =
        wake.tryAcquire(
            wait.isNegative() ? 0 : (isDue ? wait : LOOK_EVERY).toNanos(), TimeUnit.NANOSECONDS);
    wake.drainPermits();
    try {
      limits.declare();
      if (!isWoken && !isDue) {
        next = rounds.next(clock.instant());
      }
      if (!loop.isStopping() && (isWoken || !next.isAfter(clock.instant()))) {
        lookAtWorkers();
        admit(
            new AdmissionRound.Queues(
                this::window,
                relay::leaseFor,
                stopped::contains,
                stopped::canRecall,
                WorkerLiveness.of(workers)));
      }
    } catch (StoreUnavailableException e) {
      log.debug("Database unavailable; tasks wait for their turns", e);
      next = clock.instant().plus(LOOK_EVERY);
    }
  }

  /**
   * Runs a round on this thread if one is due, and returns whether it was. Call it only after
   * {@link #close}.
   *
   * @param window how many admitted tasks may wait in each queue
   */
  public boolean step(int window) throws InterruptedException {
    if (wake.drainPermits() == 0 && next.isAfter(clock.instant())) {
      return false;
    }
    admit(
        new AdmissionRound.Queues(
            queue -> keeps.isOpen(queue) ? window : 0,
            relay::leaseFor,
            keeps.paused()::isPaused,
            _ -> false,
            WorkerLiveness.ASSUMED));
    return true;
  }

  /** When another {@link #step} has work, unless tasks change before; at most a day ahead. */
  public Instant next() {
    return next;
  }

  private void admit(AdmissionRound.Queues queues) throws InterruptedException {
    AdmissionRound.Admitted admitted = rounds.run(clock, queues);
    if (!admitted.claims().isEmpty()) {
      FailPoint.ADMISSION_COMMITTED.hit();
    }
    next = admitted.next();
    awaitsStarts = admitted.awaitsStarts();
    relay.publishNew(admitted.claims());

    long now = System.nanoTime();
    double left = Math.exp((recentAt - now) / RECENT_NANOS);
    recentAt = now;
    recent.replaceAll((queue, tasks) -> tasks * left);
    recent.values().removeIf(tasks -> tasks < 0.1);
    admitted.freed().forEach((queue, tasks) -> recent.merge(queue, (double) tasks, Double::sum));
  }

  private void lookAtWorkers() {
    if (slotsKnown.hasPassed()) {
      List<KnownWorker> live = workers.live();
      stopped.refresh(live);
      slots.clear();
      for (KnownWorker worker : live) {
        int its = Objects.requireNonNullElse(worker.event().slots(), FEWEST_SLOTS);
        worker.event().queues().keySet().forEach(name -> slots.merge(name, its, Integer::sum));
      }
      slotsKnown = Deadline.in(LOOK_EVERY);
    }
  }

  private int window(String queue) {
    return keeps.isOpen(queue)
        ? 2 * Math.max(FEWEST_SLOTS, slots.getOrDefault(queue, 0))
            + recent.getOrDefault(queue, 0.0).intValue()
        : 0;
  }

  @Override
  public void close() {
    loop.stop();
    wake(false);
    loop.join(CLOSE_LIMIT);
  }
}
