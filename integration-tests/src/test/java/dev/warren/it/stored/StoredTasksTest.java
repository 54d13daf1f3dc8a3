package dev.warren.it.stored;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.rabbitmq.client.AMQP.BasicProperties;
import dev.warren.AsyncResult;
import dev.warren.PartlyStoredException;
import dev.warren.Progress;
import dev.warren.Signal;
import dev.warren.StoredTasks;
import dev.warren.TaskCall;
import dev.warren.TaskId;
import dev.warren.TaskRef;
import dev.warren.TaskStatus;
import dev.warren.Warren;
import dev.warren.WarrenException.EncodingException;
import dev.warren.WarrenException.NoSuchTaskException;
import dev.warren.WarrenException.TaskFailedException;
import dev.warren.WarrenException.TaskRefusedException;
import dev.warren.WarrenException.TaskRevokedException;
import dev.warren.it.kit.Celery;
import dev.warren.it.kit.CeleryWorker;
import dev.warren.it.kit.Ci;
import dev.warren.it.kit.CommandLine;
import dev.warren.it.kit.Deadline;
import dev.warren.it.kit.EmbeddedProducer;
import dev.warren.it.kit.EmbeddedWorker;
import dev.warren.it.kit.PlainAmqp;
import dev.warren.it.kit.ProducerProcess;
import dev.warren.it.kit.Rest;
import dev.warren.it.kit.TaskApi;
import dev.warren.it.kit.TestBroker;
import dev.warren.it.kit.WorkerProcess;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** A task from Java is the same stored task as one over REST. */
@Tag(Ci.EACH_VERSION)
class StoredTasksTest {

  private static final TaskRef<StoredWork.Receipt> CONFIRM =
      TaskRef.of("s.confirm", StoredWork.Receipt.class);
  private static final TaskRef<Integer> COUNT = TaskRef.of("s.count", Integer.class);
  private static final TaskRef<Integer> FAIL = TaskRef.of("s.fail", Integer.class);
  private static final TaskRef<Object> WAIT = TaskRef.of("s.wait", Object.class);

  private static String uri;

  @SuppressWarnings("UnusedVariable")
  @AutoClose
  private static EmbeddedWorker worker;

  @AutoClose private static EmbeddedProducer producer;
  @AutoClose private static Warren warren;
  @AutoClose private static PlainAmqp amqp;
  private static StoredTasks tasks;

  private final String tag = UUID.randomUUID().toString();

  @BeforeAll
  static void start() {
    uri = TestBroker.shared().newVirtualHost();
    producer =
        ProducerProcess.on(uri)
            .queue("tasks", 20)
            .set("warren.queues.idle.max-length", 3)
            .set("warren.producer.observe", "tasks")
            .startEmbedded();
    worker =
        WorkerProcess.on(uri)
            .queue("tasks", 20)
            .concurrency(4)
            .running(StoredWorker.class)
            .startEmbedded();
    warren = Warren.connect(uri);
    amqp = PlainAmqp.to(uri);
    tasks = warren.stored();
  }

  @Test
  void anotherProcessFindsATaskByTheTextOfItsIdAndRestShowsIt() throws Exception {
    String id =
        tasks.enqueue(CONFIRM.with(7).label("customer", tag).header("tenant", "acme")).toString();

    try (Warren other = Warren.connect(uri)) {
      TaskId<StoredWork.Receipt> again = TaskId.of(id, CONFIRM);
      assertThat(other.stored().find(again)).isPresent();
      assertThat(other.stored().result(again).get(Deadline.TASK))
          .isEqualTo(new StoredWork.Receipt(7, "acme"));
      TaskStatus<StoredWork.Receipt> status = other.stored().find(again).orElseThrow();
      assertThat(status.state()).isEqualTo(TaskStatus.State.SUCCEEDED);
      assertThat(status.labels()).containsEntry("customer", tag);
      assertThat(status.result().order()).isEqualTo(7);
      assertThat(status.finishedAt()).isAfterOrEqualTo(status.submittedAt());
    }
    assertThat(producer.rest().get("/api/v1/tasks?q=label.customer:" + tag).body()).contains(id);
  }

  @Test
  void manyMoreTasksThanTheQueueHoldsRunOnceEach() throws Exception {
    List<TaskId<Integer>> ids =
        tasks.enqueueAll(IntStream.range(0, 300).mapToObj(i -> COUNT.with(tag + i)).toList());

    List<AsyncResult<Integer>> results = ids.stream().map(tasks::result).toList();
    for (AsyncResult<Integer> result : results) {
      assertThat(result.get(Deadline.TASK)).isEqualTo(1);
    }
    assertThat(ids).hasSize(300).doesNotHaveDuplicates();
  }

