package dev.warren.it.tenant;

import static dev.warren.it.tenant.Store.EFFECTS;
import static dev.warren.it.tenant.Store.MAIL;
import static dev.warren.it.tenant.Store.NOTE;
import static dev.warren.it.tenant.Store.ORDER;
import static dev.warren.it.tenant.Store.SIGN_UP;
import static dev.warren.it.tenant.Store.UNREACHABLE;
import static dev.warren.it.tenant.Store.WAIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.rabbitmq.client.AMQP.BasicProperties;
import com.rabbitmq.client.GetResponse;
import dev.warren.Cron;
import dev.warren.Shared;
import dev.warren.StoredMap;
import dev.warren.StoredTasks;
import dev.warren.TaskCall;
import dev.warren.TaskId;
import dev.warren.TaskQuery;
import dev.warren.TaskRef;
import dev.warren.TaskStatus.Wait;
import dev.warren.Warren;
import dev.warren.cli.Main;
import dev.warren.cli.exit.ExitCode;
import dev.warren.it.kit.Deadline;
import dev.warren.it.kit.EmbeddedProducer;
import dev.warren.it.kit.EmbeddedWorker;
import dev.warren.it.kit.PlainAmqp;
import dev.warren.it.kit.ProducerProcess;
import dev.warren.it.kit.StoredText;
import dev.warren.it.kit.TestBroker;
import dev.warren.it.kit.WorkerProcess;
import dev.warren.payload.BlobCodec;
import dev.warren.payload.FolderBlobStore;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Each drill goes from its symptom to its remedy by the command line alone. */
class TenantDrillsTest {
  private static final String STORE =
      "jdbc:h2:mem:"
          + UUID.randomUUID()
          + ";DB_CLOSE_DELAY=-1;MODE=PostgreSQL;DATABASE_TO_LOWER=TRUE";

  @TempDir private static Path blobs;
  @AutoClose private static PlainAmqp amqp;
  @AutoClose private static EmbeddedProducer producer;

  @SuppressWarnings("UnusedVariable") // it only has to run
  @AutoClose
  private static EmbeddedWorker worker;

  @AutoClose private static Warren warren;
  private static StoredTasks tasks;
  private static String uri;

  private record Result(int exitCode, String out, String err) {
    JsonNode json() {
      assertThat(out).as(err).isNotEmpty();
      return JsonMapper.shared().readTree(out);
    }
  }

  @BeforeAll
  static void start() {
    uri = TestBroker.shared().newVirtualHost();
    worker =
        WorkerProcess.on(uri)
            .queue("tasks")
            .running(Store.class)
            .set("warren.jdbc.create-tables", true)
            .set("warren.worker.events", true)
            .set("warren.payloads.blobs.folder", blobs)
            .set("warren.payloads.blobs.threshold", "1KB")
            .startEmbedded();
    producer =
        ProducerProcess.on(uri)
            .queue("tasks")
            .set("warren.producer.allow-clients", "search,schedules")
            .database(STORE, "sa", "")
            .set("warren.producer.observe", "tasks")
            .startEmbedded();
    warren = Warren.connect(uri);
    tasks = warren.stored();
    amqp = PlainAmqp.to(uri);
  }

  @Test
  void onlyAResumeWithNowEndsTheWaitOfADelayedTask() throws Exception {
    TaskId<?> id = tasks.enqueue(MAIL.with("delayed").countdown(Duration.ofHours(1)));

    assertThat(run("task", "resume", id.toString()).exitCode).isNotZero();
    assertThat(run("task", "resume", "--now", id.toString()).exitCode).isZero();

    assertThat(tasks.result(id).await(Deadline.TASK)).isTrue();
  }

