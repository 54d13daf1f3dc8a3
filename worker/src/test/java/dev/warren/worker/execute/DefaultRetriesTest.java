package dev.warren.worker.execute;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.TaskApi;
import dev.warren.wire.WireFormat;
import dev.warren.worker.Durable;
import dev.warren.worker.Task;
import dev.warren.worker.TaskContext;
import dev.warren.worker.declare.PlainTasks;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class DefaultRetriesTest {
  @TaskApi
  public interface Mails {
    void send();
  }

  public static final class Work implements Mails {
    @Override
    public void send() {}

    @Task("plain")
    public void plain() {}

    @Task(value = "never", maxRetries = 0)
    public void never() {}

    @Task(value = "twice", maxRetries = 2)
    public void twice() {}

    @Durable("durable")
    public void durable(TaskContext context) {}
  }

  @Test
  void theDefaultCountsForTasksThatNameNoRetriesAndHaveNoSteps() {
    TaskRegistry registry = new TaskRegistry(new WireFormat(1_000)).retryingByDefault(7);

    PlainTasks.register(new Work(), registry);

    assertThat(
            Stream.of("Mails.send", "plain", "never", "twice", "durable")
                .map(name -> Objects.requireNonNull(registry.rulesOf(name)).retries().most()))
        .containsExactly(7, 7, 0, 2, 0);
  }
}
