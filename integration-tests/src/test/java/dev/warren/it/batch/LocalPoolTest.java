package dev.warren.it.batch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.AsyncResult;
import dev.warren.Group;
import dev.warren.ProgressBar;
import dev.warren.Shared;
import dev.warren.TaskRef;
import dev.warren.Warren;
import dev.warren.WorkerPool;
import dev.warren.it.kit.Ci;
import dev.warren.it.kit.Deadline;
import dev.warren.worker.Task;
import dev.warren.worker.TaskContext;
import dev.warren.worker.WorkerProperties;
import dev.warren.worker.plain.Worker;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Batches, shared values and slots in a process without a broker and without a blob store. */
@Tag(Ci.IN_PROCESS)
@Timeout(600)
class LocalPoolTest {
  private static final TaskRef<String> READ = TaskRef.of("read", String.class);
  private static final TaskRef<String> NESTED = TaskRef.of("nested", String.class);
  private static final TaskRef<Integer> LIGHT = TaskRef.of("light", Integer.class);
  private static final TaskRef<Integer> HEAVY = TaskRef.of("heavy", Integer.class);
  private static final TaskRef<String> SLOT = TaskRef.of("slot", String.class);

  @AutoClose private final Warren warren = Warren.local();

  /** Counts how often it is made. */
  public record Table(List<String> rows) {
    static final AtomicInteger MADE = new AtomicInteger();

    public Table {
      MADE.incrementAndGet();
    }
  }

  /** An item with a reference. */
  public record Lookup(Shared<Table> table, int row) {}

  /** The tasks. */
  public static class Tasks {
    final AtomicInteger running = new AtomicInteger();
    final Semaphore release = new Semaphore(0);

    @Task("read")
    public String read(Table table, int row) {
      return table.rows().get(row) + " " + Table.MADE.get();
    }

    @Task("nested")
    public String nested(Lookup lookup) {
      return read(lookup.table().get(), lookup.row());
    }

    @Task("light")
    public int light(TaskContext context) throws InterruptedException {
      running.incrementAndGet();
      release.acquire();
      running.decrementAndGet();
      return context.slot();
    }

    @Task(value = "heavy", slots = 8)
    public int heavy() {
      return running.get();
    }

    @Task("slot")
    public String slot(String folder, TaskContext context) throws IOException {
      Files.writeString(Path.of(folder, "" + ProcessHandle.current().pid()), "");
      File[] begun = {};
      while (begun.length < 2) {
        begun = Objects.requireNonNull(new File(folder).listFiles());
        LockSupport.parkNanos(10_000_000);
      }
      return "slot " + context.slot();
    }
  }

  @Test
  void anItemThatKillsItsChildIsFoundByHalving() throws Exception {
    BatchWork.RUNS.clear(); // a child refuses a task whose static fields its parent has filled
    BatchWork.BROKEN.clear();
    WorkerPool pool = warren.pool(1, BatchWork.class);
    List<AsyncResult<String>> calls =
        Stream.of("a", "b", "c", "d", "e", "halt", "g", "h")
            .map(text -> pool.applyAsync(BatchWork.APART, text))
            .toList();

    assertThatThrownBy(() -> calls.get(5).get(Duration.ofMinutes(8)))
        .hasMessageContaining("was lost");
    for (int i : List.of(0, 1, 2, 3, 4, 6, 7)) {
      assertThat(calls.get(i).get(Deadline.HEALED)).matches((char) ('A' + i) + "[124]");
    }
    assertThat(calls)
        .filteredOn(AsyncResult::isSuccessful)
        .filteredOn(call -> call.toCompletableFuture().join().endsWith("4"))
        .hasSize(4);
  }

