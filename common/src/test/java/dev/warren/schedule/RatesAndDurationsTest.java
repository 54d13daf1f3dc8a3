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
    "6/min,0.1",
    "100/sec,100",
    "36 per hour,0.01",
    "1800/3600s,0.5",
    "0.5,0.5",
    "0/m,0",
    "1/500ms,2"
  })
  void aRateIsReadAsPeopleTypeIt(String text, double perSecond) {
    assertThat(RateText.parse(text).perSecond()).isEqualTo(perSecond);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"", "fast", "/s", "5/", "-1/s", "5/0s", "5/30", "5/M", "5/month", "1/1000d"})
  void whatIsNoRateIsRefused(String text) {
    assertThat(RateText.parse(text)).isNull();
  }
}
