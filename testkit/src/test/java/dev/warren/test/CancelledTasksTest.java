package dev.warren.test;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.StoredTasks;
import dev.warren.TaskId;
import dev.warren.TaskRef;
import dev.warren.TaskStatus.State;
import dev.warren.worker.Batch;
import dev.warren.worker.Durable;
import dev.warren.worker.Task;
import dev.warren.worker.TaskContext;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tasks that catch the interrupt of their cancel, and return. */
@NullMarked
@Timeout(120)
class CancelledTasksTest {

  private final List<String> journal = new CopyOnWriteArrayList<>();
  @AutoClose private final WarrenProbe probe = WarrenProbe.of(new Work());
  private final StoredTasks tasks = probe.warren().stored();
  private volatile Runnable cancel = () -> {};

  final class Work {
    @Task("import")
    public void importRows(boolean restoresFlag) {
      new Thread(cancel).start();
      try {
        Thread.sleep(30_000);
      } catch (InterruptedException e) {
        if (restoresFlag) {
          Thread.currentThread().interrupt();
        }
      }
    }

    @Task("batch")
    @Batch(size = 1)
    public void batch(List<Boolean> calls) {
      importRows(calls.getFirst());
    }

    @Durable("durable")
    public void durable(boolean restoresFlag, TaskContext context) {
      context.step("begin", () -> {});
      if (journal.isEmpty()) { // the replay after the cancel does not wait
        journal.add("run");
        importRows(restoresFlag);
      }
    }

    @Task("search")
    public int search(boolean restoresFlag) {
      importRows(restoresFlag);
      return 42;
    }

    @Task("child")
    public void child(TaskContext context) {
      cancel = () -> tasks.cancel(TaskId.of(context.id()));
      importRows(true);
    }

    @Durable("parent")
    public void parent(TaskContext context) {
      context.start("import", TaskRef.of("child", Object.class).with()).get();
      context.step(
          "publish",
          () -> {
            journal.add("published");
          });
    }
  }

  @ParameterizedTest
  @CsvSource({
    "import, true, REVOKED",
    "import, false, REVOKED",
    "batch, true, REVOKED",
    "durable, true, REVOKED",
    "search, true, SUCCEEDED"
  })
  void aCancelledTaskSucceedsOnlyWithAValue(String name, boolean restoresFlag, State end) {
    TaskId<Object> id = tasks.enqueue(TaskRef.of(name, Object.class).with(restoresFlag));
    cancel = () -> tasks.cancel(id);

    probe.drain();

    assertThat(tasks.find(id).orElseThrow().state()).isEqualTo(end);
  }

  @Test
  void aDurableParentDoesNotGoOnAfterItsCancelledChild() {
    tasks.enqueue(TaskRef.of("parent", Object.class).with());

    probe.drain();

    assertThat(journal).isEmpty();
  }
}
