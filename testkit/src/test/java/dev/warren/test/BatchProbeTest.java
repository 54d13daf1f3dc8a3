package dev.warren.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.AsyncResult;
import dev.warren.StoredMap;
import dev.warren.StoredTasks;
import dev.warren.TaskCall;
import dev.warren.TaskRef;
import dev.warren.WorkerPool;
import dev.warren.worker.Batch;
import dev.warren.worker.BatchContext;
import dev.warren.worker.Task;
import dev.warren.worker.TaskContext;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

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

    @Task("tenant")
    @Batch
    public List<String> tenant(List<Integer> numbers, TaskContext context) {
      runs.add(List.copyOf(numbers));
      return Collections.nCopies(numbers.size(), (String) context.headers().get("tenant"));
    }

    @Task("mail")
    @Batch
    public void mail(List<Integer> numbers, BatchContext batch) {
      runs.add(List.copyOf(numbers));
      batch.fail(0, new IllegalStateException("its own failure"));
      throw new IllegalArgumentException("no address");
    }

    @Task(value = "slow", maxRetries = 1)
    @Batch
    public void slow(List<Integer> numbers, BatchContext batch) throws InterruptedException {
      runs.add(List.copyOf(numbers));
      if (batch.calls().getFirst().attempt() == 1) {
        Thread.currentThread().join();
      }
    }

    @Task("endless")
    @Batch
    public void endless(List<Integer> numbers) throws InterruptedException {
      runs.add(List.copyOf(numbers));
      Thread.currentThread().join();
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
  void callsShareABatchOnlyWithinOneContext() throws Exception {
    TaskRef<String> tenant = TaskRef.of("tenant", String.class);
    BiFunction<Integer, String, TaskCall<String>> call =
        (number, name) ->
            tenant
                .with(number)
                .header("tenant", name)
                .header("x-b3-spanid", "span" + number)
                .header("request", "request" + number)
                .header("context-ignored", "request");
    List<AsyncResult<String>> calls =
        List.of(
            pool.applyAsync(call.apply(1, "acme")),
            pool.applyAsync(call.apply(2, "bolt")),
            tasks.result(tasks.enqueue(call.apply(3, "acme"))),
            tasks.result(tasks.enqueue(call.apply(4, "bolt"))));

    probe.drain();

    assertThat(calls).map(AsyncResult::get).containsExactly("acme", "bolt", "acme", "bolt");
    assertThat(runs).map(Set::copyOf).containsExactlyInAnyOrder(Set.of(1, 3), Set.of(2, 4));
  }

  @Test
  void aBatchThatThrowsFailsItsCallsAndRepeatsNone() {
    TaskRef<Object> mail = TaskRef.of("mail", Object.class);
    List<AsyncResult<Object>> calls =
        List.of(
            pool.applyAsync(mail, 0),
            pool.applyAsync(mail, 1),
            tasks.result(tasks.enqueue(mail.with(2))));
    probe.drain();
    StoredMap<Object> chunk = tasks.map(mail.with(), range(3, 7), 4);
    probe.drain();

    assertThat(runs).containsExactly(range(0, 3), range(3, 7));
    assertThatThrownBy(calls.get(0)::get).hasMessageContaining("its own failure");
    assertThatThrownBy(calls.get(1)::get).hasMessageContaining("no address");
    assertThatThrownBy(calls.get(2)::get).hasMessageContaining("no address");
    assertThat(chunk.status().failed()).isEqualTo(4);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void afterATimeLimitEachCallOfABatchFollowsItsOwnRetries(boolean isSoft) {
    Duration limit = Duration.ofMillis(300);
    List<AsyncResult<Object>> calls =
        range(0, 2).stream()
            .map(TaskRef.of("slow", Object.class)::with)
            .map(
                call -> pool.applyAsync(isSoft ? call.softTimeLimit(limit) : call.timeLimit(limit)))
            .toList();

    probe.drain();
    assertThat(runs).containsExactly(range(0, 2));

    probe.advance(Duration.ofHours(1));
    assertThat(calls).allMatch(AsyncResult::isSuccessful);
  }

  @Test
  void aTimeLimitFailsAllItemsOfAStoredChunksBatchAndRepeatsNone() {
    TaskCall<Object> call =
        TaskRef.of("endless", Object.class).with().timeLimit(Duration.ofMillis(300));
    StoredMap<Object> map = tasks.map(call, range(0, 3), 3);

    probe.drain();

    assertThat(runs).containsExactly(range(0, 3));
    assertThat(map.status().failed()).isEqualTo(3);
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
