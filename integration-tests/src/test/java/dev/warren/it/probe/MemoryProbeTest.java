package dev.warren.it.probe;

import dev.warren.it.kit.Ci;
import dev.warren.test.WarrenProbe;
import java.util.Map;
import org.junit.jupiter.api.Tag;

@Tag(Ci.IN_PROCESS)
class MemoryProbeTest extends ProbeContract {

  @Override
  WarrenProbe.Builder choose(WarrenProbe.Builder builder) {
    return builder;
  }

  @Override
  void limit(String name, int concurrent) {
    probe.limit(name, Map.of("concurrent", concurrent));
  }
}
