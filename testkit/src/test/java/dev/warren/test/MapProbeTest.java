package dev.warren.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.ProgressBar;
import dev.warren.StoredMap;
import dev.warren.StoredTasks;
import dev.warren.TaskRef;
import dev.warren.worker.Batch;
import dev.warren.worker.Task;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Stored maps of a batched task, in the kit. */
@Timeout(120)
class MapProbeTest {
  private static final TaskRef<Integer> SHARE = TaskRef.of("share", Integer.class);

  static final class Work {
    @Task("share")
    @Batch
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
}