  @Test
  void theFailureOfOneOfManyCallsSaysWhichOthersAreStored() {
    TaskCall<Integer> right = COUNT.with(tag);

    Throwable failure =
        catchThrowable(() -> tasks.enqueueAll(List.of(right, right.limits("unknown"), right)));

    assertThat(failure).isInstanceOf(TaskRefusedException.class);
    PartlyStoredException part = PartlyStoredException.of(failure).orElseThrow();
    assertThat(part.stored())
        .containsOnlyKeys(0, 2)
        .allSatisfy((number, id) -> assertThat(tasks.find(id)).isPresent());
    assertThat(part.unknown()).isEmpty();
  }

  @Test
  void whileItsQueueIsFullATaskWaitsInTheStoreAndRestIsRefused() {
    List<TaskId<Integer>> ids =
        tasks.enqueueAll(Collections.nCopies(10, COUNT.with(tag).onQueue("idle")));

    Deadline.await("the queue is at its bound", Deadline.TASK, () -> amqp.count("idle") == 3);
    assertThat(ids).allMatch(id -> tasks.find(id).orElseThrow().state() == TaskStatus.State.QUEUED);
    assertThat(
            producer
                .rest()
                .post("/api/v1/tasks", Map.of("task", "s.count", "queue", "idle"))
                .status())
        .isEqualTo(429);
    assertThat(amqp.count("idle")).isEqualTo(3);
  }

  @Test
  void aSecondCallWithAKeyIsTheFirstAndOneWithOtherArgumentsIsRefused() throws Exception {
    TaskId<Integer> first = tasks.enqueue(COUNT.with(tag).idempotencyKey(tag));
    tasks.result(first).get(Deadline.TASK);

    assertThat(tasks.enqueue(COUNT.with(tag).idempotencyKey(tag))).isEqualTo(first);
    assertThat(tasks.enqueueAll(Collections.nCopies(3, COUNT.with(tag).withId(first.toString()))))
        .containsOnly(first);
    assertThatThrownBy(() -> tasks.enqueue(COUNT.with("other").idempotencyKey(tag)))
        .isInstanceOf(TaskRefusedException.class)
        .hasMessageContaining("that of another call");
    assertThat(tasks.find(first).orElseThrow().result()).isEqualTo(1);
    assertThat(StoredWork.runs(tag)).isEqualTo(1);
  }

  static Stream<Arguments> wrongCalls() {
    TaskCall<Integer> call = COUNT.with("x");
    return Stream.of(
        Arguments.of(call.onQueue("nowhere"), "its queue must be one of the queues"),
        Arguments.of(call.onQueue("warren.intake"), "its queue must be one of the queues"),
        Arguments.of(call.limits("unknown"), "the option limits"),
        Arguments.of(call.inOrder(), "the option inOrder needs"));
  }

  @ParameterizedTest
  @MethodSource("wrongCalls")
  void aCallThatOnlyAnEngineCanRefuseIsAFailedTaskUntilItIsPutRight(
      TaskCall<Integer> call, String reason) throws Exception {
    assertThatThrownBy(() -> tasks.enqueue(call.withId(tag)))
        .isInstanceOf(TaskRefusedException.class)
        .hasMessageContaining(reason);

    assertThat(tasks.find(TaskId.of(tag)).orElseThrow().failure())
        .isInstanceOf(TaskRefusedException.class)
        .hasMessageContaining(reason);
    assertThat(amqp.exists("nowhere")).isFalse();
    assertThat(tasks.result(tasks.enqueue(COUNT.with(tag).withId(tag))).get(Deadline.TASK))
        .isEqualTo(1);
  }

