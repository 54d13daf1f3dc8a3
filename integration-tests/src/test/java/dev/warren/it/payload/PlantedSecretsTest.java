package dev.warren.it.payload;

import static dev.warren.it.payload.planted.CarelessTasks.FAIL;
import static dev.warren.it.payload.planted.CarelessTasks.ISSUE;
import static dev.warren.it.payload.planted.CarelessTasks.PAID;
import static dev.warren.it.payload.planted.CarelessTasks.SAGA;
import static dev.warren.it.payload.planted.CarelessTasks.SECRET;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.rabbitmq.client.AMQP.BasicProperties;
import dev.warren.Chain;
import dev.warren.TaskId;
import dev.warren.Warren;
import dev.warren.Workflows;
import dev.warren.it.kit.Deadline;
import dev.warren.it.kit.EmbeddedProducer;
import dev.warren.it.kit.EmbeddedWorker;
import dev.warren.it.kit.PlainAmqp;
import dev.warren.it.kit.ProducerProcess;
import dev.warren.it.kit.Rest;
import dev.warren.it.kit.TestBroker;
import dev.warren.it.kit.TestPostgres;
import dev.warren.it.kit.WorkerProcess;
import dev.warren.it.payload.planted.CarelessTasks;
import dev.warren.payload.AesGcmCodec;
import java.sql.Connection;
import java.sql.DriverManager;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/**
 * Plants a secret and an ordinary text at each door. No answer and no log has a secret. With a key,
 * neither is in a table or a queue.
 */
class PlantedSecretsTest {
  private static final String KEY = "A".repeat(43) + "=";
  private static final String ORDINARY = "plugh-";
  private static final Pattern LEAK = Pattern.compile(SECRET + "[a-z]*|__warren_secret__");

  private final String uri = TestBroker.shared().newVirtualHost();
  private final String database = TestPostgres.shared().newDatabase();
  private final Set<String> leaks = new TreeSet<>();
  @AutoClose private final PlainAmqp amqp = PlainAmqp.to(uri);
  @AutoClose private final Warren warren = Warren.connect(uri);
  private Rest rest = new Rest("");

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aSecretStaysHiddenWhereverItCameFrom(boolean isEncrypted) throws Exception {
    ProducerProcess.Spec engines =
        ProducerProcess.on(uri)
            .queue("tasks")
            .database(database, TestPostgres.USER, TestPostgres.PASSWORD)
            .set("warren.producer.observe", "tasks");
    WorkerProcess.Spec workers =
        WorkerProcess.on(uri)
            .queue("tasks")
            .running(CarelessTasks.class)
            .set("warren.worker.events", true);
    if (isEncrypted) {
      engines.set("warren.payloads.keys.k1", KEY);
      workers.set("warren.payloads.keys.k1", KEY);
      warren.codec(new AesGcmCodec("k1", Map.of("k1", KEY)));
    }
    try (EmbeddedProducer producer = engines.startEmbedded();
        EmbeddedWorker worker = workers.startEmbedded()) {
      rest = new Rest(producer.address() + "/api/v1/");
      awaitTheWorkersDeclarations();

      plantInCalls();
      plantInDeadLetter();
      plantInSchedule();
      plantInDurableTask();
      retryDurableTask();
      compareArguments();

      plantFromCelery();

      searchAnswers();
      search("the engine's log", producer.log());
      search("the worker's log", worker.log().replaceAll(CarelessTasks.OWN_LINE + ".*", ""));
      assertThat(leaks).isEmpty();
      try (Connection connection =
          DriverManager.getConnection(database, TestPostgres.USER, TestPostgres.PASSWORD)) {
        if (isEncrypted) {
          assertThat(ClearText.tablesWith(SECRET, connection)).isEmpty();
          assertThat(ClearText.tablesWith(ORDINARY, connection)).isEmpty();
        } else {
          assertThat(ClearText.tablesWith(ORDINARY, connection))
              .contains("task_content", "schedule");
        }
      }
      plantInPythonsError();
      worker.stop();
      assertThat(waitingMessages())
          .allMatch(body ->
              body.contains(ORDINARY) != isEncrypted && body.contains(SECRET) != isEncrypted);
    }
  }

  private void awaitTheWorkersDeclarations() {
    Deadline.await(
        "the engine knows the key of a task",
        Deadline.TASK,
        () ->
            post("tasks", "{'task': 'careless.keyed', 'args': ['first']}")
                .toString()
                .contains("\"key\""));
  }

  private static String call(String door) {
    return "'task': 'careless.fail', 'args': " + args(door);
  }

  private static String args(String door) {
    return "['%s%s', '%s%s']".formatted(ORDINARY, door, SECRET, door);
  }

  private JsonNode post(String path, String json) {
    Rest.Answer answer = rest.post(path, "application/json", json.replace('\'', '"'));
    assertThat(answer.status()).as(answer.body()).isLessThan(300);
    search("POST " + path, answer.body());
    return answer.json();
  }

