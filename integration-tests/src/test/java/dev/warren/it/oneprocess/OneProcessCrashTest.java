package dev.warren.it.oneprocess;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.engine.FailPoint;
import dev.warren.it.kit.Ci;
import dev.warren.it.kit.Deadline;
import dev.warren.it.kit.Rest;
import dev.warren.it.kit.ShopProcess;
import dev.warren.it.kit.TaskApi;
import dev.warren.it.kit.TestPostgres;
import dev.warren.it.kit.Turn;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** An application without RabbitMQ is killed, and loses no stored task. */
@Tag(Ci.SLOW)
@Timeout(value = 30, unit = TimeUnit.MINUTES)
class OneProcessCrashTest {
  private static final String API = "/warren/api/v1";
  private static final String TASKS = API + "/tasks";

  /** Only a task or a reply that passes RabbitMQ comes to these points. */
  private static final String ON_RABBITMQ = "S3_.*|S4_.*|INTAKE_ANSWERED|OWN_REPLY_COMMITTED";

  @TempDir private Path folder;
  private final Map<String, String> settings = new HashMap<>();

  /** The ids that callers have got, by their tags. */
  private final Map<String, String> accepted = new LinkedHashMap<>();

  private int calls;

  private void use(String database) {
    settings.putAll(
        ChoresApplication.settings(
            database.equals("h2")
                ? "jdbc:h2:file:" + folder.resolve("data") + ";WRITE_DELAY=0"
                : TestPostgres.shared().newDatabase()));
  }

  private ShopProcess launch(String... jvmOptions) throws IOException {
    return ChoresApplication.launch(settings, jvmOptions);
  }

  private ShopProcess start() throws IOException {
    ShopProcess application = launch();
    application.awaitReady();
    return application;
  }

  @ParameterizedTest
  @ValueSource(strings = {"h2", "postgresql"})
  void whereverItIsKilledEachAcceptedTaskSucceedsAndHasItsEffectOnce(String database)
      throws Exception {
    use(database);
    List<FailPoint> points =
        Turn.faults(
            "warren.one-process.faults",
            Stream.of(FailPoint.values()).filter(one -> !one.name().matches(ON_RABBITMQ)).toList(),
            4);
    for (FailPoint point : points) {
      int hit = point.name().matches("S0_.*|BULK_.*|EAGER_.*") ? 1 : 12;
      try (ShopProcess application = launch("-Dwarren.fail-at=" + point + ":" + hit)) {
        loadUntilDead(application, point);
        assertThat(application.awaitExit()).as("%s", point).isEqualTo(137);
      }
    }
    try (ShopProcess application = start()) {
      assertAllSucceed(application.rest(), points.size());
      Deadline.awaitAsserted(
          "no task stays started",
          Deadline.TASK,
          () ->
              assertThat(application.rest().get(TASKS + "?state=STARTED").json().get("tasks"))
                  .isEmpty());
    }
  }

  private void loadUntilDead(ShopProcess application, FailPoint point) {
    Deadline.await(
        "it starts", Deadline.APP_START, () -> !application.isAlive() || application.isReady());
    Rest rest = application.rest();
    Deadline.await(
        "it dies at " + point,
        Deadline.HEALED,
        () -> {
          try {
            load(rest, 10);
            reachRarePoints(rest, point);
          } catch (UncheckedIOException e) {
            // The caller of this task has got no answer.
          }
          return !application.isAlive();
        });
  }

  private void load(Rest rest, int tasks) {
    for (int i = 0; i < tasks; i++) {
      String tag = String.valueOf(++calls);
      if (calls % 3 == 0) {
        accepted.put(
            tag, TaskApi.id(rest.post(TASKS, Map.of("task", "one.once", "args", List.of(tag)))));
      } else {
        Rest.Answer answer = rest.post("/chores/" + tag, "text/plain", "");
        assertThat(answer.status()).as(answer.body()).isEqualTo(200);
        accepted.put(tag, answer.body());
      }
    }
  }

  private static void reachRarePoints(Rest rest, FailPoint point) {
    Map<String, ?> task = Map.of("task", "one.length", "args", List.of("abc"));
    if (point.name().startsWith("S0_")) {
      rest.put(
          API + "/schedules/tick",
          "{\"when\":[{\"every\":\"1s\"}],\"task\":\"one.length\",\"args\":[\"abc\"]}");
    } else if (point.name().startsWith("BULK_")) {
      rest.post(
          TASKS,
          Map.of(
              "task", "one.length", "args", List.of("abc"), "options", Map.of("countdown", 9999)));
      Map<String, Object> order =
          new HashMap<>(
              Map.of(
                  "action", "cancel", "filter", "task:one.length state:scheduled", "dryRun", true));
      order.put("token", rest.post(API + "/bulk", order).json().path("token").asString(""));
      order.remove("dryRun");
      rest.post(API + "/bulk", order);
    } else if (point == FailPoint.EAGER_COMMITTED) {
      for (int lone = 0; lone < 100; lone++) {
        rest.post("/lone", "text/plain", "");
      }
    } else {
      rest.get(TASKS + "/" + TaskApi.id(rest.post(TASKS, task)) + "?wait=1s");
    }
  }

