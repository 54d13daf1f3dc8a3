package dev.warren.it.flow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.AsyncResult;
import dev.warren.Callbacks;
import dev.warren.StoredTasks;
import dev.warren.TaskCall;
import dev.warren.TaskId;
import dev.warren.TaskRef;
import dev.warren.Unique;
import dev.warren.Warren;
import dev.warren.it.kit.Deadline;
import dev.warren.it.kit.EmbeddedProducer;
import dev.warren.it.kit.ProducerProcess;
import dev.warren.it.kit.Rest;
import dev.warren.it.kit.TaskApi;
import dev.warren.it.kit.TestBroker;
import dev.warren.it.kit.TestPostgres;
import dev.warren.it.kit.WorkerProcess;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Flow control with two engines on one PostgreSQL, and two workers with four slots each. */
class FlowControlTest {

  private static final TaskRef<Integer> NOTE = TaskRef.of("f.note", Integer.class);
  private static final TaskRef<Integer> FLAKY = TaskRef.of("f.flaky", Integer.class);
  private static final TaskRef<Object> BROKEN = TaskRef.of("f.broken", Object.class);

  private static final TaskRef<Integer> DECLARED = TaskRef.of("f.declared", Integer.class);
  private static final TaskRef<Object> CLOSING = TaskRef.of("f.closing", Object.class);

  private static final List<AutoCloseable> STARTED = new ArrayList<>();
  private static String uri;
  private static Rest rest;
  private static Rest other;
  private static Rest management;
  private static StoredTasks tasks;
  private static Warren warren;

  private final String tag = UUID.randomUUID().toString();
  private final FlowWork.Journal journal = FlowWork.of(tag);

  @BeforeAll
  static void start() {
    uri = TestBroker.shared().newVirtualHost();
    String url = TestPostgres.shared().newDatabase();
    rest = engine(url);
    other = engine(url);
    for (int i = 0; i < 2; i++) {
      STARTED.add(
          WorkerProcess.on(uri)
              .queue("tasks", 20)
              .concurrency(4)
              .running(FlowWork.class)
              .startEmbedded());
    }
    warren = Warren.connect(uri);
    STARTED.add(warren);
    tasks = warren.stored();
  }

  private static Rest engine(String url) {
    EmbeddedProducer engine =
        ProducerProcess.on(uri)
            .queue("tasks", 20)
            .set("warren.queues.spare.max-length", 20)
            .database(url, TestPostgres.USER, TestPostgres.PASSWORD)
            .set("warren.limits.crm.concurrent", 3)
            .set("warren.limits.declared.per-key.concurrent", 1)
            .set("warren.limits.crm.per-key.concurrent", 2)
            .startEmbedded();
    STARTED.add(engine);
    management = engine.management();
    return engine.rest();
  }

  @AfterAll
  static void stop() throws Exception {
    for (int i = STARTED.size() - 1; i >= 0; i--) {
      STARTED.remove(i).close();
    }
  }

  @AfterEach
  void openTheGate() {
    journal.gate.countDown();
  }

  private void limit(String json) {
    Rest.Answer answer = rest.put("/api/v1/limits/" + tag, json.replace('\'', '"'));
    assertThat(answer.status()).as(answer.body()).isIn(200, 201);
  }

  private Rest.Answer post(Rest to, String path, String json) {
    return to.post(
        "/api/v1/" + path, "application/json", json.replace('\'', '"').replace("TAG", tag));
  }

  private Rest.Answer postNote(Rest to, int number, String options) {
    return post(
        to,
        "tasks",
        "{'task':'f.note','args':['TAG',%d],'options':{%s}}".formatted(number, options));
  }

  private List<TaskId<Integer>> notes(int count, UnaryOperator<TaskCall<Integer>> options) {
    return tasks.enqueueAll(
        IntStream.range(0, count).mapToObj(i -> options.apply(NOTE.with(tag, i))).toList());
  }

  private void awaitRunning(int count) {
    Deadline.await(count + " run", Deadline.TASK, () -> journal.running.get() == count);
  }

  private void finish(List<TaskId<Integer>> ids) throws Exception {
    journal.gate.countDown();
    for (AsyncResult<Integer> result : ids.stream().map(tasks::result).toList()) {
      result.get(Deadline.TASK);
    }
  }

  private void awaitReason(Object id, String... texts) {
    Deadline.awaitAsserted(
        "why names the cause",
        Deadline.TASK,
        () -> assertThat(other.get("/api/v1/tasks/" + id + "/why").body()).contains(texts));
  }

