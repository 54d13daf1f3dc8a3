package dev.warren.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.AsyncResult;
import dev.warren.StoredTasks;
import dev.warren.TaskRef;
import dev.warren.WorkerPool;
import dev.warren.worker.Batch;
import dev.warren.worker.Task;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Single calls of a batched task, in the kit. */
@Timeout(120)
class BatchProbeTest {
  private static final TaskRef<Integer> SAME = TaskRef.of("same", Integer.class);
  private static final TaskRef<Integer> PLAIN = TaskRef.of("plain", Integer.class);

  final class Work {

    @Task(value = "same", maxConcurrent = 40)
    @Batch(size = 40, maxWait = "1m")
    public List<Integer> same(String mode, List<Integer> numbers) throws Exception {
      runs.add(List.copyOf(numbers));
      if (mode.equals("wait")) {
        runs.add(List.of(pool.applyAsync(PLAIN, -1).get()));
      }
      if (mode.equals("sort")) {
        numbers.sort(null);
      }

      return numbers;
    }

    @Task("plain")
    public int plain(int number) {
      return number;
    }
  }

  private final List<List<Integer>> runs = new CopyOnWriteArrayList<>();
  @AutoClose private final WarrenProbe probe = WarrenProbe.of(new Work());
  private final WorkerPool pool = probe.warren().pool();
  private final StoredTasks tasks = probe.warren().stored();

  private static List<Integer> range(int from, int to) {
    return IntStream.range(from, to).boxed().toList();
  }

  @Test
  void waitingCallsFillBatchesAndEndInTheirOrder() {
    List<Integer> ended = new CopyOnWriteArrayList<>();
    for (int number : range(0, 42)) {
      var _ = pool.applyAsync(SAME, "", number).toCompletableFuture().thenAccept(ended::add);
      pool.applyAsync(PLAIN, number);
    }

    probe.drain();

    assertThat(runs).containsExactly(range(0, 40), range(40, 42));
    assertThat(ended).isEqualTo(range(0, 42));
  }

  @Test
  void callsWithAnotherParameterRunApartAndCancelledOrDelayedOnesStayOut() {
    tasks.enqueue(SAME.with("a", 1));
    tasks.enqueue(SAME.with("b", 2));
    tasks.cancel(tasks.enqueue(SAME.with("a", 3)));
    tasks.enqueue(SAME.with("a", 4).countdown(Duration.ofSeconds(1)));
    tasks.enqueue(SAME.with("a", 5));

    probe.drain();

    assertThat(runs).containsExactly(List.of(1, 5), List.of(2));
  }

  @Test
  void gatheringDefersNoCallBeyondMaxConcurrent() {
    range(0, 42).forEach(number -> pool.applyAsync(SAME, "mode" + number % 2, number));

    probe.drain();

    assertThat(runs.stream().flatMap(List::stream)).hasSize(42);
  }

  @Test
  void aLimitBoundsABatch() {
    probe.limit("two", Map.of("concurrent", 2));
    range(0, 4).forEach(number -> tasks.enqueue(SAME.with("", number).limits("two")));

    probe.drain();

    assertThat(runs).map(List::size).containsExactly(2, 2);
  }

  @Test
  void aBatchMayWaitForAnotherTask() {
    range(0, 40).forEach(number -> pool.applyAsync(SAME, "wait", number));

    probe.drain();

    assertThat(runs).containsExactly(range(0, 40), List.of(-1));
  }

  @Test
  void eachCallOfABatchCanBeDeliveredTwice() {
    probe.deliverTwice();
    range(0, 2).forEach(number -> pool.applyAsync(SAME, "", number));

    probe.drain();

    assertThat(runs.stream().flatMap(List::stream)).containsExactlyInAnyOrder(0, 0, 1, 1);
  }

  @Test
  void aMethodThatSortsItsListFailsWithTheRemedy() {
    List<AsyncResult<Integer>> calls =
        Stream.of(2, 1).map(number -> pool.applyAsync(SAME, "sort", number)).toList();

    probe.drain();

    assertThat(calls)
        .allSatisfy(call -> assertThatThrownBy(call::get).hasMessageContaining("change a copy"));
  }
}