  @Test
  void theTasksOfOneTenantAreListedCancelledAndRetriedBehindAPausedLimit() {
    String tenant = "a\"c, *_%"; // nothing in a key has a meaning
    String ofTenant = TaskQuery.all().key(tenant).toString();
    run("limit", "set", "crm", "--concurrent", "3", "--rate", "500/s");
    run("limit", "set", "crm2", "--concurrent", "0");
    run("limit", "pause", "crm");
    run("limit", "pause", "crm");
    TaskId<?> own = tasks.enqueue(MAIL.with("own").key(tenant).limits("crm"));
    TaskId<?> other = tasks.enqueue(MAIL.with("other").key("a\"c, d_%").limits("crm"));
    TaskId<?> stays = tasks.enqueue(MAIL.with("stays").key("crm").limits("crm2"));

    awaitFound("limit:crm waiting:turn", own, other);
    awaitFound(ofTenant, own);
    assertThat(bulk("cancel", ofTenant).path("done").asInt()).isOne();
    JsonNode resumed = run("limit", "resume", "crm").json();

    assertThat(resumed.path("concurrent").asInt()).isEqualTo(3);
    assertThat(resumed.path("rate").asString()).isEqualTo("500/s");
    awaitFound("limit:crm state:succeeded", other);
    assertThat(EFFECTS).doesNotContain("mail own");
    assertThat(run("limit", "resume", "crm2").err()).contains("had no number before");

    bulk("retry", ofTenant + " state:cancelled");
    Deadline.await("it runs", Deadline.TASK, () -> EFFECTS.contains("mail own"));
    awaitFound(ofTenant + " is:retried", own);
    awaitFound(ofTenant + " state:cancelled -is:retried");
    awaitFound("limit:crm,crm2 -limit:crm", stays);
  }

  @Test
  void tasksAreFoundByWhatTheyWaitFor() {
    Map<String, TaskId<?>> waits = new TreeMap<>();
    for (String reason : List.of("sleep", "signal", "children", "repair")) {
      waits.put(reason, tasks.enqueue(WAIT.with(reason).label("drill", "waits")));
    }

    waits.forEach((reason, id) -> awaitFound("label.drill:waits waiting:" + reason, id));
    awaitFound("label.drill:waits is:root", waits.values().toArray(TaskId<?>[]::new));
    assertThat(found("label.drill:waits waiting:delay -is:root"))
        .hasSize(1)
        .isEqualTo(found("parent:" + waits.get("children")));
    assertThat(tasks.count(TaskQuery.label("drill", "waits").waitingFor(Wait.Reason.TIME)).value())
        .isEqualTo(2);
    assertThat(run("task", "list", "--search", "waiting:godot").err()).contains("use slot, turn");
  }

  @Test
  void aBulkRetrySaysWhatResumesAndWhatBeginsAnewAndRepairedTasksLeaveTheFailures() {
    UNREACHABLE.addAll(List.of("kept", "kept too", "undone"));
    tasks.enqueue(ORDER.with("kept", false).label("drill", "retry"));
    tasks.enqueue(ORDER.with("kept too", false).label("drill", "retry"));
    tasks.enqueue(ORDER.with("undone", true).label("drill", "retry"));
    String failures = "label.drill:retry state:failed";
    awaitCount(failures, 6);
    awaitCount("label.drill:retry state:unfinished", 0);
    UNREACHABLE.clear();

    assertThat(run("bulk", "retry", "--search", failures).err())
        .contains("2 will resume", "1 will begin anew", "Skipped: 3 runs-with-parent");
    assertThat(run("bulk", "retry", "--search", failures, "--yes", "--wait").err())
        .as("the forecast, also without a question")
        .contains("1 will begin anew");

    awaitCount("label.drill:retry is:root state:succeeded", 3);
    assertThat(EFFECTS).containsOnlyOnce("charge kept", "mail kept", "mail undone");
    assertThat(EFFECTS).filteredOn("charge undone"::equals).hasSize(2);
    awaitFound(failures + " -is:retried");
    assertThat(run("task", "retry", found(failures + " -is:root").get(0)).err())
        .contains("with its parent");
  }

