package dev.warren.it.oneprocess;

import dev.warren.TaskRef;
import dev.warren.worker.Batch;
import dev.warren.worker.Durable;
import dev.warren.worker.RetryLater;
import dev.warren.worker.Snooze;
import dev.warren.worker.Task;
import dev.warren.worker.TaskContext;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;

/** A task for each outcome. All note their runs under the tag of their call. */
public class LifecycleTasks {
  static final TaskRef<String> ECHO = TaskRef.of("life.echo", String.class);
  static final TaskRef<String> FAIL = TaskRef.of("life.fail", String.class);
  static final TaskRef<Integer> FLAKY = TaskRef.of("life.flaky", Integer.class);
  static final TaskRef<Integer> METERED = TaskRef.of("life.metered", Integer.class);
  static final TaskRef<Integer> SNOOZE = TaskRef.of("life.snooze", Integer.class);
  static final TaskRef<Long> NOW = TaskRef.of("life.now", Long.class);
  static final TaskRef<String> HOLD = TaskRef.of("life.hold", String.class);
  static final TaskRef<String> HEAVY = TaskRef.of("life.heavy", String.class);
  static final TaskRef<String> ALONE = TaskRef.of("life.alone", String.class);
  static final TaskRef<String> LIMITED = TaskRef.of("life.limited", String.class);
  static final TaskRef<String> REPLACE = TaskRef.of("life.replace", String.class);
  static final TaskRef<Object> UNENCODABLE = TaskRef.of("life.unencodable", Object.class);
  static final TaskRef<String> BATCH = TaskRef.of("life.batch", String.class);
  static final int SLOTS = 4;

  private final List<String> runs = new CopyOnWriteArrayList<>();
  private final Set<String> interrupted = ConcurrentHashMap.newKeySet();
  private final Map<String, CountDownLatch> gates = new ConcurrentHashMap<>();

  /** A value whose getter throws. */
  public static class Unencodable {
    public String getText() {
      throw new IllegalStateException("no text");
    }
  }

  int runs(String tag) {
    return Collections.frequency(runs, tag);
  }

  boolean wasInterrupted(String tag) {
    return interrupted.contains(tag);
  }

  /** Lets the runs with this tag end, now and later. */
  void release(String tag) {
    gate(tag).countDown();
  }

  private CountDownLatch gate(String tag) {
    return gates.computeIfAbsent(tag, first -> new CountDownLatch(1));
  }

  @Task("life.echo")
  public String echo(String tag) {
    runs.add(tag);
    return tag;
  }

  @Task("life.fail")
  public String fail(String tag) {
    throw new IllegalStateException(echo(tag));
  }

  @Task(value = "life.flaky", maxRetries = 2, backoff = "10ms")
  public int flaky(String tag, int failures, TaskContext context) {
    runs.add(tag);
    if (context.attempt() <= failures) {
      throw new IllegalStateException("attempt " + context.attempt());
    }
    return context.attempt();
  }

  /** Has a name of its own, so that no other test changes its meters. */
  @Task(value = "life.metered", maxRetries = 1, backoff = "10ms")
  public int metered(String tag, int failures, TaskContext context) {
    return flaky(tag, failures, context);
  }

  /** Snoozes twice, and then needs its only retry. */
  @Task(value = "life.snooze", maxRetries = 1, backoff = "10ms")
  public int snooze(String tag) {
    runs.add(tag);
    return switch (runs(tag)) {
      case 1, 2 -> throw Snooze.of(Duration.ofMillis(10));
      case 3 -> throw new IllegalStateException("once");
      default -> runs(tag);
    };
  }

  @Task("life.now")
  public long now() {
    return Instant.now().toEpochMilli();
  }

  @Task("life.hold")
  public String hold(String tag, TaskContext context) throws InterruptedException {
    runs.add(tag);
    context.progress(1, 2);
    try {
      gate(tag).await();
    } catch (InterruptedException e) {
      interrupted.add(tag);
      throw e;
    }
    return tag;
  }

  @Task(value = "life.heavy", slots = SLOTS)
  public String heavy(String tag, TaskContext context) throws InterruptedException {
    return hold(tag, context);
  }

  @Task(value = "life.alone", maxConcurrent = 1)
  public String alone(String tag, TaskContext context) throws InterruptedException {
    return hold(tag, context);
  }

  @Task(value = "life.limited", limits = "single")
  public String limited(String tag, TaskContext context) throws InterruptedException {
    return hold(tag, context);
  }

  @Task("life.closing")
  @SuppressWarnings("DoNotCallSuggester") // a worker calls it
  public void closing(String limit, long millis) {
    throw RetryLater.after(Duration.ofMillis(millis)).closing(limit);
  }

  @Durable("life.durable")
  public long durable(TaskContext context) {
    return context.step("now", Long.class, System::currentTimeMillis);
  }

  @Task("life.replace")
  public String replace(String tag, TaskContext context) {
    return context.replaceWith(ECHO.with(echo(tag) + " replaced"));
  }

  @Task("life.unencodable")
  public Object unencodable(String tag) {
    runs.add(tag);
    return new Unencodable();
  }

  @Task("life.batch")
  @Batch(size = 3, maxWait = "1m") // only a full batch runs in time
  public List<String> batch(List<String> texts) {
    return texts.stream().map(text -> text + " of " + texts.size()).toList();
  }
}
