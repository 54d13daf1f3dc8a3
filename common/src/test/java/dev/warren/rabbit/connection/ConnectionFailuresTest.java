package dev.warren.rabbit.connection;

import static org.assertj.core.api.Assertions.assertThat;

import com.rabbitmq.client.Address;
import com.rabbitmq.client.ConnectionFactory;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class ConnectionFailuresTest {
  @Test
  void aLimitOfConnectionsIsNoWrongPassword() {
    IOException refusal =
        new IOException("NOT_ALLOWED - connection refused: user connection limit (1) is reached");

    assertThat(ConnectionFailures.explain(new ConnectionFactory(), List.of(), refusal))
        .hasMessageContaining("raise max-connections")
        .hasMessageNotContaining("password");
  }

  @Test
  void onlyWhoHasNamedNoBrokerHearsOfTheWayWithoutOne() {
    assertThat(ConnectionFailures.unreachable(List.of(new Address("localhost", 5672)), ""))
        .contains("warren.embedded=true");
    assertThat(ConnectionFailures.unreachable(List.of(new Address("localhost", 5673)), ""))
        .doesNotContain("warren.embedded");
  }
}
