package dev.warren.worker.delivery;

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
import dev.warren.wire.TaskStatus;
import dev.warren.wire.WireFormat;
import dev.warren.wire.step.Life;
import dev.warren.wire.step.StepAnswer;
import dev.warren.wire.step.Ticket;
import dev.warren.worker.execute.TaskRegistry;
import dev.warren.worker.execute.ThreadExecutor;
import dev.warren.worker.job.StoreRuns;
import dev.warren.worker.job.TaskReport;
import dev.warren.worker.outcome.Outcome;
import dev.warren.worker.settle.Delivery;
import dev.warren.worker.settle.PauseDetector;
import dev.warren.worker.settle.Settlement;
import dev.warren.worker.settle.TestDeliveries;
import dev.warren.worker.step.StepLine;
import dev.warren.worker.step.StepRun;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TaskClaimsTest {
  private final WireFormat wire = new WireFormat(10_000);
  private final StepClient engine = mock();
  private final TaskClaims runs =
      new TaskClaims(
          new StoreRuns(new TaskRegistry(wire), "worker", 3, WarrenTelemetry.NONE),
          engine,
          Clock.systemUTC());

  @ParameterizedTest
  @CsvSource({
    "retries, 0, false",
    "retries, 1, true",
    WireFormat.LOST_ATTEMPTS + ", 1, true",
    Ticket.COPIES + ", 1, true",
    Ticket.DISPATCH + ", 1, true",
    Ticket.CLAIM + ", 1, true"
  })
  void onlyTheFirstCopyOfAFirstAttemptBeginsWithoutAsking(String header, int value, boolean asks) {
    TaskMessage task = stored().retriedTimes(header.equals("retries") ? value : 0);

    assertThat(runs.mustClaim(delivery(Map.of(Life.HEADER, 1L, header, value)), task))
        .isEqualTo(asks);
  }

  @Test
  void whatArrivesBeforeAPauseOrSoonAfterItAsksAlsoInTheNextWorker() {
    AtomicLong now = new AtomicLong();
    PauseDetector pauses = new PauseDetector(now::get);
    Supplier<Delivery> arrival = () -> TestDeliveries.arriving(pauses, Map.of(Life.HEADER, 1L));
    Delivery before = arrival.get();
    assertThat(runs.mustClaim(before, stored())).isFalse();

    now.addAndGet(Duration.ofSeconds(4).toNanos());
    assertThat(runs.mustClaim(before, stored())).as("ahead of the timer").isTrue();
    pauses.tick();
    Delivery soon = arrival.get();
    for (int second = 0; second < 6; second++) {
      now.addAndGet(Duration.ofSeconds(1).toNanos());
      pauses.tick();
    }

    assertThat(List.of(before, soon, arrival.get()))
        .extracting(one -> runs.mustClaim(one, stored()))
        .containsExactly(true, true, false);
    assertThat(TestDeliveries.successor(before)).containsKey(Ticket.CLAIM);
  }

  @ParameterizedTest
  @CsvSource({
    "false, RELEASED, true",
    "true, RELEASED, false",
    "true, SILENT, false",
    "true, GO_ON, true"
  })
  void aGrantFromBeforeAPauseIsConfirmedBeforeTheCodeBegins(
      boolean pauses, String now, boolean begins) throws Exception {
    AtomicLong time = new AtomicLong();
    PauseDetector detector = new PauseDetector(time::get);
    Delivery ordered =
        TestDeliveries.arriving(detector, Map.of(Life.HEADER, 1L, Ticket.CLAIM, "lineage"));
    StepAnswer granted =
        new StepAnswer.Granted(
            new StepAnswer.Grant("q", 1, 0, 0, 0, null, null, null),
            new StepAnswer.Page(false, List.of(), false, List.of()));
    when(engine.askBriefly(any(), any())).thenReturn(granted);
    when(engine.ask(any(), any(), any()))
        .thenReturn(
            switch (now) {
              case "RELEASED" -> new StepAnswer.Released();
              case "SILENT" -> new StepAnswer.Silent("");
              default -> new StepAnswer.Done(false, List.of());
            });
    AtomicBoolean hasBegun = new AtomicBoolean();
    TaskRegistry registry = new TaskRegistry(wire);
    registry.register("any", new Work(hasBegun), Work.class.getMethod("run"));
    StepRun run = Objects.requireNonNull(runs.open(ordered, stored()));
    assertThat(run.claim()).isNull();

    time.addAndGet(Duration.ofSeconds(pauses ? 30 : 1).toNanos());
    detector.tick();
    StepLine.during(
        run, () -> new ThreadExecutor(registry, mock()).run(stored(), () -> false, progress -> {}));

    assertThat(hasBegun.get()).isEqualTo(begins);
  }

  public record Work(AtomicBoolean hasBegun) {
    public void run() {
      hasBegun.set(true);
    }
  }

  private static TaskMessage stored() {
    return TaskMessage.of(UUID.randomUUID().toString(), "any", List.of(), Map.of())
        .replyingTo(WireFormat.STORE_REPLIES + "any");
  }

  private static Delivery delivery(Map<String, Object> headers) {
    return TestDeliveries.delivery("q", false, null, 1, headers);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aGrantedRunBeginsOnlyIfItsDeliveryHasOutlastedTheClaim(boolean staysOpen) {
    Delivery delivery = mock();
    when(delivery.isOpen()).thenReturn(staysOpen);
    WaitingDeliveries.Parts parts =
        new WaitingDeliveries.Parts(mock(), mock(), mock(), mock(), runs, mock(), nanos -> {});
    DeliveredJob job = new DeliveredJob(delivery, stored(), parts, mock());

    assertThat(job.granted(mock(RETURNS_MOCKS))).isEqualTo(staysOpen);
    verify(delivery, times(staysOpen ? 0 : 1)).abandon();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void theExpiryOfAFirstMessageCarriesATicketIfItsTaskMustClaim(boolean mustClaim) {
    TaskMessage task = stored();
    Delivery delivery = mock();
    TaskClaims claims = mock();
    when(claims.mustClaim(delivery, task)).thenReturn(mustClaim);
    Settlement settlement =
        new Settlement(mock(), wire, mock(), mock(), mock(), mock(RETURNS_MOCKS));
    WaitingDeliveries.Parts parts =
        new WaitingDeliveries.Parts(
            mock(), settlement, mock(), mock(), claims, mock(), nanos -> {});

    new DeliveredJob(delivery, task, parts, mock())
        .complete(task, new TaskReport(TaskStatus.REVOKED, null, Outcome.expired().error(), null));

    verify(delivery, times(mustClaim ? 1 : 0)).claims();
  }
}
