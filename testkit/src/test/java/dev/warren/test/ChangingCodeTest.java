package dev.warren.test;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.Signal;
import dev.warren.StoredTasks;
import dev.warren.TaskId;
import dev.warren.TaskRef;
import dev.warren.TaskStatus;
import dev.warren.worker.DoNotRetry;
import dev.warren.worker.Durable;
import dev.warren.worker.Rehearsal;
import dev.warren.worker.Retry;
import dev.warren.worker.Task;
import dev.warren.worker.TaskContext;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Generates a durable task, tasks that sleep at each of its waits, and a change. A careless release
 * and then a careful one take them over. {@code -Dwarren.changes.seeds} sets the number of
 * programs.
 */
@Tag("slow")
class ChangingCodeTest {
  private static final Signal<Integer> GO = Signal.of("go", Integer.class);
  private static final TaskRef<Object> RUN = TaskRef.of("run", Object.class);
  private static final TaskRef<String> NOTE = TaskRef.of("note", String.class);

  private enum Kind {
    STEP,
    FLAKY,
    CAUGHT,
    THREADS,
    CHILD,
    UNDO,
    TIME,
    WAIT
  }

  private enum Change {
    RENAME,
    ADD,
    DROP,
    RETYPE,
    BUG
  }

  private enum Release {
    FIRST,
    CARELESS,
    CAREFUL
  }

  /** The change is at the line {@code place}. */
  private record Program(List<Kind> lines, Change change, int place, boolean endsWithNo) {
    static Program of(long seed) {
      SplittableRandom random = new SplittableRandom(seed);
      List<Kind> lines =
          new ArrayList<>(Stream.generate(() -> one(random, Kind.values())).limit(5).toList());
      int place = random.nextInt(lines.size());
      Change change = one(random, Change.values());
      if (change == Change.RETYPE || lines.get(place) == Kind.WAIT) {
        lines.set(place, Kind.STEP);
      }
      lines.add(Kind.WAIT);
      lines.add(Kind.STEP);
      return new Program(lines, change, place, random.nextInt(3) == 0);
    }

    private static <T> T one(SplittableRandom random, T[] all) {
      return all[random.nextInt(all.length)];
    }

    int waits() {
      return Collections.frequency(lines, Kind.WAIT);
    }
  }

  private final List<String> effects = new CopyOnWriteArrayList<>();
  private final Set<String> failedOnce = ConcurrentHashMap.newKeySet();
  private volatile Program program = Program.of(0);
  private volatile Release release = Release.FIRST;
  @AutoClose private final WarrenProbe probe = WarrenProbe.of(new Code());
  private final StoredTasks tasks = probe.warren().stored();

  final class Code {
    @Durable("run")
    public void run(TaskContext c) {
      for (int i = 0; i < program.lines.size(); i++) {
        if (i == program.place && release != Release.FIRST) {
          changed(c, i);
        } else {
          line(c, i, "line-" + i);
        }
      }
      if (program.endsWithNo) {
        throw new DoNotRetry("as planned");
      }
    }

    private void changed(TaskContext c, int i) {
      boolean isCareful = release == Release.CAREFUL;
      String name = "line-" + i;
      switch (program.change) {
        case RENAME -> {
          if (isCareful || program.lines.get(i) == Kind.THREADS) { // no check finds these
            c.renamed(name + "*", "other*");
          }
          line(c, i, "other");
        }
        case DROP -> {
          if (isCareful) {
            c.dropped(name + "*");
          }
        }
        case ADD -> {
          if (!isCareful || c.since("added")) {
            c.step("added", () -> note(c.id() + " added"));
          }
          if (isCareful) {
            c.dropped("added");
          }
          line(c, i, name);
        }
        case RETYPE -> {
          if (isCareful) {
            c.step(name, Object.class, () -> note(c.id() + " " + i));
          } else {
            c.step(name, Integer.class, () -> note(c.id() + " " + i).length());
          }
        }
        case BUG -> {
          if (!isCareful) {
            throw new NullPointerException("a bug");
          }
          line(c, i, name);
        }
      }
    }

