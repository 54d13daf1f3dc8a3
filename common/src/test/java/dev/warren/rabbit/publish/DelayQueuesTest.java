package dev.warren.rabbit.publish;

import static org.assertj.core.api.Assertions.assertThat;

import com.rabbitmq.client.AMQP.BasicProperties;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class DelayQueuesTest {

  private static final long NOW = 1_700_000_000_000L;

  @Test
  void aMessageGoesIntoTheLongestLevelThatIsNotLongerThanItsDelay() {
    assertThat(DelayLevels.levelOf(1)).isZero();
    assertThat(DelayLevels.levelOf(1_999)).isZero();
    assertThat(DelayLevels.levelOf(2_000)).isEqualTo(1);
    assertThat(DelayLevels.levelOf(4_095_999)).isEqualTo(11);
    assertThat(DelayLevels.levelOf(4_096_000)).isEqualTo(12);
    assertThat(DelayLevels.levelOf(Duration.ofDays(365_000).toMillis())).isEqualTo(12);
  }

  @Test
  void aLevelIsNamedAfterTheTimeThatAMessageStaysInIt() {
    assertThat(DelayLevels.queues())
        .hasSize(DelayLevels.LEVELS)
        .startsWith("warren.delay.1s", "warren.delay.2s", "warren.delay.4s")
        .endsWith("warren.delay.4096s");
  }

  @Test
  void aMessageLeavesALevelInTheOrderInWhichItCame() {
    assertThat(DelayLevels.leaves(3, NOW, NOW + 15_000)).isEqualTo(NOW + 8_000);
    assertThat(DelayLevels.leaves(3, NOW + 1, NOW + 9_000)).isEqualTo(NOW + 8_001);
  }

  @Test
  void aMessageInTheShortestLevelStaysUntilItIsDue() {
    assertThat(DelayLevels.leaves(0, NOW, NOW + 1_700)).isEqualTo(NOW + 1_700);
    assertThat(DelayLevels.waitFor(leaving(NOW + 1_700, 0L), 0, NOW)).isEqualTo(1_700);
  }

  @Test
  void whatIsLateGoesOnAtOnce() {
    assertThat(DelayLevels.waitFor(leaving(NOW - 1, 0L), 5, NOW)).isZero();
  }

  @Test
  void aClockThatIsAheadHoldsAMessageForNoLongerThanItsLevelSays() {
    assertThat(DelayLevels.waitFor(leaving(NOW + 3_600_000, 0L), 2, NOW)).isEqualTo(4_000);
  }

  @Test
  void whatCameEarlyStaysWhateverTheClockSays() {
    assertThat(DelayLevels.waitFor(leaving(NOW - 3_600_000, 800L), 4, NOW)).isEqualTo(800);
  }

  @Test
  void headersThatAnybodyCanWriteHoldNothingForLong() {
    assertThat(DelayLevels.waitFor(leaving(Long.MAX_VALUE, Long.MAX_VALUE), 1, NOW))
        .isEqualTo(2_000);
    assertThat(DelayLevels.waitFor(leaving(Long.MIN_VALUE, null), 1, NOW)).isZero();
    assertThat(DelayLevels.waitFor(new BasicProperties(), 1, NOW)).isZero();
  }

  private static BasicProperties leaving(long leaves, @Nullable Long atLeast) {
    Map<String, Object> headers = new HashMap<>();
    headers.put(DelayHeaders.LEAVES, leaves);
    if (atLeast != null) {
      headers.put(DelayHeaders.AT_LEAST, atLeast);
    }
    return new BasicProperties.Builder().headers(headers).build();
  }
}
