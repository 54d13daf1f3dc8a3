package dev.warren.client.submit;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class ChunkSizingTest {
  private static final long MILLI = 1_000_000;

  private final ChunkSizing sizing = ChunkSizing.measuring(Duration.ofMillis(25), null);

  @Test
  void theWindowGrowsOnASlowNetworkUntilChunksWaitForSlots() {
    for (int i = 0; i < 96; i++) {
      sizing.ended(2, 2, 20 * MILLI, 150 * MILLI);
    }
    assertThat(sizing.window()).isEqualTo(100);

    sizing.ended(2, 2, 20 * MILLI, 300 * MILLI);
    assertThat(sizing.window()).isLessThan(100);
  }
}
