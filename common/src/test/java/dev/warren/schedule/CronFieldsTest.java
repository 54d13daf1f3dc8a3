package dev.warren.schedule;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.LocalDate;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CronFieldsTest {

  @ParameterizedTest
  @CsvSource({
    "@daily,            0 0 0 * * *",
    "@yearly,           0 0 0 1 1 *",
    "5 4 * * SUN,       0 5 4 * * SUN",
    "' 1  2 3 L * ? ',  1 2 3 L * ?"
  })
  void macrosAndFiveFieldsAreShortForSix(String text, String fields) {
    assertThat(String.join(" ", CronFields.read(text, "any", null).fields())).isEqualTo(fields);
  }

  /** January 1, 2040 is a Sunday. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          0 9 28W * *             |         | 2038-02-01 | 02-26T09:00 03-29T09:00
          0 9 30W * *             |         | 2040-09-01 | 09-28T09:00 10-30T09:00
          0 9 31W * *             |         | 2041-03-01 | 03-29T09:00 05-31T09:00
          0 9 1W * *              |         | 2040-09-02 | 09-03T09:00 10-01T09:00
          0 9 l * *               |         | 2040-02-01 | 02-29T09:00 03-31T09:00
          0 9 L-1W * *            |         | 2040-07-01 | 07-30T09:00 08-30T09:00
          0 9 * * */2             |         | 2040-01-02 | 01-02T09:00 01-04T09:00
          0 9 * * */2             | CRONTAB | 2040-01-02 | 01-03T09:00 01-05T09:00
          0 6 1 * MON             |         | 2040-01-01 | 10-01T06:00 04-01T06:00
          0 6 1 * MON             | CRONTAB | 2040-01-01 | 01-01T06:00 01-02T06:00
          0 6 */2 * MON           | CRONTAB | 2040-01-01 | 01-09T06:00 01-23T06:00
          0 0 9 ? * 2             |         | 2040-01-01 | 01-03T09:00 01-10T09:00
          0 0 9 ? * 2             | QUARTZ  | 2040-01-01 | 01-02T09:00 01-09T09:00
          0 0 9 ? * 6L 2041       |         | 2040-01-01 | 01-25T09:00 02-22T09:00
          0 22-1 * * *            |         | 2040-01-01 | 01-01T01:00 01-01T22:00
          0 9 * * FRI-MON         |         | 2040-01-02 | 01-02T09:00 01-06T09:00
          0 9 * February Friday   |         | 2040-01-01 | 02-03T09:00 02-10T09:00
          0 9 * * tues,THURS      |         | 2040-01-01 | 01-03T09:00 01-05T09:00
          @WEEKLY                 | QUARTZ  | 2040-01-01 | 01-08T00:00 01-15T00:00
          CRON_TZ=UTC 0 9 * * *   |         | 2040-01-01 | 01-01T09:00 01-02T09:00
          """)
  void anExpressionMatchesWhatItsAuthorMeant(
      String text, @Nullable CronDialect dialect, LocalDate from, String expected) {
    CronTimes times = CronFields.read(text, "any", dialect).expression();

    assertThat(
            Stream.iterate(times.next(from.atStartOfDay()), times::next)
                .limit(2)
                .map(time -> time.toString().substring(5)))
        .containsExactly(expected.split(" "));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          */7 * * * *    |         | does not run every 7 minutes: .* 0, 7 … 56.*
          */90 * * * *   |         | does not run every 90 minutes: .* minute 0,.*
          0 0 */2 * *    | CRONTAB | does not run every 2 days.*
          * 2 * * *      |         | runs every minute of its hours.*
          * */5 * * * *  |         | runs every second of its minutes.*
          0 0 31 * *     |         | has no run in months that lack its day.*
          0 0 * * FRI#5  |         | has no run in months with four.*
          0 6 1 * MON    | SPRING  |
          0 0 9 ? * MON  |         |
          0 0 9 * * 1-5  |         |
          0 9 * * 1-5    |         |
          */15 9-17 * * *|         |
          0 0 31 12 *    |         |
          """)
  void aSurpriseHasAWarning(String text, @Nullable CronDialect dialect, @Nullable String warning) {
    List<String> warnings =
        CronWarnings.of(CronFields.read(text, "any", dialect), LocalDate.of(2040, 1, 1));

    assertThat(String.join("\n", warnings)).matches(warning == null ? "" : warning);
  }

  @Test
  void hashedFieldsSpreadSchedulesAndNeverChange() {
    Set<List<String>> different = new HashSet<>();
    for (int i = 0; i < 100; i++) {
      different.add(CronFields.read("H H(1-5) H * *", "report-" + i, null).fields());
    }

    assertThat(different).hasSizeGreaterThan(95);
    // the value of a release must be that of all later ones
    assertThat(CronFields.read("H H(1-5) H * *", "report-1", null).fields())
        .isEqualTo(CronFields.read("H H(1-5) H * *", "report-1", null).fields())
        .hasToString("[0, 58, 4, 22, *, *]");
    assertThat(CronFields.read("H/15 * * * *", "report-1", null).fields().get(1))
        .matches("([0-9]|1[0-4])-59/15");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "* * * *",
        "* * * * * * * *",
        "0 2 * * * /usr/bin/backup",
        "@reboot",
        "0 12 * * ? *",
        "0 0 0 ? * 0 *",
        "0 0 0 1 1 ? 2040-2030",
        "0 0 * * MON#6",
        "61 * * * *",
        "H(50-70) * * * *",
        "H(9-3) * * * *",
        "* * * * FUNDAY",
        "@hourly 5",
        "TZ=Mars/Olympus 0 0 * * *",
        "TZ=Europe/Berlin",
        "1-0/0 * * * *",
        "*/0 * * * *",
        "0 0 L-31 * *",
        "0 0 L-360 * *"
      })
  void aWrongTextIsRefusedWithTheReason(String text) {
    assertThatThrownBy(() -> CronFields.read(text, "any", null).expression())
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageMatching("(?s)(must|is|has) .+")
        .hasMessageNotContainingAny("For input string", "Invalid value");
  }
}
