package dev.warren.engine.dispatch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.doAnswer;
import static org.mockito.Mockito.doNothing;
import static org.mockito.Mockito.mock;

import dev.warren.WarrenSettings;
import dev.warren.engine.TaskStore;
import dev.warren.engine.TickingClock;
import dev.warren.engine.schema.StoreFixture;
import dev.warren.engine.task.Claim;
import dev.warren.engine.task.Claim.Lease;
import dev.warren.engine.task.NewRow;
import dev.warren.engine.task.StoredTask;
import dev.warren.engine.task.TaskOptions;
import dev.warren.engine.task.TaskUpdate;
import dev.warren.rabbit.Broker;
import dev.warren.rabbit.publish.PublishOutcome;
import dev.warren.wire.TaskError;
import dev.warren.wire.TaskStatus;
import dev.warren.wire.WireFormat;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A task falls due while the broker has not yet confirmed its earlier message. */
class LateConfirmTest {
  private final TickingClock clock = new TickingClock();
  private final DataSource source = StoreFixture.migratedMemory();
  private final TaskStore store = StoreFixture.on(source);
  private final TaskStore otherEngine = StoreFixture.on(source);
  private final UUID id = UUID.randomUUID();
  private final List<CompletableFuture<PublishOutcome>> confirms = new ArrayList<>();
  private final TaskPublisher publisher =
      new TaskPublisher(
          (queue, message) -> {
            confirms.add(new CompletableFuture<>());
            return confirms.get(confirms.size() - 1);
          },
          new TaskMessages(
              new WireFormat(1000),
              () -> "results",
              WarrenSettings.DEFAULT_INTAKE,
              clock,
              clock,
              () -> 0),
          store.outbox,
          clock);
  private final PublishedMarker marker = mock();
  private final OutboxRelay relay =
      new OutboxRelay(
          () -> Broker.State.UP,
          Set::of,
          queue -> {},
          publisher,
          marker,
          store.outbox,
          end -> {},
          clock);

  @BeforeEach
  void publishWithoutAConfirm() throws InterruptedException {
    doAnswer(
            call -> {
              store.sent(List.of(call.<Lease>getArgument(0)), clock.instant());
              return null;
            })
        .when(marker)
        .sent(any());
    relay.readsRepliesFirst(() -> false);
    StoredTask task = StoredTask.submitted(id, "t", "q", TaskOptions.NONE, clock.instant(), null);
    store.add(List.of(NewRow.due(task, "[]", "{}")));
    relay.step();
  }

  @AfterEach
  void stop() {
    confirms.forEach(confirm -> confirm.complete(PublishOutcome.UNKNOWN));
    relay.close();
    publisher.close();
  }

  @Test
  void aRetryGetsAMessageOfItsOwn() throws InterruptedException {
    failAndRetry();

    assertThat(confirms).hasSize(2);
  }

  @Test
  void theConfirmOfTheFirstMessageDoesNotCountForTheRetry() throws InterruptedException {
    failAndRetry();

    confirms.get(0).complete(PublishOutcome.ACCEPTED);

    Instant later = clock.instant().plus(TaskPublisher.LEASE);
    assertThat(otherEngine.claimDue(later, later.plusSeconds(1), 1, Set.of())).hasSize(1);
  }

  @Test
  void theLeaseOfTheRetryIsRenewedAfterTheFirstConfirm() throws InterruptedException {
    failAndRetry();
    confirms.get(0).complete(PublishOutcome.ACCEPTED);

    clock.tick(TaskPublisher.LEASE.minusSeconds(1));
    publisher.renew();
    clock.tick(Duration.ofSeconds(2));

    assertThat(otherEngine.claimDue(clock.instant(), publisher.leaseEnd(), 1, Set.of())).isEmpty();
    assertThat(confirms).hasSize(2);
  }

  @Test
  void leasesThatHaveOnlyRunOutCauseNoSecondMessage() throws InterruptedException {
    for (int i = 0; i < 2; i++) {
      clock.tick(TaskPublisher.LEASE);
      relay.step();
    }

    confirms.get(0).complete(PublishOutcome.ACCEPTED);
    clock.tick(TaskPublisher.LEASE);

    assertThat(relay.step()).isFalse();
    assertThat(confirms).hasSize(1);
  }

  @Test
  void aConfirmWhoseMarkIsLateCausesNoSecondMessage() throws InterruptedException {
    doNothing().when(marker).sent(any());
    confirms.get(0).complete(PublishOutcome.ACCEPTED);

    clock.tick(TaskPublisher.LEASE);
    relay.step();

    assertThat(confirms).hasSize(1);
  }

  @Test
  void aLostAnswerCausesASecondMessageWhenTheRenewedLeaseEnds() throws InterruptedException {
    clock.tick(TaskPublisher.LEASE);
    publisher.renew();
    confirms.get(0).complete(PublishOutcome.UNKNOWN);

    clock.tick(TaskPublisher.LEASE);
    relay.step();

    assertThat(confirms).hasSize(2);
  }

  @Test
  void aLeaseThatCannotBeRenewedInTimeIsNotUsed() throws InterruptedException {
    StoredTask task =
        StoredTask.submitted(UUID.randomUUID(), "t", "q", TaskOptions.NONE, clock.instant(), null);

    relay.publishNew(List.of(new Claim(task, "[]", "{}", clock.instant().plusMillis(100))));

    assertThat(confirms).hasSize(1);
  }

  private void failAndRetry() throws InterruptedException {
    Instant now = clock.instant();
    TaskUpdate.Extras retry = new TaskUpdate.Extras(now.plusMillis(30), null, true);
    TaskError error = new TaskError("Flaky", "again", null);
    store.apply(
        List.of(new TaskUpdate(id, 0, TaskStatus.FAILURE, null, error, "w", 1, now, now, retry)),
        now);
    clock.tick(Duration.ofSeconds(1));
    assertThat(relay.step()).isTrue();
  }
}
