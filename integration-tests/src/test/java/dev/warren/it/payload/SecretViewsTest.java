package dev.warren.it.payload;

import static dev.warren.it.payload.app.Texts.CALLS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.AsyncResult;
import dev.warren.TaskCall;
import dev.warren.TaskId;
import dev.warren.TaskRef;
import dev.warren.Warren;
import dev.warren.WarrenSettings;
import dev.warren.it.kit.Deadline;
import dev.warren.it.kit.EmbeddedProducer;
import dev.warren.it.kit.EmbeddedWorker;
import dev.warren.it.kit.ProducerProcess;
import dev.warren.it.kit.Rest;
import dev.warren.it.kit.TaskApi;
import dev.warren.it.kit.TestBroker;
import dev.warren.it.kit.WorkerProcess;
import dev.warren.it.payload.app.TextTasks;
import dev.warren.it.payload.app.Texts.Card;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** What the REST API shows, and so the console, of secrets without any codec. */
class SecretViewsTest {

  private static final String PIN = "pin-xyzzy";
  private static final String NUMBER = "number-xyzzy";
  private static final TaskRef<Card> CHARGE = TaskRef.of("Texts.charge", Card.class);
  private static final Card CHARGED = new TextTasks().charge("good", PIN, new Card("Ada", NUMBER));
  private static final List<Object> EDITED =
      List.of("good", "[secret]", Map.of("holder", "Ada", "number", "[secret]"));

  private static final String GROUP =
      """
      {"task": "Texts.charge", "star": true, "chunkSize": 2, "items": [%1$s, %1$s]}
      """
          .formatted(JsonMapper.shared().writeValueAsString(plain("good")));

  @AutoClose private static EmbeddedWorker worker;
  @AutoClose private static EmbeddedProducer producer;
  @AutoClose private static Warren warren;

  enum Caller {
    /** Marks the secrets itself. */
    TYPED,
    /** Knows of no secret, as callers over REST or in Python. */
    UNAWARE;

    TaskCall<Card> charge(String order) {
      return this == TYPED
          ? CALLS.call(texts -> texts.charge(order, PIN, new Card("Ada", NUMBER)))
          : CHARGE.with(plain(order).toArray());
    }
  }

  private static List<Object> plain(String order) {
    return List.of(order, PIN, Map.of("holder", "Ada", "number", NUMBER));
  }

  @BeforeAll
  static void start() {
    String uri = TestBroker.shared().newVirtualHost();
    producer = startProducer(uri);
    worker =
        WorkerProcess.on(uri)
            .queue("tasks")
            .running(TextTasks.class)
            .set("warren.worker.events", true)
            .startEmbedded();
    warren = Warren.connect(uri, WarrenSettings.defaults().withSentEvents(true));
    String id = producer.tasks().accepted("Texts.charge", plain("good").toArray());
    Deadline.await(
        "the worker has announced its secrets",
        Deadline.TASK,
        () -> !producer.rest().get("/api/v1/tasks/" + id + "/arguments").body().contains(PIN));
  }

  private static EmbeddedProducer startProducer(String uri) {
    return ProducerProcess.on(uri)
        .queue("tasks")
        .set("warren.producer.observe", "tasks")
        .startEmbedded();
  }

  /** Returns a view, after asserting that it has no secret, neither as it is nor inside a mark. */
  private static JsonNode view(String path) {
    Rest.Answer answer = producer.rest().get("/api/v1/" + path);
    assertThat(answer.status()).as(answer.body()).isEqualTo(200);
    assertThat(answer.body()).doesNotContain("xyzzy", "__warren_secret__");
    return answer.json();
  }

  private static Card resultOf(Rest.Answer accepted) throws Exception {
    return warren.stored().result(TaskId.of(TaskApi.id(accepted), CHARGE)).get(Deadline.TASK);
  }

