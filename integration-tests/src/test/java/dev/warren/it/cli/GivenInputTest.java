package dev.warren.it.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.cli.Main;
import dev.warren.it.kit.AppJar;
import dev.warren.it.kit.EmbeddedProducer;
import dev.warren.it.kit.EmbeddedWorker;
import dev.warren.it.kit.ProducerProcess;
import dev.warren.it.kit.Rest;
import dev.warren.it.kit.TestBroker;
import dev.warren.it.kit.WorkerProcess;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The command line acts on all that it is given, or says why not. REST reads the same files. */
class GivenInputTest {

  private static final String QUEUE = TestBroker.uniqueName("given");
  private static final String TASK =
      "{\"task\":\"text.word_count\",\"args\":[\"Müller 10 €\"]}\r\n";
  private static final String UNKNOWN = "11111111-1111-4111-8111-111111111111";

  private static final HttpClient HTTP =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  private static EmbeddedProducer producer;
  private static EmbeddedWorker worker;
  private static Rest rest;

  @TempDir Path folder;

  private record Result(int exitCode, String out, String err) {
    JsonNode json() {
      assertThat(exitCode).as(err).isZero();
      return JsonMapper.shared().readTree(out);
    }

    String id() {
      return json().path("id").asString();
    }
  }

  @BeforeAll
  static void start() {
    String uri = TestBroker.shared().uri();
    worker = WorkerProcess.on(uri).queue(QUEUE).startEmbedded();
    producer = ProducerProcess.on(uri).queue(QUEUE).startEmbedded();
    rest = new Rest(producer.address());
  }

  @AfterAll
  static void stop() {
    producer.close();
    worker.close();
  }

  @ParameterizedTest
  @CsvSource({
    "UTF-8, false,",
    "UTF-8, true,",
    "UTF-16LE, true,",
    "UTF-16BE, true,",
    "UTF-16LE, false,",
    "UTF-16BE, false,",
    "UTF-32LE, true,",
    "windows-1252, false, --encoding=windows-1252"
  })
  void eachCommandReadsAFileAsWindowsSavesIt(
      String encoding, boolean hasMark, @Nullable String option) {
    Function<String, byte[]> saved =
        text -> ((hasMark ? "\uFEFF" : "") + text).getBytes(Charset.forName(encoding));
    String more = option == null ? "" : " " + option;

    String task = piped(saved.apply(TASK), "task submit -" + more).id();
    Result schedule =
        piped(
            saved.apply(TASK.replace("{", "{\"when\":[{\"every\":\"300d\"}],\r\n")),
            "schedule put saved -" + more);
    Result lines =
        piped(
            saved.apply("{\"task\":\"demo.fail\"}\r\n\"Müller 10 €\"\r\n"),
            "group submit -" + more);
    Result whole =
        piped(
            saved.apply("{\"task\":\"demo.fail\",\r\n\"items\":[\"Müller 10 €\"]}"),
            "group submit -" + more);

    assertThat(argumentsOf(task)).contains("Müller 10 €");
    assertThat(schedule.json().at("/args/0").asString()).isEqualTo("Müller 10 €");
    assertThat(run("group results " + lines.id()).out()).contains("Müller 10 €");
    assertThat(run("group results " + whole.id() + " -o csv").out())
        .isEqualTo("index,state,result,error.message\n0,FAILED,,Müller 10 €\n");
  }

  @ParameterizedTest
  @CsvSource({
    "UTF-8, true, ''",
    "UTF-16LE, true, ''",
    "UTF-16LE, false, ;charset=utf-16",
    "UTF-16BE, true, ;charset=utf-16",
    "UTF-32LE, true, ''",
    "UTF-32BE, true, ''",
    "windows-1252, false, ;charset=windows-1252"
  })
  void restReadsAFileAsWindowsSavesIt(String encoding, boolean hasMark, String parameter)
      throws Exception {
    Function<String, byte[]> saved =
        text -> ((hasMark ? "\uFEFF" : "") + text).getBytes(Charset.forName(encoding));

    String task = sent("POST tasks", "json" + parameter, saved.apply(TASK)).id();
    Result schedule =
        sent(
            "PUT schedules/sent",
            "json" + parameter,
            saved.apply(TASK.replace("{", "{\"when\":[{\"every\":\"300d\"}],")));
    String group =
        sent(
                "POST groups",
                "x-ndjson" + parameter,
                saved.apply("{\"task\":\"demo.fail\"}\r\n\"Müller 10 €\"\r\n"))
            .id();

    assertThat(argumentsOf(task)).contains("Müller 10 €");
    assertThat(schedule.json().at("/args/0").asString()).isEqualTo("Müller 10 €");
    assertThat(run("group results " + group).out()).contains("Müller 10 €");
  }

