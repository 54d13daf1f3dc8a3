package dev.warren.test;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.TaskId;
import dev.warren.TaskStep;
import dev.warren.worker.Retry;
import dev.warren.worker.Subtask;
import dev.warren.worker.TaskContext;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Generates code with catch blocks, and repairs it by resumes and retries while its faults change.
 * A step's name is its position in the code. More seeds: {@code -Dwarren.repair.seeds}.
 */
class RepairSequencesTest extends UndoFixture {
  private static final String END = "999";
  private static final int REPAIRS = 5;

  private final List<String> log = new ArrayList<>();
  private final List<String> fallible = new ArrayList<>();
  private final List<String> withUndo = new ArrayList<>();
  private final Map<String, String> twins = new LinkedHashMap<>();
  private final List<String> passed = new CopyOnWriteArrayList<>(); // by the latest run
  private final Map<String, String> receipts = new LinkedHashMap<>(); // of the latest effects
  private Random random = new Random(0);
  private int lastName = 100;

  static IntStream seeds() {
    // These reach a kept failure that runs again, one that is recorded behind replayed steps, and a
    // handler's child with two tries.
    IntStream rare = IntStream.of(23, 302, 56, 102, 313, 392, 479);
    return IntStream.concat(
        rare, IntStream.range(0, Integer.getInteger("warren.repair.seeds", 15)));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void aRetryFromAStepRepeatsAllLaterWorkAndNoEarlierAndUndoesTheLatest(int seed) {
    random = new Random(new Random(seed).nextLong());
    Consumer<TaskContext> code = block(3 + random.nextInt(3), 2);
    breakSome(2);
    TaskId<Object> id =
        start(
            c -> {
              passed.clear();
              code.accept(c);
              c.step(END, Retry.times(1), () -> refuse(END));
            });
    for (int i = 0; i < REPAIRS; i++) {
      id = repair(id);
    }

    ledger.clear();
    tasks.fail(id, true);
    probe.drain();

    assertThat(ledger)
        .as("undone after %s", log)
        .doesNotHaveDuplicates()
        .containsAll(passed.stream().filter(withUndo::contains).map(receipts::get).toList())
        .isSubsetOf(receipts.values());
  }

  private TaskId<Object> repair(TaskId<Object> id) {
    probe.advance(Duration.ofMinutes(1));
    List<TaskStep> steps = tasks.steps(id);
    List<String> names =
        steps.stream().map(TaskStep::name).filter(name -> name.matches("\\d+")).toList();
    List<String> done =
        steps.stream().filter(s -> "SUCCEEDED".equals(s.state())).map(TaskStep::name).toList();
    log.add("listed " + steps.stream().map(TaskStep::name).toList());
    assertThat(stored(id).error().message()).as("%s", log).contains("a bug");
    assertThat(names.stream().filter(passed::contains).map(this::position))
        .as("%s", log)
        .isSorted();
    breakSome(4);
    ledger.clear();
    int kind = random.nextInt(4);
    String from = kind < 2 ? END : names.get(random.nextInt(names.size()));
    log.add(kind == 0 ? "resume" : kind == 1 ? "retry" : "retry from " + from);
    TaskId<Object> next = id;
    if (kind == 0) {
      tasks.resume(id);
    } else {
      tasks.fail(id, false);
      next = kind == 1 ? tasks.retry(id) : acceptRetryFrom(stored(id), from);
    }
    probe.advance(Duration.ofMinutes(1));

    for (String name : passed) {
      int order = position(name).compareTo(position(from));
      if (order < 0 && done.contains(name)) {
        assertThat(ledger).as("%s", log).doesNotContain(name);
      } else if (name.equals(from) || (order > 0 && passed.contains(from))) {
        assertThat(ledger).as("%s", log).containsOnlyOnce(name);
      }
    }
    return next;
  }

  /** Two steps that run beside each other have one position. */
  private String position(String name) {
    return twins.getOrDefault(name, name);
  }

  private void breakSome(int oneIn) {
    broken = fallible.stream().filter(name -> random.nextInt(oneIn) == 0).toList();
    log.add("broken " + broken);
  }

  private Consumer<TaskContext> block(int size, int depth) {
    Consumer<TaskContext> block = c -> {};
    for (int i = 0; i < size; i++) {
      block = block.andThen(depth > 0 && random.nextInt(3) == 0 ? tryCatch(depth - 1) : call());
    }
    return block;
  }

  private Consumer<TaskContext> tryCatch(int depth) {
    log.add("try");
    Consumer<TaskContext> body = block(1 + random.nextInt(2), depth);
    log.add("catch");
    Consumer<TaskContext> handler = block(random.nextInt(2), 0);
    log.add("then");
    Consumer<TaskContext> then = block(random.nextInt(3), 0);
    boolean rethrows = random.nextInt(4) > 0;
    log.add(rethrows ? "rethrow" : "go on");
    return c -> {
      RuntimeException failure = null;
      try {
        body.accept(c);
      } catch (RuntimeException e) {
        failure = e;
        handler.accept(c);
      }
      then.accept(c);
      if (failure != null && rethrows) {
        throw failure;
      }
    };
  }

  private Consumer<TaskContext> call() {
    String name = String.valueOf(++lastName);
    int kind = random.nextInt(9);
    if (kind == 0) {
      return parallel(name, String.valueOf(++lastName));
    }
    if (kind == 7) {
      log.add("sleep");
      return c -> c.sleep("sleep " + name, Duration.ofSeconds(1));
    }
    fallible.add(name);
    if (kind == 8) {
      log.add("started child " + name);
      Consumer<TaskContext> meanwhile = call();
      return c -> {
        Subtask<Object> child = c.start(name, BOOK.with(name));
        meanwhile.accept(c);
        child.get();
        passed.add(name);
      };
    }
    if (kind < 3) {
      log.add("child " + name);
      return c -> {
        c.apply(name, BOOK.with(name));
        passed.add(name);
      };
    }
    withUndo.add(name);
    log.add((kind < 5 ? "inner undo " : "outer undo ") + name);
    return kind < 5 ? c -> withInnerUndo(c, name, () -> {}) : c -> withOuterUndo(c, name);
  }

  private void withOuterUndo(TaskContext c, String name) {
    String receipt = c.step(name, Retry.times(1), String.class, () -> book(c, name));
    c.undoWith("undo " + name, BOOK.with(receipt));
    passed.add(name);
  }

  private void withInnerUndo(TaskContext c, String name, Runnable pause) {
    c.step(
        name,
        Retry.times(1),
        () -> {
          c.undoWith("undo " + name, BOOK.with(receipt(c, name)));
          pause.run();
          book(c, name);
        });
    passed.add(name);
  }

  /** Both undo calls are recorded before either step, unless a retry keeps one of these. */
  private Consumer<TaskContext> parallel(String one, String other) {
    log.add("parallel " + one + " " + other);
    twins.put(other, one);
    withUndo.addAll(List.of(one, other));
    return c -> {
      CountDownLatch both = new CountDownLatch(2);
      CompletableFuture.allOf(job(c, one, both), job(c, other, both)).join();
    };
  }

  private CompletableFuture<Void> job(TaskContext c, String name, CountDownLatch both) {
    return CompletableFuture.runAsync(
            () -> withInnerUndo(c, name, () -> meet(both)), job -> new Thread(job).start())
        .whenComplete((value, failure) -> both.countDown());
  }

  private static void meet(CountDownLatch both) {
    both.countDown();
    try {
      assertThat(both.await(30, TimeUnit.SECONDS)).isTrue();
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  private String receipt(TaskContext c, String name) {
    String receipt = name + " " + c.idempotencyKey();
    synchronized (receipts) {
      receipts.put(name, receipt);
    }
    return receipt;
  }

  private String book(TaskContext c, String name) {
    if (broken.contains(name)) {
      refuse(name);
    }
    ledger.add(name);
    return receipt(c, name);
  }

  private static void refuse(String name) {
    throw new IllegalStateException("a bug in " + name);
  }
}
