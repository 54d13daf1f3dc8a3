package dev.warren.it.durable;

import dev.warren.it.kit.Ci;
import dev.warren.it.kit.ProducerProcess;
import org.junit.jupiter.api.Tag;

/** Durable tasks with H2. */
@Tag(Ci.IN_PROCESS)
class H2DurableTest extends LongTasksContract {
  @Override
  ProducerProcess.Spec withDatabase(ProducerProcess.Spec spec) {
    return spec;
  }
}
