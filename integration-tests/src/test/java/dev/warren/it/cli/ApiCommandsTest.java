package dev.warren.it.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.cli.Main;
import dev.warren.it.kit.Deadline;
import dev.warren.it.kit.EmbeddedProducer;
import dev.warren.it.kit.EmbeddedWorker;
import dev.warren.it.kit.ProducerProcess;
import dev.warren.it.kit.TestBroker;
import dev.warren.it.kit.WorkerProcess;
import dev.warren.worker.Durable;
import dev.warren.worker.TaskContext;
import dev.warren.worker.plain.Worker;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A script can drive a producer: data on standard output, one line per error, and exit codes. */
class ApiCommandsTest {

  private static final JsonMapper JSON = JsonMapper.builder().build();
  private static final String QUEUE = TestBroker.uniqueName("cli");

  private static EmbeddedProducer producer;
  private static EmbeddedWorker worker;
  private static String uri;

  /** What a command printed, and its exit code. */
  private record Result(int exitCode, String out, String err) {

    JsonNode json() {
      return JSON.readTree(out);
    }
  }

  @BeforeAll
  static void start() {
    uri = TestBroker.shared().newVirtualHost(); // durable tasks need this store's intake
    worker = WorkerProcess.on(uri).queue(QUEUE).startEmbedded();
    producer = ProducerProcess.on(uri).queue(QUEUE).startEmbedded();
  }

  @AfterAll
  static void stop() {
    producer.close();
    worker.close();
  }

  @Test
  void aTaskIsSubmittedAndItsResultPrinted() {
    Result result = run("task", "submit", "text.word_count", "the quick brown fox", "--wait");

    assertThat(result.err()).isEmpty();
    assertThat(result.out().strip()).isEqualTo("4");
    assertThat(result.exitCode()).isZero();
  }

  @Test
  void aFailedTaskIsAnErrorWithItsReason() {
    Result result = run("task", "submit", "demo.fail", "no such luck", "--wait");

    assertThat(result.exitCode()).isEqualTo(1);
    assertThat(result.out()).isEmpty();
    assertThat(result.err()).contains("is FAILED", "no such luck").hasLineCount(1);
  }

  @Test
  void aPersonReadsAFailureAndIsLedToItsTraceItsLogAndItsRetry() {
    String id = run("task", "submit", "demo.fail", "no luck\nat all").json().path("id").asString();
    String brief = id.substring(24);
    assertThat(run("task", "wait", brief, "--for", "30s").json().path("id").asString())
        .isEqualTo(id);

    Result sheet = run("task", "get", brief, "-o", "table");
    assertThat(sheet.out()).containsPattern("error +\\S+: no luck\\R").doesNotContain("\\n");
    assertThat(sheet.err())
        .containsPattern("warren task error +" + brief)
        .containsPattern("warren task retry +" + brief);
    assertThat(run("task", "get", brief).err()).as("for a program").isEmpty();
    assertThat(run("task", "error", brief).out()).contains("no luck\nat all", "\n\tat dev.warren");
    assertThat(run("task", "log", brief, "-o", "json").json().path("attempt").asInt()).isOne();
    assertThat(run("task", "retry", brief).json().path("retryOf").asString()).isEqualTo(id);
    assertThat(run("task", "error", "0123456789ab").exitCode()).isEqualTo(3);
  }

  @Test
  void aTaskThatTakesLongerThanTheWaitContinues() {
    Result result = run("task", "submit", "demo.sleep", "2", "--wait", "100ms");

    assertThat(result.exitCode()).isEqualTo(4);
    assertThat(result.err()).contains("it continues");
  }

  @Test
  void aListIsOneObjectPerLineAndKnowsAllFormats() {
    String id = run("task", "submit", "text.word_count", "a", "--wait", "10s", "-o", "json").out();
    assertThat(id.strip()).isEqualTo("1");

    Result lines = run("task", "list", "--state", "succeeded", "-n", "1");
    Result json = run("task", "list", "-n", "1", "-o", "json");
    Result ids = run("task", "list", "-n", "1", "-o", "id");
    Result table = run("task", "list", "-n", "1", "-o", "table");

    assertThat(lines.json().path("state").asString()).isEqualTo("SUCCEEDED");
    assertThat(json.json().path("tasks").size()).isEqualTo(1);
    assertThat(ids.out()).hasLineCount(1).matches("\\S{36}\\s*");
    assertThat(table.out()).startsWith("ID").hasLineCount(2);
  }

