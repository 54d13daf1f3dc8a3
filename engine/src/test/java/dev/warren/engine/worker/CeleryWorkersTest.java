package dev.warren.engine.worker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.eq;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import dev.warren.control.RemoteControl;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

/** A Celery worker's heartbeat has neither queues nor slots, and still counts for the load. */
class CeleryWorkersTest {

  private static final String NAME = "celery@host";

  private final AtomicLong nanos = new AtomicLong();
  private final Throughput throughput = new Throughput(Set.of("tasks"), nanos::get);
  private final CeleryWorkers celery = new CeleryWorkers();
  private final WorkerRegistry registry = new WorkerRegistry(celery, throughput, nanos::get);
  private final RemoteControl commands = mock(RemoteControl.class);

  private void heartbeat(int active, int processed) {
    String json =
        "{\"type\":\"worker-heartbeat\",\"hostname\":\"%s\",\"sw_ident\":\"py-celery\",\"active\":%d,\"processed\":%d}"
            .formatted(NAME, active, processed);
    registry.add(
        Objects.requireNonNull(
            WorkerEvent.read(JsonMapper.shared().readTree(json), Instant.EPOCH)));
  }

  private void answer(String question, String answer) {
    when(commands.askEach(eq(List.of(NAME)), eq(question), any(), any()))
        .thenReturn(
            CompletableFuture.completedFuture(Map.of(NAME, JsonMapper.shared().readTree(answer))));
  }

  private WorkerEvent known() {
    return registry.find(NAME).orElseThrow().event();
  }

  @Test
  void theTasksOfAWorkerWithOneQueueAreThatQueues() {
    answer("active_queues", "[{\"name\":\"tasks\"}]");
    answer("stats", "{\"pool\":{\"max-concurrency\":4}}");
    heartbeat(2, 10);
    celery.refresh(registry.live(), commands);
    heartbeat(2, 10);
    for (int i = 1; i <= 10; i++) { // two tasks at a time, one ends every second
      nanos.addAndGet(Duration.ofSeconds(1).toNanos());
      heartbeat(2, 10 + i);
    }

    assertThat(known().slots()).isEqualTo(4);
    assertThat(known().queues().get("tasks").running()).isEqualTo(2);
    assertThat(throughput.meanSeconds("tasks")).isEqualTo(2);
    assertThat(known().isVague()).isFalse();
  }

  @Test
  void theTasksOfAWorkerWithSeveralQueuesAreNotCounted() {
    answer("active_queues", "[{\"name\":\"tasks\"},{\"name\":\"mail\"}]");
    answer("stats", "{}");
    heartbeat(2, 10);
    celery.refresh(registry.live(), commands);
    heartbeat(2, 10);

    assertThat(known().isVague()).isTrue();
    assertThat(known().queues().get("tasks").running()).isZero();
  }
}
