package dev.warren.engine.result;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.Progress;
import dev.warren.engine.DefaultSettings;
import dev.warren.engine.TaskStore;
import dev.warren.engine.schema.StoreFixture;
import dev.warren.engine.task.NewRow;
import dev.warren.engine.task.StepState;
import dev.warren.engine.task.StoreIds;
import dev.warren.engine.task.StoredTask;
import dev.warren.engine.task.TaskOptions;
import dev.warren.engine.task.TaskState;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Which changes of a task a watcher receives; {@link WatchTest} has the rest. */
@Timeout(60)
class TaskWatchTest {

  private final TaskStore store = StoreFixture.memory();
  private final TaskWatch taskWatch = new TaskWatch(DefaultSettings.PRODUCER, store);
  private final StoredTask queued =
      StoredTask.submitted(
          StoreIds.next(0), "demo.sleep", "tasks", TaskOptions.NONE, Instant.EPOCH, null);
  private final List<String> states = new ArrayList<>();

  @BeforeEach
  void register() {
    taskWatch.start();
    taskWatch.register(
        queued.id(),
        null,
        new Watch.Listener<StoredTask>() {
          @Override
          public void onChange(StoredTask task, boolean isLast) {
            Progress progress = task.progress();
            states.add(task.state() + (progress == null ? "" : " " + progress.current()));
          }

          @Override
          public void onEnd() {
            states.add("end");
          }
        });
  }

  @AfterEach
  void stop() {
    taskWatch.stop();
  }

  @Test
  void eachStateAttemptAndProgressIsAChange() {
    taskWatch.changed(queued);
    taskWatch.changed(queued);
    taskWatch.changed(task(TaskState.STARTED, 1, null));
    taskWatch.changed(task(TaskState.STARTED, 2, null));
    taskWatch.changed(task(TaskState.STARTED, 2, new Progress(1, 10)));
    taskWatch.changed(task(TaskState.STARTED, 2, new Progress(2, 10)));
    taskWatch.changed(task(TaskState.FAILED, 2, null));

    assertThat(states)
        .containsExactly("QUEUED", "STARTED", "STARTED", "STARTED 1", "STARTED 2", "FAILED");
  }

  @Test
  void aPollReadsTheStore() {
    store.add(List.of(new NewRow(queued, "[]", "{}", null, true, null)));

    taskWatch.poll();

    assertThat(states).containsExactly("QUEUED");
  }

  private StoredTask task(TaskState state, int attempts, @Nullable Progress progress) {
    return new StoredTask(
        queued.id(),
        queued.task(),
        queued.queue(),
        queued.options(),
        state,
        attempts,
        0,
        null,
        null,
        queued.submittedAt(),
        null,
        null,
        progress,
        null,
        null,
        null,
        StepState.NONE,
        null);
  }
}
