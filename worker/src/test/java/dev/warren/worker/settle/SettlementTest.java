package dev.warren.worker.settle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyMap;
import static org.mockito.ArgumentMatchers.argThat;
import static org.mockito.ArgumentMatchers.eq;
import static org.mockito.Mockito.CALLS_REAL_METHODS;
import static org.mockito.Mockito.RETURNS_MOCKS;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.never;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;
import static org.mockito.Mockito.withSettings;

import dev.warren.rabbit.Broker;
import dev.warren.telemetry.WarrenTelemetry;
import dev.warren.wire.TaskMessage;
import dev.warren.wire.TaskStatus;
import dev.warren.wire.WireFormat;
import dev.warren.worker.WorkerProperties;
import dev.warren.worker.job.Job;
import dev.warren.worker.job.JobLifecycle;
import dev.warren.worker.outcome.Failure;
import dev.warren.worker.outcome.Outcome;
import dev.warren.worker.slot.Slots;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;

/** Each outcome has one end; its delivery is acknowledged only after what must come first. */
class SettlementTest {

  private static final Instant NOW = Instant.parse("2026-12-18T12:00:00Z");
  private static final int MOST_LOST = 3;
  private static final Failure FAILURE = new Failure("IllegalStateException", "as told");

  private final CompletableFuture<Void> confirmed = new CompletableFuture<>();
  private final Republisher republisher = mock(Republisher.class);
  private final Replies replies = mock(Replies.class);
  private final Continuations continuations = mock(Continuations.class);
  private final TaskMessage task = TaskMessage.of("id", "demo", List.of(), Map.of());
  private final List<String> calls = new ArrayList<>();
  private final Delivery delivery = delivery(Map.of());
  private final JobLifecycle lifecycle;
  private final Settlement settlement;

  SettlementTest() {
    Clock clock = Clock.fixed(NOW, ZoneOffset.UTC);
    Slots slots = mock(RETURNS_MOCKS);
    Broker broker = mock();
    when(slots.clock()).thenReturn(clock);
    when(broker.clock()).thenReturn(clock);
    WorkerProperties properties =
        new Binder(new MapConfigurationPropertySource(Map.of("max-lost-attempts", MOST_LOST)))
            .bindOrCreate("", WorkerProperties.class);
    lifecycle = new JobLifecycle(slots, properties, mock(), WarrenTelemetry.NONE, () -> {});
    settlement =
        new Settlement(
            broker, new WireFormat(10_000), republisher, replies, continuations, lifecycle);
  }

  private void settle(Delivery of, TaskMessage call, Outcome outcome, @Nullable Instant startedAt) {
    lifecycle.settle(job(of, call), call, outcome, startedAt);
  }

  private Job job(Delivery of, TaskMessage call) {
    Job job =
        mock(
            Settlement.Ending.class,
            withSettings()
                .outerInstance(settlement)
                .useConstructor(of)
                .defaultAnswer(CALLS_REAL_METHODS));
    int lost = of.countLost();
    when(job.queue()).thenReturn(of.queue());
    when(job.losses()).thenReturn(new Job.Losses(lost, lost, true));
    when(job.unknownSince()).thenReturn(call.unknownSince());
    return job;
  }

  private Delivery delivery(Map<String, Object> headers) {
    Map<String, Object> all = new HashMap<>(Map.of("id", "id", "task", "demo"));
    all.putAll(headers);
    return TestDeliveries.recording("q", all, "[[], {}, {}]", calls);
  }

  @BeforeEach
  void confirmLater() {
    when(continuations.end(any(), any(), any())).thenReturn(confirmed);
    when(republisher.keep(any(), any(), anyMap())).thenReturn(confirmed);
    when(republisher.delay(any(), any(), anyMap())).thenReturn(confirmed);
    when(replies.announceConfirmed(any(), any(), any()))
        .thenReturn(CompletableFuture.completedFuture(null));
  }

  @Test
  void aTaskThatHasEndedIsAnsweredAndThenAcknowledged() {
    settle(delivery, task, Outcome.succeeded(1), NOW);

    verify(continuations)
        .end(eq(delivery), eq(task), argThat(report -> report.status() == TaskStatus.SUCCESS));
    assertThat(calls).as("before the broker has confirmed the reply").isEmpty();
    confirmed.complete(null);
    assertThat(calls).containsExactly("basicAck");
  }

  @Test
  void aReplyThatFailsRequeuesTheDelivery() {
    settle(delivery, task, Outcome.succeeded(1), NOW);

    confirmed.completeExceptionally(new IllegalStateException("as told"));

    assertThat(calls).containsExactly("basicNack");
  }