  @Test
  void aChildDecodesASharedValueOnceAndAClosedOneIsGone() throws Exception {
    WorkerPool pool = warren.pool(1, Tasks.class);
    Shared<Table> table = pool.share(new Table(List.of("a", "b")));
    Shared<Table> closed = pool.share(new Table(List.of("c")));
    closed.close();

    assertThat(pool.applyAsync(READ, table, 0).get(Deadline.APP_START)).isEqualTo("a 1");
    try (Stream<String> rows =
        pool.imap(NESTED, List.of(new Lookup(table, 1), new Lookup(table, 0))).stream()) {
      assertThat(rows).containsExactly("b 1", "a 1");
    }
    assertThatThrownBy(() -> pool.applyAsync(READ, closed, 0).get(Deadline.TASK))
        .hasMessageContaining("is not in folder");
    assertThatThrownBy(() -> pool.applyAsync(READ, pool.share(7), 0).get(Deadline.TASK))
        .hasMessageContaining("declare the type");
  }

  @Test
  void eachChildHasItsOwnNumber(@TempDir Path folder) throws Exception {
    WorkerPool pool = warren.pool(2, Tasks.class);

    assertThat(
            pool.applyAsync(Group.of(SLOT.with(folder.toString()), SLOT.with(folder.toString())))
                .get(Deadline.APP_START))
        .containsExactlyInAnyOrder("slot 0", "slot 1");
  }

  @Test
  @SuppressWarnings("try") // the worker only has to run
  void aHeavyTaskRunsAloneAndNoLaterTaskOvertakesIt() throws Exception {
    Tasks work = new Tasks();
    try (Worker worker = withFourSlots(work)) {
      WorkerPool pool = warren.pool();
      List<AsyncResult<Integer>> before = List.of(pool.applyAsync(LIGHT), pool.applyAsync(LIGHT));
      Deadline.await("two run", Deadline.TASK, () -> work.running.get() == 2);
      AsyncResult<Integer> heavy = pool.applyAsync(HEAVY);
      Deadline.await("it waits for slots", Deadline.TASK, () -> waitingForSlots() == 1);
      AsyncResult<Integer> after = pool.applyAsync(LIGHT);
      Deadline.await("so does the next", Deadline.TASK, () -> waitingForSlots() == 2);

      work.release.release(2);

      assertThat(heavy.get(Deadline.TASK)).as("tasks beside it").isZero();
      assertThat(List.of(before.get(0).get(Deadline.TASK), before.get(1).get(Deadline.TASK)))
          .containsExactlyInAnyOrder(0, 1);
      work.release.release();
      assertThat(after.get(Deadline.TASK)).isZero();
    }
  }

  @Test
  @SuppressWarnings("try") // the worker only has to run
  void aCancelledHeavyTaskNoLongerHoldsUpTheTasksBehindIt() throws Exception {
    Tasks work = new Tasks();
    try (Worker worker = withFourSlots(work)) {
      WorkerPool pool = warren.pool();
      pool.applyAsync(LIGHT);
      Deadline.await("one runs", Deadline.TASK, () -> work.running.get() == 1);
      AsyncResult<Integer> heavy = pool.applyAsync(HEAVY);
      Deadline.await("it waits for slots", Deadline.TASK, () -> waitingForSlots() == 1);
      pool.applyAsync(LIGHT);

      heavy.cancel();

      Deadline.await(
          "the next runs beside the first", Deadline.TASK, () -> work.running.get() == 2);
      work.release.release(2);
    }
  }

  @Test
  void aWorkerKeepsOnlyTheSharedValuesThatItHasUsedLast() throws Exception {
    WorkerPool pool = warren.pool(1, Tasks.class);
    List<Shared<Table>> tables =
        Stream.generate(() -> pool.share(new Table(List.of("a")))).limit(33).toList();
    for (Shared<Table> table : tables) {
      pool.applyAsync(READ, table, 0).get(Deadline.APP_START);
    }

    assertThat(pool.apply(READ, tables.get(1), 0)).isEqualTo("a 33");
    assertThat(ProgressBar.await(pool.starmapAsync(READ, List.of(List.of(tables.get(0), 0)))))
        .containsExactly("a 34");
  }

  private Worker withFourSlots(Tasks work) {
    return Worker.builder(warren)
        .register(work)
        .properties(WorkerProperties.defaults().withConcurrency(4))
        .start();
  }

  private static long waitingForSlots() {
    return Thread.getAllStackTraces().values().stream()
        .filter(stack ->
            Stream.of(stack).anyMatch(frame -> frame.getClassName().endsWith("SlotNumbers")))
        .count();
  }
}