  /** From the third crash on, each may fail one task: the one that ran on its last attempt. */
  private void assertAllSucceed(Rest rest, int crashes) {
    assertThat(accepted).isNotEmpty();
    List<String> succeeded = new ArrayList<>();
    accepted.forEach((tag, id) -> {
      JsonNode task = awaitEnd(rest, id);
      if (task.path("state").asString().equals("SUCCEEDED")) {
        assertThat(task.path("result").asString()).isEqualTo(tag);
        succeeded.add(tag);
      } else {
        assertThat(task.path("error").path("type").asString())
            .as("%s", task)
            .isEqualTo("WorkerLostError");
      }
    });
    assertThat(effects(rest, "once")).doesNotHaveDuplicates().containsAll(succeeded);
    assertThat(accepted.size() - succeeded.size())
        .as("failed tasks")
        .isLessThanOrEqualTo(Math.max(0, crashes - 2));
  }

  private static JsonNode awaitEnd(Rest rest, String id) {
    Deadline.awaitAsserted(
        "task " + id + " ends",
        Deadline.TASK,
        () -> {
          JsonNode task = rest.get(TASKS + "/" + id + "?wait=1s").json();
          assertThat(task.path("state").asString("")).as("%s", task).matches("SUCCEEDED|FAILED");
        });
    return rest.get(TASKS + "/" + id).json();
  }

  private static List<String> effects(Rest rest, String what) {
    return rest.get("/effects/" + what).json().valueStream().map(JsonNode::asString).toList();
  }

  @Test
  void aTaskThatKillsItsJvmFailsAloneAfterThreeStartsAndAChildStartsBesideAFileOfH2()
      throws Exception {
    use("h2");
    String killer;
    String neighbour;
    try (ShopProcess application = start()) {
      neighbour =
          TaskApi.id(
              application
                  .rest()
                  .post(TASKS, Map.of("task", "one.neighbour", "args", List.of("k"))));
      Map<String, ?> soon = Map.of("countdown", 1);
      killer =
          TaskApi.id(
              application
                  .rest()
                  .post(TASKS, Map.of("task", "one.halt", "args", List.of("k"), "options", soon)));
      application.awaitExit();
    }
    for (int start = 2; start <= 3; start++) {
      try (ShopProcess application = launch()) {
        assertThat(application.awaitExit(Deadline.APP_START)).isEqualTo(137);
      }
    }
    try (ShopProcess application = start()) {
      Rest rest = application.rest();
      assertThat(awaitEnd(rest, killer).path("error").path("type").asString())
          .isEqualTo("WorkerLostError");
      assertThat(effects(rest, "began")).hasSize(3);
      assertThat(awaitEnd(rest, neighbour).path("state").asString()).isEqualTo("SUCCEEDED");

      String child = TaskApi.id(rest.post(TASKS, Map.of("task", "one.pid")));
      assertThat(awaitEnd(rest, child).path("result").asLong())
          .isPositive()
          .isNotEqualTo(application.pid());
      JsonNode relayed = awaitEnd(rest, TaskApi.id(rest.post(TASKS, Map.of("task", "one.relay"))));
      assertThat(relayed.path("result").asBoolean()).as(relayed.toString()).isTrue();
    }
  }

  @Test
  void aFileOfH2ThatDelaysItsWritesIsWarnedOf() throws Exception {
    use("h2");
    try (ShopProcess application = start()) {
      assertThat(application.log()).doesNotContain("WRITE_DELAY=0 to its URL");
    }
    settings.put("spring.datasource.url", "jdbc:h2:file:" + folder.resolve("other"));
    try (ShopProcess application = start()) {
      assertThat(application.log()).contains("WRITE_DELAY=0 to its URL");
    }
  }

  @Test
  void aChildEnqueuesOnlyInATransaction() throws Exception {
    use("postgresql");
    try (ShopProcess application = start()) {
      Rest rest = application.rest();
      String child =
          TaskApi.id(rest.post(TASKS, Map.of("task", "one.enqueue", "args", List.of("c"))));
      assertThat(awaitEnd(rest, child).path("error").path("message").asString())
          .contains("a task in a child process cannot store a task");
      Deadline.await(
          "the child's transaction has made a task",
          Deadline.TASK,
          () -> effects(rest, "ran").contains("c"));
    }
  }
}