  @Test
  void aTaskThatTheWorkersStopInterruptedIsRequeuedWithoutAReply() {
    settle(delivery, task, Outcome.abandoned(), NOW);

    verify(republisher).requeue(delivery);
    verify(continuations, never()).end(any(), any(), any());
  }

  @Test
  void aTaskThatIsRetriedIsDelayedWithOneMoreRetry() {
    settle(delivery, task, new Outcome.Retry(FAILURE, Duration.ofSeconds(5)), NOW);

    verify(replies)
        .announceConfirmed(eq(delivery), eq(task), argThat(n -> n.status() == TaskStatus.RETRY));
    verify(republisher)
        .delay(
            eq(delivery),
            eq(Duration.ofSeconds(5)),
            argThat(headers -> Integer.valueOf(1).equals(headers.get("retries"))));
    confirmed.complete(null);
    assertThat(calls).containsExactly("basicAck");
  }

  @Test
  void aTaskWithoutRetriesLeftIsDeadLetteredAndAnswered() {
    settle(delivery, task, new Outcome.GaveUp(FAILURE), NOW);
    confirmed.complete(null);

    verify(republisher)
        .keep(
            eq(delivery),
            eq("q.dead"),
            argThat(headers -> "retries-exhausted".equals(headers.get("x-warren-reason"))));
    verify(continuations)
        .end(eq(delivery), eq(task), argThat(report -> report.status() == TaskStatus.FAILURE));
    assertThat(calls).containsExactly("basicAck");
  }

  @Test
  void aTaskWhoseProcessWasLostRunsAgainUntilItWasLostTooOften() {
    Outcome lost = Outcome.lost("killed by signal 9", "", false);

    settle(delivery, task, lost, NOW);
    verify(republisher).requeueLost(delivery);

    Delivery last = delivery(Map.of(WireFormat.LOST_ATTEMPTS, MOST_LOST - 1));
    settle(last, task, lost, NOW);
    verify(republisher, never()).requeueLost(last);
    verify(republisher)
        .keep(
            eq(last),
            eq("q.dead"),
            argThat(headers -> "worker-lost".equals(headers.get("x-warren-reason"))));
  }

  @Test
  void anUnknownTaskGoesToAnotherWorkerUntilItsTimeIsUp() {
    Outcome unknown = Outcome.unknownTask("demo");

    settle(delivery, task, unknown, null);
    verify(republisher).delay(eq(delivery), eq(Duration.ofMillis(20)), anyMap());
    verify(replies, never()).announce(any(), any(), any());

    Delivery older = delivery(Map.of("warren_unknown_since", NOW.minusSeconds(1).toString()));
    TaskMessage same = new WireFormat(10_000).readTask(older.message()).value();
    settle(older, Objects.requireNonNull(same), unknown, null);
    verify(republisher).delay(eq(older), eq(Duration.ofSeconds(1)), anyMap());
    verify(replies).announce(eq(older), eq(same), any());
    verify(continuations, never()).end(any(), any(), any());
  }

  @Test
  void aTaskThatIsDueInYearsIsDelayedForNinetyDaysAtATime() {
    job(delivery, task).defer(task, Duration.ofDays(1_000));

    verify(republisher).delay(delivery, Duration.ofDays(90), Map.of());
    assertThat(calls).as("before the broker has confirmed the copy").isEmpty();
    confirmed.complete(null);
    assertThat(calls).containsExactly("basicAck");
  }

  @Test
  void aRetryWhoseCopyWouldLoseHeadersIsDeadLettered() {
    Delivery large = delivery(Map.of("custom", "x".repeat(TestDeliveries.FRAME_MAX)));

    settle(large, task, new Outcome.Retry(FAILURE, Duration.ZERO), NOW);

    verify(republisher)
        .keep(
            eq(large),
            eq("q.dead"),
            argThat(headers -> "headers-too-large".equals(headers.get("x-warren-reason"))));
    verify(republisher, never()).delay(any(), any(), anyMap());
  }

  @Test
  void aFaultOfOursGivesTheTaskToAnotherWorkerOnce() {
    settlement.failed(delivery, new IllegalStateException("as told"));
    assertThat(calls).containsExactly("basicNack");

    when(replies.refuse(any(), any())).thenReturn(CompletableFuture.completedFuture(null));
    Delivery again = delivery(Map.of(WireFormat.LOST_ATTEMPTS, 1));
    settlement.failed(again, new IllegalStateException("as told"));
    verify(republisher).keep(eq(again), eq("q.dead"), anyMap());
  }
}
