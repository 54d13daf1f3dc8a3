package dev.warren.it.oneprocess;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.StoredTasks;
import dev.warren.TaskId;
import dev.warren.TaskRef;
import dev.warren.Warren;
import dev.warren.it.kit.Ci;
import dev.warren.it.kit.Deadline;
import dev.warren.it.kit.ShortWaits;
import dev.warren.worker.Stored;
import dev.warren.worker.Task;
import dev.warren.worker.runtime.WorkerRuntime;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.context.annotation.Import;

/** Tasks that wait for other tasks of the same worker. */
@Tag(Ci.IN_PROCESS)
@ExtendWith(ShortWaits.class)
class NestedTasksTest {
  private static final TaskRef<Integer> OUTER = TaskRef.of("outer", Integer.class);
  private static final TaskRef<Integer> HEAVY = TaskRef.of("heavy", Integer.class);

  @AutoClose
  private static final Instance ONE =
      new Instance(Instance.newH2()).set("warren.worker.concurrency", 2);

  @AutoClose("shutdownNow")
  private static final ExecutorService ONE_THREAD = Executors.newSingleThreadExecutor();

  static class Methods {
    @Stored
    public CompletableFuture<Integer> length(String text) {
      return CompletableFuture.completedFuture(text.length());
    }
  }

  static class Relay {
    private final Methods methods;

    Relay(Methods methods) {
      this.methods = methods;
    }

    @Stored
    public CompletableFuture<Integer> byReference(String text) {
      return CompletableFuture.supplyAsync(
              () -> text, CompletableFuture.delayedExecutor(200, TimeUnit.MILLISECONDS, ONE_THREAD))
          .thenCompose(methods::length);
    }

    @Stored
    public CompletableFuture<Integer> length(String text) {
      return CompletableFuture.supplyAsync(() -> methods.length(text).join());
    }
  }

  @Import({Methods.class, Relay.class})
  static class Nested {
    private final Relay relay;
    private final Methods methods;
    private final Warren warren;

    Nested(Warren warren, Methods methods, Relay relay) {
      this.relay = relay;
      this.methods = methods;
      this.warren = warren;
    }

    @Task("outer")
    public int outer(String how) throws InterruptedException {
      StoredTasks tasks = warren.stored();
      return switch (how) {
        case "direct" -> warren.pool().apply(Chores.LENGTH, how);
        case "map" -> warren.pool().map(Chores.LENGTH, List.of(how)).get(0);
        case "imap" -> warren.pool().imap(Chores.LENGTH, List.of(how)).next();
        case "stage" -> length(how).thenCompose(first -> length(how)).join();
        case "method" -> methods.length(how).thenCompose(first -> methods.length(how)).join();
        case "executor" ->
            methods
                .length(how)
                .thenComposeAsync(first -> methods.length(how), work -> new Thread(work).start())
                .join();
        case "async" -> CompletableFuture.supplyAsync(() -> methods.length(how).join()).join();
        case "one thread" ->
            CompletableFuture.supplyAsync(() -> length(how).join(), ONE_THREAD).join();
        case "returned" -> relay.length(how).join();
        case "helper" -> inBackground(how).join();
        case "heavy" -> warren.pool().apply(HEAVY, how);
        default ->
            tasks.result(tasks.enqueue(Chores.LENGTH.with(how))).toCompletableFuture().join();
      };
    }

    private CompletableFuture<Integer> inBackground(String text) {
      return CompletableFuture.supplyAsync(() -> methods.length(text).join(), ONE_THREAD);
    }

    private CompletableFuture<Integer> length(String text) {
      return warren.pool().applyAsync(Chores.LENGTH, text).toCompletableFuture();
    }

    @Task(value = "heavy", slots = 2)
    public int heavy(String text) {
      return text.length();
    }
  }

  @BeforeAll
  static void start() {
    ONE.start(Nested.class);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"direct", "map", "imap", "heavy", "stored", "stage", "method", "executor"})
  void moreWaitingTasksThanSlotsAllEndAndTheSpareSlotsGo(String how) throws Exception {
    List<TaskId<Integer>> ids =
        Stream.generate(() -> ONE.tasks().enqueue(OUTER.with(how))).limit(12).toList();

    for (TaskId<Integer> id : ids) {
      assertThat(ONE.result(id)).isEqualTo(how.length());
    }
    Deadline.await(
        "two slots are left",
        Deadline.TASK,
        () -> ONE.beans.getBean(WorkerRuntime.class).slotCount() == 2);
  }

  @ParameterizedTest
  @ValueSource(strings = {"async", "one thread", "returned", "helper"})
  void anyOtherWaitGetsItsSpareSlotOnceTheWorkerStandsStill(String how) throws Exception {
    for (TaskId<Integer> id : ONE.tasks().enqueueAll(List.of(OUTER.with(how), OUTER.with(how)))) {
      assertThat(ONE.tasks().result(id).get(Deadline.HEALED)).isEqualTo(how.length());
    }
  }

  @Test
  void theFuturesOfTheirCallersDoNotHideSuchWaits() {
    Relay relay = ONE.beans.getBean(Relay.class);

    assertThat(Stream.of("a", "b", "c", "d").map(relay::byReference).toList())
        .allSatisfy(length -> assertThat(length).succeedsWithin(Deadline.TASK).isEqualTo(1));
  }
}
