package dev.warren.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.TaskRef;
import dev.warren.Warren;
import dev.warren.it.harm.HarmWorker;
import dev.warren.it.kit.Deadline;
import dev.warren.it.kit.TestBroker;
import dev.warren.it.kit.WorkerProcess;
import org.junit.jupiter.api.Test;

/** A worker in an application whose requests run on virtual threads. */
class VirtualThreadsTest {

  @Test
  void springsPropertyDoesNotChooseTheThreadsOfTasks() throws Exception {
    String queue = TestBroker.uniqueName("virtual");
    String uri = TestBroker.shared().uri();
    try (var _ =
            WorkerProcess.on(uri)
                .queue(queue)
                .running(HarmWorker.class)
                .set("spring.threads.virtual.enabled", true)
                .startEmbedded();
        Warren warren = Warren.connect(uri)) {
      TaskRef<String> thread = TaskRef.of("harm.thread", String.class);

      assertThat(warren.pool(queue).applyAsync(thread).get(Deadline.TASK)).startsWith("Thread[");
    }
  }
}