  @Test
  void severalTasksAreAwaitedAndCancelled() {
    String first = run("task", "submit", "demo.sleep", "0.1").json().path("id").asString();
    String second =
        run("task", "submit", "demo.sleep", "1", "--in", "1h").json().path("id").asString();

    assertThat(run("task", "cancel", second).exitCode()).isZero();
    Result waited = run("task", "wait", first, second, "--for", "30s");

    assertThat(waited.out()).hasLineCount(2).contains("SUCCEEDED", "REVOKED");
    assertThat(waited.exitCode()).isEqualTo(1);
    assertThat(run("task", "cancel", first).exitCode())
        .as("cancel of a finished task")
        .isEqualTo(5);
    assertThat(run("task", "retry", first).exitCode()).isZero();
  }

  /** A task whose work fails twice under a lock. */
  public static class Locked {
    @Durable(value = "locked", tries = 1)
    public void order(TaskContext context) {
      context.step("lock", () -> {});
      try {
        context.step("work", Integer.class, () -> context.attempt() / (context.attempt() / 3));
      } finally {
        context.step("unlock", () -> {});
      }
    }
  }

  @Test
  void aTaskThatNeedsAChoiceIsResumedOnlyWithOne() {
    Worker locks = Worker.builder(uri).queue("locks").register(new Locked()).start();
    try (locks) {
      String id = run("task", "submit", "locked", "--queue", "locks").json().path("id").asString();
      awaitChoice(id, 1);
      assertThat(run("task", "resume", id).err()).contains("'unlock'", "--from STEP or --keep");
      assertThat(run("task", "resume", "--from", "lokc", id).err()).contains("not 'lokc'");

      assertThat(run("task", "resume", "--keep", id).exitCode()).isZero();
      awaitChoice(id, 2);
      run("bulk", "resume", "--from", "lock", "--search", "id:" + id, "--yes", "--wait");

      assertThat(run("task", "wait", id, "--for", "30s").exitCode()).isZero();
    }
  }

  private void awaitChoice(String id, int attempts) {
    Deadline.await(
        "the task needs a choice",
        Deadline.TASK,
        () -> {
          JsonNode task = run("task", "get", id).json();
          return task.path("attempts").asInt() == attempts && task.path("waitingFor").has("choice");
        });
  }

  @Test
  void aSignalWithAnyNameGoesToAKeyAndOnlyAHeldTaskIsResumedOrFailed() {
    String id =
        run("task", "submit", "demo.approval", "--unique", "a/1").json().path("id").asString();

    assertThat(run("task", "signal", "--key-of", "demo.approval", "a/1", "first/of; 2").exitCode())
        .isZero();
    assertThat(run("task", "signal", id, "second/of; 2").exitCode()).isZero();

    assertThat(run("task", "steps", id).err())
        .contains("signal first/of; 2 is not taken yet", "second/of; 2");
    assertThat(run("task", "resume", id).err()).contains("waits for no repair");
    assertThat(run("task", "fail", "--no-undo", id).exitCode()).isEqualTo(5);
    assertThat(
            run("bulk", "abandon", "--search", "id:" + id, "--dry-run")
                .json()
                .at("/matches/value")
                .asInt())
        .isZero();
    assertThat(run("task", "cancel", id).exitCode()).isZero();
  }