  @Test
  void aLimitTakesRatesAsTypedAndItsOwnViewButNoEmptyBody() {
    String path = "/api/v1/limits/" + tag;
    limit("{'concurrent':2,'rate':'5/min','perKey':{'rate':'500/3600s'}}");
    String view = rest.get(path).body();

    assertThat(view).contains("\"5/min\"", "\"500/3600s\"");
    assertThat(rest.put(path, "").status()).isEqualTo(400);
    assertThat(rest.get(path).body()).isEqualTo(view);
    assertThat(rest.put(path, view).body()).isEqualTo(view);
  }

  @Test
  void keysAndLabelsHaveNoControlCharacterOfAnyRange() {
    for (String options :
        List.of("'key':'a\\u0085'", "'unique':'a\\u009b'", "'labels':{'a':'\\u0085'}")) {
      assertThat(postNote(rest, 1, options).body()).as(options).contains("invalid-task");
    }
  }

  @Test
  void aLimitHoldsOverAllWorkersChangesWhileTasksFlowAndFreesThemWhenItIsDeleted()
      throws Exception {
    limit("{'concurrent':2}");
    List<TaskId<Integer>> ids = notes(40, call -> call.limits(tag));
    awaitRunning(2);
    awaitReason(ids.get(39), "limit-full", tag);
    assertThat(other.get("/api/v1/limits/" + tag).json().path("waiting").asInt()).isEqualTo(38);
    assertThat(rest.get("/api/v1/queues/tasks").json().path("size").asInt()).isZero();
    assertThat(journal.mostAtOnce).hasValue(2);

    limit("{'concurrent':5}");
    awaitRunning(5);
    assertThat(other.delete("/api/v1/limits/" + tag).status()).isEqualTo(204);
    awaitRunning(8);

    finish(ids);
    assertThat(journal.order).hasSize(40);
    assertThat(rest.get("/api/v1/limits/" + tag).problem()).endsWith("limit-not-found");
  }

  @Test
  void aLimitOfTheSettingsHoldsInTotalAndPerKey() throws Exception {
    List<TaskId<Integer>> ids = new ArrayList<>(notes(10, call -> call.key(tag).limits("crm")));
    awaitRunning(2);
    awaitReason(ids.get(9), "for key '" + tag);
    assertThat(rest.get("/api/v1/keys?under=crm").json().at("/keys/0/waiting").asInt())
        .isEqualTo(8);

    ids.addAll(notes(10, call -> call.key("other" + tag).limits("crm")));
    awaitRunning(3);

    finish(ids);
    assertThat(journal.mostAtOnce).hasValue(3);
  }

  private static void awaitMetrics(Consumer<String> check) {
    Deadline.awaitAsserted(
        "the gauges are read",
        Deadline.HEALED,
        () -> check.accept(management.get("/actuator/prometheus").body()));
  }

  @Test
  void gaugesShowALimitAndALongBacklogForAsLongAsTheyExist() throws Exception {
    limit("{'concurrent':2}");
    List<TaskId<Integer>> ids = new ArrayList<>(notes(102, call -> call.key(tag).limits(tag)));
    awaitRunning(2);
    ids.addAll(notes(3, call -> call.key("short" + tag).limits(tag)));
    String limit = "{component=\"producer\",limit=\"" + tag + "\"} ";

    awaitMetrics(text ->
        assertThat(text)
            .contains(
                "warren_limit_admitted" + limit + "2.0",
                "warren_limit_waiting" + limit + "103.0",
                "warren_limit_concurrent" + limit + "2.0",
                "warren_key_waiting{component=\"producer\",key=\""
                    + tag
                    + "\",queue=\"tasks\"} 100.0")
            .doesNotContain("short" + tag));

    rest.delete("/api/v1/limits/" + tag);
    finish(ids);
    awaitMetrics(text -> assertThat(text).doesNotContain(tag));
  }

