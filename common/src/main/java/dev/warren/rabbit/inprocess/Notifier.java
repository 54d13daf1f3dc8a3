package dev.warren.rabbit.inprocess;

import dev.warren.concurrent.Threads;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Calls consumers and listeners. A receiver that blocks delays only its own {@link Line}. Idle
 * threads end, so there is nothing to close. Thread-safe.
 */
final class Notifier {
  private static final Logger log = LoggerFactory.getLogger(Notifier.class);

  private final Executor threads =
      new ThreadPoolExecutor(
          0,
          Integer.MAX_VALUE,
          5,
          TimeUnit.SECONDS,
          new SynchronousQueue<>(),
          Threads.named("warren-in-process"));
  private final AtomicInteger pending = new AtomicInteger();
  private final AtomicLong added = new AtomicLong();

  /** A call of a receiver. */
  interface Call {
    void run() throws Exception;
  }

  int pending() {
    return pending.get();
  }

  long added() {
    return added.get();
  }

  Line line() {
    return new Line();
  }

  /** Calls that run one after the other, in the order in which they were added. */
  final class Line {
    private final Queue<Call> waiting = new ArrayDeque<>(); // guarded by this
    private boolean isRunning; // guarded by this

    /** Never blocks. */
    void add(Call call) {

      pending.incrementAndGet();
      added.incrementAndGet();
      synchronized (this) {
        waiting.add(call);
        if (isRunning) {
          return;
        }
        isRunning = true;
      }
      threads.execute(this::runAll);
    }

    private void runAll() {
      for (Call call = next(); call != null; call = next()) {
        run(call);
      }
    }

    private void run(Call call) {
      try {
        call.run();
      } catch (Throwable e) {
        log.warn("A consumer or listener has failed; it gets the next message as usual", e);
      } finally {
        pending.decrementAndGet();
      }
    }

    private synchronized @Nullable Call next() {
      isRunning = !waiting.isEmpty();
      return waiting.poll();
    }
  }
}
