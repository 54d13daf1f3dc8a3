package dev.warren.producer.outbox;

import dev.warren.producer.FailPoint;
import dev.warren.producer.store.Claim.Lease;
import dev.warren.producer.store.OutboxStore;
import dev.warren.rabbit.connection.Threads;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records in the store that the broker has tasks, or that they are due again later; many at a time,
 * after a short delay. No caller waits for that. Until a mark is written, the lease keeps other
 * producers away. If this process dies before, the task is published again, which at-least-once
 * delivery allows.
 *
 * <p>While the database is unavailable, {@value #MOST} marks are kept. Further ones are dropped,
 * which also means a second publish.
 */
public final class PublishedMarker implements AutoCloseable {

  private static final int MOST = 200_000;
  private static final int MOST_AT_ONCE = 1000;

  /** A short task has replied by then, so that its mark changes no row. */
  private static final Duration GATHER = Duration.ofMillis(100);

  private static final Duration PAUSE = Duration.ofSeconds(1);
  private static final int IDLE_MILLIS = 200;
  private static final Duration CLOSE_LIMIT = Duration.ofSeconds(5);
  private static final Logger log = LoggerFactory.getLogger(PublishedMarker.class);

  private record Mark(Lease lease, boolean sent, Instant until) {}

  private final OutboxStore store;
  private final Clock clock;
  private final LinkedBlockingQueue<Mark> waiting = new LinkedBlockingQueue<>(MOST);
  private final Thread thread;
  private volatile boolean closed;

  public PublishedMarker(OutboxStore store, Clock clock) {
    this.store = store;
    this.clock = clock;
    this.thread = Threads.named("warren-marks").newThread(this::run);
    thread.start();
  }

  /** The broker has the task. */
  public void sent(Lease lease) {
    offer(new Mark(lease, true, Instant.EPOCH));
  }

  /** The task is due again at a later time. */
  void postponed(Lease lease, Instant until) {
    offer(new Mark(lease, false, until));
  }

  private void offer(Mark mark) {
    if (!waiting.offer(mark)) {
      log.debug(
          "Too many marks wait for the database; task {} may be published twice", mark.lease.id());
    }
  }

  private void run() {
    List<Mark> batch = new ArrayList<>();
    while (!closed || !waiting.isEmpty() || !batch.isEmpty()) {
      try {
        Mark first =
            batch.isEmpty() ? waiting.poll(closed ? 0 : IDLE_MILLIS, TimeUnit.MILLISECONDS) : null;
        if (first != null) {
          batch.add(first);
          if (!closed && waiting.size() < MOST_AT_ONCE) { // a backlog must not outlast its leases
            TimeUnit.NANOSECONDS.sleep(GATHER.toNanos());
          }
          waiting.drainTo(batch, MOST_AT_ONCE - 1);
        }
        if (!batch.isEmpty()) {
          write(batch);
          batch.clear();
        }
      } catch (InterruptedException e) {
        closed = true;
      } catch (Throwable e) {
        if (closed) {
          return; // the leases end, and other producers take over
        }
        log.debug("Failed to record published tasks; retrying", e);
        pause();
      }
    }
  }

  private void write(Collection<Mark> batch) {
    List<Lease> sent = batch.stream().filter(Mark::sent).map(Mark::lease).toList();
    if (!sent.isEmpty()) {
      store.sent(sent, clock.instant());
      FailPoint.S4_MARKED.hit();
    }
    List<Mark> postponed = batch.stream().filter(mark -> !mark.sent).toList();
    if (!postponed.isEmpty()) {
      Instant until = postponed.get(postponed.size() - 1).until;
      store.postpone(postponed.stream().map(Mark::lease).toList(), until);
    }
  }

  private void pause() {
    try {
      TimeUnit.NANOSECONDS.sleep(PAUSE.toNanos());
    } catch (InterruptedException e) {
      closed = true;
    }
  }

  /** Writes the waiting marks and stops. Waits for that for a few seconds. */
  @Override
  public void close() {
    closed = true; // no interrupt: in the middle of a write it would close H2's file
    Threads.join(thread, CLOSE_LIMIT);
  }
}
