package dev.warren.it.durable;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.Group;
import dev.warren.TaskCall;
import dev.warren.TaskId;
import dev.warren.TaskRef;
import dev.warren.WarrenException.TaskFailedException;
import dev.warren.it.kit.CeleryWorker;
import dev.warren.it.kit.Deadline;
import dev.warren.it.kit.ProducerProcess;
import dev.warren.it.kit.TestPostgres;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Durable tasks with PostgreSQL, and with children that Celery runs. */
class PostgresDurableTest extends LongTasksContract {
  @Override
  ProducerProcess.Spec withDatabase(ProducerProcess.Spec spec) {
    return spec.database(
        TestPostgres.shared().newDatabase(), TestPostgres.USER, TestPostgres.PASSWORD);
  }

  @Test
  void aJavaParentGetsTheResultsAndTheFailureOfChildrenOnACeleryWorker() throws Exception {
    TaskRef<Integer> add = TaskRef.of("p.add", Integer.class);
    TaskCall<Object> parent =
        DurableWork.durable(
            c -> {
              List<Integer> sums =
                  c.apply(
                      "sums",
                      Group.of(add.with(1, 2).onQueue("python"), add.with(3, 4).onQueue("python")));
              try {
                return c.apply(
                    "fail", TaskRef.of("p.fail", Object.class).with(1).onQueue("python"));
              } catch (TaskFailedException e) {
                return sums + " " + e.remoteType();
              }
            });
    CeleryWorker celery = CeleryWorker.startReady(uri, "python", "tasks", "python@here", 1);
    try (celery) {
      assertThat(tasks.result(tasks.enqueue(parent)).get(Deadline.TASK))
          .isEqualTo("[3, 7] ValueError");
      TaskId<String> tracked =
          tasks.enqueue(
              TaskRef.of("p.sleep", String.class).with("/dev/null", "k", 0).onQueue("python"));
      result(tracked);
      assertThat(get(tracked, "").path("worker").asString("")).isEqualTo("python@here");
      assertThat(get(tracked, "").path("startedAt").isString()).isTrue();
    }
  }
}
