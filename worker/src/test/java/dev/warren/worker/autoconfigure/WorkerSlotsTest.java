package dev.warren.worker.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class WorkerSlotsTest {

  /** As in an application without them: a signature would need the class. */
  @Test
  void itsOwnMethodsNeedNeitherHealthNorMetrics() {
    assertThat(WorkerSlotsAutoConfiguration.class.getDeclaredMethods()).isEmpty();
  }
}
