package dev.warren.it.durable;

import static dev.warren.it.durable.DurableWork.ADD;
import static dev.warren.it.durable.DurableWork.SUM;
import static dev.warren.it.durable.DurableWork.durable;
import static dev.warren.it.durable.DurableWork.plain;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.Chain;
import dev.warren.Chord;
import dev.warren.Group;
import dev.warren.Signal;
import dev.warren.StoredTasks;
import dev.warren.TaskCall;
import dev.warren.TaskId;
import dev.warren.Warren;
import dev.warren.WarrenException.TaskFailedException;
import dev.warren.WarrenException.TaskRefusedException;
import dev.warren.Workflows;
import dev.warren.it.kit.Deadline;
import dev.warren.it.kit.EmbeddedProducer;
import dev.warren.it.kit.EmbeddedWorker;
import dev.warren.it.kit.ProducerProcess;
import dev.warren.it.kit.Rest;
import dev.warren.it.kit.TestBroker;
import dev.warren.it.kit.WorkerProcess;
import dev.warren.wire.TaskIds;
import dev.warren.worker.DoNotRetry;
import dev.warren.worker.Subtask;
import java.io.IOException;
import java.net.URLEncoder;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import tools.jackson.databind.JsonNode;

/** Durable tasks on a real broker, with one slot: whatever waits holds none. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class DurableContract {
  static final Signal<String> GO = Signal.of("go", String.class);
  static final Duration DAY = Duration.ofDays(1);
  static final Duration MOMENT = Duration.ofMillis(30);

  String uri;
  StoredTasks tasks;
  EmbeddedProducer producer;
  private EmbeddedWorker worker;
  Warren warren;
  final List<String> journal = new CopyOnWriteArrayList<>();

  abstract ProducerProcess.Spec withDatabase(ProducerProcess.Spec spec);

  @BeforeAll
  void start() {
    uri = TestBroker.shared().newVirtualHost();
    producer =
        withDatabase(
                ProducerProcess.on(uri)
                    .queue("tasks", 1000)
                    .set("warren.queues.idle.max-length", 100)
                    .set("warren.queues.children.max-length", 100)
                    .set("warren.queues.isolated.max-length", 100)
                    .set("warren.queues.moved.max-length", 1000)
                    .set("warren.limits.one.concurrent", 1)
                    .set("warren.producer.context-labels", "tenant"))
            .startEmbedded();
    worker = worker("1").startEmbedded();
    warren = Warren.connect(uri);
    tasks = warren.stored();
  }

  /** Replaces the worker by one of another build. */
  void deploy(String version) {
    worker.close();
    worker = worker(version).startEmbedded();
  }

  WorkerProcess.Spec worker(String version) {
    return WorkerProcess.on(uri)
        .set("spring.application.name", "work")
        .set("spring.application.version", version)
        .queue("tasks", 1000)
        .concurrency(1)
        .running(DurableWorker.class);
  }

  @AfterAll
  void stop() {
    warren.close();
    worker.close();
    producer.close();
  }

  @BeforeEach
  void forget() {
    journal.clear();
  }

  String note(String line) {
    journal.add(line);
    return line;
  }

  <R> R result(TaskId<R> id) throws Exception {
    return tasks.result(id).get(Deadline.TASK);
  }

  private Object run(DurableWork.Code code) throws Exception {
    return result(tasks.enqueue(durable(code)));
  }

  JsonNode get(Object id, String path) {
    return producer.rest().get("/api/v1/tasks/" + id + path).json();
  }

  List<String> steps(Object id) {
    return get(id, "/steps")
        .path("steps")
        .valueStream()
        .map(step -> step.path("name").asString() + " " + step.path("state").asString())
        .toList();
  }

  <I extends TaskId<?>> I awaitWaiting(I id, String reason) {
    Deadline.await(
        "the task waits for " + reason,
        Deadline.TASK,
        () -> get(id, "").at("/waitingFor/reason").asString("").equals(reason));
    return id;
  }

  void awaitState(Object id, String state) {
    Deadline.await(
        "the task is " + state,
        Deadline.TASK,
        () -> get(id, "").path("state").asString("").equals(state));
  }

  Rest.Answer post(Object id, String path, String json) {
    return producer.rest().post("/api/v1/tasks/" + id + path, "application/json", json);
  }

  // --- steps -------------------------------------------------------------------------------------

  @Test
  void aTaskThatReachedTheStoreLateSaysWhenItWasCalled() throws Exception {
    Instant called = Instant.ofEpochMilli(System.currentTimeMillis() - 40_000);
    TaskId<Integer> id =
        tasks.enqueue(ADD.with(1, 2).withId(TaskIds.at(called.toEpochMilli(), 7).toString()));
    result(id);

    assertThat(get(id, "").path("calledAt").asString("")).isEqualTo(called.toString());
  }

  @Test
  void stepsRunOnceOverManyRunsAndAWaitIsNoAttempt() throws Exception {
    TaskId<Object> id =
        tasks.enqueue(
            durable(c -> {
              note("run " + c.attempt());
              String first = c.step("a", String.class, () -> note("a"));
              c.sleep("nap", MOMENT);
              c.step("b", () -> note("b"));
              return first + c.awaitSignal("go", GO) + c.apply("add", ADD.with(1, 2));
            }));
    awaitWaiting(id, "signal");
    assertThat(get(id, "").path("state").asString()).isEqualTo("SCHEDULED");
    assertThat(get(id, "/why").at("/reasons/0/code").asString()).isEqualTo("awaits-signal");
    JsonNode waiting = get(id, "");
    assertThat(post(id, "/signals/go", "\"!\"").status()).isEqualTo(202);

    assertThat(result(id)).isEqualTo("a!3");
    assertThat(Instant.parse(get(id, "").path("firstStartedAt").asString()))
        .isEqualTo(waiting.path("firstStartedAt").asString())
        .isBefore(waiting.path("startedAt").asString());
    assertThat(journal).containsExactly("run 1", "a", "run 1", "b", "run 1", "run 1");
    assertThat(steps(id))
        .containsExactly(
            "a SUCCEEDED", "nap SUCCEEDED", "b SUCCEEDED", "go SUCCEEDED", "add SUCCEEDED");
    JsonNode child = get(id, "/steps").at("/steps/4");
    assertThat(child.path("value").asInt()).isEqualTo(3);
    assertThat(get(child.at("/child/id").asString(), "").path("parent").asString())
        .isEqualTo(id.toString());
  }

  @Test
  void aMistypedSignalIsLoggedOnceAndExplained() throws Exception {
    TaskId<Object> id = tasks.enqueue(durable(c -> c.awaitSignal("go", GO)));
    awaitWaiting(id, "signal");

    tasks.signal(id, Signal.of("og", String.class), "a");
    tasks.signal(id, Signal.of("og", String.class), "b");

    assertThat(producer.log()).containsOnlyOnce("waits for go, not for og");
    assertThat(get(id, "/why").findValuesAsString("code"))
        .containsExactly("awaits-signal", "signal-untaken");
    tasks.signal(id, GO, "c");
    assertThat(result(id)).isEqualTo("c");
    Deadline.await(
        "the cached answer ends",
        Deadline.TASK,
        () -> get(id, "/why").toString().contains("has finished without taking og"));
  }

  @Test
  void theFirstRunGetsTheValueAfterItsRoundTrip() throws Exception {
    assertThat(run(c -> c.step("a", Object.class, () -> List.of(7L)).getClass().getSimpleName()))
        .isEqualTo("ArrayList");
  }

  @Test
  void aTaskThatCatchesItsSuspensionNeitherSucceedsNorRunsAnotherStep() throws Exception {
    Object result =
        run(c -> {
          try {
            c.sleep("nap", MOMENT);
          } catch (Throwable swallowed) {
            try {
              c.step("too early", () -> note("too early"));
            } catch (Throwable again) {
              return "swallowed";
            }
          }
          return "slept";
        });

    assertThat(result).isEqualTo("slept");
    assertThat(journal).isEmpty();
  }

  @Test
  void aSuspensionInsideAFutureIsNoFailureAndFinallyRunsItsStepAfterTheWait() throws Exception {
    run(c -> {
      try {
        CompletableFuture.runAsync(() -> c.sleep("nap", MOMENT)).join();
        return note("awake");
      } finally {
        c.step("clean", () -> note("clean"));
      }
    });

    assertThat(journal).containsExactly("awake", "clean");
  }

  @Test
  void aTimeOutStaysOneAndItsLateSignalGoesToTheNextWait() throws Exception {
    TaskId<Object> id =
        tasks.enqueue(
            durable(c ->
                List.of(
                    c.awaitSignal("first", GO, MOMENT).orElse("none"),
                    c.awaitSignal("second", GO),
                    c.awaitSignal("third", GO, MOMENT).orElse("none"))));
    Deadline.await("the second wait", Deadline.TASK, () -> steps(id).contains("second WAITING"));
    tasks.signal(id, GO, "late");

    assertThat(result(id)).isEqualTo(List.of("none", "late", "none"));
    assertThat(steps(id)).containsExactly("first TIMED_OUT", "second SUCCEEDED", "third TIMED_OUT");
  }

  @Test
  void signalsBeforeAndAroundTheirWaitsAreEachTakenOnceInTheirOrder() throws Exception {
    List<String> sent = IntStream.range(0, 8).mapToObj(String::valueOf).toList();
    TaskId<Object> id =
        tasks.enqueue(
            durable(c -> sent.stream().map(name -> c.awaitSignal(name, GO)).toList())
                .countdown(MOMENT));
    sent.forEach(value -> tasks.signal(id, GO, value));

    assertThat(result(id)).isEqualTo(sent);
  }

  @Test
  void aRunThatStillUnwindsWhenItsTaskIsWokenChangesNothing() throws Exception {
    CountDownLatch woken = new CountDownLatch(1);
    TaskId<Object> id =
        tasks.enqueue(
            durable(c -> {
              try {
                return c.awaitSignal("go", GO);
              } catch (Error unwinding) {
                woken.await();
                throw new IllegalStateException("the old run", unwinding);
              }
            }));
    tasks.signal(awaitWaiting(id, "signal"), GO, "the new run");
    woken.countDown();

    assertThat(result(id)).isEqualTo("the new run");
  }

  @Test
  void laterRunsSeeTheSameWinnerOfTwoChildren() throws Exception {
    TaskCall<Object> slow = durable(c -> c.awaitSignal("go", GO));
    Object winner =
        run(c -> {
          List<Subtask<?>> both = List.of(c.start("slow", slow), c.start("quick", ADD.with(1, 1)));
          String first = note(c.awaitAny("race", both).name());
          c.step("release", () -> tasks.signal(both.get(0).id(), GO, "now"));
          c.awaitAll(both);
          return first;
        });

    assertThat(winner).isEqualTo("quick");
    assertThat(journal).containsExactly("quick", "quick");
  }

  @Test
  void failuresOfStepsAndChildrenReachTheTaskWithTheirTypesInEachRun() throws Exception {
    TaskCall<Object> broken = plain(c -> Integer.parseInt("x"));
    Object caught =
        run(c -> {
          List<String> types = new ArrayList<>();
          try {
            c.step(
                "read",
                () -> {
                  throw new IOException(note("no disk"));
                });
          } catch (IOException e) {
            types.add(e.getMessage());
          }
          try {
            c.apply("child", broken);
          } catch (TaskFailedException e) {
            types.add(e.remoteType());
          }
          try {
            c.apply("lost", ADD.with(1, 1).onQueue("nowhere"));
          } catch (TaskRefusedException e) {
            types.add("refused");
          }
          return types;
        });

    assertThat(caught).isEqualTo(List.of("no disk", "NumberFormatException", "refused"));
    assertThat(journal).containsExactly("no disk");
  }

  @Test
  void aResumeReadsStepsThatFillSeveralPages() throws Exception {
    Object length =
        run(c -> {
          int all = 0;
          for (int i = 0; i < 8; i++) {
            all += c.step("page-" + i, String.class, () -> note("x").repeat(200_000)).length();
          }
          c.sleep("nap", MOMENT);
          return all;
        });

    assertThat(length).isEqualTo(1_600_000);
    assertThat(journal).hasSize(8);
  }

  // --- errors ------------------------------------------------------------------------------------

  @Test
  void aWrongStepHoldsItsTaskWithTheReasonAndLosesNoRecordedStep() {
    Map<String, DurableWork.Code> wrong =
        Map.of(
            "two steps are named 'a'", c -> c.step("a", String.class, () -> "again"),
            "the value of step 'big' has 300002 bytes",
                c -> c.step("big", String.class, () -> "x".repeat(300_000)),
            "cannot have steps or waits",
                c -> c.step("outer", String.class, () -> c.awaitSignal("inner", GO)));
    wrong.forEach((reason, code) -> {
      TaskId<Object> id =
          tasks.enqueue(
              durable(c -> c.step("a", String.class, () -> "kept") + code.run(c)).maxRetries(3));
      assertThat(heldFor(id)).contains(reason);
      assertThat(get(id, "").path("attempts").asInt()).isEqualTo(1);
      assertThat(get(id, "/steps").at("/steps/0/value").asString()).isEqualTo("kept");
    });
  }

  @Test
  void aValueThatNoLongerFitsItsClassHoldsItsTask() throws Exception {
    DurableWork.Code good =
        c -> c.step("a", String.class, () -> note("text")) + c.awaitSignal("go", GO);
    TaskCall<Object> call = durable(good);
    TaskId<Object> id = awaitWaiting(tasks.enqueue(call), "signal");
    DurableWork.deploy(call, c -> c.step("a", Integer.class, () -> 1));
    tasks.signal(id, GO, "!");
    assertThat(get(awaitWaiting(id, "repair"), "").at("/error/message").asString())
        .contains("the value of step 'a' does not fit java.lang.Integer");

    DurableWork.deploy(call, good);
    assertThat(tasks.resume(id)).isTrue();
    assertThat(result(id)).isEqualTo("text!");
    assertThat(journal).containsExactly("text");
  }

  @Test
  void aSignalNeedsAValueAndAnUnfinishedTaskAndIsTakenOnceForItsKey() throws Exception {
    TaskId<Object> id =
        tasks.enqueue(
            durable(c -> c.awaitSignal("go", GO) + c.awaitSignal("more", GO, MOMENT).orElse("")));
    String path = "/api/v1/tasks/" + id + "/signals/go";
    assertThat(post(id, "/signals/go", "null").status()).isEqualTo(422);
    assertThat(post(id, "/signals/go", "{").status()).isEqualTo(400);
    assertThat(post(UUID.randomUUID(), "/signals/go", "1").status()).isEqualTo(404);
    for (int i = 0; i < 2; i++) {
      assertThat(producer.rest().post(path, Map.of("Idempotency-Key", "k"), 7).status())
          .isEqualTo(202);
    }

    assertThat(result(id)).isEqualTo("7");
    assertThat(post(id, "/signals/go", "1").problem()).endsWith("already-terminal");
    assertThatThrownBy(() -> tasks.signal(id, GO, "x"))
        .isInstanceOf(TaskRefusedException.class)
        .hasMessageContaining("has finished");
  }

  @Test
  void stepsNeedADurableTaskAndThatNeedsAStore() {
    assertThatThrownBy(
            () -> result(tasks.enqueue(plain(c -> c.step("a", String.class, () -> "a")))))
        .hasMessageContaining("@Durable");
    assertThatThrownBy(() -> warren.pool().applyAsync(durable(c -> 1)).get(Deadline.TASK))
        .hasMessageContaining("must be a stored task");
  }

  // --- undo, cancel, retry -----------------------------------------------------------------------

  @Test
  void cancellingAParentCancelsItsDescendantsAndUndoesEach() {
    TaskCall<Object> undo = plain(c -> note("undone"));
    CompletableFuture<TaskId<?>> grandchild = new CompletableFuture<>();
    TaskCall<Object> child =
        durable(c -> {
          c.undoWith("undo", undo);
          Subtask<Object> busy =
              c.start("busy", plain(inner -> new CountDownLatch(1).await(1, TimeUnit.MINUTES)));
          grandchild.complete(busy.id());
          return busy.get();
        });
    TaskId<Object> id =
        tasks.enqueue(
            durable(c -> {
              c.undoWith("undo", undo);
              return c.apply("child", child);
            }));
    awaitState(grandchild.orTimeout(1, TimeUnit.MINUTES).join(), "STARTED");

    assertThat(tasks.cancel(id)).isTrue();

    awaitState(grandchild.join(), "REVOKED");
    Deadline.await(
        "both are undone", Deadline.TASK, () -> journal.equals(List.of("undone", "undone")));
  }

  @Test
  void aRetryFromAStepKeepsTheStepsBeforeIt() throws Exception {
    TaskId<Object> id =
        tasks.enqueue(
            durable(c ->
                Stream.of("a", "b", "c")
                    .map(name -> c.step(name, String.class, () -> note(name)))
                    .toList()));
    result(id);

    Rest.Answer again = post(id, "/retry", "{\"from\": \"b\"}");

    assertThat(result(TaskId.of(again.json().path("id").asString())))
        .isEqualTo(List.of("a", "b", "c"));
    assertThat(journal).containsExactly("a", "b", "c", "b", "c");
    assertThat(post(id, "/retry", "{\"from\": \"z\"}").body())
        .contains("/from must be the name of one of the task's steps");
  }

  // --- children and workflows --------------------------------------------------------------------

  @Test
  void theRetryOfADiamondKeepsWhatSucceededAndItsJoinWaitsForTheRest() throws Exception {
    TaskCall<Object> left = plain(c -> note("left"));
    TaskCall<Object> right =
        plain(c -> journal.contains("mended") ? note("right") : Integer.parseInt("x"));
    TaskCall<Object> join = plain(c -> note("join"));
    TaskId<Object> id =
        tasks.enqueue(
            durable(c -> List.of(c.apply("sides", Group.of(right, left)), c.apply("join", join))));
    assertThatThrownBy(() -> result(id)).hasMessageContaining("NumberFormatException");
    note("mended");

    assertThat(result(tasks.retry(id))).isEqualTo(List.of(List.of("right", "left"), "join"));
    assertThat(journal).containsExactly("left", "mended", "right", "join");
  }

  @Test
  void aMemberThatWillBeRetriedIsNotDoneAndTasksThatMembersSubmitDoNotCount() throws Exception {
    TaskCall<Object> flaky =
        plain(c -> c.attempt() < 3 ? Integer.parseInt("x") : c.headers().get("tenant"))
            .maxRetries(2);
    TaskCall<Object> submitting = plain(c -> tasks.enqueue(ADD.with(1, 1)) != null);

    assertThat(
            result(
                tasks.enqueue(
                    durable(c -> c.apply("all", Group.of(flaky, submitting)))
                        .header("tenant", "acme"))))
        .isEqualTo(List.of("acme", true));
  }

  @Test
  void underALimitOfOneAParentFreesItsPermitForItsChildAndAnOldDeadlineEndsNoLaterWait()
      throws Exception {
    TaskId<Object> id =
        tasks.enqueue(
            durable(
                    c -> {
                      c.sleep("nap", MOMENT);
                      int sum = c.apply("child", ADD.with(1, 2).limits("one"));
                      c.awaitSignal("first", GO, Duration.ofSeconds(2));
                      return sum + c.awaitSignal("second", Signal.of("last", String.class));
                    })
                .limits("one"));
    tasks.signal(awaitWaiting(id, "signal"), GO, "early");
    Deadline.await("the second wait", Deadline.TASK, () -> steps(id).contains("second WAITING"));
    result(tasks.enqueue(ADD.with(1, 1).limits("one").countdown(Duration.ofMillis(2100))));

    assertThat(steps(id)).contains("second WAITING");
    tasks.signal(id, Signal.of("last", String.class), "!");
    assertThat(result(id)).isEqualTo("3!");
  }

  @Test
  void aSearchByTheIdOfADuplicateFindsItsTaskAndItsChildren() throws Exception {
    TaskCall<Object> call =
        durable(c -> c.apply("child", ADD.with(1, 2)) + c.awaitSignal("go", GO)).unique("found");
    TaskId<Object> first = tasks.enqueue(call);
    String second = tasks.enqueue(call).toString();
    awaitWaiting(first, "signal");

    assertThat(second).isNotEqualTo(first.toString());
    assertThat(found("id:" + second)).containsExactly(first.toString());
    assertThat(found("id:*" + second.substring(24))).containsExactly(first.toString());
    assertThat(found("-id:" + second)).doesNotContain(first.toString());
    assertThat(found("parent:" + second)).hasSize(1).isEqualTo(found("parent:" + first));
    tasks.cancel(first);
  }

  private List<String> found(String search) {
    return producer
        .rest()
        .get("/api/v1/tasks?q=" + URLEncoder.encode(search, UTF_8))
        .json()
        .path("tasks")
        .valueStream()
        .map(task -> task.path("id").asString())
        .toList();
  }

  @Test
  void aMemberCountsForTheKeyOfTheWorkflowWhoseLimitsItTakes() throws Exception {
    Group<Object> members = Group.of(plain(c -> c.id()), plain(c -> c.id()).key("own"));

    List<Object> ids = result(tasks.enqueue(Workflows.call(members).key("acme").limits("one")));

    assertThat(ids)
        .map(id -> get(id, "").at("/options/key").asString(""))
        .containsExactly("acme", "own");
  }

  @Test
  void storedChainsGroupsAndChordsPassTheirResultsOnAlsoWhenEmptyOrNested() throws Exception {
    Chain<Integer> chain = Chain.of(ADD.with(1, 2)).then(ADD.with(10));
    Group<Integer> nested = Group.of(Workflows.call(chain), ADD.with(3, 4));

    assertThat(result(tasks.enqueue(chain.thenOnly(ADD.with(2, 2)).then(ADD.with(1)))))
        .isEqualTo(5);
    assertThat(result(tasks.enqueue(nested))).containsExactly(13, 7);
    assertThat(result(tasks.enqueue(Chord.of(nested, SUM.with())))).isEqualTo(20);
    assertThat(result(tasks.enqueue(Chord.of(Group.of(List.<TaskCall<Integer>>of()), SUM.with()))))
        .isZero();
    assertThat(run(c -> c.apply("none", Group.of(List.<TaskCall<Integer>>of()))))
        .isEqualTo(List.of());
  }

  @Test
  void aNestedFailureEndsAWorkflowWhoseRetryKeepsTheRest() throws Exception {
    TaskCall<Object> first = plain(c -> note("first"));
    TaskCall<Object> second =
        plain(c -> journal.contains("alert") ? "second" : Integer.parseInt("x"));
    Chain<List<Object>> chain = Chain.of(first).thenOnly(Workflows.call(Group.of(second)));
    TaskId<List<Object>> id =
        tasks.enqueue(Workflows.call(chain).onFailure(plain(c -> note("alert"))));
    assertThatThrownBy(() -> result(id)).hasMessageContaining("NumberFormatException");
    Deadline.await("the follow-up has run", Deadline.TASK, () -> journal.contains("alert"));

    assertThat(result(tasks.retry(id))).containsExactly("second");
    assertThat(journal).containsExactly("first", "alert");
  }

  @Test
  void nothingRunsOfAWorkflowWithACallThatIsRefused() {
    TaskId<Integer> id =
        tasks.enqueue(
            Chain.of(plain(c -> note("ran"))).thenOnly(ADD.with(1, 1).onQueue("nowhere")));

    assertThatThrownBy(() -> result(id))
        .hasMessageContaining("step '2' is refused: its queue must be");
    assertThat(journal).isEmpty();
  }

  private Rest.Answer group(String items, String queue) {
    String body =
        """
        {"task": "d.add", "queue": "%s", "star": true, "chunkSize": 2, "then": {"task": "d.sum", "queue": "tasks"},
         "onFailure": {"task": "d.plain", "queue": "tasks", "args": ["%s"]}, "items": %s}\
        """
            .formatted(
                queue,
                plain(c -> note("failed " + c.headers().get("group_id"))).args().get(0),
                items);
    return producer.rest().post("/api/v1/groups", "application/json", body);
  }

  private static TaskId<Object> follower(Rest.Answer group) {
    return TaskId.of(group.header("Link").replaceAll(".*/|>.*", ""));
  }

  @Test
  void aGroupOverRestIsFollowedByThenOrByOnFailureAndACancelledOneByNeither() throws Exception {
    assertThat(result(follower(group("[[1,2],[3,4],[5,6]]", "tasks")))).isEqualTo(21);
    assertThat(result(follower(group("[]", "tasks")))).isEqualTo(0);
    Rest.Answer cancelled = group("[[1,2]]", "idle");
    producer.rest().delete("/api/v1/groups/" + cancelled.json().path("id").asString());
    awaitState(follower(cancelled), "REVOKED");
    Rest.Answer failing = group("[[1,2],[3,\"x\"],[5,6]]", "tasks");

    assertThatThrownBy(() -> result(follower(failing))).hasMessageContaining("GroupFailed");
    assertThat(journal).containsExactly("failed " + failing.json().path("id").asString());
  }

  @Test
  void nothingFollowsAGroupThatWasNotSealed() {
    String workflows = "/api/v1/tasks?task=warren.workflow&limit=1000";
    int before = producer.rest().get(workflows).json().path("tasks").size();

    assertThat(group("[" + "[1,2],".repeat(300) + "7]", "tasks").status()).isEqualTo(422);

    assertThat(producer.rest().get(workflows).json().path("tasks")).hasSize(before);
  }

  @Test
  void aStoredChordThatWaitsTooLongFailsAndCancelsItsMembers() {
    TaskId<Integer> id =
        tasks.enqueue(
            Chord.of(Group.of(ADD.with(1, 2).onQueue("idle")), SUM.with()).waitAtMost(MOMENT));

    assertThatThrownBy(() -> result(id)).hasMessageContaining("ChordError");
    awaitState(get(id, "/steps").at("/steps/0/child/id").asString(), "REVOKED");
  }

  @Test
  void theRetriesOfAWorkflowAreThoseOfItsMembers() throws Exception {
    TaskCall<Object> flaky = plain(c -> c.attempt() < 3 ? Integer.parseInt("x") : c.attempt());

    assertThat(result(tasks.enqueue(Workflows.call(Chain.of(flaky)).maxRetries(2)))).isEqualTo(3);
  }

  @Test
  void anUndoWithAUniqueKeyHoldsItsTask() {
    TaskCall<Object> undo = plain(c -> note("undone")).unique("refund");

    TaskId<Object> id =
        tasks.enqueue(
            durable(c -> {
              c.undoWith("refund", undo);
              throw new DoNotRetry("no");
            }));

    assertThat(heldFor(id)).contains("cannot be unique");
  }

  String heldFor(TaskId<?> id) {
    return get(awaitWaiting(id, "repair"), "").at("/error/message").asString();
  }
}
