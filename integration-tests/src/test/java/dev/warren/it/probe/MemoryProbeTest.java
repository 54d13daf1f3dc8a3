package dev.warren.it.probe;

import dev.warren.it.kit.Ci;
import dev.warren.test.WarrenProbe;
import org.junit.jupiter.api.Tag;

@Tag(Ci.MAIN_JOB)
class MemoryProbeTest extends ProbeContract {

  @Override
  WarrenProbe.Builder choose(WarrenProbe.Builder builder) {
    return builder;
  }
}
