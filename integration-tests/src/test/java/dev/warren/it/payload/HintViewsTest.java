package dev.warren.it.payload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.Cron;
import dev.warren.TaskId;
import dev.warren.TaskRef;
import dev.warren.Warren;
import dev.warren.it.kit.Deadline;
import dev.warren.it.kit.EmbeddedProducer;
import dev.warren.it.kit.ProducerProcess;
import dev.warren.it.kit.Rest;
import dev.warren.it.kit.TaskApi;
import dev.warren.it.kit.TestBroker;
import dev.warren.worker.Task;
import dev.warren.worker.plain.Worker;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/**
 * REST and searches see the plain JSON of a Java program's values, and an edit keeps their classes.
 */
@NullMarked
class HintViewsTest {
  private static final Map<String, Object> MODEL = Map.of("id", new UUID(1, 2));
  private static final String PLAIN = "{\"id\":\"00000000-0000-0001-0000-000000000002\"}";
  private static final TaskRef<Object> ECHO = TaskRef.of("echo", Object.class);

  public static class Echo {
    @Task("echo")
    public Map<String, Object> echo(boolean succeeds, Map<String, Object> model) {
      if (!succeeds) {
        throw new IllegalStateException("told to fail");
      }
      return model;
    }
  }

  private final String uri = TestBroker.shared().newVirtualHost();

  @AutoClose
  private final EmbeddedProducer producer =
      ProducerProcess.on(uri)
          .queue("tasks")
          .set("warren.producer.allow-clients", "schedules")
          .startEmbedded();

  @AutoClose
  @SuppressWarnings("UnusedVariable") // JUnit closes it
  private final Worker worker = Worker.builder(uri).register(new Echo()).start();

  @AutoClose private final Warren warren = Warren.connect(uri);

  private JsonNode view(String path) {
    Rest.Answer answer = producer.rest().get("/api/v1/" + path);
    assertThat(answer.status()).as(answer.body()).isEqualTo(200);
    assertThat(answer.body()).doesNotContain("__warren_value__", "warren_types");
    return answer.json();
  }

  private void assertGivesModel(String id) throws Exception {
    assertThat(warren.stored().result(TaskId.of(id, ECHO)).get(Deadline.TASK)).isEqualTo(MODEL);
    assertThat(view("tasks/" + id).path("result")).hasToString(PLAIN);
  }

  @Test
  void viewsHavePlainJsonAndWhatAnOperatorSendsBackUnchangedKeepsItsClasses() throws Exception {
    TaskId<Object> failed = warren.stored().enqueue(ECHO.with(false, MODEL).idempotencyKey("k"));
    assertThatThrownBy(() -> warren.stored().result(failed).get(Deadline.TASK))
        .hasMessageContaining("told to fail");
    JsonNode shown = view("tasks/" + failed + "/arguments").at("/args/1");

    assertThat(shown).hasToString(PLAIN);
    assertThat(view("tasks?args=true&q=args.1.id:0000*").at("/tasks/0/argsBrief").asString())
        .isEqualTo("[false,%s]", PLAIN);
    assertGivesModel(
        TaskApi.id(
            producer
                .rest()
                .post(
                    "/api/v1/tasks/" + failed + "/retry",
                    Map.of("args", List.of(true, shown), "kwargs", Map.of()))));

    warren.stored().schedules().put("s", Cron.every(Duration.ofDays(1)), ECHO.with(true, MODEL));
    assertThat(producer.rest().put("/api/v1/schedules/s", view("schedules/s").toString()).status())
        .isEqualTo(200);
    assertGivesModel(warren.stored().schedules().runNow("s").toString());
  }
}