  @Test
  void aCallForAQueueWithoutWorkersKeepsItsOptionsForARetry() throws Exception {
    TaskCall<Integer> call = COUNT.with(tag).onQueue("late").label("customer", tag).withId(tag);
    assertThatThrownBy(() -> tasks.enqueue(call.maxRetries(3).countdown(Duration.ofHours(1))))
        .isInstanceOf(TaskRefusedException.class);

    EmbeddedWorker late =
        WorkerProcess.on(uri).queue("late", 20).running(StoredWorker.class).startEmbedded();
    try (late) {
      TaskId<Integer> again = tasks.retry(TaskId.of(tag, COUNT));

      assertThat(tasks.result(again).get(Deadline.TASK)).isEqualTo(1);
      assertThat(tasks.find(again).orElseThrow().labels()).containsEntry("customer", tag);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"queue", "limit"})
  void noRetryRunsARefusedCallWhileItsQueueOrLimitIsUnknown(String kind) {
    TaskCall<Integer> call = COUNT.with(tag).withId(tag);
    assertThatThrownBy(
            () -> tasks.enqueue(kind.equals("queue") ? call.onQueue("typo") : call.limits("typo")))
        .isInstanceOf(TaskRefusedException.class);
    String reason = "there is no " + kind + " 'typo'";
    String retry = "/api/v1/tasks/" + tag + "/retry";

    assertThatThrownBy(() -> tasks.retry(TaskId.of(tag))).hasMessageContaining(reason);
    assertThat(producer.rest().post(retry, "application/json", "").body()).contains(reason);
    assertThat(producer.rest().post(retry, "application/json", "{\"kwargs\":{}}").status())
        .isEqualTo(422);
    String bulk = "{\"action\":\"retry\",\"filter\":\"state:failed id:%s\",\"dryRun\":true}";
    assertThat(producer.rest().post("/api/v1/bulk", "application/json", bulk.formatted(tag)).body())
        .contains("Skipped: 1 refused");
    assertThat(StoredWork.runs(tag)).isZero();

    String mended = "{\"queue\":\"tasks\",\"options\":{}}";
    assertThat(producer.rest().post(retry, "application/json", mended).status()).isEqualTo(202);
  }

  @Test
  void theFailureOfAReplacementUsesUpTheRetriesOfItsTask() {
    TaskId<Object> id =
        tasks.enqueue(TaskRef.of("s.delegate", Object.class).with(tag).maxRetries(2));

    assertThatThrownBy(() -> tasks.result(id).get(Deadline.HEALED)).hasMessageContaining("run 3");
    assertThat(StoredWork.runs("delegate" + tag)).isEqualTo(3);
  }

  @Test
  void whatOnlyOneKindOfTaskCanHaveIsRefusedForTheOther() {
    assertThatThrownBy(() -> warren.pool().applyAsync(COUNT.with(tag).label("a", "b")))
        .hasMessageContaining("only a stored task");
    assertThatThrownBy(() -> tasks.enqueue(COUNT.with(tag).onSuccess(runs -> {})))
        .hasMessageContaining("cannot have callbacks");
    assertThatThrownBy(() -> tasks.enqueue(COUNT.with("x".repeat(2_000_000))))
        .isInstanceOf(EncodingException.class);
  }

  @Test
  void aDirectTaskGetsItsHeadersAndCannotBeRetriedFromTheConsole() throws Exception {
    AsyncResult<StoredWork.Receipt> direct =
        warren.pool().applyAsync(CONFIRM.with(1).header("tenant", "acme"));

    assertThat(direct.get(Deadline.TASK).note()).isEqualTo("acme");
    Deadline.await(
        "it is observed", Deadline.TASK, () -> producer.tasks().get(direct.id()).status() == 200);
    Rest.Answer answer =
        producer.rest().post("/api/v1/tasks/" + direct.id() + "/retry", "application/json", "");
    assertThat(answer.status()).isEqualTo(409);
    assertThat(answer.body()).contains("not-stored", "does not have its arguments");
  }

  @Test
  void aTaskThatExpiresOnItsWayEndsAsExpired() {
    TaskId<Integer> id = tasks.enqueue(COUNT.with(tag).expiresAt(Instant.now().minusSeconds(5)));

    assertThatThrownBy(() -> tasks.result(id).get(Deadline.TASK))
        .isInstanceOf(TaskRevokedException.class)
        .hasMessageContaining("expired");
    assertThat(StoredWork.runs(tag)).isZero();
  }

  @Test
  void aCancelledTaskDoesNotRunUntilItIsRetried() throws Exception {
    TaskId<Integer> id = tasks.enqueue(COUNT.with(tag).countdown(Duration.ofHours(1)));
    assertThat(tasks.find(id).orElseThrow().dueAt()).isInTheFuture();
    assertThatThrownBy(() -> tasks.retry(id))
        .isInstanceOf(TaskRefusedException.class)
        .hasMessageContaining("SCHEDULED");

    assertThat(tasks.cancel(id)).isTrue();

    assertThat(tasks.cancel(id)).isFalse();
    assertThatThrownBy(() -> tasks.result(id).get(Deadline.TASK))
        .isInstanceOf(TaskRevokedException.class);
    assertThat(tasks.result(tasks.retry(id)).get(Deadline.TASK)).isEqualTo(1);
  }

