package dev.warren.producer.why;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.engine.MapTaskStore;
import dev.warren.engine.Tasks;
import dev.warren.engine.task.StoredTask;
import dev.warren.producer.web.ApiTest;
import dev.warren.producer.web.Http;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;
import tools.jackson.databind.JsonNode;

/** What a task has logged; its worker cannot be asked here. */
@ApiTest
class LogApiTest {

  private static final String LINES =
      """
      [{"seq":7,"at":0,"level":"INFO","logger":"shop","text":"begins"},
       {"seq":8,"at":1500,"level":"WARN","logger":"shop","text":"no \\"disk\\""}]
      """;

  private final Http http;
  private final MapTaskStore store;

  @Autowired
  LogApiTest(@LocalServerPort int port, MapTaskStore store) {
    this.http = new Http(port);
    this.store = store;
  }

  private String pathOf(StoredTask task) {
    store.put(task);
    return "/api/v1/tasks/" + task.id() + "/log";
  }

  @Test
  void theLogOfAnEndedAttemptComesFromTheStore() throws Exception {
    String path = pathOf(Tasks.failed(Tasks.queued(), "planned"));
    store.putLog(LINES);

    JsonNode all = http.get(path).json();
    JsonNode rest = http.get(path + "?attempt=1&after=7").json();

    assertThat(all.path("attempt").asInt()).isEqualTo(1);
    assertThat(all.path("running").asBoolean()).isFalse();
    assertThat(all.path("lines")).hasSize(2);
    assertThat(all.path("truncated").asBoolean()).as("lines 1 to 6 are missing").isTrue();
    assertThat(rest.path("truncated").asBoolean()).isFalse();
    assertThat(rest.path("lines"))
        .singleElement()
        .hasToString(
            """
            {"seq":8,"at":"1970-01-01T00:00:01.500Z","level":"WARN","logger":"shop","text":"no \\"disk\\""}\
            """);
  }

  @Test
  void anAttemptWithoutALogHasNoLines() throws Exception {
    String path = pathOf(Tasks.failed(Tasks.queued(), "planned"));

    assertThat(http.get(path + "?attempt=2").json())
        .hasToString("{\"attempt\":2,\"running\":false,\"lines\":[],\"truncated\":false}");
    http.get(path + "?attempt=0").isProblem(422, "invalid-parameter");
  }

  @Test
  void aRunningTaskHasItsLogAtItsWorker() throws Exception {
    http.get(pathOf(Tasks.started(Tasks.queued()))).isProblem(503, "broker-unavailable");
  }
}