  private String submit(String members) {
    return post("tasks", "{" + members + "}").path("id").asString();
  }

  private JsonNode ended(Object task) {
    return Deadline.awaitValue(
        "task " + task + " has ended",
        Deadline.TASK,
        () -> {
          JsonNode view = rest.get("tasks/" + task + "?wait=1s").json();
          return view.path("state").asString("").matches("SUCCEEDED|FAILED") ? view : null;
        });
  }

  /** Only a task that has got its arguments fails in this way. */
  private void assertHasRun(Object task) {
    assertThat(ended(task).at("/error/message").asString()).contains("wrong pin");
  }

  private void plantInCalls() {
    String first = submit(call("rest") + ", 'options': {'onFailure': {" + call("followup") + "}}");
    assertHasRun(first);
    assertHasRun(
        post("tasks/" + first + "/retry", "{'args': " + args("edited") + "}")
            .path("id")
            .asString());
    assertHasRun(
        submit(
            "'task': 'careless.fail', 'kwargs': {'order': '%sname', 'pin': '%sname'}"
                .formatted(ORDINARY, SECRET)));
    assertHasRun(
        submit(
            "'task': 'celery.starmap', 'kwargs': {'task': {'task': 'careless.fail'}, 'it': ["
                + args("chunk")
                + "]}"));
    assertHasRun(submit("'task': 'warren.workflow', 'args': [{'call': {" + call("plan") + "}}]"));
    submit("'task': 'careless.keyed', 'args': ['" + SECRET + "key']");
    post(
        "groups",
        "{'task': 'careless.fail', 'star': true, 'onFailure': {%s}, 'items': [%s]}"
            .formatted(call("then"), args("item")));
    assertHasRun(warren.stored().enqueue(FAIL.with(ORDINARY + "java", SECRET + "java")));
    assertHasRun(
        warren
            .stored()
            .enqueue(
                Workflows.call(
                    Chain.of(ISSUE.with(ORDINARY + "chain")).then(FAIL.with(SECRET + "chain")))));
  }

  /** An operator corrects the call of a stored task's dead letter. */
  private void plantInDeadLetter() {
    String first = submit("'task': 'careless.dead', 'args': " + args("letter"));
    assertHasRun(first);
    amqp.putLetterOfStoredTask("tasks", first, "careless.dead", args("letter").replace('\'', '"'));
    String key =
        Deadline.awaitValue(
            "the task has a dead letter",
            Deadline.TASK,
            () ->
                rest.get("dead-letters?task=careless.dead")
                    .json()
                    .at("/messages/0/key")
                    .stringValue(null));

    post("dead-letters/tasks/" + key + "/requeue", "{'args': " + args("corrected") + "}");

    assertHasRun(rest.get("tasks/" + first + "/related").json().at("/retries/0/id").asString());
  }

  private void plantInSchedule() {
    String definition =
        "{'when': [{'cron': '0 0 1 1 *'}], 'task': 'careless.fail', 'args': [['${tick}', '%stick'], '%stick'], 'options': {'onFailure': {%s}}}"
            .formatted(ORDINARY, SECRET, call("aftertick"))
            .replace('\'', '"');
    String revision = rest.put("schedules/yearly", definition).header("ETag");
    assertThat(rest.put("schedules/yearly", definition).header("ETag"))
        .isNotEmpty()
        .isEqualTo(revision);

    String tick = post("schedules/yearly/run", "").path("id").asString();

    assertHasRun(tick);
    assertThat(rest.get("tasks/" + tick + "/arguments").json().at("/args/0/0").asString())
        .endsWith("Z");
  }

  private void plantInDurableTask() {
    TaskId<Object> saga = warren.stored().enqueue(SAGA.with(ORDINARY + "saga", SECRET + "saga"));
    String card = "{'holder': '%ssignal', 'number': '%s%%s'}".formatted(ORDINARY, SECRET);
    post("tasks/" + saga + "/signals/paid", card.formatted("early"));
    warren
        .stored()
        .signal(saga, PAID, new CarelessTasks.Card(ORDINARY + "signal", SECRET + "signal"));
    Deadline.await(
        "the task waits",
        Deadline.TASK,
        () -> rest.get("tasks/" + saga + "/steps").body().contains("\"late\""));
    assertThat(rest.get("tasks/" + saga + "/steps").json().at("/steps/5").has("value")).isFalse();
    post("tasks/" + saga + "/signals/paid", card.formatted("late"));

    assertThat(ended(saga).at("/error/message").asString()).startsWith("declined [");
  }

  /** An edited retry with the same arguments keeps the steps. */
  private void retryDurableTask() {
    String first = submit("'task': 'careless.counted', 'args': " + args("counted"));
    String drawn = ended(first).at("/error/message").asString();

    JsonNode again = post("tasks/" + first + "/retry", "{'args': " + args("counted") + "}");

    assertThat(ended(again.path("id").asString()).at("/error/message").asString())
        .startsWith("drawn")
        .isEqualTo(drawn);
  }

