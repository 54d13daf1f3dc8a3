package dev.warren.producer.bulk;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.engine.Await;
import dev.warren.engine.bulk.BulkOperation;
import dev.warren.engine.bulk.BulkOperations;
import dev.warren.producer.web.ApiTest;
import dev.warren.producer.web.Http;
import dev.warren.producer.web.Http.Answer;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;
import tools.jackson.databind.JsonNode;

/** Bulk operations over HTTP, with a real database. The broker is away. */
@ApiTest
class BulkApiTest {

  private static final String PATH = "/api/v1/bulk";
  private static final String WANTED = "'action':'retry','filter':'state:failed task:none'";

  private final Http http;
  private final BulkOperations operations;

  @Autowired
  BulkApiTest(@LocalServerPort int port, BulkOperations operations) {
    this.http = new Http(port);
    this.operations = operations;
  }

  @Test
  void anOperationFollowsItsDryRun() throws Exception {
    post(PATH, "{" + WANTED + "}").isProblem(422, "token-required");
    JsonNode dryRun = post(PATH, "{" + WANTED + ",'dryRun':true}").json();
    String order = "{%s,'token':'%s'}".formatted(WANTED, dryRun.path("token").asString());
    Answer started = post(PATH, order);
    Answer repeated = post(PATH, order);

    assertThat(dryRun.path("matches")).hasToString("{\"value\":0,\"exact\":true}");
    assertThat(started.status()).isEqualTo(202);
    assertThat(repeated.header("Location")).isEqualTo(started.header("Location"));
    assertThat(started.json().path("caller").asString()).isEqualTo("loopback");
    String location = started.header("Location");
    assertThat(location).isEqualTo(PATH + "/" + started.json().path("id").asString());
    UUID id = UUID.fromString(started.json().path("id").asString());
    Await.until(
        "the operation is done",
        () -> operations.find(id).orElseThrow().state() == BulkOperation.State.DONE);
    assertThat(post(location + "/stop", "").json().path("state").asString()).isEqualTo("DONE");
    assertThat(http.get(PATH).json().path("operations").path(0))
        .isEqualTo(http.get(location).json());
  }

  @Test
  void anUnknownOperationIs404() throws Exception {
    http.get(PATH + "/" + UUID.randomUUID()).isProblem(404, "operation-not-found");
  }

  private Answer post(String path, String body) throws IOException, InterruptedException {
    return http.send(
        http.request(path)
            .header("Content-Type", "application/json")
            .POST(HttpRequest.BodyPublishers.ofString(body.replace('\'', '"'))));
  }
}
