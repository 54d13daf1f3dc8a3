package dev.warren.producer.web;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;

/**
 * Clients that send a byte now and then keep nobody else from an answer. Each request that reads
 * holds a thread, and without virtual threads Tomcat has 200.
 */
@ApiTest
@SuppressWarnings("try") // being there is all that some of them do
class SlowClientsTest {

  private static final int MANY = 210;
  private static final String NOWHERE = "/api/v1/tasks/00000000-0000-0000-0000-000000000000";

  private final Http http;
  private final int port;

  @Autowired
  SlowClientsTest(@LocalServerPort int port) {
    this.port = port;
    this.http = new Http(port);
  }

  @ParameterizedTest
  @CsvSource({
    "POST, /api/v1/tasks, evil.example, application/json, 403",
    "POST, /nowhere, localhost, application/json, 404",
    "PUT, /api/v1/tasks, localhost, application/json, 405",
    "POST, /api/v1/tasks, localhost, application/json, 413",
    "POST, /api/v1/tasks, localhost, text/plain, 415",
    "POST, /api/v1/tasks?x=1, localhost, application/json, 422",
    "POST, " + NOWHERE + "/cancel, localhost, application/x-www-form-urlencoded, 404",
    "GET, " + NOWHERE + ", localhost, application/json, 404",
  })
  void aBodyThatNobodyWantsIsNotWaitedFor(
      String method, String path, String host, String type, int status) throws Exception {
    String request =
        "%s %s HTTP/1.1\r\nHost: %s\r\nContent-Type: %s\r\nContent-Length: 1000000\r\n\r\n"
            .formatted(method, path, host, type);
    try (SlowClients clients = new SlowClients(port, MANY, request)) {
      http.get(NOWHERE).isProblem(404, "task-not-found");

      assertThat(clients.answer(0)).startsWith("HTTP/1.1 " + status + " ");
      assertThat(clients.answer(MANY - 1)).startsWith("HTTP/1.1 " + status + " ");
    }
  }

  @Test
  void aBodyThatIsWaitedForHoldsUpNobodyElse() throws Exception {
    String request =
        "POST /api/v1/tasks HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/json\r\n"
            + "Content-Length: 4000\r\n\r\n";
    try (SlowClients clients = new SlowClients(port, MANY, request)) {
      http.get(NOWHERE).isProblem(404, "task-not-found");
    }
  }

  @Test
  void headersThatDripHoldUpNobodyElse() throws Exception {
    String request = "GET /api/v1/tasks HTTP/1.1\r\nHost: localhost\r\nX: ";
    try (SlowClients clients = new SlowClients(port, MANY, request)) {
      http.get(NOWHERE).isProblem(404, "task-not-found");
    }
  }
}