  @Test
  void aFailedTaskRunsAgainOnceWhetherByItsRetryOrByItsDeadLetter() {
    UNREACHABLE.addAll(List.of("first", "second", "third"));
    TaskId<?> first = tasks.enqueue(MAIL.with("first").label("drill", "letters"));
    TaskId<?> second = tasks.enqueue(MAIL.with("second").label("drill", "letters"));
    TaskId<?> third = tasks.enqueue(MAIL.with("third").label("drill", "letters"));
    awaitFound("label.drill:letters state:failed", first, second, third);
    UNREACHABLE.clear();
    Map.of(first, "first", second, "second", third, "third")
        .forEach(
            (id, to) -> amqp.putLetterOfStoredTask("tasks", id, "store.mail", "[\"" + to + "\"]"));
    Deadline.await("all have letters", Deadline.TASK, () -> amqp.count("tasks.dead") == 3);

    String retry = run("task", "retry", first.toString()).json().path("id").asString();
    assertThat(run("dead-letter", "requeue", "tasks", letterOf(first)).json())
        .hasToString("{\"requeued\":0,\"dropped\":1}");
    run("dead-letter", "requeue", "tasks", letterOf(second));
    assertThat(
            run("dead-letter", "requeue", "tasks", "--oldest", "100")
                .json()
                .path("requeued")
                .asInt())
        .isOne();
    awaitCount("label.drill:letters state:succeeded", 3);

    assertThat(bulk("retry", "label.drill:letters state:failed").path("done").asInt()).isZero();
    assertThat(EFFECTS).containsOnlyOnce("mail first", "mail second", "mail third");
    Result refused = run("task", "retry", first.toString());
    assertThat(refused.err).contains("has run again already", retry, "SUCCEEDED", "--again");
    assertThat(refused.exitCode).isEqualTo(ExitCode.REFUSED);
    assertThat(EFFECTS).containsOnlyOnce("mail first");
    assertThat(run("task", "retry", "--again", first.toString()).exitCode).isZero();
    awaitCount("label.drill:letters state:succeeded", 4);
  }

  @Test
  void ofManyWhoRetryATaskUnlessItIsRetriedOneDoes() {
    UNREACHABLE.add("race");
    TaskId<?> failed = tasks.enqueue(MAIL.with("race").label("drill", "race"));
    awaitFound("label.drill:race state:failed", failed);
    String path = "/api/v1/tasks/" + failed + "/retry?unlessRetried=true";
    Supplier<Boolean> inJava = () -> tasks.retryUnlessRetried(failed).isPresent();
    Supplier<Boolean> overRest = () -> producer.rest().post(path, Map.of()).status() == 202;

    List<CompletableFuture<Boolean>> all =
        Stream.of(inJava, overRest, inJava, overRest)
            .map(door -> CompletableFuture.supplyAsync(door, work -> new Thread(work).start()))
            .toList();

    assertThat(all.stream().map(CompletableFuture::join)).containsOnlyOnce(true);
    assertThat(producer.rest().post(path, Map.of()).problem()).isEqualTo("already-retried");
    awaitCount("label.drill:race", 2);
  }

  @Test
  void theCorrectedDeadLetterOfAStoredTaskBecomesItsRetryUnderItsNewKey() {
    UNREACHABLE.add("typo");
    TaskId<?> failed =
        tasks.enqueue(TaskRef.of("store.notify", String.class).with("typo").label("drill", "typo"));
    awaitFound("label.drill:typo state:failed", failed);
    amqp.putLetterOfStoredTask("tasks", failed, "store.notify", "[\"typo\"]");
    Deadline.await("it has a letter", Deadline.TASK, () -> amqp.count("tasks.dead") == 1);

    producer
        .rest()
        .post(
            "/api/v1/dead-letters/tasks/" + letterOf(failed) + "/requeue",
            Map.of("args", List.of("right")));

    awaitCount("label.drill:typo args.0:right key:right state:succeeded", 1);
    awaitFound("label.drill:typo is:retried", failed);
  }

