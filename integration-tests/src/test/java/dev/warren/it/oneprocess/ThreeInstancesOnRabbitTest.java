package dev.warren.it.oneprocess;

import dev.warren.it.kit.Ci;
import dev.warren.it.kit.TestBroker;
import java.util.Map;
import org.junit.jupiter.api.Tag;

/** The same faults, for three applications whose tasks pass RabbitMQ. */
@Tag(Ci.SLOW)
class ThreeInstancesOnRabbitTest extends ThreeInstancesCrashTest {
  private final String broker = TestBroker.shared().newVirtualHost();

  @Override
  Map<String, String> brokerSettings() {
    return Map.of(
        "warren.embedded", "false",
        "spring.rabbitmq.addresses", broker,
        "spring.rabbitmq.requested-heartbeat", "5s");
  }
}