  @ParameterizedTest
  @EnumSource
  void aStoredTaskShowsNoSecretAndAnEditedRetryKeepsThem(Caller caller) throws Exception {
    TaskId<Card> id = warren.stored().enqueue(caller.charge("bad").label("by", caller.name()));
    assertThatThrownBy(() -> warren.stored().result(id).get(Deadline.TASK))
        .hasMessageContaining("declined Card[holder=Ada, number=[secret]]");
    String mine = "tasks?args=true&q=label.by:" + caller.name();

    assertThat(view("tasks/" + id + "/arguments").at("/args/2/holder").asString()).isEqualTo("Ada");
    assertThat(view("tasks/" + id).at("/error/trace").asString()).contains("[secret]");
    assertThat(view("tasks/" + id + "/log").toString()).contains("declining pin [secret]");
    assertThat(worker.log()).contains("declined Card").doesNotContain(NUMBER);
    assertThat(view(mine).at("/tasks/0/argsBrief").asString())
        .startsWith("[\"bad\",\"[secret]\",{");
    assertThat(view(mine + "+args.0:bad").path("tasks")).isNotEmpty();
    assertThat(view(mine + "+args.1:pin*").path("tasks")).isEmpty();
    assertThat(view(mine + "+args.1.__warren_secret__:*").path("tasks")).isEmpty();

    String retry = "/api/v1/tasks/" + id + "/retry";
    Rest.Answer again = producer.rest().post(retry, Map.of("args", EDITED, "kwargs", Map.of()));
    assertThat(resultOf(again)).isEqualTo(CHARGED);
    assertThat(view("tasks/" + TaskApi.id(again)).at("/result/number").asString())
        .isEqualTo("[secret]");
    assertThat(producer.rest().post(retry, Map.of("args", List.of("[secret]"))).body())
        .contains("give the value itself");
  }

  @ParameterizedTest
  @EnumSource
  void aDirectTaskShowsNoSecretInEventsOrAsADeadLetterWhichCanBeEdited(Caller caller)
      throws Exception {
    AsyncResult<Card> good = warren.pool().applyAsync(caller.charge("good"));
    AsyncResult<Card> bad = warren.pool().applyAsync(caller.charge("bad"));
    assertThat(good.get(Deadline.TASK)).isEqualTo(CHARGED);
    assertThatThrownBy(() -> bad.get(Deadline.TASK)).hasMessageContaining("declined");
    Deadline.await(
        "its result is observed",
        Deadline.TASK,
        () -> producer.tasks().get(good.id()).json().has("result"));

    assertThat(view("tasks/" + good.id()).path("result").toString()).contains("Ada", "[secret]");
    assertThat(view("tasks/" + good.id() + "/arguments").toString()).contains("[secret]");
    assertThat(view("tasks?args=true&source=observed").toString()).contains(good.id());
    String key =
        view("dead-letters/tasks")
            .path("messages")
            .valueStream()
            .filter(letter -> letter.path("id").asString().equals(bad.id()))
            .findAny()
            .orElseThrow()
            .path("key")
            .asString();
    assertThat(view("dead-letters/tasks/" + key).path("body").asString())
        .startsWith("[[\"bad\",\"[secret]\",{");

    String requeue = "/api/v1/dead-letters/tasks/" + key + "/requeue";
    assertThat(producer.rest().post(requeue, Map.of("task", "Texts.append")).body())
        .contains("give the value itself");
    assertThat(producer.rest().post(requeue, Map.of("args", EDITED)).status()).isEqualTo(200);
    Deadline.await(
        "it runs with its secrets",
        Deadline.TASK,
        () -> producer.tasks().get(bad.id()).body().contains(CHARGED.holder()));
  }

  @Test
  void aGroupShowsNoSecretOfItsItemsOrItsResults() {
    String group = TaskApi.id(producer.rest().post("/api/v1/groups", "application/json", GROUP));

    Deadline.await(
        "both have results",
        Deadline.TASK,
        () ->
            producer
                .rest()
                .get("/api/v1/groups/" + group + "/results")
                .body()
                .contains(CHARGED.holder()));
    assertThat(view("groups/" + group + "/results").toString()).contains("[secret]");
    String part = view("tasks?args=true&group=" + group).at("/tasks/0/id").asString();
    assertThat(view("tasks/" + part + "/arguments").at("/args/1/0").asString()).isEqualTo("good");
  }

  @Test
  void aScheduleShowsNoSecretAndKeepsThemWhenItsViewIsSaved() throws Exception {
    String definition =
        """
        {"task": "Texts.charge", "when": [{"cron": "0 0 1 1 *"}], "args": ["%s", "%s", {"holder": "Ada", "number": "%s"}]}
        """;
    producer.rest().put("/api/v1/schedules/yearly", definition.formatted("bad", PIN, NUMBER));
    assertThat(view("schedules/yearly").at("/args/1").asString()).isEqualTo("[secret]");

    producer
        .rest()
        .put("/api/v1/schedules/yearly", definition.formatted("good", "[secret]", "[secret]"));

    assertThat(
            resultOf(producer.rest().post("/api/v1/schedules/yearly/run", "application/json", "")))
        .isEqualTo(CHARGED);
  }

  @Test
  void aTaskThatGetsWhatAViewShowsDoesNotRun() {
    assertThat(
            producer.tasks().run("Texts.charge", EDITED.toArray()).at("/error/message").asString())
        .contains("got [secret], which a view shows in place of a secret");
  }
}