  @ParameterizedTest
  @CsvSource({
    "POST tasks, json",
    "POST tasks, json;charset=us-ascii",
    "POST groups, json",
    "PUT schedules/sent, json"
  })
  void restGuessesNoCodePage(String call, String type) throws Exception {
    String body = call.endsWith("groups") ? TASK.replace("args", "items") : TASK;
    Result refused = sent(call, type, body.getBytes(Charset.forName("windows-1252")));

    assertThat(refused.exitCode()).isEqualTo(400);
    assertThat(refused.err()).contains("not UTF-8", "charset=windows-1252");
  }

  /** Sends bytes over REST. The exit code is the status of a refusal. */
  private static Result sent(String call, String type, byte[] body) throws Exception {
    String[] words = call.split(" ", -1);
    HttpResponse<String> answer =
        HTTP.send(
            HttpRequest.newBuilder(URI.create(producer.address() + "/api/v1/" + words[1]))
                .header("Content-Type", "application/" + type)
                .method(words[0], HttpRequest.BodyPublishers.ofByteArray(body))
                .build(),
            HttpResponse.BodyHandlers.ofString());
    return new Result(
        answer.statusCode() < 300 ? 0 : answer.statusCode(), answer.body(), answer.body());
  }

  @ParameterizedTest
  @ValueSource(strings = {"task submit -", "group submit -", "schedule put saved -"})
  void aCodePageIsNotGuessed(String command) {
    Result result = piped(("\n" + TASK).getBytes(Charset.forName("windows-1252")), command);

    assertThat(result.exitCode()).isEqualTo(2);
    assertThat(result.err())
        .contains("line 2 of standard input", "Invalid UTF-8", "--encoding windows-1252");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "--in 1h | /state | SCHEDULED",
        "--label customer=4711 | /options/labels/customer | 4711",
        "--max-retries 3 | /options/maxRetries | 3",
        "--priority 7 | /options/priority | 7"
      })
  void anOptionAppliesToEachLine(String option, String field, String value) {
    String line =
        "{\"task\":\"text.word_count\",\"args\":[\"a\"],\"options\":{\"labels\":{\"own\":\"x\"}}}\n";

    Result result = piped(line + line, "task submit - " + option);

    assertThat(result.out().lines().map(JsonMapper.shared()::readTree))
        .hasSize(2)
        .allSatisfy(task -> {
          assertThat(task.at(field).asString("")).isEqualTo(value);
          assertThat(task.at("/options/labels/own").asString()).isEqualTo("x");
        });
  }

  @Test
  void aLineKeepsItsDigitsWhenOptionsAreAdded() {
    String id =
        piped(
                "{\"task\":\"x\",\"args\":[1.50,-0.0],\"kwargs\":{\"a\":12345678901234567890}}",
                "task submit - --in 1h -k size=5\"")
            .id();

    assertThat(argumentsOf(id))
        .contains("[1.50,-0.0]", "\"a\":12345678901234567890", "\"size\":\"5\\\"\"");
  }

  @ParameterizedTest
  @ValueSource(strings = {"task submit -", "group submit -", "schedule put saved -"})
  void anEmptyInputIsAnError(String command) {
    Result result = piped("\n", command);

    assertThat(result.err()).contains("standard input is empty");
    assertThat(result.exitCode()).isEqualTo(2);
  }

  @ParameterizedTest
  @ValueSource(strings = {"%1$s\n%1$s", "[%1$s, %1$s]"})
  void requestsMayBeIndentedAndSpelledAsOtherProgramsDo(String form) {
    LocalDate day = LocalDate.now(ZoneOffset.UTC).plusDays(2);
    String request =
        """
        {
          "task": "text.word_count",
          "args": ["a"],
          "options": {"priority": 7.0, "maxRetries": 12.0, "eta": "%s 03:04:05+00:00"}
        }\
        """
            .formatted(day);

    Result result = piped(form.formatted(request), "task submit -");

    assertThat(result.out().lines())
        .as(result.err())
        .hasSize(2)
        .allSatisfy(task -> assertThat(task).contains("\"maxRetries\":12", day + "T03:04:05"));
  }

  @Test
  void theItemsOfAGroupMayComeBeforeItsTask() {
    String id =
        piped("{\"items\": [\"a b\"],\n\"task\": \"text.word_count\"}", "group submit -").id();

    assertThat(run("group results " + id + " -o csv").out()).contains("0,SUCCEEDED,2");
  }

  @Test
  void aFileWithABrokenRequestSubmitsNothing() {
    Result result = piped(TASK.repeat(20) + "{oops", "task submit -");

    assertThat(result.out()).isEmpty();
    assertThat(result.err()).contains("line 21", "no task was submitted");
    assertThat(result.exitCode()).isEqualTo(2);
  }

  @Test
  void afterARefusalItSaysWhatItHasSubmitted() {
    Result result =
        piped(TASK + "{\"task\":\"a\",\"queue\":\"nowhere\"}\n" + TASK.repeat(20), "task submit -");

    assertThat(result.out().lines()).hasSize(8);
    assertThat(result.err()).contains("line 2: ", "submitted 8 of the first 9 requests");
  }

  @Test
  void theResultsOfLinesComeInOrder() {
    Result result =
        piped(TASK + "{\"task\":\"demo.fail\"}\n" + TASK.replace(" €", ""), "task submit - --wait");

    assertThat(result.out().lines()).containsExactly("3", "2");
    assertThat(result.err()).contains("is FAILED").hasLineCount(1);
    assertThat(result.exitCode()).isEqualTo(1);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "task submit - --queue nowhere | line 1: | {\"task\":\"a\"}",
        "task submit - --priority 1 | options.priority is 2 | {\"task\":\"a\",\"options\":{\"priority\":2}}",
        "task submit - | Duplicate | {\"task\":\"a\",\"task\":\"b\"}",
        "task submit - 7 | give no ARG | {\"task\":\"a\"}",
        "task submit a -k n=1 -k n=2 | twice | none",
        "task submit a --label n=1 --label n=2 | twice | none",
        "task submit a --in 999999999d | hundred years | none",
        "task list --all -n 5 | either | none",
        "top -o json | only tables | none",
        "schedule put saved - | read-args | {\"status\":\"ACTIVE\",\"createdAt\":\"\",\"redacted\":true}"
      })
  void whatCannotTakeEffectIsRefused(String command, String cause, String input) {
    Result result = piped(input, command);

    assertThat(result.err()).contains(cause);
    assertThat(result.exitCode()).isEqualTo(2);
  }

  @ParameterizedTest
  @CsvSource({"cancel, 5, 1", "retry, 5, 1", "wait --for 0, 4, 2"})
  void severalIdsGetOneOutcomeEach(String command, int exitCode, int answers) {
    String finished = run("task submit text.word_count a --wait -o id").out().strip();
    String waiting = run("task submit text.word_count a --in 1h").id();

    Result result = run("task %s %s %s\r %s -o csv".formatted(command, UNKNOWN, finished, waiting));

    assertThat(result.out()).startsWith("id,").hasLineCount(1 + answers);
    assertThat(result.err()).contains(UNKNOWN).hasLineCount(3 - answers);
    assertThat(result.exitCode()).isEqualTo(exitCode);
  }

  @Test
  void aScheduleWithAMistypedTaskIsStoredWithAWarning() {
    String known = TASK.replace("{", "{\"when\":[{\"every\":\"300d\"}],");

    Result mistyped = piped(known.replace("word_count", "word_cuont"), "schedule put typo -");

    assertThat(mistyped.id()).isEqualTo("typo");
    assertThat(mistyped.err())
        .contains("no worker knows a task 'text.word_cuont'. Did you mean text.word_count?");
    assertThat(piped(known, "schedule put typo -").err()).doesNotContain("no worker");
  }

  @Test
  void aGroupWithAMistypedTaskIsStoredWithAWarning() {
    Result mistyped = piped("{\"task\":\"text.word_cuont\",\"items\":[\"a\"]}", "group submit -");

    assertThat(mistyped.err()).contains("Did you mean text.word_count?");
    assertThat(run("group cancel " + mistyped.id()).exitCode()).isZero();
  }

  @Test
  void theIdsOfASchedulesRunsAreThoseOfItsTasks() {
    piped(TASK.replace("{", "{\"when\":[{\"every\":\"300d\"}],"), "schedule put ids -");
    run("schedule run ids");

    assertThat(run("schedule runs ids -o id").out())
        .isNotBlank()
        .isEqualTo(run("task list --search schedule:ids -o id").out());
  }

  @Test
  void whatScheduleGetPrintsCanBePut() {
    piped(
        "{\"when\":[{\"cron\":\"0 2 1 1 *\"}],\"zone\":\"Asia/Tokyo\",\"task\":\"a\",\"args\":[1.50]}",
        "schedule put first -");

    Result copy = piped(run("schedule get first").out(), "schedule put second -");

    assertThat(copy.id()).isEqualTo("second");
    assertThat(copy.out()).contains("0 2 1 1 *", "Asia/Tokyo", "[1.50]");
  }

  @Test
  void theFormatAppliesToTailAndDoctor() {
    String id = run("task submit text.word_count a --wait -o id").out().strip();

    assertThat(run("task tail " + id + " -o json").json().path("result").asInt()).isEqualTo(1);
    assertThat(run("doctor -o csv").out()).startsWith("level,what,remedy\n");
  }

  @Test
  void aSearchListsAndCancelsTasks() {
    String id = run("task submit searched.for a --in 1h").id();
    run("task submit other.name a --in 1h");

    assertThat(run("task list --search task:searched.* --source ALL --args -o table").out())
        .contains("ARGUMENTS", id)
        .hasLineCount(2);
    assertThat(run("bulk cancel --search task:searched.*").err())
        .contains("cancel 1 task? Confirm with --yes");
    Result operation = run("bulk cancel --search task:searched.* --yes --wait");

    assertThat(operation.json().path("done").asInt()).isEqualTo(1);
    assertThat(run("task get " + id).out()).contains("REVOKED");
    assertThat(run("bulk list -o id").out()).contains(operation.id());
  }

  @ParameterizedTest
  @ValueSource(strings = {"-Dfile.encoding=US-ASCII", "-Duser.language=tr"})
  @EnabledOnOs(OS.LINUX)
  void nothingDependsOnTheLocale(String locale) throws Exception {
    Result result =
        shell(
            "LC_ALL=C warren task submit demo.fail \"$(printf 'M\\303\\274ller')\" --wait; warren task list --state failed -n 1 -o id",
            locale);

    assertThat(result.out()).contains(": Müller").hasLineCount(2);
    assertThat(result.exitCode()).isZero();
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void anArgumentInACodePageIsRefused() throws Exception {
    Result result =
        shell("LC_ALL=C.UTF-8 warren task submit demo.fail \"$(printf 'M\\374ller')\"", "");

    assertThat(result.out()).contains("is not UTF-8");
    assertThat(result.exitCode()).isEqualTo(2);
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void aFullDiskIsAFailureAndAReaderThatLeavesIsNone() throws Exception {
    Result result =
        shell(
            "warren queue list >/dev/full; echo full $?; { warren queue list; echo left $? >&2; } | true",
            "");

    assertThat(result.out())
        .contains("the output is incomplete", "full 1", "left 0")
        .hasLineCount(3);
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void aTerminalShowsWhyATaskWaitsAndHowFarItIs() throws Exception {
    Result result =
        shell(
            """
            script -qec "$WARREN task submit demo.progress 4 3 --wait; $WARREN queue list" /dev/null
            script -qec "$WARREN task submit text.word_cuont a --wait 4s" /dev/null
            echo '{"task":"demo.sleep","chunkSize":1,"items":[0,2]}' >"$FOLDER/group"
            script -qec "$WARREN group submit $FOLDER/group --wait" /dev/null
            """,
            "");

    assertThat(result.out())
        .containsPattern("task \\S{36}\r\n")
        .containsPattern("STARTED  \\[#+-+] \\d/4")
        .contains("MAX LENGTH", "Did you mean text.word_count?")
        .containsPattern("RUNNING  \\[#+-+] 1/2");
  }

  private static String argumentsOf(String id) {
    return rest.get("/api/v1/tasks/" + id + "/arguments").body();
  }

  private static Result run(String words) {
    return piped("", words);
  }

  private static Result piped(String input, String words) {
    return piped(input.getBytes(StandardCharsets.UTF_8), words);
  }

  private static Result piped(byte[] input, String words) {
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    String[] all = (words + " --url=" + producer.address()).split(" ", -1);
    InputStream standard = System.in;
    System.setIn(new ByteArrayInputStream(input));
    try {
      int exitCode =
          Main.commandLine(all)
              .setOut(new PrintWriter(out, true))
              .setErr(new PrintWriter(err, true))
              .execute(all);
      return new Result(exitCode, out.toString(), err.toString());
    } finally {
      System.setIn(standard);
    }
  }

  /** Runs a script that calls the packaged command line; its errors are part of the output. */
  private Result shell(String script, String jvmOption) throws Exception {
    Path output = folder.resolve("output");
    ProcessBuilder builder =
        new ProcessBuilder("bash", "-c", "warren() { eval \"$WARREN\" '\"$@\"'; }\n" + script)
            .redirectErrorStream(true)
            .redirectOutput(output.toFile());
    builder
        .environment()
        .putAll(
            Map.of(
                "WARREN",
                "'%s/bin/java' -XX:TieredStopAtLevel=1 %s -jar '%s'"
                    .formatted(System.getProperty("java.home"), jvmOption, AppJar.CLI.file()),
                "WARREN_URL",
                producer.address(),
                "FOLDER",
                folder.toString(),
                "TERM",
                "xterm"));
    builder.environment().remove("JAVA_TOOL_OPTIONS");
    Process process = builder.start();
    try {
      assertThat(process.waitFor(2, TimeUnit.MINUTES)).as("the script has ended").isTrue();
      return new Result(process.exitValue(), Files.readString(output), "");
    } finally {
      process.destroyForcibly();
    }
  }
}