  private String fromCelery(String id, String task, String args, String queue) {
    amqp.put(
        "warren.intake",
        new BasicProperties.Builder()
            .contentType("application/json")
            .correlationId(id)
            .headers(Map.of("task", task, "id", id, "warren_queue", queue))
            .build(),
        ("[" + args + ", {}, {}]").replace('\'', '"').getBytes(UTF_8));
    return id;
  }

  private void plantFromCelery() {
    String id = UUID.randomUUID().toString();
    String day = "['%sday', {'__type__': 'date', '__value__': '2030-04-01'}]".formatted(ORDINARY);
    assertHasRun(fromCelery(id, "careless.fail", args("celery"), "tasks"));
    fromCelery(id, "careless.fail", args("celery"), "tasks");
    fromCelery(id, "careless.fail", args("other"), "tasks");
    fromCelery(UUID.randomUUID().toString(), "careless.fail", args("refused"), "nowhere");

    String dated = fromCelery(UUID.randomUUID().toString(), "careless.dated", day, "tasks");

    assertThat(ended(dated).path("state").asString()).isEqualTo("SUCCEEDED");
    assertThat(tasks())
        .filteredOn(task -> task.toString().contains("that of another call"))
        .hasSize(1);
  }

  private void compareArguments() {
    String unique = ", 'options': {'unique': {'within': '1h'}}";
    String first = submit(call("unique") + unique);
    assertThat(submit(call("unique") + unique)).isEqualTo(first);
    assertThat(submit(call("different") + unique)).isNotEqualTo(first);
    assertHasRun(first);
    assertHasRun(
        post("tasks/" + first + "/retry", "{'args': " + args("changed") + "}")
            .path("id")
            .asString());

    String debounce = ", 'options': {'debounce': {'key': 'doc', 'quiet': '1h'}}";
    assertThat(submit(call("sooner") + debounce)).isEqualTo(submit(call("later") + debounce));

    String keyed = submit("'task': 'careless.keyed', 'args': ['" + SECRET + "key']");
    JsonNode key = ended(keyed).findValue("key");
    String again = post("tasks/" + keyed + "/retry", "{'queue': 'tasks'}").path("id").asString();
    assertThat(ended(again).findValue("key")).isNotNull().isEqualTo(key);
  }

  private List<JsonNode> tasks() {
    return List.copyOf(rest.get("tasks?limit=100").json().path("tasks").values());
  }

  private void searchAnswers() {
    Deadline.await(
        "only the debounced task and the held undo are left",
        Deadline.TASK,
        () ->
            tasks().stream()
                .map(task -> task.path("state").asString())
                .filter(state -> !state.matches("SUCCEEDED|FAILED"))
                .toList()
                .equals(List.of("SCHEDULED", "SCHEDULED")));
    List<String> paths =
        new ArrayList<>(
            List.of(
                "tasks?args=true&limit=100",
                "schedules",
                "schedules/yearly",
                "groups",
                "errors",
                "keys",
                "audit",
                "workers",
                "overview",
                "dead-letters/tasks"));
    for (JsonNode task : tasks()) {
      for (String view :
          List.of("", "/arguments", "/attempts", "/log", "/steps", "/related", "/why")) {
        paths.add("tasks/" + task.path("id").asString() + view);
      }
    }
    for (String path : paths) {
      Rest.Answer answer = rest.get(path);
      assertThat(answer.status()).as("%s: %s", path, answer.body()).isEqualTo(200);
      search(path.replaceAll("[-0-9a-f]{36}", "*"), answer.body());
    }
  }

  private void search(String place, String text) {
    LEAK.matcher(text).results().forEach(leak -> leaks.add(leak.group() + " in " + place));
  }

  private void plantInPythonsError() {
    String replies = amqp.replyQueue();
    amqp.put(
        "tasks",
        new BasicProperties.Builder()
            .contentType("application/json")
            .replyTo(replies)
            .correlationId("python")
            .headers(Map.of("task", "careless.python", "id", "python"))
            .build(),
        ("[[\"" + SECRET + "python\"], {}, {}]").getBytes(UTF_8));
    assertThat(new String(amqp.awaitOne(replies, Deadline.TASK).getBody(), UTF_8))
        .contains("ValueError")
        .doesNotContain(SECRET);
  }

  /** The message of a call from each door, while no worker takes it. */
  private List<String> waitingMessages() {
    submit(call("rest"));
    post(
        "groups", "{'task': 'careless.fail', 'star': true, 'items': [%s]}".formatted(args("item")));
    post("schedules/yearly/run", "");
    fromCelery(UUID.randomUUID().toString(), "careless.fail", args("celery"), "tasks");
    return Stream.generate(() -> new String(amqp.awaitOne("tasks", Deadline.TASK).getBody(), UTF_8))
        .limit(4)
        .toList();
  }
}
