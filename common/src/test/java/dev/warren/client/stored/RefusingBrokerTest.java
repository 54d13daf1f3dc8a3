package dev.warren.client.stored;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.warren.TaskRef;
import dev.warren.Warren;
import dev.warren.WarrenException.ConfigurationException;
import dev.warren.WarrenSettings;
import dev.warren.client.RabbitWarren;
import dev.warren.rabbit.Broker;
import dev.warren.telemetry.WarrenTelemetry;
import dev.warren.wire.WireFormat;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** The broker of a child whose worker runs in one process. */
class RefusingBrokerTest {
  @Test
  void eachCallGetsTheReasonAndNoneWaitsForANewChannel() {
    try (InProcessBroker inProcess = new InProcessBroker();
        Broker broker = new Broker(inProcess, WarrenSettings.defaults(), "child");
        Warren warren = RabbitWarren.on(broker, new WireFormat(1 << 20), WarrenTelemetry.NONE)) {
      inProcess.refuseMessages("nobody listens");
      broker.start();
      await().atMost(Duration.ofMinutes(1)).until(broker.publisher()::isOpen);

      for (int call = 0; call < 20; call++) {
        assertThatThrownBy(() -> warren.stored().enqueue(TaskRef.of("any", Object.class).with()))
            .isInstanceOf(ConfigurationException.class)
            .hasMessage("nobody listens")
            .satisfies(refused -> assertThat(broker.publisher().isOpen()).isTrue())
            .hasNoSuppressedExceptions();
      }
    }
  }
}
