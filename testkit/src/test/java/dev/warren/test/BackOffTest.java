package dev.warren.test;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.TaskId;
import dev.warren.TaskRef;
import dev.warren.worker.Snooze;
import dev.warren.worker.Task;
import dev.warren.worker.TaskContext;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The store has each wait of a stored task, so no restart ends it. */
class BackOffTest {
  private static final TaskRef<Integer> NOTIFY = TaskRef.of("notify", Integer.class);

  @AutoClose private final WarrenProbe probe = WarrenProbe.of(new Partner());

  static final class Partner {
    @Task(value = "notify", maxRetries = 1, backoff = "1h", maxBackoff = "1h")
    public int send(boolean snoozes, TaskContext context) throws IOException {
      if (context.attempt() > 1) {
        return context.attempt();
      }
      if (snoozes) {
        throw Snooze.of(Duration.ofHours(1));
      }
      throw new IOException("the partner is away");
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aWaitThatTheTaskItselfAsksForHasItsEndInTheStore(boolean snoozes) {
    TaskId<Integer> id = probe.warren().stored().enqueue(NOTIFY.with(snoozes));
    probe.advance(Duration.ofMinutes(30));

    assertThat(probe.tasks("waiting:delay")).singleElement().matches(task -> task.dueAt() != null);

    probe.advance(Duration.ofHours(1));
    assertThat(probe.warren().stored().find(id).orElseThrow().result()).isEqualTo(2);
  }
}
