package dev.warren.engine.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.engine.history.TaskCounts.Count;
import dev.warren.engine.task.CountedTask;
import dev.warren.engine.task.TaskOutcome;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class TaskCountsTest {

  private final TaskCounts counts = new TaskCounts();

  private static CountedTask succeeded(String task) {
    return new CountedTask(
        "q", task, "w", TaskOutcome.SUCCEEDED, Duration.ofMillis(2), Duration.ZERO);
  }

  @Test
  void equalTasksHaveOneCountWhichIsTakenOnce() {
    counts.add(succeeded("a"));
    counts.add(succeeded("a"));

    assertThat(counts.take())
        .containsExactly(new Count("q", "a", "w", TaskOutcome.SUCCEEDED, 2, "2:2", "0:2", ""));
    assertThat(counts.take()).isEmpty();
  }

  @Test
  void manyCombinationsNeedNoMoreMemoryAndNoneIsLost() {
    for (int i = 0; i < 10_000; i++) {
      counts.add(succeeded("task" + i));
    }

    List<Count> taken = counts.take();
    assertThat(taken).hasSize(TaskCounts.MOST + 1);
    assertThat(taken.stream().mapToLong(Count::tasks).sum()).isEqualTo(10_000);
    assertThat(taken.stream().filter(one -> one.task().equals(TaskCounts.OTHER)))
        .singleElement()
        .returns(10_000L - TaskCounts.MOST, Count::tasks);
  }
}
