package dev.warren.engine.schedule;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.warren.WarrenSettings;
import dev.warren.engine.SchedulesProperties;
import dev.warren.engine.TickingClock;
import dev.warren.engine.accept.RequestFixture;
import dev.warren.wire.RefusalException;
import dev.warren.wire.RefusalException.Refusal;
import dev.warren.wire.StrictJson;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

class ScheduleReaderTest {

  private final TickingClock clock = new TickingClock(); // 2026-11-22T12:00:00Z, a Sunday
  private final ScheduleReader reader =
      new ScheduleReader(
          RequestFixture.tasks(WarrenSettings.defaults(), clock),
          RequestFixture.BINDER,
          new SchedulesProperties(null, null, null, null, null));

  @Test
  void fieldsThatAreLeftOutHaveTheirDefaults() {
    ScheduleDefinition schedule = read("{'when':[{'cron':'0 2 * * *'}],'task':'report'}");

    assertThat(schedule.fields().toString().replace('"', '\''))
        .isEqualTo(
            "{'when':[{'cron':'0 2 * * *'}],'except':null,'zone':'UTC','start':null,'end':null,"
                + "'jitter':'0s','limit':null,'catchUp':'last','catchUpWindow':'366d',"
                + "'overlap':'skip','pauseAfterFailures':null,'task':'report','args':[],"
                + "'kwargs':{},'queue':'tasks','options':{}}");
    assertThat(schedule.ticks().next(clock.instant()))
        .isEqualTo(Instant.parse("2026-11-23T02:00:00Z"));
  }

