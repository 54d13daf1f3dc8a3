package dev.warren.engine.dispatch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.atLeastOnce;
import static org.mockito.Mockito.doThrow;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.timeout;
import static org.mockito.Mockito.verify;

import dev.warren.engine.db.StoreUnavailableException;
import dev.warren.engine.task.Claim.Lease;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.mockito.ArgumentCaptor;

class PublishedMarkerTest {

  private static final long PATIENCE_MILLIS = 20_000;
  private static final Instant NOW = Instant.parse("2026-12-25T12:00:00Z");

  private final OutboxClaims store = mock();

  @AutoClose
  private final PublishedMarker marker =
      new PublishedMarker(store, Clock.fixed(NOW, ZoneOffset.UTC));

  @Test
  void aMarkIsKeptUntilTheDatabaseIsBack() {
    doThrow(new StoreUnavailableException("away", null, true))
        .doNothing()
        .when(store)
        .sent(any(), any());
    Lease lease = lease();

    marker.sent(lease);

    verify(store, timeout(PATIENCE_MILLIS).times(2)).sent(List.of(lease), NOW);
  }

  @Test
  void aPostponedTaskIsDueAgainAtItsTime() {
    Lease lease = lease();

    marker.postponed(lease, NOW.plusSeconds(1));

    verify(store, timeout(PATIENCE_MILLIS)).postpone(List.of(lease), NOW.plusSeconds(1));
  }

  @Test
  void aBacklogIsWrittenInBoundedBatchesBeforeTheEnd() {
    List<Lease> leases = Stream.generate(PublishedMarkerTest::lease).limit(2_500).toList();

    leases.forEach(marker::sent);
    marker.close();

    ArgumentCaptor<List<Lease>> batches = ArgumentCaptor.captor();
    verify(store, atLeastOnce()).sent(batches.capture(), any());
    assertThat(batches.getAllValues()).allMatch(batch -> batch.size() <= 1_000);
    assertThat(batches.getAllValues().stream().flatMap(List::stream).toList()).isEqualTo(leases);
  }

  private static Lease lease() {
    return new Lease(UUID.randomUUID(), NOW);
  }
}