  @Test
  void afterAnErasureNoTableNoQueueAndNoBlobHasTheCustomersAddress() throws Exception {
    String ada = "ada@example.com";
    String nada = "nada@example.org";
    UNREACHABLE.add(ada);
    for (String address : List.of(ada, nada)) {
      TaskId<?> signUp =
          tasks.enqueue(SIGN_UP.with(address).label("drill", "erase").unique(address));
      tasks.result(tasks.enqueue(NOTE.to(signUp, "from " + address))).get(Deadline.TASK);
      tasks.enqueue(
          MAIL.with(address)
              .label("drill", "erase")
              .key(address)
              .strictlyInOrder()
              .idempotencyKey(address)
              .onFailure(MAIL.with("sorry " + address)));
    }
    String group =
        producer
            .rest()
            .post(
                "/api/v1/groups",
                "application/json",
                "{\"task\": \"store.mail\", \"chunkSize\": 1, \"items\": [\"%s\", \"%s\"]}"
                    .formatted(ada, nada))
            .json()
            .path("id")
            .asString();
    warren.pool().applyAsync(MAIL.with("directly " + ada)).get(Deadline.TASK);
    awaitCount("label.drill:erase waiting:signal", 2);
    awaitCount("label.drill:erase state:failed", 1);
    run("group", "wait", group);
    String failed = found("label.drill:erase state:failed").get(0);
    amqp.putLetterOfStoredTask("tasks", failed, "store.mail", "[\"" + ada + "\"]");
    run("task", "retry", failed);
    awaitCount("label.drill:erase state:failed", 2);
    awaitCount("arg:\"sorry " + ada + "\" state:succeeded", 2);

    assertThat(run("bulk", "erase", "--search", "task:store.signUp arg:" + ada).err)
        .contains("1 will stay", "no longer show: " + ada)
        .doesNotContain("put arg:");
    assertThat(run("bulk", "erase", "--search", ada).err)
        .contains("0 will be erased", "put arg: before it");
    bulk("cancel", "arg:" + ada);
    awaitCount("arg:\"farewell " + ada + "\" state:succeeded", 2);
    Deadline.awaitAsserted(
        "it is everywhere",
        Deadline.TASK,
        () ->
            assertThat(placesOf(ada))
                .contains(
                    "audit",
                    "blob",
                    "bulk_operation",
                    "error_group",
                    "lane",
                    "observed_task",
                    "task",
                    "task_attempt",
                    "task_chunk",
                    "task_content",
                    "task_log",
                    "task_output",
                    "task_step",
                    "tasks.dead",
                    "warren_once"));
    Set<String> ofAnother = placesOf(nada);

    Result erased = run("bulk", "erase", "--search", "arg:" + ada, "--yes", "--wait");

    assertThat(erased.exitCode).as(erased.err).isZero();
    assertThat(erased.err).contains("application's own tables");
    Deadline.awaitAsserted(
        "it is nowhere", Deadline.TASK, () -> assertThat(placesOf(ada)).isEmpty());
    assertThat(placesOf(nada)).containsAll(ofAnother);
    assertThat(run("group", "results", group).out).contains("REMOVED", "sent to " + nada);
  }

  @Test
  void anErasureDeletesTheBlobOfACallThatALaterOneHasReplaced() throws Exception {
    String eve = "eve@example.com";
    try (Warren large =
        Warren.connect(uri)
            .codec(new BlobCodec(new FolderBlobStore(blobs), 100, Duration.ofDays(1)))) {
      for (String text : List.of(eve.repeat(100), "short")) {
        large
            .stored()
            .enqueue(
                MAIL.with(text)
                    .label("drill", "merged")
                    .debounce("merged", Duration.ofDays(1), Duration.ofDays(1)));
      }
    }
    awaitCount("label.drill:merged args.0:short", 1);
    bulk("cancel", "label.drill:merged");
    assertThat(placesOf(eve)).containsExactly("blob");

    Result erased = run("bulk", "erase", "--search", "label.drill:merged", "--yes", "--wait");

    assertThat(erased.exitCode).as(erased.err).isZero();
    assertThat(placesOf(eve)).isEmpty();
  }