  @Test
  void theNormalFormIsReadAsTheSameSchedule() {
    ScheduleDefinition schedule =
        read(
            "{'when':[{'cron':'H 2 * * *'},{'every':'PT90M'},{'at':['2026-12-24T18:00:00+01:00']}],"
                + "'except':{'dates':['2026-12-25'],'cron':['* * * * SUN']},'zone':'Europe/Berlin',"
                + "'start':'2026-11-01T00:00:00Z','end':'2027-01-01T00:00:00Z','jitter':'1m',"
                + "'limit':5,'catchUp':'all','catchUpWindow':'PT36H','overlap':'queueOne',"
                + "'pauseAfterFailures':3,'task':'report','args':['${tick}'],'options':{'expires':60}}");

    ScheduleDefinition again = read(schedule.fields().toString());

    assertThat(again.fields()).isEqualTo(schedule.fields());
    assertThat(again.policy()).isEqualTo(schedule.policy());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "{'task':'t'}                                                              | /when",
        "{'when':[],'task':'t'}                                                    | /when",
        "{'when':[{}],'task':'t'}                                                  | /when/0",
        "{'when':[{'cron':'x'}],'task':'t'}                                        | /when/0/cron",
        "{'when':[{'cron':7}],'task':'t'}                                          | /when/0/cron",
        "{'when':[{'every':'500ms'}],'task':'t'}                                   | /when/0/every",
        "{'when':[{'every':'PT1.5S'}],'task':'t'}                                  | /when/0/every",
        "{'when':[{'every':'1m','cron':'@daily'}],'task':'t'}                      | /when/0/cron",
        "{'when':[{'at':['2026-01-01']}],'task':'t'}                               | /when/0/at/0",
        "{'when':[{'cron':'@daily'}],'zone':'Mars','task':'t'}                     | /zone",
        "{'when':[{'cron':'@daily'}],'except':['2026-12-25'],'task':'t'}           | /except",
        "{'when':[{'cron':'@daily'}],'overlap':' skip','task':'t'}                 | /overlap",
        "{'when':[{'cron':'@daily'}],'overlap':0,'task':'t'}                       | /overlap",
        "{'when':[{'cron':'@daily'}],'except':{'dates':['x']},'task':'t'}          | /except/dates/0",
        "{'when':[{'cron':'@daily'}],'except':{'cron':['x']},'task':'t'}           | /except/cron/0",
        "{'when':[{'cron':'@daily'}],'overlap':'QUEUE_ONE','task':'t'}             | /overlap",
        "{'when':[{'cron':'@daily'}],'limit':0,'task':'t'}                         | /limit",
        "{'when':[{'cron':'* * * * *'}],'jitter':'1m','task':'t'}                  | /jitter",
        "{'when':[{'cron':'@daily'}],'catchUpWindow':'1s','task':'t'}              | /catchUpWindow",
        "{'when':[{'cron':'@daily'}],'task':'t','options':{'eta':'x'}}             | /options/eta",
        "{'when':[{'cron':'@daily'}],'task':'t','args':[{'a/b':'${now}'}]}         | /args/0/a~1b",
        "{'when':[{'cron':'@daily'}],'task':'t','kwargs':{'a':'${tock}'}}          | /kwargs/a",
        "{'when':[{'cron':'@daily'}],'task':'t','colour':1}                        | /colour",
        "{'when':[{'cron':'@daily'}]}                                              | /task"
      })
  void aWrongFieldIsNamedByItsPointer(String body, String pointer) {
    RefusalException problem = problem(body);

    assertThat(problem.refusal()).isEqualTo(Refusal.INVALID_SCHEDULE);
    assertThat(problem.members().get("errors").toString()).contains("pointer=" + pointer + ",");
  }

  @Test
  void anExpressionThatNeverMatchesIsRefused() {
    assertThat(problem("{'when':[{'cron':'0 0 30 2 *'}],'task':'t'}").refusal())
        .isEqualTo(Refusal.NEVER_FIRES);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "{'dates':['2026-11-23']}       | 22T15, 24T09",
        "{'cron':['* * * * MON,TUE']}   | 22T15, 25T09",
        "{'cron':['* 9 * * *']}         | 22T15, 23T15",
        "{'cron':['0 15 * * SUN']}      | 23T09, 23T15",
      })
  void excludedTimesHaveNoTicks(String except, String next) {
    ScheduleDefinition schedule =
        read("{'when':[{'cron':'0 9,15 * * *'}],'except':" + except + ",'task':'t'}");

    List<Instant> ticks = schedule.ticks().next(Instant.parse("2026-11-22T14:00:00Z"), 2);

    assertThat(ticks)
        .containsExactlyElementsOf(
            Arrays.stream(next.split(", "))
                .map(tick -> Instant.parse("2026-11-" + tick + ":00:00Z"))
                .toList());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "{'cron':'0 2 * * *'}            | every day at 02:00 (Europe/Berlin)",
        "{'cron':'30 8 * * MON-FRI'}     | every Monday to Friday at 08:30 (Europe/Berlin)",
        "{'cron':'0 0 1 * *'}            | on day 1 of every month at 00:00 (Europe/Berlin)",
        "{'cron':'@yearly'}              | every year on January 1 at 00:00 (Europe/Berlin)",
        "{'cron':'*/15 * * * *'}         | every 15 minutes",
        "{'cron':'5 * * * *'}            | every hour at minute 5",
        "{'cron':'*/10 * * * * *'}       | every 10 seconds",
        "{'every':'90m'}                 | every 90 minutes",
        "{'every':'24h'}                 | every 24 hours",
        "{'cron':'0 9-17/2 * * *'}       |",
      })
  void commonShapesHaveWords(String when, String words) {
    ScheduleDefinition schedule = read("{'when':[" + when + "],'zone':'Europe/Berlin','task':'t'}");

    assertThat(TicksInWords.of("any", schedule.fields())).isEqualTo(words);
  }

  @Test
  void placeholdersInArgumentsAreReplaced() {
    JsonNode args =
        StrictJson.read(
            "[\"${tick}\",\"${previousTick}\",\"a ${scheduleId} $${tick}\",{\"k\":[\"${tick}\",1.50]}]"
                .getBytes(StandardCharsets.UTF_8));
    Instant tick = Instant.parse("2026-11-22T12:00:00Z");

    assertThat(new Placeholders("nightly", tick, null).fill(args))
        .hasToString(
            "[\"2026-11-22T12:00:00Z\",null,\"a nightly ${tick}\","
                + "{\"k\":[\"2026-11-22T12:00:00Z\",1.50]}]");
  }

  private ScheduleDefinition read(String body) {
    return reader.read("any", json(body), clock.instant());
  }

  private RefusalException problem(String body) {
    return catchThrowableOfType(RefusalException.class, () -> read(body));
  }

  private static JsonNode json(String body) {
    return StrictJson.read(body.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
  }
}
