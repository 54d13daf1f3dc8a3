package dev.warren.it.durable;

import dev.warren.it.kit.ProducerProcess;

/** Durable tasks with H2. */
class H2DurableTest extends LongTasksContract {
  @Override
  ProducerProcess.Spec withDatabase(ProducerProcess.Spec spec) {
    return spec;
  }
}
