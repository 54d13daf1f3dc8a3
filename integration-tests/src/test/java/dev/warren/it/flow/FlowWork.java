package dev.warren.it.flow;

import dev.warren.it.kit.Deadline;
import dev.warren.worker.DoNotRetry;
import dev.warren.worker.RetryLater;
import dev.warren.worker.Task;
import dev.warren.worker.TaskContext;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.springframework.stereotype.Component;

/** Tasks that write their own journal, for a worker in the tests' own JVM. */
@Component
public class FlowWork {

  /** What the tasks of one test have seen. */
  static final class Journal {
    final List<Integer> order = new CopyOnWriteArrayList<>();
    final AtomicInteger running = new AtomicInteger();
    final AtomicInteger mostAtOnce = new AtomicInteger();
    final CountDownLatch gate = new CountDownLatch(1);
  }

  private static final Map<String, Journal> JOURNALS = new ConcurrentHashMap<>();

  static Journal of(String tag) {
    return JOURNALS.computeIfAbsent(tag, first -> new Journal());
  }

  /** Waits until the test opens its gate. */
  @Task("f.note")
  public int note(String tag, int number) throws InterruptedException {
    Journal journal = of(tag);
    journal.mostAtOnce.accumulateAndGet(journal.running.incrementAndGet(), Math::max);
    try {
      journal.order.add(number);
      if (!journal.gate.await(Deadline.TASK.toSeconds(), TimeUnit.SECONDS)) {
        throw new IllegalStateException("the gate stayed closed");
      }
      Thread.sleep(5);
      return number;
    } finally {
      journal.running.decrementAndGet();
    }
  }

  /** As {@link #note}, but ignores interrupts. */
  @Task("f.deaf")
  public int deaf(String tag, int number) {
    while (true) {
      try {
        return note(tag, number);
      } catch (InterruptedException e) {
        // It waits again.
      }
    }
  }

  /** As {@link #deaf}, and then fails. */
  @Task("f.doomed")
  public int doomed(String tag, int number) {
    throw new DoNotRetry("after " + deaf(tag, number));
  }

  /** As {@link #deaf}, and then waits for a retry. */
  @Task(value = "f.retried", maxRetries = 1, backoff = "5m")
  public int retried(String tag, int number) {
    throw new IllegalStateException("after " + deaf(tag, number));
  }

  /** Fails in its first two attempts. */
  @Task(value = "f.flaky", maxRetries = 2, backoff = "50ms")
  public int flaky(String tag, int number) {
    of(tag).order.add(number);
    if (Collections.frequency(of(tag).order, number) < 3) {
      throw new IllegalStateException("not yet");
    }
    return number;
  }

  @Task("f.broken")
  public void broken(String tag) {
    throw new DoNotRetry(tag);
  }

  /** As {@link #note}, under a limit that its callers do not name. */
  @Task(value = "f.declared", key = "tag", limits = "declared")
  public int declared(TaskContext context, String tag, int number) throws InterruptedException {
    return note(tag, number);
  }

  /** Closes its limit for an hour, for all keys or for its own. */
  @Task("f.closing")
  public void closing(String limit, boolean keyOnly) {
    RetryLater later = RetryLater.after(Duration.ofHours(1));
    throw keyOnly ? later.closingKey(limit) : later.closing(limit);
  }

  /** Each worker begins one of these in an hour. */
  @Task(value = "f.rare", rateLimit = "1/h")
  public void rare() {}
}
