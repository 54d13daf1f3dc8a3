package dev.warren.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.ProgressBar;
import dev.warren.StoredMap;
import dev.warren.StoredTasks;
import dev.warren.TaskQuery;
import dev.warren.TaskRef;
import dev.warren.worker.Batch;
import dev.warren.worker.BatchContext;
import dev.warren.worker.Snooze;
import dev.warren.worker.Task;
import dev.warren.worker.TaskContext;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Stored maps of a batched task, in the kit. */
@Timeout(120)
class MapProbeTest {
  private static final TaskRef<Integer> SHARE = TaskRef.of("share", Integer.class);

  static final class Work {
    @Task("share")
    @Batch(halveOnFailure = true)
    public List<Integer> share(List<Integer> numbers) {
      return numbers.stream().map(number -> 100 / number).toList();
    }
  }

  @AutoClose private final WarrenProbe probe = WarrenProbe.of(new Work());
  private final StoredTasks tasks = probe.warren().stored();

  @Test
  void itsItemsAreRecordedAndRunWhenTheirResultsAreRead() {
    StoredMap<Integer> map = tasks.map(SHARE, List.of(2, 4));

    probe.assertEnqueued(SHARE.with(4));
    assertThat(map.status().done()).isZero();
    assertThat(map.results().stream()).containsExactly(50, 25);
  }

  @Test
  void aWaitRunsAMapThatWasFoundAndItsRetry() throws InterruptedException {
    StoredMap<Integer> map =
        tasks.findMap(tasks.map(SHARE, List.of(0, 4)).id(), SHARE).orElseThrow();

    assertThat(map.await(Duration.ofSeconds(1))).isEqualTo(new StoredMap.Status(2, 2, 1, true));
    assertThat(map.retryFailed().await(Duration.ofSeconds(1)))
        .isEqualTo(new StoredMap.Status(1, 1, 1, true));
  }

  @Test
  void aProgressBarDoesNotWaitForATimeThatNeverComes() {
    StoredMap<Integer> map = tasks.map(SHARE.with().countdown(Duration.ofHours(1)), List.of(2));

    assertThatThrownBy(() -> ProgressBar.await(map)).hasMessageContaining("advance the probe");
  }

  @Test
  void aWholeListInOneCallAndAKeyInPlaceOfAnIdAreExplained() {
    assertThatThrownBy(() -> probe.perform(SHARE.with(List.of(2, 4))))
        .hasMessageContaining("each call of a batched task sends one element");
    assertThatThrownBy(() -> StoredMap.end("books-2026")).hasMessageContaining("StoredMap.id()");
  }

  @Test
  void aSearchGivesTheResultsOfItemsAsTheirTaskReturnedThem() {
    tasks.map(SHARE.with(), List.of(2, 4, 5), 2);
    probe.drain();
    assertThat(tasks.search(TaskQuery.all()).items())
        .map(part -> String.valueOf(part.result()))
        .containsExactlyInAnyOrder("[50, 25]", "20");
  }

  static final class Flaky {
    @Task("attempts")
    public String attempts(int failures, TaskContext context) {
      if (context.retries() < failures) {
        throw new IllegalStateException("not yet");
      }
      return context.attempt() + "/" + context.retries();
    }
  }

  @Test
  void eachItemOfAChunkCountsItsOwnAttempts() {
    try (WarrenProbe flaky = WarrenProbe.of(new Flaky())) {
      StoredMap<String> map =
          flaky
              .warren()
              .stored()
              .map(
                  TaskRef.of("attempts", String.class).with().maxRetries(2),
                  List.of(0, 1, 0, 2, 0, 1),
                  6);

      flaky.advance(Duration.ofMinutes(1));

      assertThat(map.results().stream()).containsExactly("1/0", "2/1", "1/0", "3/2", "1/0", "2/1");
    }
  }

  static final class Fees {
    @Task("fee")
    @Batch(halveOnFailure = true)
    public List<Integer> add(List<int[]> amounts) {
      amounts.forEach(amount -> amount[0]++);
      return amounts.stream().map(amount -> 100 / amount[0]).toList();
    }
  }

  @Test
  void theHalvesOfAFailedBatchGetTheArgumentsAsTheyWerePassed() {
    try (WarrenProbe fees = WarrenProbe.of(new Fees())) {
      List<List<Integer>> amounts = List.of(List.of(1), List.of(-1));
      assertThat(
              fees.warren()
                  .stored()
                  .map(TaskRef.of("fee", Integer.class).with(), amounts, 2)
                  .results()
                  .next())
          .isEqualTo(50);
    }
  }

  static final class Forgetful {
    @Batch
    public List<String> push(List<String> orders) {
      return orders;
    }
  }

