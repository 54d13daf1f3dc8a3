package dev.warren.engine.dispatch;

import dev.warren.concurrent.BackgroundLoop;
import dev.warren.engine.FailPoint;
import dev.warren.engine.db.DatabaseTime;
import dev.warren.engine.db.StoreUnavailableException;
import dev.warren.engine.task.Claim.Lease;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.LinkedBlockingQueue;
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
  private static final Duration CLOSE_LIMIT = Duration.ofSeconds(5);
  private static final Logger log = LoggerFactory.getLogger(PublishedMarker.class);

  private record Mark(Lease lease, boolean sent, Instant until) {}

  private final OutboxClaims store;
  private final Clock clock;
  private final LinkedBlockingQueue<Mark> waiting = new LinkedBlockingQueue<>(MOST);
  private final List<Mark> batch = new ArrayList<>(); // the loop's; kept until it is written
  private final BackgroundLoop loop =
      new BackgroundLoop("warren-marks", this::writeNext, this::flush);

  public PublishedMarker(OutboxClaims store, Clock clock) {

    this.store = store;
    this.clock = clock;
    loop.start();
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
      store.release(mark.lease);
      log.debug(
          "Too many marks wait for the database; task {} may be published twice", mark.lease.id());
    }
    loop.wake();
  }

  private void writeNext() throws InterruptedException {
    if (batch.isEmpty()) {
      Mark first = loop.poll(waiting);
      if (first == null) {
        return;
      }
      batch.add(first);
      waiting.drainTo(batch, MOST_AT_ONCE - 1);
      if (waiting.isEmpty()) { // a backlog must not outlast its leases
        Thread.sleep(GATHER.toMillis());
      }
    }
    if (!writeBatch() && !loop.isStopping()) {
      Thread.sleep(PAUSE.toMillis());
    }
  }

  /** Writes the waiting marks on this thread. Call it only after {@link #close}. */
  public void flush() {
    while (!batch.isEmpty() || waiting.drainTo(batch, MOST_AT_ONCE) > 0) {
      if (!writeBatch()) {
        return; // the leases end, and other producers take over
      }
    }
  }

  /** Returns false if the database is unavailable. */
  private boolean writeBatch() {
    try {
      write();
      batch.clear();

      return true;
    } catch (StoreUnavailableException e) {
      log.debug("Failed to record published tasks", e);
      return false;
    }
  }

  private void write() {
    List<Lease> sent = batch.stream().filter(Mark::sent).map(Mark::lease).toList();
    if (!sent.isEmpty()) {
      store.sent(sent, DatabaseTime.micros(clock.instant()));
      FailPoint.S4_MARKED.hit();
    }
    List<Mark> postponed = batch.stream().filter(mark -> !mark.sent).toList();
    if (!postponed.isEmpty()) {
      Instant until = postponed.get(postponed.size() - 1).until;
      store.postpone(postponed.stream().map(Mark::lease).toList(), until);
    }
  }

  /** Writes the waiting marks and stops. Waits for that for a few seconds. */
  @Override
  public void close() {
    loop.finish(CLOSE_LIMIT);
  }
}
