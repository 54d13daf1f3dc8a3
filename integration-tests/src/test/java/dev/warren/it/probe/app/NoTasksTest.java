package dev.warren.it.probe.app;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.StoredTasks;
import dev.warren.TaskRef;
import dev.warren.it.kit.Ci;
import dev.warren.test.WarrenProbe;
import dev.warren.test.WarrenTest;
import dev.warren.worker.pool.PoolWorker;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;

/** The kit in an application that has no task, and switches Warren off for its other tests. */
@NullMarked
@Tag(Ci.IN_PROCESS)
@WarrenTest
@SpringBootTest(
    classes = PoolWorker.class,
    webEnvironment = SpringBootTest.WebEnvironment.NONE,
    properties = {"spring.config.name=none", "warren.enabled=false"})
class NoTasksTest {

  @Test
  void aCallOfAnotherApplicationsTaskWaits(@Autowired StoredTasks tasks, WarrenProbe warren) {
    tasks.enqueue(TaskRef.of("elsewhere", Void.class).with());

    assertThat(warren.drain().tasks("state:queued")).hasSize(1);
  }
}
