package dev.warren.worker.slot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.RETURNS_MOCKS;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.times;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import dev.warren.client.stored.StepClient;
import dev.warren.telemetry.WarrenTelemetry;
import dev.warren.wire.TaskMessage;
import dev.warren.wire.WireFormat;
import dev.warren.wire.step.StepAnswer;
import dev.warren.wire.step.StepAnswer.Verdict;
import dev.warren.wire.step.Ticket;
import dev.warren.worker.WorkerProperties;
import dev.warren.worker.execute.TaskRegistry;
import dev.warren.worker.settle.Delivery;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DurableRunsTest {
  private final WireFormat wire = new WireFormat(10_000);
  private final StepClient engine = mock();
  private final Delivery delivery = mock();
  private final DurableRuns runs =
      new DurableRuns(
          new TaskRegistry(wire),
          engine,
          wire,
          WarrenTelemetry.NONE,
          mock(),
          mock(),
          WorkerProperties.defaults(),
          Clock.systemUTC());

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aGrantedRunBeginsOnlyIfItsDeliveryHasOutlastedTheClaim(boolean staysOpen) {
    TaskMessage task = TaskMessage.of(UUID.randomUUID().toString(), "any", List.of(), Map.of());
    StepAnswer granted = mock(RETURNS_MOCKS);
    when(granted.verdict()).thenReturn(Verdict.GO_ON);
    when(delivery.message()).thenReturn(wire.writeTask(task));
    when(delivery.claims()).thenReturn(new Ticket(0, 0));
    AtomicBoolean isOpen = new AtomicBoolean(true);
    when(delivery.isOpen()).thenAnswer(call -> isOpen.get());
    when(engine.ask(any(), any(), any()))
        .thenAnswer(
            call -> {
              isOpen.set(staysOpen);
              return granted;
            });

    assertThat(runs.claim(delivery, task, false) != null).isEqualTo(staysOpen);
    verify(delivery, times(staysOpen ? 0 : 1)).abandon();
  }
}
