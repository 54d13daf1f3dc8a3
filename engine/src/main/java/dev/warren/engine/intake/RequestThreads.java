package dev.warren.engine.intake;

import dev.warren.concurrent.Threads;
import dev.warren.engine.ProducerProperties;
import java.time.Duration;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Runs the requests that may take long, so that they delay neither steps nor each other much.
 * Thread-safe.
 */
public final class RequestThreads implements AutoCloseable {
  private static final int MOST_WAITING = 10_000;

  private final ThreadPoolExecutor threads;
  private final Answers answers;
  private final AtomicInteger open = new AtomicInteger();

  RequestThreads(ProducerProperties properties, Answers answers) {
    this.answers = answers;
    this.threads =
        Threads.pool("warren-request", properties.maxReads(), MOST_WAITING, Duration.ofSeconds(30));
  }

  /** Never blocks. */
  void run(Recipient from, Runnable request) {
    open.incrementAndGet();
    try {
      threads.execute(() -> {
        Threads.guarded("warren-request", request).run();
        open.decrementAndGet();
      });
    } catch (RejectedExecutionException e) {
      open.decrementAndGet();
      answers.fail(
          from,
          ClientRequests.UNAVAILABLE,
          "the engine has too many requests, or stops; try again later");
    }
  }

  /** Returns whether a request waits or runs. */
  public boolean isBusy() {
    return open.get() > 0;
  }

  @Override
  public void close() {
    threads.shutdown();
  }
}
