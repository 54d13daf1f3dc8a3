package dev.warren.worker.telemetry;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.wire.TaskMessage;
import dev.warren.worker.outcome.Outcome;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class MicrometerTelemetryTest {
  private final SimpleMeterRegistry registry = new SimpleMeterRegistry();
  private final MicrometerTelemetry telemetry = new MicrometerTelemetry(registry);

  @Test
  void theProbeOfTheSearchForLostTasksIsNotCountedAsATask() {
    run(TaskMessage.of("probe", "celery.accumulate", List.of(), Map.of()));
    assertThat(registry.getMeters()).isEmpty();

    run(TaskMessage.of("call", "celery.accumulate", List.of(1), Map.of()));
    assertThat(registry.get("warren.tasks.finished").counter().count()).isOne();
  }

  private void run(TaskMessage task) {
    telemetry.started("tasks", task, Duration.ZERO);
    telemetry.ended("tasks", task, Outcome.expired(), Duration.ZERO);
  }
}
