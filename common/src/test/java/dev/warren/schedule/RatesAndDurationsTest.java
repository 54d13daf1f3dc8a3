package dev.warren.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RatesAndDurationsTest {

  @ParameterizedTest
  @CsvSource({
    "500ms,PT0.5S",
    "+30S,PT30S",
    "7us,PT0.000007S",
    "5 min,PT5M",
    "1.5h,PT90M",
    "1h 30m,PT90M",
    "2 Days,P2D",
    "1w,P7D",
    "pt5s,PT5S",
    "P1DT1H,PT25H",
    "999999999d,P999999999D"
  })
  void aDurationIsReadAsPeopleTypeIt(String text, Duration duration) {
    assertThat(DurationText.parse(text)).isEqualTo(duration);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "10",
        "s",
        "-1s",
        "1M",
        "1 month",
        "1h30",
        "1..5s",
        "0.5ns",
        "999999999999999999w"
      })
  void whatIsNoDurationOrMayMeanAMonthIsRefused(String text) {
    assertThat(DurationText.parse(text)).isNull();
  }

  @Test
  void aBareNumberHasTheUnitOfItsPlace() {
    assertThat(DurationText.parse("10", ChronoUnit.MILLIS)).isEqualTo(Duration.ofMillis(10));
  }

  @ParameterizedTest
  @CsvSource({
    "5/min,5/m", "100/sec,100/s", "10 per hour,10/h", "1000/day,1000/d", "500/3600s,500/h",
        "10/60s,10/60s",
    "0.5,0.5/s", "0/m,0/m", "2/week,2/7d", "1/500ms,2/s", "1000000/d,125000/3h",
        "1/1009s,85543.706/999d"
  })
  void aRateIsReadAsPeopleTypeItAndKeptAsEveryReleaseReadsIt(String text, String kept) {
    assertThat(RateText.portable(text)).isEqualTo(kept);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"", "fast", "/s", "5/", "-1/s", "5/0s", "5/30", "5/M", "5/month", "1/1000d"})
  void whatIsNoRateIsRefused(String text) {
    assertThat(RateText.parse(text)).isNull();
  }
}
