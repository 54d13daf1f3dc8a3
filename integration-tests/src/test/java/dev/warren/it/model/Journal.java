package dev.warren.it.model;

import dev.warren.TaskStream;
import dev.warren.it.model.Program.Line;
import dev.warren.worker.DoNotRetry;
import dev.warren.worker.TaskContext;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The runs of one program, as its tasks write them down. Time is a counter that programs and tasks
 * share, so a rule can ask what came first, but not how long anything took. Thread-safe.
 */
final class Journal {
  static final String CALLER = "caller";
  static final TaskStream<Long> SAID = TaskStream.of("said", Long.class);
  private static final AtomicLong TICKS = new AtomicLong();
  private static final Logger log = LoggerFactory.getLogger(Journal.class);

  /**
   * One run of a method.
   *
   * @param task its id, or that of its workflow
   * @param number the call whose arguments it got
   * @param begin also its result
   */
  record Run(
      String task,
      int number,
      @Nullable Object caller,
      boolean hasTimeLimit,
      long begin,
      CompletableFuture<Long> ending) {
    long end() {
      return ending.getNow(Call.NEVER);
    }
  }

  final List<Run> runs = new CopyOnWriteArrayList<>();
  private final Map<Integer, Line> calls = new ConcurrentHashMap<>();
  private final Map<Integer, CompletableFuture<Boolean>> releases = new ConcurrentHashMap<>();

  private final Set<Integer> mended = ConcurrentHashMap.newKeySet();

  private final String program;

  Journal(String program) {
    this.program = program;
  }

  static long tick() {
    return TICKS.incrementAndGet();
  }

  void expect(Line call) {
    calls.put(call.number(), call);
    releases.putIfAbsent(call.number(), new CompletableFuture<>());
  }

  /** Lets the runs of all calls so far end. */
  void release() {
    releases.values().forEach(release -> release.complete(true));
  }

  boolean meetsItsBug(int number) {
    return Objects.requireNonNull(calls.get(number)).options().contains(Option.BUG)
        && mended.add(number);
  }

  long run(int number, Object payload, TaskContext context, LongConsumer effect) {
    Line call = Objects.requireNonNull(calls.get(number));
    if (call.options().contains(Option.SHARED) && !(payload instanceof String)) {
      throw new DoNotRetry("it has got the reference, not the shared value: " + payload);
    }
    boolean isFirst = runs.stream().noneMatch(run -> run.number == number);
    Run run =
        new Run(
            Objects.requireNonNullElse(context.parentId(), context.id()),
            number,
            context.headers().get(CALLER),
            context.timeLimit() != null,
            tick(),
            new CompletableFuture<>());
    runs.add(run);
    log.info("a run of {}", program);
    try {
      effect.accept(run.begin);
      if (call.options().contains(Option.STREAM)) {
        context.append(SAID, 0L);
        context.append(SAID, run.begin);
      }
      if (call.options().contains(Option.HELD)) {
        Objects.requireNonNull(releases.get(number)).join();
        Thread.interrupted(); // as a statement of JDBC, it has not noticed
      }
      if (isFirst && call.options().contains(Option.FLAKY)) {
        throw new IllegalStateException("flaky in " + program);
      }
      return run.begin;
    } finally {
      run.ending.complete(tick());
    }
  }
}
