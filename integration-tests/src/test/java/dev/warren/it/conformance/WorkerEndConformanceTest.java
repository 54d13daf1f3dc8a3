package dev.warren.it.conformance;

import static dev.warren.it.conformance.Tasks.WORK;
import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.AsyncResult;
import dev.warren.Warren;
import dev.warren.WorkerPool;
import dev.warren.it.kit.Deadline;
import dev.warren.it.kit.PlainAmqp;
import dev.warren.it.kit.TestBroker;
import dev.warren.it.kit.WorkerProcess;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** The end of a worker on a shared queue: row W4. */
class WorkerEndConformanceTest {

  private final String queue = TestBroker.uniqueName("end");
  @AutoClose private final Warren warren = Warren.connect(TestBroker.shared().uri());
  @AutoClose private final PlainAmqp amqp = PlainAmqp.to(TestBroker.shared().uri());

  @Test
  void w4_aWorkerThatIsToldToEndFinishesItsTasksAndTakesNoMore() throws Exception {
    Work work = new Work();
    WorkerPool own = warren.pool(queue);
    try (WorkerProcess worker =
        WorkerProcess.on(TestBroker.shared().uri())
            .queue(queue)
            .running(ConformanceWorker.class)
            .startReady()) {
      List<AsyncResult<String>> handles =
          work.held(0, 6).stream().map(item -> own.applyAsync(WORK, item)).toList();
      Deadline.await("both slots run", Deadline.TASK, () -> work.journal().begun().size() == 2);

      worker.sigterm();
      Deadline.await("it takes no more", Deadline.TASK, () -> own.queue().consumers() == 0);
      work.release();
      worker.awaitExit();

      List<String> run = work.journal().begun();
      assertThat(run).hasSize(2);
      assertThat(work.journal().ended()).containsExactlyInAnyOrderElementsOf(run);
      for (String key : run) {
        assertThat(handles.get(Integer.parseInt(key)).get(Deadline.TASK)).isEqualTo(key);
      }
      assertThat(amqp.count(queue)).isEqualTo(4);
    } finally {
      own.terminate();
    }
  }
}
