package dev.warren.engine.dispatch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.doAnswer;
import static org.mockito.Mockito.spy;

import dev.warren.WarrenSettings;
import dev.warren.engine.TaskStore;
import dev.warren.engine.db.DatabaseTime;
import dev.warren.engine.schema.StoreFixture;
import dev.warren.engine.task.Claim;
import dev.warren.engine.task.NewRow;
import dev.warren.engine.task.StoreIds;
import dev.warren.engine.task.StoredTask;
import dev.warren.engine.task.TaskOptions;
import dev.warren.rabbit.publish.PublishOutcome;
import dev.warren.wire.TraceHeaders;
import dev.warren.wire.WireFormat;
import dev.warren.wire.step.Ticket;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class TaskPublisherTest {

  private static final int LIMIT = 20;

  private final TaskStore store = StoreFixture.memory();
  private final Clock clock = Clock.systemUTC();
  private final WireFormat wire = new WireFormat(1000);
  private final CompletableFuture<PublishOutcome> confirm = new CompletableFuture<>();
  private final CountDownLatch renewed = new CountDownLatch(1);
  private final CountDownLatch renewalMayEnd = new CountDownLatch(1);
  private final TaskPublisher publisher =
      new TaskPublisher(
          (queue, message) -> confirm,
          new TaskMessages(
              wire, () -> "results", WarrenSettings.DEFAULT_INTAKE, clock, clock, () -> 0),
          slowToRenew(store),
          clock);

  @AfterEach
  void stop() {
    publisher.close();
  }

  @Test
  void onlyAMessageAfterAnExpiredLeaseHasToClaim() {
    Instant now = DatabaseTime.micros(clock.instant());
    StoredTask task =
        StoredTask.submitted(
            StoreIds.next(now.toEpochMilli()), "t", "tasks", TaskOptions.NONE, now, null);
    store.add(List.of(new NewRow(task, "[]", "{}", now, false, null)));
    List<Boolean> claims = new ArrayList<>();

    for (int round = 0; round < 3; round++) {
      Instant later = now.plusSeconds(60L * round);
      Claim claim = store.claimDue(later, publisher.leaseEnd(), 1, Set.of()).get(0);
      claims.add(publisher.message(claim).headers().containsKey(Ticket.CLAIM));
      if (round == 0) { // its queue is full
        store.outbox.postpone(List.of(claim.lease()), now.plusNanos(1_234_000));
      }
    }

    assertThat(claims).containsExactly(false, false, true);
  }

  @Test
  void aConfirmThatComesWhileItsLeaseIsRenewedCounts() throws Exception {
    Claim claim = claimEndingSoon();
    CompletableFuture<TaskPublisher.Answer> answer =
        publisher.publish(claim.lease(), "tasks", publisher.message(claim));
    publisher.start();
    assertThat(renewed.await(LIMIT, TimeUnit.SECONDS)).isTrue();

    confirm.complete(PublishOutcome.ACCEPTED);
    renewalMayEnd.countDown();
    store.sent(List.of(answer.get(LIMIT, TimeUnit.SECONDS).lease()), clock.instant());

    Instant later = clock.instant().plus(Duration.ofMinutes(1));
    assertThat(store.claimDue(later, later.plusSeconds(4), LIMIT, Set.of())).isEmpty();
  }

  @Test
  void aConfirmThatWaitsForASlowRenewalCausesNoSecondMessage() throws Exception {
    Claim claim = claimEndingSoon();
    CompletableFuture<TaskPublisher.Answer> answer =
        publisher.publish(claim.lease(), "tasks", publisher.message(claim));
    publisher.start();
    assertThat(renewed.await(LIMIT, TimeUnit.SECONDS)).isTrue();

    confirm.complete(PublishOutcome.ACCEPTED);

    Instant later = clock.instant().plus(Duration.ofMinutes(1));
    assertThat(store.claimDue(later, later.plusSeconds(4), LIMIT, Set.of())).isEmpty();
    renewalMayEnd.countDown();
    assertThat(answer).succeedsWithin(Duration.ofSeconds(LIMIT));
  }

  @Test
  void aPublishCountsUnderItsOwnLeaseAlthoughAnEarlierOneOfTheTaskWasRenewed() throws Exception {
    renewalMayEnd.countDown();
    Claim first = claimEndingSoon();
    CompletableFuture<TaskPublisher.Answer> unanswered =
        publisher.publish(first.lease(), "tasks", publisher.message(first));
    publisher.start();
    assertThat(renewed.await(LIMIT, TimeUnit.SECONDS)).isTrue();
    confirm.complete(PublishOutcome.UNKNOWN);
    Claim.Lease renewedLease = unanswered.get(LIMIT, TimeUnit.SECONDS).lease();
    Instant ended = renewedLease.until();
    Claim again = store.claimDue(ended, ended.plusSeconds(4), 1, Set.of()).get(0);

    TaskPublisher.Answer answer =
        publisher
            .publish(again.lease(), "tasks", publisher.message(again))
            .get(LIMIT, TimeUnit.SECONDS);

    assertThat(answer.lease()).isEqualTo(again.lease()).isNotEqualTo(renewedLease);
  }

  @Test
  void aTaskThatIsSentLateIsOnlyLinkedToTheTraceOfItsCaller() {
    String span = "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01";
    Instant now = clock.instant();

    assertThat(publisher.message(traced(now, span)).headers())
        .containsEntry(TraceHeaders.PARENT, span)
        .doesNotContainKey(TraceHeaders.PREVIOUS);
    assertThat(publisher.message(traced(now.minus(Duration.ofHours(2)), span)).headers())
        .containsEntry(TraceHeaders.PREVIOUS, span)
        .doesNotContainKey(TraceHeaders.PARENT);
  }

  private static Claim traced(Instant submittedAt, String span) {
    TaskOptions options = TaskOptions.NONE.tracedBy(span);
    return new Claim(
        StoredTask.submitted(StoreIds.next(1), "t", "tasks", options, submittedAt, null),
        "[]",
        "{}",
        submittedAt);
  }

  private Claim claimEndingSoon() {
    Instant now = DatabaseTime.micros(clock.instant());
    StoredTask task =
        StoredTask.submitted(
            StoreIds.next(now.toEpochMilli()), "demo.sleep", "tasks", TaskOptions.NONE, now, null);
    Instant soon = now.plusSeconds(1);
    store.add(List.of(new NewRow(task, "[1]", "{}", soon, false, null)));
    return new Claim(task, "[1]", "{}", soon);
  }

  /** The store, whose renewals are written down and then take until {@link #renewalMayEnd}. */
  private OutboxClaims slowToRenew(TaskStore real) {
    OutboxClaims slow = spy(real.outbox);
    doAnswer(
            call -> {
              Object result = call.callRealMethod();
              renewed.countDown();
              assertThat(renewalMayEnd.await(LIMIT, TimeUnit.SECONDS)).isTrue();
              return result;
            })
        .when(slow)
        .renew(any(), any());
    return slow;
  }
}
