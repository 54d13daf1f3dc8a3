package dev.warren.engine.intake;

import dev.warren.engine.ProducerProperties;
import dev.warren.rabbit.connection.Threads;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Runs the requests that may take long, so that they delay neither steps nor each other much.
 * Thread-safe.
 */
final class RequestThreads implements AutoCloseable {
  private static final int MOST_WAITING = 10_000;

  private final ThreadPoolExecutor threads;
  private final Answers answers;

  RequestThreads(ProducerProperties properties, Answers answers) {
    this.answers = answers;
    int most = properties.maxReads();
    this.threads =
        new ThreadPoolExecutor(
            most,
            most,
            30,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(MOST_WAITING),
            Threads.named("warren-request"));
    threads.allowCoreThreadTimeOut(true);
  }

  /** Never blocks. */
  void run(Recipient from, Runnable request) {
    try {
      threads.execute(Threads.guarded("warren-request", request));
    } catch (RejectedExecutionException e) {
      answers.fail(
          from,
          ClientRequests.UNAVAILABLE,
          "the engine has too many requests, or stops; try again later");
    }
  }

  @Override
  public void close() {
    threads.shutdown();
  }
}
