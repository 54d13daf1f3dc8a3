package dev.warren.producer.web;

import dev.warren.engine.ProducerProperties;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.springframework.stereotype.Component;

/**
 * Limits the calls that read from the database or cancel at the same time. So connections remain
 * for accepting tasks and recording results. Thread-safe.
 */
@Component
public final class ReadLimiter {

  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  private final Semaphore turns;

  ReadLimiter(ProducerProperties properties) {
    this.turns = new Semaphore(properties.maxReads(), true);
  }

  /**
   * Runs a query as soon as its turn comes. Blocks for that, and for the query.
   *
   * @throws ProblemException {@code overloaded} if its turn does not come within 2 s
   */
  public <T> T call(Supplier<T> read) {
    if (!turn()) {
      throw new ProblemException(
          Problem.OVERLOADED,
          "too many calls already use the database (warren.producer.max-reads)");
    }
    try {
      return read.get();
    } finally {
      turns.release();
    }
  }

  private boolean turn() {
    try {
      return turns.tryAcquire(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }
}