  @Test
  void anErasureDeletesTheBlobsOfCallsThatHaveMergedIntoTheTasksOfOtherCustomers()
      throws Exception {
    Duration day = Duration.ofDays(1);
    Function<String, TaskCall<String>> of =
        name -> MAIL.with((name + "@example.com").repeat(100)).label("customer", name);
    try (Warren large =
        Warren.connect(uri).codec(new BlobCodec(new FolderBlobStore(blobs), 100, day))) {
      for (String name : List.of("una", "pia")) {
        large.stored().enqueue(of.apply(name).unique("shared").countdown(day));
      }
      for (String name : List.of("pia", "pia", "deb")) {
        large.stored().enqueue(of.apply(name).debounce("apart", day, day));
      }
      large
          .stored()
          .enqueueAll(
              Stream.of("pia", "pia", "tom")
                  .map(name -> of.apply(name).debounce("together", day, day))
                  .toList());
    }
    awaitCount("label.customer:una,deb,tom", 3);

    Result erased = run("bulk", "erase", "--search", "label.customer:pia", "--yes", "--wait");

    assertThat(erased.exitCode).as(erased.err).isZero();
    assertThat(placesOf("pia@example.com")).isEmpty();
    for (String name : List.of("una", "deb", "tom")) {
      assertThat(placesOf(name + "@example.com")).containsExactly("blob");
    }
    bulk("cancel", "label.customer:una,deb,tom");
    bulk("erase", "label.customer:una,deb,tom"); // other drills would report their large arguments
  }

  @Test
  void anErasureDeletesTheOnceResultsAndBlobsOfEarlierRounds() throws Exception {
    for (String name : List.of("max", "zoe")) {
      tasks.result(tasks.enqueue(Store.RENEW.with(name + "@example.com", 2))).get(Deadline.TASK);
    }

    Result erased =
        run("bulk", "erase", "--search", "task:store.renew arg:max@example.com", "--yes", "--wait");

    assertThat(erased.exitCode).as(erased.err).isZero();
    Deadline.awaitAsserted(
        "it is nowhere", Deadline.TASK, () -> assertThat(placesOf("max@example.com")).isEmpty());
    assertThat(placesOf("zoe@example.com")).contains("blob", "warren_once");
  }

  @Test
  void anErasureLeavesTheItemsAndBlobsOfOtherCustomersInAMap() throws Exception {
    List<String> customers =
        List.of(
            "ivy@example.com",
            "joe@example.com",
            "kim@example.com",
            "ivy@example.com",
            "lou@example.com");
    UNREACHABLE.addAll(customers.subList(0, 2));
    StoredMap<String> mails = tasks.map(MAIL.with(), customers, 3);
    StoredMap<String> letters = tasks.map(Store.LETTER.with(), customers, 3);
    mails.await(Deadline.TASK);
    letters.await(Deadline.TASK);

    Result erased =
        run(
            "bulk",
            "erase",
            "--search",
            "task:store.mail,store.letter arg:ivy@example.com",
            "--yes",
            "--wait");

    assertThat(erased.exitCode).as(erased.err).isZero();
    assertThat(placesOf("ivy@example.com")).isEmpty();
    assertThat(placesOf("joe@example.com")).contains("blob");
    assertThat(run("group", "results", mails.id()).out.split("REMOVED", -1))
        .hasSize(3)
        .anyMatch(
            between -> between.contains("no route to joe") && between.contains("sent to kim"));
    UNREACHABLE.removeAll(customers);
    assertThat(mails.retryFailed().results().stream()).containsExactly("sent to joe@example.com");
  }

  @Test
  void anErasureReportsASharedValueAndTheBlobOfARefusedSchedule() throws Exception {
    try (Warren sharing = Warren.connect(uri).codec(new BlobCodec(new FolderBlobStore(blobs)));
        Shared<String> text = sharing.pool().share("for all")) {
      TaskCall<String> call = MAIL.with(text).label("drill", "shared");
      awaitFound("label.drill:shared state:succeeded", sharing.stored().enqueue(call));

      assertThat(bulk("erase", "label.drill:shared").at("/skipped/blob").asInt(0)).isOne();
      assertThat(placesOf("for all")).contains("blob");
      assertThatThrownBy(() ->
              sharing
                  .stored()
                  .schedules()
                  .put(
                      "shared",
                      Cron.of("0 0 1 1 *", ZoneOffset.UTC),
                      MAIL.with("x".repeat(500_000))))
          .hasMessageContaining("would be deleted while the schedule still fires");
    }
    assertThat(bulk("erase", "task:warren.schedule").path("skipped")).hasToString("{\"blob\":1}");
  }

