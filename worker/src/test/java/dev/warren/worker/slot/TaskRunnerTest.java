package dev.warren.worker.slot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import dev.warren.wire.TaskMessage;
import dev.warren.worker.delivery.TaskClaims;
import dev.warren.worker.outcome.Outcome;
import dev.warren.worker.settle.Delivery;
import dev.warren.worker.settle.TestDeliveries;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TaskRunnerTest {
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void theExpiryOfAFirstMessageCarriesATicketIfItsTaskMustClaim(boolean mustClaim) {
    Delivery copy = TestDeliveries.delivery("q", 1);
    TaskMessage task = TaskMessage.of("id", "order", List.of(), Map.of());
    TaskClaims claims = mock();
    when(claims.mustClaim(copy, task)).thenReturn(mustClaim);
    var reservations = new TaskRunner.Reservations(mock(), mock(), claims, mock());

    new TaskRunner(mock(), mock(), reservations, mock(), mock(), Clock.systemUTC())
        .endUnrun(copy, task, Outcome.expired());

    assertThat(copy.ticket()).isEqualTo(mustClaim ? 0L : null);
  }
}