  @Test
  void aBulkRetrySkipsATaskWhoseKeyAnotherOneHolds() throws Exception {
    finish(
        List.of(
            tasks.enqueue(NOTE.with(tag, 1).unique(tag).label("bulk", tag)),
            tasks.enqueue(NOTE.with(tag, 2).unique("free" + tag).label("bulk", tag))));
    notes(1, call -> call.unique(tag).countdown(Duration.ofHours(1)));
    String order = "{'action':'retry','filter':'state:succeeded label.bulk:TAG',%s}";
    String token =
        post(rest, "bulk", order.formatted("'dryRun':true")).json().path("token").asString();

    String path =
        "/api/v1/bulk/"
            + TaskApi.id(post(rest, "bulk", order.formatted("'token':'" + token + "'")));

    Deadline.awaitAsserted(
        "the operation is done",
        Deadline.TASK,
        () ->
            assertThat(rest.get(path).body())
                .contains("DONE", "\"done\":1", "\"skipped\":{\"duplicate\":1}"));
    Deadline.await("the other one has run again", Deadline.TASK, () -> journal.order.size() == 3);
    assertThat(journal.order).containsExactlyInAnyOrder(1, 2, 2);
  }

  @Test
  void noCallerBypassesADeclaredLimit() throws Exception {
    AsyncResult<Integer> direct = warren.pool().applyAsync(DECLARED.with(tag, 1));
    AsyncResult<Integer> named =
        warren.pool().applyAsync(DECLARED.with().kwarg("tag", tag).kwarg("number", 2));
    List<TaskId<Integer>> stored = List.of(tasks.enqueue(DECLARED.with(tag, 3).key("another")));
    String group =
        TaskApi.id(
            post(
                rest,
                "groups",
                "{'task':'f.declared','star':true,'chunkSize':1,'items':[['TAG',4],['TAG',5]]}"));
    Deadline.await(
        "four wait",
        Deadline.TASK,
        () -> rest.get("/api/v1/keys?under=declared").json().at("/keys/0/waiting").asInt(0) == 4);

    finish(stored);

    assertThat(List.of(direct.get(Deadline.TASK), named.get(Deadline.TASK))).containsExactly(1, 2);
    assertThat(rest.get("/api/v1/groups/" + group + "?wait=30").body()).contains("SUCCEEDED");
    assertThat(journal.order).containsExactlyInAnyOrder(1, 2, 3, 4, 5);
    assertThat(journal.mostAtOnce).hasValue(1);
  }

