package dev.warren.producer.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.engine.Await;
import dev.warren.engine.schedule.ScheduleStore;
import dev.warren.producer.web.ApiTest;
import dev.warren.producer.web.Http;
import dev.warren.producer.web.Http.Answer;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** The resource of schedules over HTTP, with a real database. The broker is away. */
@ApiTest
class ScheduleApiTest {

  private static final String PATH = "/api/v1/schedules/";
  private static final String YEARLY = "{'when':[{'cron':'0 0 1 1 *'}],'task':'report','args':[7]}";

  private final Http http;
  private final ScheduleStore store;
  private final String id = "report-" + UUID.randomUUID();

  @Autowired
  ScheduleApiTest(@LocalServerPort int port, ScheduleStore store) {
    this.http = new Http(port);
    this.store = store;
  }

  @Test
  void aScheduleIsCreatedReplacedAndDeleted() throws Exception {
    Answer created = put(YEARLY);
    Answer repeated = put(YEARLY);
    Answer replaced = put("{'when':[{'every':'30d'}],'task':'report'}");

    assertThat(created.status()).isEqualTo(201);
    assertThat(created.header("Location")).isEqualTo(PATH + id);
    assertThat(created.json().path("words").asString())
        .isEqualTo("every year on January 1 at 00:00 (UTC)");
    assertThat(created.json().path("nextTick").asString()).endsWith("-01-01T00:00:00Z");
    assertThat(created.json().path("args")).hasToString("[7]");
    assertThat(repeated.status()).isEqualTo(200);
    assertThat(repeated.header("ETag")).isEqualTo(created.header("ETag"));
    assertThat(replaced.header("ETag")).isNotEqualTo(created.header("ETag"));
    assertThat(http.get(PATH + id).json()).isEqualTo(replaced.json());

    assertThat(http.send(http.request(PATH + id).DELETE()).status()).isEqualTo(204);
    http.get(PATH + id).isProblem(404, "schedule-not-found");
    http.send(http.request(PATH + id).DELETE()).isProblem(404, "schedule-not-found");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        YEARLY,
        "{'when':[{'every':'36h'},{'at':['2200-01-01T00:00:00+01:00']},{'cron':'H 2 1 1 *'}],"
            + "'except':{'dates':['2200-12-25'],'cron':['* * * * SUN']},'zone':'Europe/Berlin',"
            + "'dialect':'crontab','start':'2100-01-01T00:00:00Z','end':'2300-01-01T00:00:00Z',"
            + "'limit':9,'jitter':'90s','catchUp':'all','catchUpWindow':'2d','overlap':'queueOne',"
            + "'pauseAfterFailures':2,'task':'report','args':['$${a}','${tick}'],'kwargs':{'a':1},"
            + "'options':{'maxRetries':2}}"
      })
  void theViewOfAScheduleCanBeSentBackAndChangesNothing(String definition) throws Exception {
    assertThat(put(definition).status()).isEqualTo(201);
    post("/pause", "{'note':'maintenance'}");
    Answer view = http.get(PATH + id);

    Answer again = put(view.json().toString());

    assertThat(again.json()).isEqualTo(view.json());
    assertThat(again.header("ETag")).isEqualTo(view.header("ETag"));
    assertThat(http.send(json("POST", PATH + "preview", view.json().toString())).status())
        .isEqualTo(200);
  }

  @ParameterizedTest
  @CsvSource({"redacted, true, read-args", "status, \"PAUSED\", /pause", "statos, 1, ''"})
  void aViewIsRefusedIfItWouldNotDoWhatItSays(String member, String value, String remedy)
      throws Exception {
    ObjectNode view = (ObjectNode) put(YEARLY).json();
    view.set(member, JsonMapper.shared().readTree(value));

    JsonNode errors = put(view.toString()).isProblem(422, "invalid-schedule").json().path("errors");

    assertThat(errors.findValuesAsString("pointer")).containsExactly("/" + member);
    assertThat(errors.toString()).contains(remedy);
  }

  @Test
  void aChangeMayRequireTheStateThatTheCallerHasRead() throws Exception {
    putIf("\"1\"", YEARLY).isProblem(412, "precondition-failed");
    String tag = put(YEARLY).header("ETag");

    assertThat(putIf(tag, YEARLY.replace("report", "other")).status()).isEqualTo(200);
    putIf(tag, YEARLY).isProblem(412, "precondition-failed");
    http.send(json("PUT", PATH + id, YEARLY).header("If-None-Match", "*"))
        .isProblem(412, "precondition-failed");
  }

  @Test
  void aWrongScheduleIsRefused() throws Exception {
    JsonNode errors = put("{'task':'t'}").isProblem(422, "invalid-schedule").json().path("errors");

    assertThat(errors.path(0).path("pointer").asString()).isEqualTo("/when");
    put("{'when':[{'cron':'0 0 31 2 *'}],'task':'t'}").isProblem(422, "never-fires");
    http.send(json("PUT", PATH + "preview", YEARLY)).isProblem(422, "invalid-schedule");
  }

  @Test
  void aPausedScheduleDoesNotFireUntilItIsResumed() throws Exception {
    put("{'when':[{'every':'1s'}],'task':'report','overlap':'allow'}");
    Await.until("it fires", () -> store.runs(id, null, 1).size() == 1);

    Answer paused = post("/pause", "{'note':'maintenance'}");

    assertThat(paused.json().path("status").asString()).isEqualTo("PAUSED");
    assertThat(paused.json().path("note").asString()).isEqualTo("maintenance");
    assertThat(paused.json().path("lastRun").path("outcome").asString()).isEqualTo("FIRED");
    assertThat(paused.json().path("nextTick").isNull()).isTrue();
    Instant later = Instant.now().plusSeconds(2);
    Await.until("a tick passes", () -> Instant.now().isAfter(later));
    assertThat(http.get(PATH + id).json().path("fired")).isEqualTo(paused.json().path("fired"));

    Answer resumed = post("/resume", "");

    assertThat(resumed.json().path("status").asString()).isEqualTo("ACTIVE");
    Await.until(
        "the ticks of the pause are missed",
        () -> store.runs(id, null, 100).stream().anyMatch(r -> "paused".equals(r.run().reason())));
    http.send(http.request(PATH + id).DELETE());
  }

  @Test
  void aRunOnDemandIsSubmittedOncePerKey() throws Exception {
    put(YEARLY);
    HttpRequest.Builder run =
        http.request(PATH + id + "/run")
            .header("Idempotency-Key", id)
            .POST(BodyPublishers.noBody());

    Answer first = http.send(run);
    Answer second = http.send(run);

    assertThat(first.status()).isEqualTo(202);
    assertThat(second.json().path("id")).isEqualTo(first.json().path("id"));
    assertThat(second.header("Idempotent-Replayed")).isEqualTo("true");
    JsonNode runs = http.get(PATH + id + "/runs").json().path("runs");
    assertThat(runs.size()).isEqualTo(1);
    assertThat(runs.path(0).path("outcome").asString()).isEqualTo("MANUAL");
    assertThat(runs.path(0).path("task")).isEqualTo(first.json().path("id"));
  }

  @Test
  void aBackfillRunsPastTicksOnce() throws Exception {
    put("{'when':[{'every':'1h'}],'task':'report'}");
    Instant to = Instant.now().truncatedTo(ChronoUnit.HOURS).minus(Duration.ofHours(2));
    String range = "'from':'%s','to':'%s'".formatted(to.minus(Duration.ofHours(2)), to);

    assertThat(post("/backfill", "{" + range + ",'dryRun':true}").json())
        .hasToString("{\"ticks\":3,\"toRun\":3,\"submitted\":0,\"dryRun\":true}");
    assertThat(post("/backfill", "{" + range + "}").json().path("submitted").asInt()).isEqualTo(3);
    assertThat(post("/backfill", "{" + range + "}").json().path("submitted").asInt()).isZero();
    assertThat(post("/backfill", "{" + range + ",'again':true}").json().path("submitted").asInt())
        .isEqualTo(3);
    post("/backfill", "{'from':'2020-01-01T00:00:00Z','to':'2021-01-01T00:00:00Z'}")
        .isProblem(422, "too-many-ticks");
  }

  @Test
  void anAmbiguousScheduleIsRefusedUntilItNamesItsDialect() throws Exception {
    String definition = "'when':[{'cron':'0 0 9 ? * 2'}],'task':'report'";

    Answer unnamed = put("{" + definition + "}");
    JsonNode named = put("{" + definition + ",'dialect':'quartz'}").json();

    unnamed.isProblem(422, "invalid-schedule");
    assertThat(unnamed.json().toString()).contains("dialect to spring or quartz");
    assertThat(named.path("words").asString()).startsWith("every Monday");
    assertThat(named.path("warnings")).isEmpty();
    put("{" + definition + ",'dialect':'unix'}").isProblem(422, "invalid-schedule");
  }

  @Test
  void aPreviewShowsTicksAndWhatMaySurprise() throws Exception {
    Answer preview =
        http.send(
            json(
                "POST",
                PATH + "preview",
                "{'when':[{'cron':'30 2 * * SUN'}],'zone':'Europe/Berlin','task':'t','n':60}"));

    assertThat(preview.status()).isEqualTo(200);
    assertThat(preview.json().path("ticks").size()).isEqualTo(60);
    assertThat(preview.json().path("warnings").toString()).contains("clocks in Europe/Berlin go");
    http.get(PATH + "unnamed").isProblem(404, "schedule-not-found");
  }

  @Test
  void theCalendarHasTheTicksOfAllSchedules() throws Exception {
    put("{'when':[{'cron':'0 12 * * *'}],'task':'report'}");

    JsonNode calendar =
        http.get(PATH + "calendar?from=2026-06-01T00:00:00Z&to=2026-06-02T00:00:00Z").json();

    assertThat(calendar.path("ticks").toString())
        .contains("{\"id\":\"%s\",\"tick\":\"2026-06-01T12:00:00Z\"}".formatted(id));
  }

  @ParameterizedTest
  @CsvSource({
    "calendar?from=x, invalid-parameter",
    "calendar?from=2026-06-01T00:00:00Z&to=2026-08-01T00:00:00Z, invalid-parameter",
    "'?status=active', invalid-parameter",
    "'?cursor=x', invalid-parameter"
  })
  void aWrongParameterIsRefused(String query, String problem) throws Exception {
    String path = query.startsWith("?") ? PATH.substring(0, PATH.length() - 1) : PATH;
    http.get(path + query).isProblem(422, problem);
  }

  @Test
  void schedulesAreListedInPages() throws Exception {
    for (String suffix : new String[] {"-a", "-b", "-c"}) {
      http.send(json("PUT", PATH + id + suffix, YEARLY));
    }
    String list = "/api/v1/schedules?limit=2&q=" + id;

    JsonNode first = http.get(list).json();
    JsonNode second = http.get(list + "&cursor=" + first.path("next").asString()).json();

    assertThat(first.path("schedules").size()).isEqualTo(2);
    assertThat(second.path("schedules").path(0).path("id").asString()).isEqualTo(id + "-c");
    assertThat(second.path("next").isNull()).isTrue();
  }

  private Answer put(String body) throws Exception {
    return http.send(json("PUT", PATH + id, body));
  }

  private Answer putIf(String tag, String body) throws Exception {
    return http.send(json("PUT", PATH + id, body).header("If-Match", tag));
  }

  private Answer post(String action, String body) throws Exception {
    return http.send(json("POST", PATH + id + action, body));
  }

  private HttpRequest.Builder json(String method, String path, String body) {
    return http.request(path)
        .header("Content-Type", "application/json")
        .method(method, BodyPublishers.ofString(body.replace('\'', '"')));
  }
}
