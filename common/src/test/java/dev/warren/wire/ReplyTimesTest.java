package dev.warren.wire;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Random;
import org.junit.jupiter.api.Test;

class ReplyTimesTest {

  @Test
  void eachTimeIsReadAsItWasWritten() {
    Random random = new Random(1);
    Instant second = Instant.parse("2027-01-05T23:59:58Z");
    for (int i = 0; i < 1_000; i++) {
      int step = (int) Math.pow(10, random.nextInt(10));
      Instant time =
          second.plusSeconds(i / 300).plusNanos(random.nextInt(1_000_000_000) / step * (long) step);

      assertThat(ReplyTimes.parse(time.toString())).isEqualTo(time);
      assertThat(ReplyTimes.parse(time.atOffset(ZoneOffset.ofHours(2)).toString())).isEqualTo(time);
    }
  }
}