  @Test
  void eachItemOfAMapObeysADeclaredLimit() throws Exception {
    AsyncResult<List<Integer>> map =
        warren
            .pool()
            .starmapAsync(DECLARED, List.of(List.of(tag, 1), List.of(tag, 2)), 2, Callbacks.none());
    Deadline.await(
        "one waits",
        Deadline.TASK,
        () -> rest.get("/api/v1/keys?under=declared").json().at("/keys/0/waiting").asInt(0) == 1);

    finish(List.of());

    assertThat(map.get(Deadline.TASK)).containsExactly(1, 2);
    assertThat(journal.mostAtOnce).hasValue(1);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aTaskClosesItsLimitOrItsKeyEvenWithoutARetry(boolean keyOnly) throws Exception {
    limit("{'perKey':{'concurrent':1}}");
    tasks.enqueue(CLOSING.with(tag, keyOnly).key("a").limits(tag));
    awaitReason(notes(1, call -> call.key("a").limits(tag)).get(0), "limit-rate", "until");

    List<TaskId<Integer>> ofAnotherKey = notes(1, call -> call.key("b").limits(tag));

    if (keyOnly) {
      finish(ofAnotherKey);
    } else {
      awaitReason(ofAnotherKey.get(0), "limit-rate");
    }
    assertThat(journal.order).hasSize(keyOnly ? 1 : 0);
  }

  @ParameterizedTest
  @ValueSource(strings = {"{\"concurrent\":0}", "{\"rate\":\"0/s\"}"})
  void aPausedKeyIsAProblemAlsoWhileItsQueueHasNoWorker(String rule) {
    limit("{}");
    rest.put("/api/v1/limits/%1$s/keys?key=%1$s".formatted(tag), rule);
    TaskId<Integer> id = notes(1, call -> call.key(tag).limits(tag).onQueue("spare")).getFirst();

    Deadline.await(
        "the overview names the key",
        Deadline.TASK,
        () ->
            rest.get("/api/v1/overview")
                .json()
                .path("problems")
                .valueStream()
                .filter(problem -> problem.path("code").asString().equals("key-paused"))
                .anyMatch(problem -> problem.path("name").asString().equals(tag)));
    tasks.cancel(id);
  }

  @Test
  void aCallThatWasRefusedForItsLimitHoldsNoKeyAndKeepsThatLimitForARetry() {
    TaskCall<Integer> call =
        NOTE.with(tag, 1).limits(tag).unique(Unique.of(tag).within(Duration.ofHours(1)));
    assertThatThrownBy(() -> tasks.enqueue(call.withId(tag)))
        .hasMessageContaining("there is no limit");
    limit("{'concurrent':0}");

    awaitReason(tasks.retry(TaskId.of(tag)), "limit-paused");
  }

  @Test
  void aSmallTenantDoesNotWaitBehindALargeOne() throws Exception {
    List<TaskId<Integer>> ids = new ArrayList<>(notes(200, call -> call.key(tag)));
    awaitRunning(8);
    ids.add(tasks.enqueue(NOTE.with(tag, -1).key("small" + tag)));
    awaitReason(ids.get(199), "\"turn\"");

    finish(ids);

    assertThat(journal.order.indexOf(-1)).isBetween(8, 100);
  }

  @Test
  void tasksOfAKeyRunInTheOrderOfTheirSubmissionFromJavaAndOverBothEngines() throws Exception {
    journal.gate.countDown();
    List<TaskId<Integer>> ids = new ArrayList<>(notes(30, call -> call.key(tag).inOrder()));
    for (int i = 30; i < 40; i++) {
      ids.add(
          TaskId.of(
              TaskApi.id(postNote(i % 2 == 0 ? rest : other, i, "'key':'TAG','inOrder':true")),
              NOTE));
    }

    finish(ids);

    assertThat(journal.order).isEqualTo(IntStream.range(0, 40).boxed().toList());
    assertThat(journal.mostAtOnce).hasValue(1);
  }

  @Test
  void theRetriesThatATaskDeclaresKeepItsKey() throws Exception {
    finish(
        tasks.enqueueAll(
            List.of(FLAKY.with(tag, 1).key(tag).inOrder(), FLAKY.with(tag, 2).key(tag).inOrder())));

    assertThat(journal.order).containsExactly(1, 1, 1, 2, 2, 2);
  }

  @Test
  void aStrictKeySaysWhereItHasStoppedAndGoesOnWhenThatTaskIsSkipped() throws Exception {
    TaskId<Object> failed = tasks.enqueue(BROKEN.with(tag).key(tag).strictlyInOrder());
    List<TaskId<Integer>> next = notes(1, call -> call.key(tag).inOrder());
    awaitReason(next.get(0), "key-stopped", failed.toString());
    assertThat(rest.get("/api/v1/keys?stopped=true").body()).contains(failed.toString());

    Deadline.awaitAsserted(
        "the overview has the problem",
        Deadline.TASK,
        () -> assertThat(rest.get("/api/v1/overview").body()).contains("key-stopped", tag));
    awaitMetrics(
        text -> assertThat(text).contains("warren_keys_stopped{component=\"producer\"} 1.0"));
    assertThat(post(other, "tasks/" + failed + "/skip", "").status()).isEqualTo(200);

    finish(next);
    assertThat(post(other, "tasks/" + failed + "/skip", "").problem()).endsWith("not-stopped");
  }

  @Test
  void sixtyFourCallersAtAllDoorsGetOneTask() throws Exception {
    ExecutorService callers = Executors.newFixedThreadPool(64);
    List<Callable<String>> calls =
        IntStream.range(0, 64)
            .<Callable<String>>mapToObj(i ->
                () ->
                    i % 3 == 0
                        ? tasks.enqueue(NOTE.with(tag, 7).unique(tag)).toString()
                        : TaskApi.id(postNote(i % 3 == 1 ? rest : other, 7, "'unique':'TAG'")))
            .toList();
    List<TaskId<Integer>> ids = new ArrayList<>();
    for (Future<String> id : callers.invokeAll(calls)) {
      ids.add(TaskId.of(id.get(), NOTE));
    }
    callers.shutdown();

    finish(ids);

    assertThat(journal.order).containsExactly(7);
    assertThat(
            ids.stream()
                .map(id -> rest.get("/api/v1/tasks/" + id + "?wait=1").json().path("id"))
                .distinct())
        .hasSize(1);
    assertThat(ids).allMatch(id -> tasks.find(id).orElseThrow().result() == 7);
  }

  @Test
  void aRetryAgainstALiveDuplicateIsRefusedWithTheCause() throws Exception {
    List<TaskId<Integer>> done = notes(1, call -> call.unique(tag));
    finish(done);
    TaskId<Integer> live = notes(1, call -> call.unique(tag).countdown(Duration.ofHours(1))).get(0);

    Rest.Answer answer = post(rest, "tasks/" + done.get(0) + "/retry", "");

    assertThat(answer.status()).isEqualTo(409);
    assertThat(answer.body()).contains("duplicate", live.toString());
    assertThatThrownBy(() -> tasks.retry(done.get(0))).hasMessageContaining(live.toString());
  }

  @Test
  void aDebouncedSeriesRunsOnceWithItsLastArguments() throws Exception {
    List<TaskId<Integer>> ids = new ArrayList<>(notes(1, call -> call.key(tag).inOrder()));
    ids.addAll(
        notes(
            20,
            call ->
                call.key(tag)
                    .inOrder()
                    .debounce(tag, Duration.ofMillis(50), Duration.ofSeconds(1))));

    finish(ids);

    assertThat(journal.order).containsExactly(0, 19);
  }

  @Test
  void aGroupHoldsItsLimitForEachItemAndItsKeyUntilItHasFinished() {
    limit("{'concurrent':2}");
    String group =
        "{'task':'f.note','star':true,'options':{'limits':['TAG'],'unique':'TAG'},'items':[['TAG',1],['TAG',2],['TAG',3],['TAG',4]]}";
    String id = TaskApi.id(post(rest, "groups", group));
    awaitRunning(2);

    assertThat(TaskApi.id(post(other, "groups", group))).isEqualTo(id);
    journal.gate.countDown();

    assertThat(rest.get("/api/v1/groups/" + id + "?wait=20").json().path("state").asString())
        .isEqualTo("SUCCEEDED");
    assertThat(journal.order).containsExactlyInAnyOrder(1, 2, 3, 4);
    assertThat(journal.mostAtOnce).hasValue(2);
    assertThat(post(rest, "groups", group.replace("'star'", "'chunkSize':2,'star'")).body())
        .contains("must be 1 under a limit");
  }

  @Test
  void theTicksOfAScheduleObeyUniqueness() {
    String path = "/api/v1/schedules/s" + tag;
    Rest.Answer put =
        rest.put(
            path,
            "{'when':[{'every':'1s'}],'overlap':'allow','task':'f.note','args':['%s',1],'options':{'key':'a','unique':true}}"
                .formatted(tag)
                .replace('\'', '"'));
    assertThat(put.status()).as(put.body()).isEqualTo(201);

    Deadline.await(
        "a tick is a duplicate",
        Deadline.TASK,
        () -> rest.get(path + "/runs").body().toLowerCase(Locale.ROOT).contains("duplicate"));
    assertThat(rest.post(path + "/run", "application/json", "").status()).isEqualTo(202);

    rest.delete(path);
    awaitRunning(1);
    assertThat(journal.order).containsExactly(1);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          'limits':['nowhere']                            | there is no limit 'nowhere'
          'limits':['a b']                                | /options/limits must be up to 5 names
          'key':'LONG'                                    | /options/key must be a string of 1 to 200
          'inOrder':true                                  | needs /options/key
          'key':'a','inOrder':'yes'                       | /options/inOrder must be true, false or
          'unique':{'until':'ever'}                       | /options/unique/until must be
          'debounce':{'key':'a'}                          | /options/debounce/quiet must be seconds
          'debounce':{'key':'a','quiet':9,'longest':'1s'} | must not be shorter than quiet
          'debounce':{'key':'a','quiet':1},'unique':'a'   | excludes unique
          """)
  void wrongOptionsAreRefusedWithTheCause(String options, String cause) {
    Rest.Answer answer = postNote(rest, 1, options.replace("LONG", "x".repeat(201)));

    assertThat(answer.status()).isEqualTo(422);
    assertThat(answer.json().path("detail").asString()).contains(cause);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          {'concurrent':-1}          | /concurrent must be an integer from 0
          {'rate':'fast'}            | /rate must be a rate below
          {'burst':5}                | /burst needs a rate
          {'perKey':{'rate':'1/y'}}  | /perKey/rate must be a rate below
          {'concurent':5}            | burst, closedUntil, concurrent
          """)
  void aWrongLimitIsRefusedWithTheCause(String body, String cause) {
    Rest.Answer answer = rest.put("/api/v1/limits/" + tag, body.replace('\'', '"'));

    assertThat(answer.status()).isEqualTo(422);
    assertThat(answer.json().path("detail").asString()).contains(cause);
  }

  @Test
  void aKeyWhoseTasksTheWorkersPutOffStarvesNoOtherKey() throws Exception {
    List<TaskId<Object>> rare =
        tasks.enqueueAll(
            Collections.nCopies(30, TaskRef.of("f.rare", Object.class).with().key("rare" + tag)));
    try {
      finish(notes(40, call -> call.key(tag)));
    } finally {
      rare.forEach(tasks::cancel);
    }
  }

  @Test
  void tasksThatNoWorkerKnowsHoldNoPermits() throws Exception {
    limit("{'concurrent':2}");
    List<TaskId<Object>> unknown =
        tasks.enqueueAll(
            Collections.nCopies(2, TaskRef.of("f.gone", Object.class).with().limits(tag)));
    try {
      finish(notes(3, call -> call.limits(tag)));
    } finally {
      unknown.forEach(tasks::cancel);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aQueueThatIsPausedOrHasNoWorkerHoldsNoPermits(boolean isPaused) throws Exception {
    limit("{'concurrent':2}");
    String blocker = "blocks" + tag;
    List<TaskId<Integer>> stopped = new ArrayList<>();
    WorkerProcess.Spec spare =
        WorkerProcess.on(uri).queue("spare", 20).concurrency(1).running(FlowWork.class);
    if (isPaused) {
      try (var _ = spare.startEmbedded()) {
        stopped.add(tasks.enqueue(NOTE.with(blocker, 0).onQueue("spare")));
        Deadline.await("it is busy", Deadline.TASK, () -> FlowWork.of(blocker).running.get() == 1);
        stopped.addAll(notes(2, call -> call.limits(tag).onQueue("spare")));
        Deadline.await(
            "they have the permits",
            Deadline.TASK,
            () -> rest.get("/api/v1/limits/" + tag).json().path("admitted").asInt() == 2);
        rest.post("/api/v1/queues/spare/pause", Map.of());

        finish(notes(3, call -> call.limits(tag)));

        FlowWork.of(blocker).gate.countDown();
        rest.post("/api/v1/queues/spare/resume", Map.of());
        finish(stopped);
      }
    } else {
      stopped.addAll(notes(2, call -> call.limits(tag).onQueue("spare")));

      finish(notes(3, call -> call.limits(tag)));

      try (var _ = spare.startEmbedded()) {
        finish(stopped);
      }
    }
    assertThat(journal.order).containsExactlyInAnyOrder(0, 1, 2, 0, 1);
  }

  @Test
  void thePartsOfALimitedGroupClaimTheirRunsAndGoOnAfterAFailedOne() {
    journal.gate.countDown();
    limit("{'concurrent':1}");

    String id =
        TaskApi.id(
            post(
                rest,
                "groups",
                "{'task':'f.note','star':true,'chunkSize':1,'options':{'limits':'TAG'},'items':[['TAG',1],['TAG','x'],['TAG',3]]}"));

    assertThat(rest.get("/api/v1/groups/" + id + "?wait=30s").json().path("failed").asInt())
        .isEqualTo(1);
    assertThat(journal.order).containsExactlyInAnyOrder(1, 3);
  }

  @Test
  void theDeclaredKeyOfAnEditedRetryFollowsItsArgumentAndANamedOneStays() throws Exception {
    FlowWork.of(tag + "b").gate.countDown();
    List<TaskId<Integer>> ids =
        List.of(
            tasks.enqueue(DECLARED.with(tag, 1)), tasks.enqueue(NOTE.with(tag, 2).key("named")));
    finish(ids);

    assertThat(ids)
        .map(id ->
            post(rest, "tasks/" + id + "/retry", "{'args':['TAGb',3]}")
                .json()
                .findValue("key")
                .asString())
        .containsExactly(tag + "b", "named");
  }

  @Test
  void aRetryWithAnotherOptionKeepsItsOrderAndLetsItsStrictKeyGoOn() {
    journal.gate.countDown();
    String call = "{'task':'f.note','args':['TAG',%s],'options':{'key':'TAG','inOrder':'strict'}}";
    String failed = TaskApi.id(post(rest, "tasks", call.formatted("'x'")));
    String next = TaskApi.id(post(rest, "tasks", call.formatted("2")));
    rest.get("/api/v1/tasks/" + failed + "?wait=30s");

    post(rest, "tasks/" + failed + "/retry", "{'args':['TAG',1],'options':{'timeLimit':60}}");

    rest.get("/api/v1/tasks/" + next + "?wait=30s");
    assertThat(journal.order).containsExactly(1, 2);
    Rest.Answer free = post(rest, "tasks/" + next + "/retry", "{'options':{'key':null}}");
    assertThat(free.status()).isEqualTo(202);
    assertThat(free.json().findValue("key")).isNull();
  }
}
