package dev.warren.benchmark;

import dev.warren.Signal;
import dev.warren.TaskRef;
import dev.warren.worker.Batch;
import dev.warren.worker.Durable;
import dev.warren.worker.Task;
import dev.warren.worker.TaskContext;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;

/** A worker whose tasks do nothing, one of them for a while. */
@EnableAutoConfiguration
public class NothingWorker {

  /** The argument with which this program is this worker. */
  static final String ROLE = "worker";

  /** Does nothing. */
  static final TaskRef<Integer> NOTHING = TaskRef.of("bench.nothing", Integer.class);

  /** Does nothing with a text. */
  static final TaskRef<Integer> IGNORE = TaskRef.of("bench.ignore", Integer.class);

  /** Does nothing for so many milliseconds. */
  static final TaskRef<Integer> SLEEP = TaskRef.of("bench.sleep", Integer.class);

  static final TaskRef<long[]> TIMED = TaskRef.of("bench.timed", long[].class);
  static final TaskRef<long[]> SPAN = TaskRef.of("bench.span", long[].class);
  static final TaskRef<long[]> THREE_STEPS = TaskRef.of("bench.three_steps", long[].class);
  static final TaskRef<Integer> AWAIT = TaskRef.of("bench.await", Integer.class);
  static final TaskRef<long[]> LOOP = TaskRef.of("bench.loop", long[].class);
  static final List<String> STEPS = List.of("a", "b", "c");
  static final Signal<Integer> GO = Signal.of("go", Integer.class);

  /** Returns what it is given. */
  @Task("bench.nothing")
  public int nothing(int given) {
    return given;
  }

  /** Returns always the same. */
  @Task("bench.ignore")
  public int ignore(String text) {
    return 1;
  }

  /** Returns what it is given, so many milliseconds later. */
  @Task("bench.sleep")
  public int sleep(int millis) throws InterruptedException {
    Thread.sleep(millis);
    return millis;
  }

  /** Slow enough for a backlog to form. */
  @Task("bench.slow_batch")
  @Batch(size = 20, maxWait = "20ms")
  public List<Integer> slowBatch(List<Integer> items) throws InterruptedException {
    Thread.sleep(100);
    return items;
  }

  /** Takes 10 ms for a call, and 0.1 ms for an item. */
  @Task("bench.batched")
  @Batch(size = 64, maxWait = "20ms")
  public List<Integer> batched(List<Integer> items) {
    long end = System.nanoTime() + 10_000_000 + 100_000L * items.size();
    while (end - System.nanoTime() > 0) {
      LockSupport.parkNanos(end - System.nanoTime());
    }
    return items;
  }

  @Task("bench.single")
  public int single(int item) {
    return batched(List.of(item)).get(0);
  }

  @Task("bench.look_up")
  public int lookUp(String table, int place) {
    return table.charAt(place);
  }

  /** Does nothing with a text, and returns when it began and ended. */
  @Task("bench.timed")
  public long[] timed(String text) {
    return new long[] {nanosSince1970(), nanosSince1970()};
  }

  /** When it began and ended, after so many milliseconds. */
  @Task("bench.span")
  public long[] span(int millis) throws InterruptedException {
    long began = nanosSince1970();
    if (millis > 0) {
      Thread.sleep(millis);
    }
    return new long[] {began, nanosSince1970()};
  }

  static long nanosSince1970() {
    return ChronoUnit.NANOS.between(Instant.EPOCH, Instant.now());
  }

  @Durable("bench.three_steps")
  public long[] threeSteps(String text, TaskContext c) {
    long began = nanosSince1970();
    for (String step : STEPS) {
      c.step(step, Integer.class, () -> 1);
    }
    return new long[] {began, nanosSince1970()};
  }

  /** Takes steps, and then waits for a signal, for a month at most. */
  @Durable("bench.await")
  public int await(int steps, TaskContext c) {
    for (int i = 0; i < steps; i++) {
      c.step("step-" + i, Integer.class, () -> steps);
    }
    return c.awaitSignal("go", GO, Duration.ofDays(30)).orElse(0);
  }

  /**
   * Takes a step and continues, so many times. Returns when each tenth of its rounds has begun, and
   * its end.
   */
  @Durable("bench.loop")
  public long[] loop(int round, int rounds, long[] marks, TaskContext c) {
    long now = c.step("now", Long.class, NothingWorker::nanosSince1970);
    if (round % (rounds / 10) == 0) {
      marks[round / (rounds / 10)] = now;
    }
    return round == rounds ? marks : c.continueAs(LOOP.with(round + 1, rounds, marks));
  }
}
