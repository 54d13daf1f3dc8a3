package dev.warren.engine.history;

import dev.warren.concurrent.BackgroundLoop;
import dev.warren.engine.db.StoreUnavailableException;
import dev.warren.logging.OncePerMinute;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes the audit to the database within a second, on one thread, so that no caller waits for it.
 * What arrives during a write forms the next batch. While the database is unavailable, {@value
 * #MOST_WAITING} entries wait; more are counted and logged. Thread-safe.
 */
public final class AuditWriter implements AutoCloseable {

  static final int MOST_WAITING = 10_000;

  private static final int BATCH = 1000;
  private static final Duration PAUSE = Duration.ofSeconds(1);
  private static final Duration CLOSE_LIMIT = Duration.ofSeconds(5);
  private static final Logger log = LoggerFactory.getLogger(AuditWriter.class);

  private final Consumer<List<AuditEntry>> store;
  private final LinkedBlockingQueue<AuditEntry> waiting = new LinkedBlockingQueue<>(MOST_WAITING);
  private final AtomicLong missing = new AtomicLong();
  private final OncePerMinute logLimit = new OncePerMinute();
  private final List<AuditEntry> batch = new ArrayList<>(); // the thread's
  private final BackgroundLoop loop =
      new BackgroundLoop("warren-audit", this::round, this::writeRest);

  /**
   * @param store writes a batch, or throws {@link StoreUnavailableException}
   */
  AuditWriter(Consumer<List<AuditEntry>> store) {
    this.store = store;
  }

  void start() {
    loop.start();
  }

  /** Logs a change, and adds its entry. Does not block. */
  public void record(AuditEntry entry) {
    log.info(
        "{}{} by {}{}",
        entry.action(),
        entry.subject().isEmpty() ? "" : " " + entry.subject(),
        entry.caller().isEmpty() ? "a caller without a name" : entry.caller(),
        entry.parameters().isEmpty() ? "" : ": " + entry.parameters());
    add(entry);
  }

  /** Adds an entry, and does not block. */
  void add(AuditEntry entry) {
    if (!waiting.offer(entry)) {
      missing.incrementAndGet();
    }
    loop.wake();
  }

  /** How many entries found no room since the last report. */
  long missing() {
    return missing.get();
  }

  private void round() throws InterruptedException {
    if (batch.isEmpty()) {
      AuditEntry first = loop.poll(waiting);
      if (first == null) {
        return;
      }
      batch.add(first);
      waiting.drainTo(batch, BATCH - 1);
    }
    if (!write() && !loop.isStopping()) {
      LockSupport.parkNanos(this, PAUSE.toNanos());
    }
  }

  /** Returns false if the batch must wait for the database. */
  private boolean write() {
    try {
      store.accept(batch);
    } catch (StoreUnavailableException e) {
      if (logLimit.tryAcquire("database")) {
        log.warn("The audit waits for the database: {}", e.getMessage());
      }
      return false;
    } catch (RuntimeException e) { // the database will never accept these
      log.error("Failed to write {} changes to the audit; the log has them", batch.size(), e);
    }
    batch.clear();
    long lost = missing.getAndSet(0);
    if (lost > 0) {
      log.error("{} changes are missing in the audit; the log has them", lost);
    }
    return true;
  }

  private void writeRest() {
    boolean isUp = batch.isEmpty() || write();
    while (isUp && waiting.drainTo(batch, BATCH) > 0) {
      isUp = write();
    }
  }

  /** Writes the waiting entries and stops. Waits for that for a few seconds. */
  @Override
  public void close() {
    loop.finish(CLOSE_LIMIT);
  }
}
