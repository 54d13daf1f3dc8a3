package dev.warren.benchmark;

import dev.warren.concurrent.Threads;
import dev.warren.worker.Task;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import org.jobrunr.jobs.lambdas.JobRequest;
import org.jobrunr.jobs.lambdas.JobRequestHandler;
import org.jspecify.annotations.Nullable;

/** The task of each side of {@link WaitingBenchmark}. It waits for 5 to 15 s. */
public class WaitingTask {

  static final AtomicInteger RUNNING = new AtomicInteger();
  static final AtomicInteger ENDED = new AtomicInteger();

  /** The server to call in place of a sleep. */
  static volatile @Nullable URI server;

  /** Waits, and counts itself. */
  @Task("wait")
  public int await(int number) {
    RUNNING.incrementAndGet();
    try {
      URI slow = server;
      if (slow == null) {
        sleep();
      } else {
        slow.toURL().openStream().close();
      }
      ENDED.incrementAndGet();
      return number;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } finally {
      RUNNING.decrementAndGet();
    }
  }

  static void sleep() {
    Threads.sleep(Duration.ofMillis(ThreadLocalRandom.current().nextInt(5_000, 15_000)));
  }

  /** A call for JobRunr. */
  public static class Request implements JobRequest {
    private static final long serialVersionUID = 1;

    /** The argument. */
    public int number;

    @Override
    public Class<Handler> getJobRequestHandler() {
      return Handler.class;
    }
  }

  /** The task for JobRunr. */
  public static class Handler implements JobRequestHandler<Request> {
    @Override
    public void run(Request call) {
      new WaitingTask().await(call.number);
    }
  }
}