  @Test
  void aScheduleWithAMistypedTaskIsAProblemBeforeItsFirstTick() {
    String path = "/api/v1/schedules/";
    String yearly = "{\"when\":[{\"cron\":\"0 0 1 1 *\"}],\"task\":\"%s\",\"queue\":\"%s\"}";
    String problem = "No worker of queue 'tasks' knows its task 's.cuont'";
    producer.rest().put(path + "known", yearly.formatted("s.count", "tasks"));
    producer.rest().put(path + "unserved", yearly.formatted("s.other", "idle"));
    producer.rest().put(path + "typo", yearly.formatted("s.cuont", "tasks"));

    Deadline.await("the warning", Deadline.TASK, () -> producer.log().contains(problem));

    assertThat(producer.rest().get("/api/v1/overview").body())
        .containsOnlyOnce("schedule-task-unknown")
        .contains(problem);
    JsonNode schedules = producer.rest().get("/api/v1/schedules").json();
    assertThat(schedules.findValuesAsString("health")).containsExactly("OK", "STALLED", "OK");
    assertThat(schedules.toString()).contains(problem);
    List.of("known", "unserved", "typo").forEach(id -> producer.rest().delete(path + id));
  }

  @Test
  void whatAClientChangesIsInTheAudit() {
    String caller = "broker:client";
    TaskId<Integer> id = tasks.enqueue(COUNT.with(tag).countdown(Duration.ofHours(1)));
    tasks.signal(id, Signal.of("approved", String.class), "not for the audit");
    tasks.cancel(id);
    tasks.cancel(id);
    TaskId<Integer> again = tasks.retry(id);

    Deadline.awaitAsserted(
        "the audit has each change once",
        Deadline.TASK,
        () ->
            assertThat(
                    producer
                        .rest()
                        .get("/api/v1/audit?caller=" + caller)
                        .json()
                        .path("changes")
                        .values())
                .filteredOn(change -> change.path("subject").asString().equals(id.toString()))
                .extracting(change ->
                    change.path("action").asString() + " " + change.path("parameters").asString())
                .containsExactlyInAnyOrder(
                    "task.signal approved", "task.cancel ", "task.retry task " + again));
  }

  @Test
  void aHandleShowsProgressAndCancelsItsRunningTask() {
    TaskId<Object> id = tasks.enqueue(WAIT.with(tag));
    AsyncResult<Object> handle = tasks.result(id);
    Deadline.await("it reports", Deadline.TASK, () -> handle.progress().equals(new Progress(1, 2)));

    handle.cancel();

    Deadline.await(
        "it has ended",
        Deadline.TASK,
        () -> tasks.find(id).orElseThrow().state() == TaskStatus.State.REVOKED);
  }

  @Test
  void anIdThatNoTaskHasIsNotWaitedForForEver() {
    TaskId<Object> id = TaskId.of(tag);

    assertThat(tasks.find(id)).isEmpty();
    assertThatThrownBy(() -> tasks.cancel(id)).isInstanceOf(NoSuchTaskException.class);
    assertThatThrownBy(() -> tasks.result(id).get(Deadline.TASK))
        .isInstanceOf(NoSuchTaskException.class);
  }

  @Test
  void theCallersRetriesHonourTheDelayThatTheTaskChooses() throws Exception {
    TaskId<Integer> id =
        tasks.enqueue(FAIL.with(tag, 8).maxRetries(8)); // the default back-off would take minutes

    assertThat(tasks.result(id).get(Deadline.TASK)).isEqualTo(9);
    assertThat(producer.tasks().get(id.toString()).json().path("retries").asInt()).isEqualTo(8);
  }

  @ParameterizedTest
  @CsvSource({
    "s.final, 3, 1",
    "s.selective, 3, 1",
    "s.fail, 3, 0",
    "s.twice, 2, 3",
    "s.twice, 1, 3",
    "s.twice, 4, 5",
    "s.twice, 0, 3"
  })
  void theLargerBudgetCountsAndFinalIsFinal(String task, int callers, int runs) {
    long before = amqp.count("tasks.dead");
    String id =
        TaskApi.id(
            producer
                .rest()
                .post(
                    "/api/v1/tasks",
                    Map.of(
                        "task",
                        task,
                        "args",
                        List.of(tag),
                        "options",
                        Map.of("maxRetries", callers))));

    JsonNode done = producer.tasks().awaitDone(id, Deadline.TASK);

    assertThat(done.path("state").asString()).isEqualTo("FAILED");
    assertThat(done.path("attempts").asInt()).isEqualTo(Math.max(1, runs));
    assertThat(StoredWork.runs(tag)).isEqualTo(runs);
    assertThat(amqp.count("tasks.dead")).as("the store has the failure").isEqualTo(before);
  }

