package dev.warren.producer.audit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.engine.Await;
import dev.warren.producer.security.AccessRules;
import dev.warren.producer.security.Scope;
import dev.warren.producer.web.ApiTest;
import dev.warren.producer.web.Http;
import java.net.http.HttpRequest.BodyPublishers;
import java.util.Collections;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.http.HttpMethod;
import org.springframework.web.bind.annotation.RequestMethod;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerMapping;
import tools.jackson.databind.JsonNode;

/** The audit over HTTP, with a real database. */
@ApiTest
class AuditApiTest {

  private static final String BULK = "{\"action\":\"cancel\",\"filter\":\"%s\"%s}";

  private final Http http;
  private final RequestMappingHandlerMapping mappings;

  @Autowired
  AuditApiTest(
      @LocalServerPort int port,
      @Qualifier("requestMappingHandlerMapping") RequestMappingHandlerMapping mappings) {
    this.http = new Http(port);
    this.mappings = mappings;
  }

  private JsonNode post(String path, String body) throws Exception {
    return http.send(
            http.request("/api/v1" + path)
                .header("Content-Type", "application/json")
                .POST(BodyPublishers.ofString(body)))
        .json();
  }

  private JsonNode changes(String query) throws Exception {
    return http.get("/api/v1/audit?" + query).json().path("changes");
  }

  /** Entries are written after the answer. */
  private void awaitChange(String action, String text) throws InterruptedException {
    Await.until(
        "the change is listed",
        () -> {
          try {
            return changes("action=" + action).toString().contains(text);
          } catch (Exception e) {
            throw new IllegalStateException(e);
          }
        });
  }

  /** The document lists the same operations and scopes: {@code OpenApiTest} compares them. */
  @Test
  void eachChangeThatCancelOperateOrAdminGrantsIsAudited() {
    Set<Scope> audited = Set.of(Scope.CANCEL, Scope.OPERATE, Scope.ADMIN);
    Set<String> missing = new TreeSet<>();
    Set<String> found = new TreeSet<>();
    mappings
        .getHandlerMethods()
        .forEach((info, handler) -> {
          for (RequestMethod method : info.getMethodsCondition().getMethods()) {
            for (String path : info.getPatternValues()) {
              if (method != RequestMethod.GET
                  && !Collections.disjoint(
                      AccessRules.scopes(HttpMethod.valueOf(method.name()), path), audited)) {
                (handler.hasMethodAnnotation(Audited.class) ? found : missing)
                    .add(method + " " + path);
              }
            }
          }
        });

    assertThat(missing).isEmpty();
    assertThat(found).hasSizeGreaterThan(20);
  }

  @Test
  void aChangeIsListedWithCallerSubjectAndCount() throws Exception {
    String reason = UUID.randomUUID().toString();
    post("/queues/tasks/pause", "{\"reason\":\"" + reason + "\"}");
    post("/queues/tasks/resume", "");
    awaitChange("queue.pause", reason);

    JsonNode change = changes("caller=loopback&action=queue.pause&limit=1").path(0);

    assertThat(change.path("subject").asString()).isEqualTo("tasks");
    assertThat(change.path("parameters").asString()).isEqualTo(reason);
    assertThat(change.path("count").asInt()).isEqualTo(1);
    assertThat(change.path("status").asInt()).isEqualTo(202);
    assertThat(changes("since=2036-01-01T00:00:00Z")).isEmpty();
    http.get("/api/v1/audit?since=yesterday").isProblem(422, "invalid-parameter");
  }

  @Test
  void aDryRunAndARefusedChangeAreNot() throws Exception {
    post("/queues/none/pause", "");
    String filter = "task:" + UUID.randomUUID(); // other tests share the trail
    JsonNode dryRun = post("/bulk", BULK.formatted(filter, ",\"dryRun\":true"));
    post("/bulk", BULK.formatted(filter, ",\"token\":" + dryRun.path("token")));
    awaitChange("bulk.start", filter);

    assertThat(changes("action=bulk.start").toString()).containsOnlyOnce("filter: " + filter);
    assertThat(changes("action=queue.pause").toString()).doesNotContain("\"none\"");
  }
}
