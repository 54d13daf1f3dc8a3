package dev.warren.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.RepairChoice;
import dev.warren.TaskId;
import dev.warren.TaskStep;
import dev.warren.engine.task.StoredTask;
import dev.warren.engine.task.TaskState;
import dev.warren.test.DurableModel.End;
import dev.warren.test.DurableModel.Kind;
import dev.warren.test.DurableModel.Node;
import dev.warren.wire.step.LaterSteps;
import dev.warren.worker.Retry;
import dev.warren.worker.TaskContext;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Generates programs, breaks, crashes, cancels, resumes and retries them, and compares each effect
 * and each undo call with {@link DurableModel}. More seeds: {@code -Dwarren.durable.seeds}.
 */
class DurableModelTest extends UndoFixture {
  private static final int ROUNDS = 7;
  private static final String UNDO = "undo ";

  private final DurableModel model = new DurableModel();
  private final List<String> fallible = new ArrayList<>();
  private final List<String> log = new ArrayList<>();
  private final Set<String> keys = ConcurrentHashMap.newKeySet();
  private final AtomicBoolean mayCancel = new AtomicBoolean();
  private Random random = new Random(0);
  private List<Node> program = List.of();
  private boolean crashes;
  private int names;

  static IntStream seeds() {
    return IntStream.range(0, Integer.getInteger("warren.durable.seeds", 30));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void aTaskDoesWhatTheThreeRulesSay(int seed) {
    random = new Random(new Random(seed).nextLong());
    program = block(3, 2);
    crashes = seed % 3 == 0;
    if (crashes) {
      probe.crashAtEveryStep();
    }
    log.add(program.toString());
    chooseFaults();
    TaskId<Object> id =
        start(c -> {
          run(c, program);
          if (broken.contains(DurableModel.BUG)) {
            throw new IllegalArgumentException("its own bug");
          }
        });
    End end = compare(id, model.run(program, false));
    for (int round = 0; round < ROUNDS && end != End.SUCCEEDED; round++) {
      if (end != End.CANCELLED && random.nextInt(6) == 0) {
        log.add("cancel");
        tasks.cancel(id);
        end = compare(id, End.CANCELLED);
      }
      chooseFaults();
      boolean isRetry = end == End.CANCELLED || random.nextInt(3) == 0;
      if (isRetry && end != End.CANCELLED) {
        tasks.fail(id, false);
      }
      List<String> steps =
          tasks.steps(id).stream()
              .map(TaskStep::name)
              .filter(name -> name.matches("s\\d+"))
              .toList();
      if (end != End.CANCELLED && random.nextInt(3) == 0) {
        String from = steps.get(random.nextInt(steps.size()));
        log.add((isRetry ? "retry from " : "resume from ") + from);
        model.dropFrom(from);
        if (isRetry) {
          id = acceptRetryFrom(stored(id), from);
        } else {
          tasks.resume(id, RepairChoice.from(from));
        }
        end = compare(id, model.run(program, false));
      } else {
        log.add(isRetry ? "retry" : "resume");
        id = isRetry ? tasks.retry(id) : id;
        end = goOn(id, isRetry);
      }
    }
    if (end == End.HELD || end == End.NEEDS_CHOICE) {
      tasks.fail(id, true);
      probe.drain();
      assertUndone();
    }
  }

  /** Runs a plain resume or retry, and keeps the later steps if the task asks. */
  private End goOn(TaskId<Object> id, boolean isRetry) {
    boolean asks = model.isUndecided();
    if (asks) {
      probe.resumeHeld();
      assertThatThrownBy(() -> tasks.resume(id)).as("%s", log).hasMessageContaining("choose");
      assertThat(ledger).as("%s", log).isEmpty();
      tasks.resume(id, RepairChoice.keepLaterSteps());
    } else if (!isRetry) {
      tasks.resume(id);
    }
    return compare(id, model.run(program, asks));
  }

  private void chooseFaults() {
    broken =
        Stream.concat(fallible.stream(), Stream.of(DurableModel.BUG))
            .filter(any -> random.nextInt(4) == 0)
            .toList();
    model.broken = broken;
    model.cancelAfter = random.nextInt(3) == 0 ? fallible.get(random.nextInt(fallible.size())) : "";
    mayCancel.set(true);
    log.add("broken " + broken + ", cancel after " + model.cancelAfter);
  }

  /** Lets the task run. It may ask once about the key of each step that an undo may have hit. */
  private void runKeepingKeys(TaskId<Object> id) {
    probe.advance(Duration.ofMinutes(2));
    while (LaterSteps.isAboutKey(stored(id).undecided())) {
      String step = stored(id).undecided().failed();
      log.add("keep the key of " + step);
      assertThat(model.keysInDoubt.remove(step)).as("%s", log).isTrue();
      tasks.resume(id, RepairChoice.keepLaterSteps());
      probe.advance(Duration.ofMinutes(2));
    }
  }

  private End compare(TaskId<Object> id, End expected) {
    runKeepingKeys(id);
    if (stored(id).waitsFor() != null && !stored(id).isHeld()) {
      tasks.cancel(id);
      probe.advance(Duration.ofMinutes(2));
    }
    StoredTask task = stored(id);
    End held = task.undecided() == null ? End.HELD : End.NEEDS_CHOICE;
    End finished = task.state() == TaskState.SUCCEEDED ? End.SUCCEEDED : End.CANCELLED;
    assertThat(ledger.stream().filter(name -> !name.startsWith(UNDO) && !broken.contains(name)))
        .as("%s: %s", log, task.error())
        .containsExactlyElementsOf(model.effects);
    assertThat(task.isHeld() ? held : finished).as("%s: %s", log, task).isEqualTo(expected);
    if (!String.valueOf(task.error()).contains("replay failed with IllegalArgumentException")) {
      assertThat(warnings(id)).as("%s: %s", task.error(), log).isEmpty();
    }
    if (expected == End.CANCELLED) {
      assertThat(task.state()).isEqualTo(TaskState.REVOKED);
      assertUndone();
    } else {
      assertThat(ledger).as("%s", log).noneMatch(name -> name.startsWith(UNDO));
    }
    ledger.clear();
    model.effects.clear();
    return expected;
  }

  private void assertUndone() {
    assertThat(ledger.stream().filter(name -> name.startsWith(UNDO)))
        .as("%s", log)
        .containsExactlyInAnyOrderElementsOf(model.undo().stream().map(UNDO::concat).toList());
  }

  private List<Node> block(int size, int depth) {
    List<Node> nodes = new ArrayList<>();
    for (int i = 0; i < size; i++) {
      boolean isTry = depth > 0 && random.nextInt(5) < 2;
      Kind kind = List.of(Kind.values()).get(isTry ? 7 + random.nextInt(4) : random.nextInt(7));
      String name = "s" + names++;
      if (isTry) {
        List<Node> body = block(1 + random.nextInt(2), depth - 1);
        nodes.add(new Node(kind, name, body, block(1 + random.nextInt(2), depth - 1)));
      } else {
        nodes.add(
            new Node(fallible.isEmpty() ? Kind.UNDO_BEHIND : kind, name, List.of(), List.of()));
        fallible.addAll(kind == Kind.SLEEP && !fallible.isEmpty() ? List.of() : List.of(name));
      }
    }
    return nodes;
  }

  private void run(TaskContext c, List<Node> block) throws InterruptedException {
    for (Node node : block) {
      if (node.body().isEmpty()) {
        call(c, node.kind(), node.name());
      } else {
        attempt(c, node);
      }
    }
  }

  private void attempt(TaskContext c, Node node) throws InterruptedException {
    try {
      run(c, node.body());
    } catch (RuntimeException e) {
      if (node.kind() != Kind.FINALLY) {
        run(c, node.handler());
      }
      if (node.kind() == Kind.WRAP_WITHOUT_CAUSE) {
        throw new IllegalArgumentException(e.getMessage());
      }
      if (node.kind() != Kind.CATCH) {
        throw e;
      }
    } finally {
      if (node.kind() == Kind.FINALLY) {
        run(c, node.handler());
      }
    }
  }

  private void call(TaskContext c, Kind kind, String name) throws InterruptedException {
    switch (kind) {
      case SLEEP -> c.sleep(name, Duration.ofSeconds(1));
      case CHILD -> c.apply(name, BOOK.with(name));
      case THREAD -> CompletableFuture.runAsync(() -> step(c, name, true)).join();
      default -> step(c, name, kind == Kind.INNER_UNDO);
    }
    boolean isCancelled =
        name.equals(model.cancelAfter) && ledger.contains(name) && !broken.contains(name);
    if (kind == Kind.UNDO_BEHIND_WAIT) {
      try {
        c.sleep("wait of " + name, isCancelled ? Duration.ofDays(1) : Duration.ofSeconds(1));
      } finally {
        c.undoWith(UNDO + name, BOOK.with(UNDO + name));
      }
    } else if (isCancelled && mayCancel.getAndSet(false)) {
      awaitCancel(c);
    }
    if (kind == Kind.UNDO_BEHIND || kind == Kind.CHILD) {
      c.undoWith(UNDO + name, BOOK.with(UNDO + name));
    }
  }

  private void step(TaskContext c, String name, boolean hasUndo) {
    c.step(
        name,
        Retry.times(1),
        () -> {
          if (broken.contains(name)) {
            throw new IllegalStateException("a bug");
          }
          // Only a crash may repeat a step under its key.
          if (keys.add(c.idempotencyKey()) || !crashes) {
            ledger.add(name);
          }
          if (hasUndo) {
            c.undoWith(UNDO + name, BOOK.with(UNDO + name));
          }
        });
  }
}
