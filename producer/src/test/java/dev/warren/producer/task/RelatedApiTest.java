package dev.warren.producer.task;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.engine.TaskStore;
import dev.warren.engine.task.Flow;
import dev.warren.engine.task.NewRow;
import dev.warren.engine.task.StoreIds;
import dev.warren.engine.task.StoredTask;
import dev.warren.engine.task.TaskOptions;
import dev.warren.engine.task.TaskOrigin;
import dev.warren.producer.web.ApiTest;
import dev.warren.producer.web.Http;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;
import tools.jackson.databind.JsonNode;

/** Related tasks and suggestions over HTTP, with a real database. */
@ApiTest
class RelatedApiTest {

  private final Http http;
  private final TaskStore store;

  @Autowired
  RelatedApiTest(@LocalServerPort int port, DataSource source) {
    this.http = new Http(port);
    this.store = new TaskStore(source);
  }

  @Test
  void aTaskNamesItsRetriesAndItsValuesAreSuggested() throws Exception {
    Instant now = Instant.now();
    TaskOptions options =
        new TaskOptions(
            null,
            null,
            null,
            null,
            null,
            0,
            new TreeMap<>(Map.of("customer", "Ann")),
            null,
            null,
            Flow.NONE,
            TaskOptions.More.NONE,
            TaskOrigin.CALL);
    StoredTask first =
        StoredTask.submitted(
            StoreIds.next(now.toEpochMilli()), "related.first", "tasks", options, now, null);
    StoredTask second =
        StoredTask.submitted(
            StoreIds.next(now.toEpochMilli()),
            "related.again",
            "tasks",
            options.withOrigin(new TaskOrigin(null, null, first.id())),
            now,
            null);
    store.add(
        List.of(
            new NewRow(first, "[]", "{}", null, true, null),
            new NewRow(second, "[]", "{}", null, true, null)));

    JsonNode related = http.get("/api/v1/tasks/" + first.id() + "/related").json();

    assertThat(related.path("retryOf").isNull()).isTrue();
    assertThat(related.path("retries").path(0).path("task").asString()).isEqualTo("related.again");
    assertThat(related.at("/retries/0/options/labels")).hasToString("{\"customer\":\"Ann\"}");
    assertThat(related.at("/retries/0/retryOf").asString()).isEqualTo(first.id().toString());
    assertThat(http.get("/api/v1/suggest?field=task&prefix=Related.").json())
        .hasToString("{\"values\":[\"related.again\",\"related.first\"]}");
    assertThat(http.get("/api/v1/suggest?field=label.customer&prefix=a").json())
        .hasToString("{\"values\":[\"Ann\"]}");
  }

  @Test
  void whatIsUnknownIsAProblem() throws Exception {
    http.get("/api/v1/tasks/" + UUID.randomUUID() + "/related").isProblem(404, "task-not-found");
    http.get("/api/v1/suggest?field=args").isProblem(422, "invalid-parameter");
  }

  @Test
  void aWrongSearchIsRefusedWithThePositionOfItsTerm() throws Exception {
    Http.Answer refused =
        http.get("/api/v1/tasks?q=mail+run:fast").isProblem(422, "invalid-parameter");

    assertThat(refused.json().path("position").asInt()).isEqualTo(5);
  }
}
