package dev.warren.worker.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.worker.job.SlotCount;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.junit.jupiter.api.Test;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.Status;

class WorkerSlotsTest {

  private final SlotCount fewer = new SlotCount(100, 49);

  @Test
  void healthTellsHowManySlotsTakeTasks() {
    Health health = WorkerSlotsAutoConfiguration.SlotsHealth.health(fewer);

    assertThat(health.getStatus()).isEqualTo(Status.UP);
    assertThat(health.getDetails())
        .containsEntry("slots", 100)
        .containsEntry("slotsWithChannels", 49);
  }

  /** As in an application without them: a signature would need the class. */
  @Test
  void itsOwnMethodsNeedNeitherHealthNorMetrics() {
    assertThat(WorkerSlotsAutoConfiguration.class.getDeclaredMethods()).isEmpty();
  }

  @Test
  void aGaugeTellsHowManySlotsHaveNoChannel() {
    SimpleMeterRegistry registry = new SimpleMeterRegistry();
    WorkerSlotsAutoConfiguration.SlotsMeter.register(registry, () -> fewer);

    assertThat(registry.get("warren.slots.without.channel").gauge().value()).isEqualTo(51);
  }
}