  @Test
  void aTableOfTasksMarksThoseThatAreHeldOrHaveRunAgain() {
    String repaired = run("task", "submit", "demo.fail", "once").json().path("id").asString();
    run("task", "wait", repaired);
    String open = run("task", "retry", repaired).json().path("id").asString();
    run("task", "wait", open);
    String held = run("task", "submit", "demo.checkout", "many").json().path("id").asString();
    Deadline.await(
        "it is held", Deadline.TASK, () -> run("task", "get", held).json().has("waitingFor"));

    String ids = String.join(",", repaired, open, held);
    Result table = run("task", "list", "--search", "id:" + ids, "-o", "table");

    assertThat(table.out().lines().skip(1))
        .satisfiesExactly(
            row -> assertThat(row).startsWith(held).contains(" held ", "parcels"),
            row -> assertThat(row).startsWith(open).doesNotContain("ran again"),
            row -> assertThat(row).startsWith(repaired).contains("ran again"));
    assertThat(run("task", "list", "--search", "id:" + ids).out()).doesNotContain("ran again");
    assertThat(run("task", "get", repaired, "-o", "table").err()).doesNotContain("task retry");
    assertThat(run("task", "get", open, "-o", "table").err()).contains("task retry");
    run("task", "cancel", held);
  }

  @Test
  void aSignalThatTheTaskDoesNotAwaitIsNoted() {
    String id = run("task", "submit", "demo.approval").json().path("id").asString();
    Deadline.await(
        "it waits", Deadline.TASK, () -> run("task", "get", id).json().has("waitingFor"));

    assertThat(run("task", "signal", id, "aproval").err())
        .contains("waits for approval, not for aproval");
    assertThat(run("task", "signal", id, "approval").err()).isEmpty();
  }

  @Test
  void aDurableTaskIsSignalledListedAndRetriedFromAStep() {
    String id = run("task", "submit", "demo.approval").json().path("id").asString();

    assertThat(run("task", "signal", id, "approval", "{\"by\": \"me\"}").exitCode()).isZero();
    assertThat(run("task", "wait", id, "--for", "30s").json().at("/result/by").asString())
        .isEqualTo("me");
    List<String> steps = run("task", "steps", id, "-o", "id").out().lines().toList();
    assertThat(steps).hasSize(3);

    String again = run("task", "retry", "--from", steps.get(2), id).json().path("id").asString();
    assertThat(run("task", "wait", again, "--for", "30s").json().at("/result/by").asString())
        .as("the signal is kept")
        .isEqualTo("me");
    assertThat(run("task", "retry", "--again", "--from", "none", id).err())
        .contains("one of the task's steps");
    Result late = run("task", "signal", id, "approval");
    assertThat(late.exitCode()).isEqualTo(5);
    assertThat(late.err()).contains("has finished").hasLineCount(1);
  }

  @Test
  void tailFollowsATaskToItsEnd() {
    String id = run("task", "submit", "demo.progress", "3", "1").json().path("id").asString();

    Result tail = run("task", "tail", id);

    assertThat(tail.exitCode()).isZero();
    assertThat(tail.out()).contains("state=SUCCEEDED", "result: 3");
  }

  @Test
  void aGroupIsSubmittedFromAFile(@TempDir Path folder) throws IOException {
    Path file = folder.resolve("group.ndjson");
    Files.writeString(file, "{\"task\": \"text.word_count\"}\n\"one\"\n\"two words\"\n");

    String id = run("group", "submit", file.toString()).json().path("id").asString();
    Result waited = run("group", "wait", id, "--for", "30s");
    Result results = run("group", "results", id);

    assertThat(waited.json().path("state").asString()).isEqualTo("SUCCEEDED");
    assertThat(results.out().lines().map(line -> JSON.readTree(line).path("result").asInt()))
        .containsExactly(1, 2);
  }

  @Test
  void queuesAndDeadLettersAreShown() {
    assertThat(run("queue", "list", "-o", "id").out()).contains(QUEUE);
    assertThat(run("queue", "get", QUEUE).json().path("name").asString()).isEqualTo(QUEUE);
    assertThat(run("dead-letter", "list", QUEUE).exitCode()).isZero();
    assertThat(run("dead-letter", "list", QUEUE, "--reason", "too-large").exitCode()).isZero();
    assertThat(run("dead-letter", "requeue", QUEUE, "--oldest", "1", "--task", "none").exitCode())
        .isZero();
    assertThat(run("dead-letter", "requeue", QUEUE, "0123", "--task", "none").exitCode())
        .as("a key and a filter")
        .isEqualTo(2);
    assertThat(run("dead-letter", "drop", QUEUE, "--oldest", "1").exitCode())
        .as("without --yes")
        .isEqualTo(2);
  }