  @Test
  void aBatchThatIsNoTaskStopsTheStart() {
    assertThatThrownBy(() -> WarrenProbe.of(new Forgetful()).close())
        .hasMessageContaining("needs @Task");
  }

  static final class Items {
    final List<Integer> done = new CopyOnWriteArrayList<>();

    @Task(value = "retried", maxRetries = 2)
    public int retried(int failures, TaskContext context) {
      if (context.retries() < failures) {
        throw new IllegalStateException("not yet");
      }
      done.add(failures);
      return failures;
    }

    @Task(value = "snoozing", maxRetries = 1)
    public int snoozing(int snoozes, TaskContext context) {
      if (context.retries() < snoozes) {
        throw Snooze.of(Duration.ofSeconds(1));
      }
      if (snoozes > 0 && context.retries() == snoozes) {
        throw new IllegalStateException("needs the one retry");
      }
      done.add(snoozes);
      return snoozes;
    }

    @Task("batched")
    @Batch(halveOnFailure = true)
    public List<Integer> batched(List<Integer> numbers) {
      if (numbers.contains(0)) {
        throw new IllegalStateException("poison");
      }
      done.addAll(numbers);
      return numbers;
    }

    @Task("sizedTogether")
    @Batch
    public List<String> sizedTogether(List<Integer> kilobytes) {
      done.addAll(kilobytes);
      return kilobytes.stream().map(size -> "x".repeat(size * 1024)).toList();
    }

    @Task(value = "picky", maxRetries = 1, retryOn = IllegalStateException.class)
    @Batch
    public void picky(List<Integer> numbers, BatchContext batch) {
      done.addAll(numbers);
      for (int i = 0; i < numbers.size(); i++) {
        if (numbers.get(i) != 0) {
          batch.fail(
              i,
              numbers.get(i) > 0
                  ? new IllegalStateException("again")
                  : new IllegalArgumentException("final"));
        }
      }
    }

    @Task("sized")
    public String sized(int kilobytes, TaskContext context) {
      done.add(kilobytes * context.attempt());
      return "x".repeat(kilobytes * 1024);
    }
  }

  private static void assertChunk(
      String task, List<Integer> items, int failed, List<Integer> done) {
    Items work = new Items();
    try (WarrenProbe own = WarrenProbe.of(work)) {
      StoredMap<Object> map =
          own.warren().stored().map(TaskRef.of(task, Object.class).with(), items, items.size());

      own.advance(Duration.ofMinutes(1));

      assertThat(work.done).isEqualTo(done);
      assertThat(map.status())
          .isEqualTo(new StoredMap.Status(items.size(), items.size(), failed, true));
    }
  }

  @Test
  void eachItemOfAChunkGetsTheRetriesOfItsTask() {
    assertChunk("retried", List.of(0, 2, 3, 0, 1), 1, List.of(0, 2, 0, 1));
  }

  @Test
  void anItemOfAChunkSnoozesWithoutUsingUpARetry() {
    assertChunk("snoozing", List.of(0, 3, 0, 2), 0, List.of(0, 3, 0, 2));
  }

  @Test
  void theItemsBehindOneThatMakesItsBatchThrowSucceedOnce() {
    assertChunk("batched", List.of(1, 0, 2, 3, 0, 4), 2, List.of(1, 2, 3, 4));
  }

  @Test
  void aResultThatIsTooLargeFailsItsItemAloneAndTheOthersNeedNotShareAMessage() {
    List<Integer> kilobytes = List.of(1, 2000, 400, 401, 402, 403, 2);

    assertChunk("sized", kilobytes, 1, kilobytes);
  }

  @Test
  void anItemWhoseResultDoesNotFitTheRestOfTheReplyRunsOnce() {
    List<Integer> kilobytes = List.of(400, 900, 401, 901);
    assertChunk("sized", kilobytes, 0, kilobytes);
  }

  @Test
  void theItemsOfABatchRunOnceHoweverLargeTheirResultsAre() {
    List<Integer> kilobytes = List.of(400, 900, 1, 2000, 200, 201, 901);
    assertChunk("sizedTogether", kilobytes, 1, kilobytes);
  }

  @Test
  void eachFailureInTheBatchOfAChunkCountsAsAnAttemptOfItsItem() {
    assertChunk("picky", List.of(1, -1, 0, 2, -2, 3), 5, List.of(1, -1, 0, 2, -2, 3, 1, 2, 3));
  }

  static final class SharesOfATotal {
    @Task("share")
    public int share(int total, int number) {
      return total / number;
    }
  }

  @Test
  void aRehearsalSeesTheItemsOfAMap() {
    tasks.map(SHARE.with().countdown(Duration.ofHours(1)), List.of(2, 4, 5), 2);

    assertThat(probe.rehearse().findings()).isEmpty();
    assertThat(probe.rehearse(new SharesOfATotal()).toString()).contains("2 share would fail");
  }
}
