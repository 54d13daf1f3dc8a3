package dev.warren.it.crash;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.it.kit.Ci;
import dev.warren.it.kit.Deadline;
import dev.warren.it.kit.ProducerProcess;
import dev.warren.it.kit.Rest;
import dev.warren.it.kit.TaskApi;
import dev.warren.it.kit.TestBroker;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import tools.jackson.databind.JsonNode;

/**
 * A producer runs many tasks again, and is killed before and after the commits of its batches. No
 * worker listens, so the tasks stay where a test can count them.
 *
 * <p>{@code -Dwarren.bulk.tasks=50000 -Dwarren.bulk.kills=20} makes it long.
 */
@Tag(Ci.SLOW)
class BulkCrashTest {

  private static final int TASKS = Integer.getInteger("warren.bulk.tasks", 1_000);
  private static final int KILLS = Integer.getInteger("warren.bulk.kills", 4);
  private static final List<String> POINTS = List.of("BULK_BEFORE_COMMIT", "BULK_COMMITTED");
  private static final String BULK = "/api/v1/bulk";
  private static final int ITEMS_OF_A_LIST = 1_000;

  private final ProducerProcess.Spec spec =
      ProducerProcess.on(TestBroker.shared().uri())
          .queue(TestBroker.uniqueName("bulk"))
          .set("warren.producer.max-tasks", 3 * TASKS);

  @Test
  @Timeout(value = 1, unit = TimeUnit.HOURS)
  void eachTaskRunsAgainOnceWhereverItsProducerIsKilled() {
    String operation;
    String newer; // than the token
    try (ProducerProcess producer = spec.startReady()) {
      IntStream.range(0, TASKS).parallel().forEach(i -> submit(producer));
      awaitDone(producer, start(producer, order(producer, "cancel", "state:scheduled", 1_000)));
      Map<String, Object> retry =
          order(producer, "retry", "state:revoked", Math.min(1_000, TASKS / 10));
      newer = "/api/v1/tasks/" + submit(producer);
      producer.rest().post(newer + "/cancel", Map.of());
      operation = start(producer, retry);
    }
    for (int kill = 0; kill < KILLS; kill++) {
      spec.failAt(POINTS.get(kill % POINTS.size()), Math.max(1, TASKS / KILLS / 200));
      try (ProducerProcess killed = spec.start()) {
        Deadline.await("the producer is killed", Deadline.APP_START, () -> !killed.isAlive());
      }
    }
    try (ProducerProcess producer = spec.failNowhere().startReady()) {
      JsonNode done = awaitDone(producer, operation);

      assertThat(done.path("done").asInt()).isEqualTo(TASKS);
      assertThat(count(producer, "unfinished")).isEqualTo(TASKS);
      assertThat(count(producer, "revoked")).isEqualTo(TASKS + 1);
      assertThat(producer.rest().get(newer + "/related").json().path("retries")).hasToString("[]");
    }
  }

  /** Due in 300 days: the task is stored, and the queue needs no room for it. */
  private static String submit(ProducerProcess producer) {
    Map<String, ?> later = Map.of("countdown", TimeUnit.DAYS.toSeconds(300));
    return TaskApi.id(
        producer.rest().post("/api/v1/tasks", Map.of("task", "a.task", "options", later)));
  }

  /** An order with the token of its dry run. */
  private static Map<String, Object> order(
      ProducerProcess producer, String action, String filter, int rate) {
    Map<String, Object> order =
        new HashMap<>(Map.of("action", action, "filter", filter, "rate", rate));
    order.put("dryRun", true);
    JsonNode found = producer.rest().post(BULK, order).json();
    assertThat(found.path("matches").path("value").asInt())
        .isBetween(Math.min(TASKS, 1_000), TASKS);
    order.remove("dryRun");
    order.put("token", found.path("token").asString());
    return order;
  }

  private static String start(ProducerProcess producer, Map<String, Object> order) {
    Rest.Answer started = producer.rest().post(BULK, order);
    assertThat(started.status()).as(started.body()).isEqualTo(202);
    return started.json().path("id").asString();
  }

  private static JsonNode awaitDone(ProducerProcess producer, String operation) {
    return Deadline.awaitValue(
        "the operation is done",
        Deadline.HEALED.plusSeconds(TASKS / 50),
        () -> {
          JsonNode view = producer.rest().get(BULK + "/" + operation).json();
          return view.path("state").asString().equals("DONE") ? view : null;
        });
  }

  private static int count(ProducerProcess producer, String state) {
    String path = "/api/v1/tasks?limit=%d&q=state:%s".formatted(ITEMS_OF_A_LIST, state);
    int count = 0;
    String next = "";
    while (next != null) {
      JsonNode page = producer.rest().get(path + next).json();
      count += page.path("tasks").size();
      JsonNode cursor = page.path("next");
      next = cursor.isString() ? "&cursor=" + cursor.asString() : null;
    }
    return count;
  }
}
