package dev.warren.it.stored;

import dev.warren.TaskRef;
import dev.warren.it.kit.Deadline;
import dev.warren.worker.DoNotRetry;
import dev.warren.worker.RetryLater;
import dev.warren.worker.Task;
import dev.warren.worker.TaskContext;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.springframework.stereotype.Component;

/** Tasks that count their runs by a tag, for a worker in the tests' own JVM. */
@Component
class StoredWork {

  record Receipt(long order, String note) {}

  private static final Map<String, AtomicInteger> RUNS = new ConcurrentHashMap<>();

  static int runs(String tag) {
    return RUNS.getOrDefault(tag, new AtomicInteger()).get();
  }

  private static int count(String tag) {
    return RUNS.computeIfAbsent(tag, first -> new AtomicInteger()).incrementAndGet();
  }

  @Task("s.confirm")
  public Receipt confirm(long order, TaskContext context) {
    return new Receipt(order, String.valueOf(context.headers().get("tenant")));
  }

  @Task("s.count")
  public int counted(String tag) {
    return count(tag);
  }

  @Task("s.wait")
  public void await(String tag, TaskContext context) throws InterruptedException {
    count(tag);
    context.progress(1, 2);
    Thread.sleep(Deadline.TASK.toMillis());
  }

  @Task("s.fail")
  public int fail(String tag, int times) {
    int run = count(tag);
    if (run <= times) {
      throw new RetryLater(Duration.ofMillis(50), "run " + run);
    }
    return run;
  }

  @Task(value = "s.twice", maxRetries = 2, backoff = "50ms")
  public void twice(String tag) {
    throw new IllegalStateException("run " + count(tag));
  }

  @Task("s.final")
  public void never(String tag) {
    throw new DoNotRetry("run " + count(tag));
  }

  @Task(value = "s.selective", dontRetryOn = IllegalArgumentException.class)
  public void selective(String tag) {
    throw new IllegalArgumentException("run " + count(tag));
  }

  @Task("s.delegate")
  public Object delegate(String tag, TaskContext context) {
    count("delegate" + tag);
    return context.replaceWith(TaskRef.of("s.broken", Object.class).with(tag));
  }

  @Task("s.broken")
  public void broken(String tag) {
    throw new IllegalStateException("run " + count(tag));
  }
}
