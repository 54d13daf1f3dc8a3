package dev.warren.rabbit.connection;

import static org.assertj.core.api.Assertions.assertThat;

import com.rabbitmq.client.Address;
import java.util.List;
import org.junit.jupiter.api.Test;

class ConnectionFailuresTest {
  @Test
  void onlyWhoHasNamedNoBrokerHearsOfTheWayWithoutOne() {
    assertThat(ConnectionFailures.unreachable(List.of(new Address("localhost", 5672)), ""))
        .contains("warren.embedded=true");
    assertThat(ConnectionFailures.unreachable(List.of(new Address("localhost", 5673)), ""))
        .doesNotContain("warren.embedded");
  }
}
