package dev.warren.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.WarrenException.BrokerUnavailableException;
import dev.warren.WarrenException.QueueClosedException;
import dev.warren.time.Deadline;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class PendingTakeTest {

  private static final Duration NOW = Duration.ZERO;
  private static final Duration LONG = Duration.ofSeconds(60);

  @Test
  void aCallThatDoesNotWaitIsNotEmptyHandedBeforeTheQueueWasLookedAt() throws Exception {
    PendingTake<String> taker = new PendingTake<>(Deadline.in(NOW), LONG);
    CompletableFuture<PendingTake.Taken<String>> end =
        CompletableFuture.supplyAsync(() -> end(taker));

    assertThat(taker.claim()).isTrue();
    taker.give("item");

    assertThat(end.get(20, TimeUnit.SECONDS).item()).isEqualTo("item");
  }

  @Test
  void aCallThatDoesNotWaitEndsWithTheFirstLook() throws Exception {
    PendingTake<String> taker = new PendingTake<>(Deadline.in(NOW), LONG);

    taker.sawNothing();

    assertThat(taker.await()).isNull();
    assertThat(taker.claim()).isFalse();
  }

  @Test
  void aCallWhoseTimeIsUpIsGivenNothingAnyMore() throws Exception {
    PendingTake<String> taker = new PendingTake<>(Deadline.in(Duration.ofMillis(20)), LONG);
    taker.sawNothing();

    assertThat(taker.await()).isNull();

    assertThat(taker.claim()).isFalse();
  }

  @Test
  void withoutALookInTimeNobodyKnowsWhetherTheQueueIsEmpty() {
    PendingTake<String> taker = new PendingTake<>(Deadline.in(NOW), Duration.ofMillis(20));

    assertThatThrownBy(taker::await).isInstanceOf(BrokerUnavailableException.class);
  }

  @Test
  void aCloseDoesNotTakeAnItemFromACallThatHasGotIt() throws Exception {
    PendingTake<String> taker = new PendingTake<>(Deadline.NEVER, LONG);
    assertThat(taker.claim()).isTrue();

    taker.fail(new QueueClosedException("q"));
    taker.give(null);

    assertThat(taker.await()).isEqualTo(new PendingTake.Taken<String>(null));
  }

  private static PendingTake.Taken<String> end(PendingTake<String> taker) {
    try {
      return taker.await();
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }
}