    private void line(TaskContext c, int i, String name) {
      String effect = c.id() + " " + i;
      switch (program.lines.get(i)) {
        case STEP -> c.step(name, String.class, () -> note(effect));
        case FLAKY ->
            c.step(
                name,
                () -> {
                  if (failedOnce.add(effect)) {
                    throw new IllegalStateException("503");
                  }
                  note(effect);
                });
        case CAUGHT -> {
          try {
            c.step(
                name,
                Retry.times(1),
                () -> {
                  throw new SQLException(note(effect), "23505");
                });
          } catch (SQLException e) {
            assertThat(e.getSQLState()).isEqualTo("23505");
          }
        }
        case THREADS ->
            Stream.of("a", "b")
                .map(side ->
                    CompletableFuture.runAsync(
                        () -> c.step(name + side, () -> note(effect + side))))
                .toList()
                .forEach(CompletableFuture::join);
        case CHILD -> c.apply(name, NOTE.with(effect));
        case UNDO -> c.undoWith(name, NOTE.with(effect + " undone"));
        case TIME -> c.now(name);
        case WAIT -> c.awaitSignal(name, GO);
      }
    }

    @Task("note")
    public String note(String effect) {
      effects.add(effect);
      return effect;
    }
  }

  @Test
  void noEffectIsRepeatedOrUndoneUnlessTheCodeAsksForIt() {
    LongStream first = LongStream.rangeClosed(1, Long.getLong("warren.changes.seeds", 20));
    // 29 has a bug right behind a caught step.
    for (long seed : LongStream.concat(first, LongStream.of(29)).distinct().toArray()) {
      program = Program.of(seed);
      effects.clear();
      check("seed " + seed + ": " + program);
    }
  }

  private void deploy(Release next) {
    release = next;
    probe.lookUps().rig().deploy(next.name());
  }

  private void check(String which) {
    deploy(Release.FIRST);
    List<TaskId<Object>> ids = new ArrayList<>();
    for (int passed = 0; passed < program.waits(); passed++) {
      ids.add(tasks.enqueue(RUN.with()));
      signal(ids.get(passed), passed);
    }
    probe.advance(Duration.ofMinutes(1));

    deploy(Release.CARELESS);
    long foreseen = probe.rehearse().findings().stream().mapToLong(Rehearsal.Finding::count).sum();
    ids.forEach(id -> signal(id, program.waits()));
    ids.add(tasks.enqueue(RUN.with())); // sleeps with the careless history
    probe.advance(Duration.ofMinutes(1));
    assertThat(probe.tasks("held:true")).as(which).hasSizeGreaterThanOrEqualTo((int) foreseen);
    if (program.change != Change.BUG) { // a rehearsal finds no bug behind the recorded steps
      assertThat(ids)
          .as(which)
          .filteredOn(id -> tasks.find(id).orElseThrow().isHeld())
          .hasSize((int) foreseen);
    }

    deploy(Release.CAREFUL);
    assertThat(probe.rehearse().findings()).as(which).isEmpty();
    signal(ids.get(ids.size() - 1), program.waits());
    probe.resumeHeld().advance(Duration.ofMinutes(1));

    assertThat(effects)
        .as(which)
        .doesNotHaveDuplicates()
        .noneMatch(effect -> effect.endsWith("undone") && !program.endsWithNo);
    for (TaskId<Object> id : ids) {
      TaskStatus<Object> status = tasks.find(id).orElseThrow();
      assertThat(status.state())
          .as("%s: %s", which, status.failure())
          .isEqualTo(program.endsWithNo ? TaskStatus.State.FAILED : TaskStatus.State.SUCCEEDED);
      assertThat(effects).as(which).containsAll(expected(id));
    }
  }

  private List<String> expected(TaskId<?> id) {
    return IntStream.range(0, program.lines.size())
        .filter(i -> i != program.place || program.change != Change.DROP)
        .boxed()
        .flatMap(i ->
            (switch (program.lines.get(i)) {
                  case TIME, WAIT -> Stream.<String>empty();
                  case THREADS -> Stream.of("a", "b");
                  case UNDO -> program.endsWithNo ? Stream.of(" undone") : Stream.<String>empty();
                  default -> Stream.of("");
                })
                .map(rest -> id + " " + i + rest))
        .toList();
  }

  private void signal(TaskId<?> id, int times) {
    IntStream.range(0, times).forEach(i -> tasks.signal(id, GO, i));
  }
}