  @Test
  void aMisspeltNameIsFoundAmongTheNamesThatWorkersKnow() {
    assertThat(run("task", "names", "-o", "id").out().lines())
        .contains("text.word_count", "demo.fail")
        .doesNotContain("text.word_cuont");
  }

  @Test
  void anOperatorPausesAQueueAndLearnsWhyItsTasksWait() {
    Deadline.await(
        "the worker is known",
        Deadline.HEALED,
        () -> run("worker", "list", "-o", "id").out().contains(worker.name()));
    Deadline.awaitAsserted(
        "what other tests have stopped is forgotten",
        Deadline.HEALED,
        () -> assertThat(run("doctor")).returns(0, Result::exitCode));
    assertThat(run("worker", "pool", worker.name(), "-1").err())
        .as("the worker's own words")
        .contains("warren.worker.control.allow");

    assertThat(run("queue", "pause", QUEUE, "--reason", "it's \"late\"").exitCode()).isZero();
    String id = run("task", "submit", "text.word_count", "a").json().path("id").asString();
    assertThat(run("task", "why", id, "-o", "id").out()).contains("paused");
    assertThat(run("doctor").out()).contains("WARN", "./warren queue resume " + QUEUE);
    assertThat(run("top").out()).contains(QUEUE, worker.name(), "is paused by loopback");

    assertThat(run("queue", "resume", QUEUE).exitCode()).isZero();
    assertThat(run("task", "wait", id, "--for", "30s").exitCode()).isZero();
    Deadline.await(
        "the answer from before is forgotten",
        Deadline.HEALED,
        () -> run("task", "why", id).out().contains("finished"));
    assertThat(run("queue", "load", QUEUE).json().path("paused").asBoolean(true)).isFalse();
  }

  @Test
  void theTableOfReasonsSaysHowLongATaskWaits() {
    String id =
        run("task", "submit", "text.word_count", "a", "--in", "1h").json().path("id").asString();

    assertThat(run("task", "why", id, "-o", "table").out()).contains("DUE").doesNotContain("AHEAD");
    assertThat(run("task", "why", id, "-o", "csv").out().lines()).startsWith("code,detail");
    assertThat(run("task", "cancel", id).exitCode()).isZero();
  }

  @Test
  void eachKindOfErrorHasItsExitCode() {
    assertThat(run("task", "get", "11111111-1111-4111-8111-111111111111").exitCode()).isEqualTo(3);
    assertThat(run("task", "get", "nonsense").exitCode()).isEqualTo(2);
    assertThat(run("task", "submit", "a.task", "--priority", "300").err()).contains("priority");
    assertThat(run("task", "frobnicate").exitCode()).isEqualTo(2);
    Result away = execute("queue", "list", "--url", "http://127.0.0.1:1");
    assertThat(away.exitCode()).isEqualTo(7);
    assertThat(away.err()).contains("./warren up").hasLineCount(1);
  }

  @Test
  void aLimitIsChangedValueByValueAndHoldsBackTasksUntilItIsDeleted() {
    run("limit", "set", "crm", "--rate", "5/m", "--burst", "2", "--key-concurrent", "2");
    assertThat(run("limit", "set", "cmr", "--concurrent", "0").err())
        .contains("is new", "If you meant crm");
    run("limit", "delete", "cmr", "--yes");
    JsonNode paused = run("limit", "set", "crm", "--concurrent", "0").json();
    String id =
        run(
                "task",
                "submit",
                "text.word_count",
                "a",
                "--key",
                "7",
                "--weight",
                "3",
                "--limits",
                "crm")
            .json()
            .path("id")
            .asString();

    assertThat(paused.toString())
        .contains("\"concurrent\":0,\"rate\":\"5/m\",\"burst\":2,\"perKey\":{\"concurrent\":2}");
    Deadline.await(
        "the key waits",
        Deadline.TASK,
        () -> run("limit", "keys", "crm", "-o", "id").out().strip().equals("7"));
    assertThat(run("task", "get", id).json().at("/options/weight").asInt()).isEqualTo(3);
    assertThat(run("limit", "set", "crm", "--rate", "none").out()).doesNotContain("rate", "burst");
    assertThat(run("limit", "list", "-o", "csv").out()).contains("crm,0,1,0,,,");
    assertThat(run("limit", "set", "crm", "--rate", "fast").err()).contains("/rate must be");
    assertThat(run("limit", "delete", "crm").exitCode()).as("without --yes").isEqualTo(2);
    assertThat(run("limit", "delete", "crm", "--yes").exitCode()).isZero();
    assertThat(run("task", "wait", id, "--for", "30s").exitCode()).isZero();
    assertThat(run("limit", "get", "crm").exitCode()).isEqualTo(3);
    assertThat(run("task", "submit", "a.task", "--limits", "crm").err()).contains("no limit 'crm'");
  }