  @Test
  void anErasureReportsWhatItLeavesAndFails() {
    String bob = "bob@example.com";
    TaskId<?> waiting = tasks.enqueue(MAIL.with(bob).countdown(Duration.ofDays(1)));
    tasks.schedules().put("digest", Cron.of("0 0 1 1 *", ZoneOffset.UTC), MAIL.with(bob));
    amqp.put("tasks.dead", new BasicProperties(), bob.getBytes(StandardCharsets.UTF_8));

    Result erased = run("bulk", "erase", "--search", "arg:" + bob, "--yes", "--wait");

    assertThat(erased.json().path("skipped"))
        .hasToString("{\"dead-letter\":1,\"schedule\":1,\"unfinished\":1}");
    assertThat(erased.err).contains("1 left: tasks that have not finished", "Cancel them");
    assertThat(erased.exitCode).isOne();
    awaitFound("arg:" + bob, waiting);
    amqp.purge("tasks.dead");
  }

  @Test
  void onlyAnErasureMakesAWorkerDeleteBlobs() {
    TaskCall<Object> call =
        TaskRef.of("warren.erase", Object.class).with(List.of(), List.of(), true);

    assertThat(run("task", "submit", "warren.erase", "[]", "[]").err).contains("Warren's own");
    assertThatThrownBy(() -> warren.pool().applyAsync(call).get(Deadline.TASK))
        .hasMessageContaining("only for an erasure");
  }

  /** Searches each column of each table, each message of the queues, and each blob. */
  private static Set<String> placesOf(String text) throws IOException {
    Set<String> places =
        StoredText.placesOf(
            text, blobs, new DriverManagerDataSource(STORE, "sa", ""), Store.DATABASE);
    for (String queue : List.of("tasks", "tasks.due", "tasks.dead", "warren.intake")) {
      List<GetResponse> messages =
          Stream.generate(() -> amqp.take(queue)).takeWhile(Objects::nonNull).toList();
      for (GetResponse message : messages) {
        amqp.put(queue, message.getProps(), message.getBody());
        if ((message.getProps() + new String(message.getBody(), StandardCharsets.UTF_8))
            .contains(text)) {
          places.add(queue);
        }
      }
    }

    return places;
  }

  private static String letterOf(TaskId<?> task) {
    return run("dead-letter", "list", "tasks", "-o", "json")
        .json()
        .path("messages")
        .valueStream()
        .filter(letter -> letter.path("id").asString().equals(task.toString()))
        .findAny()
        .orElseThrow()
        .path("key")
        .asString();
  }

  private static void awaitCount(String search, int count) {
    Deadline.awaitAsserted(search, Deadline.TASK, () -> assertThat(found(search)).hasSize(count));
  }

  private static JsonNode bulk(String action, String search) {
    return run("bulk", action, "--search", search, "--yes", "--wait").json();
  }

  private static List<String> found(String search) {
    Result list = run("task", "list", "--search", search, "-o", "id");
    assertThat(list.exitCode).as(list.err).isZero();
    return list.out.lines().toList();
  }

  private static void awaitFound(String search, TaskId<?>... ids) {
    Deadline.awaitAsserted(
        search,
        Deadline.TASK,
        () ->
            assertThat(found(search))
                .containsExactlyInAnyOrderElementsOf(
                    Stream.of(ids).map(TaskId::toString).toList()));
  }

  private static Result run(String... words) {
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    int exitCode =
        Main.commandLine()
            .setOut(new PrintWriter(out, true))
            .setErr(new PrintWriter(err, true))
            .execute(
                Stream.concat(Stream.of(words), Stream.of("--url=" + producer.address()))
                    .toArray(String[]::new));
    return new Result(exitCode, out.toString(), err.toString());
  }
}