  @Test
  void aFinalFailureOfAnItemOfAGroupIsFinalToo() {
    Rest.Answer posted =
        producer
            .rest()
            .post(
                "/api/v1/groups",
                "application/json",
"""
{"task": "s.final", "chunkSize": 3, "options": {"maxRetries": 3}, "items": ["%1$s1", "%1$s2", "%1$s3"]}
"""
                    .formatted(tag));
    assertThat(posted.status()).as(posted.body()).isEqualTo(202);

    Deadline.await(
        "all have failed",
        Deadline.TASK,
        () ->
            producer
                .rest()
                .get("/api/v1/groups/" + posted.json().path("id").asString())
                .json()
                .path("state")
                .asString()
                .equals("FAILED"));
    assertThat(List.of(1, 2, 3)).allMatch(item -> StoredWork.runs(tag + item) == 1);
  }

  @Test
  void aQueueThatOnlyAWorkerKnowsTakesTasksAndShowsWithItsDeadLetters() throws Exception {
    try (EmbeddedWorker billing =
        WorkerProcess.on(uri).queue("billing").running(StoredWorker.class).startEmbedded()) {
      TaskId<Object> id =
          tasks.enqueue(TaskRef.of("s.twice", Object.class).with(tag).onQueue("billing"));

      assertThatThrownBy(() -> tasks.result(id).get(Deadline.TASK))
          .isInstanceOf(TaskFailedException.class);
      Deadline.awaitAsserted(
          "it is listed",
          Deadline.TASK,
          () -> assertThat(producer.rest().get("/api/v1/queues").body()).contains("billing"));
      AsyncResult<Object> direct =
          warren.pool("billing").applyAsync(TaskRef.of("s.twice", Object.class).with(tag));
      assertThatThrownBy(() -> direct.get(Deadline.TASK)).isInstanceOf(TaskFailedException.class);
      assertThat(producer.rest().get("/api/v1/dead-letters").body()).contains(direct.id());
      assertThat(billing.isAlive()).isTrue();
    }
  }

  @Test
  void aMessageThatIsNoTaskIsKeptAsAFailedOne() {
    amqp.put(
        "warren.intake",
        new BasicProperties.Builder().contentType("text/plain").correlationId(tag).build(),
        "not a task".getBytes(UTF_8));

    Deadline.await("it is stored", Deadline.TASK, () -> producer.tasks().get(tag).status() == 200);
    assertThat(producer.tasks().get(tag).body()).contains("FAILED", "content type");
    assertThat(producer.rest().get("/api/v1/tasks/" + tag + "/arguments").body())
        .contains("not a task");
  }

  @Test
  void aCeleryClientStoresTasksForWorkersOfBothKinds() {
    try (CeleryWorker python = CeleryWorker.startReady(uri, "python", "tasks", "one@stored", 1)) {
      String output =
          CommandLine.output(Celery.python("celery/stored_client.py", uri, tag), Map.of());

      assertThat(output.lines())
          .as(python.log())
          .contains(
              "java 1",
              "python 3",
              "error ValueError",
              "named 2",
              "retried 3",
              "unknown its queue must",
              "chain a stored task cannot");
      assertThat(producer.rest().get("/api/v1/tasks?q=label.from:" + tag).body())
          .contains("s.fail");
    }
  }

  @Test
  void aRequestThatIsRepeatedAfterItsExpiryGetsItsFirstAnswer() {
    Instant expires = Instant.now().plusSeconds(5);
    Map<String, Object> call =
        Map.of(
            "task",
            COUNT.name(),
            "args",
            List.of(tag),
            "options",
            Map.of("expires", expires.toString()));
    Function<String, Rest.Answer> post =
        key -> producer.rest().post("/api/v1/tasks", Map.of("Idempotency-Key", key), call);
    String id = TaskApi.id(post.apply(tag));

    Deadline.await(
        "a new request is refused",
        Deadline.TASK,
        () -> post.apply(UUID.randomUUID().toString()).status() == 422);

    assertThat(post.apply(tag).json().path("id").asString("")).isEqualTo(id);
  }
}
