package dev.warren.engine.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.engine.TaskStore;
import dev.warren.engine.schema.StoreFixture;
import dev.warren.engine.task.NewRow;
import dev.warren.engine.task.StoreIds;
import dev.warren.engine.task.StoredTask;
import dev.warren.engine.task.TaskOptions;
import dev.warren.engine.task.TaskState;
import dev.warren.engine.task.Updates;
import dev.warren.engine.worker.CeleryWorkers;
import dev.warren.engine.worker.Throughput;
import dev.warren.engine.worker.WorkerEvent;
import dev.warren.engine.worker.WorkerRegistry;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

class SilentWorkersTest {
  private static final Instant NOW = Instant.parse("2026-12-01T12:00:00Z");

  private final AtomicLong nanos = new AtomicLong();
  private final AtomicBoolean hearsBroker = new AtomicBoolean(true);
  private final TaskStore store = StoreFixture.memory();
  private final WorkerRegistry workers =
      new WorkerRegistry(new CeleryWorkers(), new Throughput(Set.of(), nanos::get), nanos::get);
  private final SilentWorkers watch =
      new SilentWorkers(workers, hearsBroker::get, store.database, store.after, nanos::get);
  private final UUID id = StoreIds.next(NOW.toEpochMilli());

  @BeforeEach
  void startATask() {
    StoredTask task = StoredTask.submitted(id, "t", "tasks", TaskOptions.NONE, NOW, null);
    store.add(List.of(new NewRow(task, "[]", "{}", NOW, false, null)));
    store.apply(List.of(Updates.started(id, 1)), NOW);
    heartbeat();
  }

  @Test
  void theTaskOfASilentWorkerWaitsAndItsLateReplyCounts() {
    pass(12);
    assertThat(task().state()).isEqualTo(TaskState.STARTED);
    pass(6);
    assertThat(task().state()).isEqualTo(TaskState.QUEUED);
    assertThat(String.valueOf(task().error())).contains("stopped reporting");

    store.apply(List.of(Updates.success(id, "1")), NOW);

    assertThat(task())
        .returns(TaskState.SUCCEEDED, StoredTask::state)
        .returns(1, StoredTask::attempts)
        .returns(null, StoredTask::error);
  }

  @Test
  void itRunsAgainWhenTheWorkerReturns() {
    pass(18);
    heartbeat();
    pass(2);

    assertThat(task())
        .returns(TaskState.STARTED, StoredTask::state)
        .returns(null, StoredTask::error);
  }

  @Test
  void neitherAnOutageOfTheBrokerNorAPauseOfTheEngineCounts() {
    hearsBroker.set(false);
    pass(60);
    hearsBroker.set(true);
    pass(10);
    nanos.addAndGet(SilentWorkers.PERIOD.multipliedBy(30).toNanos());
    pass(10);

    assertThat(task().state()).isEqualTo(TaskState.STARTED);
  }

  private StoredTask task() {
    return store.find(id).orElseThrow();
  }

  private void heartbeat() {
    Map<String, String> event =
        Map.of(
            "type",
            "worker-heartbeat",
            "sw_ident",
            "warren",
            "hostname",
            Objects.requireNonNull(task().worker()));
    workers.add(
        Objects.requireNonNull(WorkerEvent.read(JsonMapper.shared().valueToTree(event), NOW)));
  }

  private void pass(int seconds) {
    for (long left = seconds; left > 0; left -= SilentWorkers.PERIOD.toSeconds()) {
      nanos.addAndGet(SilentWorkers.PERIOD.toNanos());
      watch.check();
    }
  }
}
