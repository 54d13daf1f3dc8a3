package dev.warren.producer.series;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.engine.history.TaskCounts.Count;
import dev.warren.engine.history.TaskSeries;
import dev.warren.engine.task.TaskOutcome;
import dev.warren.producer.web.ApiTest;
import dev.warren.producer.web.Http;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;
import tools.jackson.databind.JsonNode;

/** Series and the overview over HTTP, with a real database. */
@ApiTest
class SeriesApiTest {

  private final Http http;
  private final TaskSeries series;

  @Autowired
  SeriesApiTest(@LocalServerPort int port, TaskSeries series) {
    this.http = new Http(port);
    this.series = series;
  }

  @Test
  void sevenSeriesHaveALineAndTheRestIsTogether() throws Exception {
    Instant begin = Instant.now().minusSeconds(60);
    series.add(
        begin,
        IntStream.rangeClosed(1, 9)
            .mapToObj(
                i -> new Count("busy", "t" + i, "w", TaskOutcome.SUCCEEDED, i, "6:" + i, "", ""))
            .toList());

    JsonNode answer =
        http.get("/api/v1/series?by=task&q=queue:busy+error:Timeout+submitted:%3C2h").json();

    assertThat(answer.path("stepSeconds").asInt()).isEqualTo(5);
    assertThat(answer.path("series").valueStream().map(one -> one.path("name").asString()))
        .containsExactly("t9", "t8", "t7", "t6", "t5", "t4", "t3");
    assertThat(answer.at("/others/tasks").asInt()).isEqualTo(3);
    assertThat(answer.at("/series/0/values").valueStream().mapToInt(JsonNode::asInt).sum())
        .isEqualTo(9);
    assertThat(answer.path("ignored").toString()).isEqualTo("[\"error\",\"submitted\"]");

    assertThat(http.get("/api/v1/series?by=task&q=queue:busy&limit=9").json().path("series"))
        .hasSize(9);

    JsonNode run = http.get("/api/v1/series?metric=run&by=queue&q=queue:busy").json();
    assertThat(run.at("/series/0/values").valueStream().filter(JsonNode::isNumber))
        .singleElement()
        .satisfies(seconds -> assertThat(seconds.asDouble()).isBetween(0.006, 0.008));
    assertThat(run.at("/series/0/p95").asDouble()).isBetween(0.006, 0.008);
    assertThat(http.get("/api/v1/series?q=queue:busy+state:failed").json().path("series"))
        .isEmpty();
  }

  @Test
  void outcomesHaveTheNamesOfTheDocumentation() throws Exception {
    series.add(
        Instant.now().minusSeconds(60),
        List.of(new Count("named", "t", "", TaskOutcome.SUBMITTED, 1, "", "", "")));

    JsonNode answer = http.get("/api/v1/series?q=queue:named").json();

    assertThat(answer.at("/series/0/name").asString()).isEqualTo("submitted");
  }

  @Test
  void anAgeIsSubtractedFromTheProducersTime() throws Exception {
    Instant before = Instant.now();
    JsonNode answer = http.get("/api/v1/series?from=24h").json();

    assertThat(answer.path("stepSeconds").asInt()).isEqualTo(300);
    assertThat(Instant.parse(answer.path("from").asString()))
        .isBetween(before.minusSeconds(86_400 + 300), Instant.now().minusSeconds(86_400));
  }

  @Test
  void whatIsNoSeriesIsRefused() throws Exception {
    http.get("/api/v1/series?metric=size").isProblem(422, "invalid-parameter");
    http.get("/api/v1/series?from=yesterday").isProblem(422, "invalid-parameter");
    http.get("/api/v1/series?q=colour:red").isProblem(422, "invalid-parameter");
  }

  @Test
  void theOverviewSaysThatTheBrokerIsAway() throws Exception {
    JsonNode overview = http.get("/api/v1/overview").json();

    assertThat(overview.at("/tiles/waiting").isNull()).isTrue();
    assertThat(overview.at("/tiles/running").asInt()).isZero();
    assertThat(overview.at("/problems/0/code").asString()).isEqualTo("broker-unavailable");
  }
}