  @Test
  void aStoppedKeyGoesOnWhenItsFailedTaskIsSkipped() {
    String failed =
        run("task", "submit", "demo.fail", "no", "--key", "strict", "--strictly-in-order")
            .json()
            .path("id")
            .asString();
    String next =
        run("task", "submit", "text.word_count", "a", "--key", "strict", "--in-order")
            .json()
            .path("id")
            .asString();
    Deadline.await(
        "the key has stopped",
        Deadline.TASK,
        () -> run("limit", "keys", "--stopped").out().contains(failed));

    assertThat(run("task", "skip", failed).exitCode()).isZero();

    assertThat(run("task", "wait", next, "--for", "30s").exitCode()).isZero();
    assertThat(run("task", "skip", failed).exitCode()).isEqualTo(5);
  }

  @Test
  void duplicatesAndDebouncedCallsLeadToOneTask() {
    for (String options :
        List.of(
            "--unique=k --unique-within=1h",
            "--unique-args --unique-until=started --in=1h",
            "--debounce=k --debounce-quiet=1h --debounce-longest=2h")) {
      String[] words = ("task submit text.word_count once -o id " + options).split(" ", -1);
      Result first = run(words);

      assertThat(first.err()).isEmpty();
      assertThat(run(words).out()).as(options).isEqualTo(first.out());
    }
    assertThat(run("task", "submit", "a.task", "--debounce", "k").err())
        .contains("needs --debounce-quiet");
    assertThat(run("task", "submit", "a.task", "--unique-within", "1h").exitCode()).isEqualTo(2);
  }

  @Test
  void theOptionsOfFlowControlAreAddedToTheFileOfAGroupOrASchedule(@TempDir Path folder)
      throws IOException {
    Path file = folder.resolve("given.json");
    for (String group :
        List.of(
            "{\"task\": \"text.word_count\"}\n\"größer als\"\n",
            "{\"options\": {\"labels\": {\"a\": \"ä€\"}},\n \"task\": \"text.word_count\", \"chunkSize\": 1,\n \"items\": [\"größer als\"]}")) {
      Files.writeString(file, group);
      Result done = run("group", "submit", file.toString(), "--key", "big", "--wait", "30s");

      assertThat(done.err()).isEmpty();
      String id = done.json().path("id").asString();
      assertThat(run("group", "results", id).json().path("result").asInt()).isEqualTo(2);
      assertThat(run("task", "list", "--group", id).json().at("/options/key").asString())
          .isEqualTo("big");
    }

    Files.writeString(
        file,
        "{\"when\": [{\"cron\": \"0 2 1 1 *\"}], \"task\": \"text.word_count\", \"options\": {\"weight\": 2}}");
    assertThat(
            run("schedule", "put", "keyed", file.toString(), "--key", "big")
                .json()
                .path("options")
                .toString())
        .contains("\"key\":\"big\"", "\"weight\":2");
    assertThat(run("schedule", "put", "keyed", file.toString(), "--weight", "3").err())
        .contains("options.weight is 2, but an option makes it 3");
    run("schedule", "delete", "keyed", "--yes");
  }

  private static Result run(String... words) {
    List<String> all = new ArrayList<>(List.of(words));
    all.add("--url=" + producer.address());
    return execute(all.toArray(String[]::new));
  }

  private static Result execute(String... words) {
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    CommandLine line = Main.commandLine();
    line.setOut(new PrintWriter(out, true)).setErr(new PrintWriter(err, true));
    return new Result(line.execute(words), out.toString(), err.toString());
  }
}
