package dev.warren.engine.dispatch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyInt;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import dev.warren.rabbit.Broker;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class OutboxRelayTest {
  @Test
  void afterItsStartARelayClaimsNothingWhileRepliesWait() {
    OutboxClaims store = mock();
    AtomicInteger looks = new AtomicInteger();
    CompletableFuture<Integer> looksBeforeTheClaim = new CompletableFuture<>();
    when(store.claimDue(any(), any(), anyInt(), any()))
        .thenAnswer(call -> {
          looksBeforeTheClaim.complete(looks.get());
          return List.of();
        });

    try (OutboxRelay relay =
        new OutboxRelay(
            () -> Broker.State.UP,
            Set::of,
            queue -> {},
            mock(),
            mock(),
            store,
            mock(),
            Clock.systemUTC())) {
      relay.readsRepliesFirst(() -> looks.incrementAndGet() < 3);
      relay.start();

      assertThat(looksBeforeTheClaim).succeedsWithin(Duration.ofSeconds(30)).isEqualTo(3);
    }
  }
}
