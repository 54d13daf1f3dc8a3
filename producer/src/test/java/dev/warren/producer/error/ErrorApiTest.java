package dev.warren.producer.error;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.engine.TaskStore;
import dev.warren.engine.task.NewRow;
import dev.warren.engine.task.StoreIds;
import dev.warren.engine.task.StoredTask;
import dev.warren.engine.task.TaskOptions;
import dev.warren.engine.task.Updates;
import dev.warren.producer.web.ApiTest;
import dev.warren.producer.web.Http;
import dev.warren.producer.web.Http.Answer;
import java.net.http.HttpRequest.BodyPublishers;
import java.time.Instant;
import java.util.List;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;
import tools.jackson.databind.JsonNode;

/** Errors over HTTP, with a real database. */
@ApiTest
class ErrorApiTest {

  private static final String PATH = "/api/v1/errors/";

  private final Http http;
  private final TaskStore store;

  @Autowired
  ErrorApiTest(@LocalServerPort int port, DataSource source) {
    this.http = new Http(port);
    this.store = new TaskStore(source);
  }

  private StoredTask failedTask(String name, String message) {
    Instant now = Instant.now();
    StoredTask task =
        StoredTask.submitted(
            StoreIds.next(now.toEpochMilli()), name, "tasks", TaskOptions.NONE, now, null);
    store.add(List.of(new NewRow(task, "[]", "{}", null, true, null)));
    store.apply(List.of(Updates.failure(task.id(), message)), now);
    return task;
  }

  private Answer post(String path, String body) throws Exception {
    return http.send(
        http.request(PATH + path)
            .header("Content-Type", "application/json")
            .POST(BodyPublishers.ofString(body)));
  }

  @Test
  void anOperatorResolvesIgnoresAndReopensAnError() throws Exception {
    StoredTask task = failedTask("shop.order", "order 7 is gone");

    JsonNode error = http.get("/api/v1/errors?of=" + task.id()).json().path("errors").path(0);
    String id = error.path("fingerprint").asString();

    assertThat(error.path("message").asString()).isEqualTo("order ? is gone");
    assertThat(error.at("/example/message").asString()).isEqualTo("order 7 is gone");
    assertThat(error.path("count").asInt()).isEqualTo(1);
    assertThat(error.path("hours").path(23).asInt()).isEqualTo(1);
    assertThat(error.path("tasks").toString()).isEqualTo("[\"shop.order\"]");
    assertThat(post(id + "/resolve", "").json().path("status").asString()).isEqualTo("RESOLVED");
    assertThat(http.get("/api/v1/errors?task=shop.order&status=OPEN").json())
        .hasToString("{\"errors\":[],\"total\":0}");

    JsonNode ignored = post(id + "/ignore", "{\"until\":\"2036-01-01T00:00:00Z\"}").json();
    assertThat(ignored.path("status").asString()).isEqualTo("IGNORED");
    assertThat(ignored.path("ignoredUntil").asString()).isEqualTo("2036-01-01T00:00:00Z");
    assertThat(post(id + "/reopen", "").json().path("status").asString()).isEqualTo("OPEN");
  }

  @Test
  void theMostFrequentErrorIsFoundBehindLaterOnesAndAllAreCounted() throws Exception {
    List.of("often", "often", "rare", "late").forEach(message -> failedTask("shop.mail", message));

    JsonNode found = http.get("/api/v1/errors?task=shop.mail&order=count&limit=1").json();

    assertThat(found.at("/errors/0/message").asString()).isEqualTo("often");
    assertThat(found.path("total").asInt()).isEqualTo(3);
  }

  @Test
  void whatIsNoErrorIsRefused() throws Exception {
    post("0000000000000000/resolve", "").isProblem(404, "error-not-found");
    post("0000000000000000/ignore", "{\"until\":\"yesterday\"}")
        .isProblem(422, "invalid-parameter");
    http.get("/api/v1/errors?status=BAD").isProblem(422, "invalid-parameter");
  }
}
