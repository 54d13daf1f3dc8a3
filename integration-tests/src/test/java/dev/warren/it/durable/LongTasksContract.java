package dev.warren.it.durable;

import static dev.warren.it.durable.DurableWork.ADD;
import static dev.warren.it.durable.DurableWork.durable;
import static dev.warren.it.durable.DurableWork.plain;
import static dev.warren.it.durable.DurableWork.strict;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.Chain;
import dev.warren.Group;
import dev.warren.RepairChoice;
import dev.warren.Secret;
import dev.warren.Signal;
import dev.warren.StreamEvent;
import dev.warren.TaskCall;
import dev.warren.TaskId;
import dev.warren.TaskRef;
import dev.warren.TaskValue;
import dev.warren.WarrenException.TaskFailedException;
import dev.warren.WarrenException.TaskRefusedException;
import dev.warren.Workflows;
import dev.warren.cli.Main;
import dev.warren.it.durable.DurableWork.Code;
import dev.warren.it.durable.DurableWork.Declined;
import dev.warren.it.kit.Deadline;
import dev.warren.it.kit.EmbeddedWorker;
import dev.warren.it.kit.Rest;
import dev.warren.it.kit.WorkerProcess;
import dev.warren.wire.step.StepRecord;
import dev.warren.worker.DoNotRetry;
import dev.warren.worker.Durable;
import dev.warren.worker.Race;
import dev.warren.worker.Rehearsal;
import dev.warren.worker.Retry;
import dev.warren.worker.StepTimeoutException;
import dev.warren.worker.Subtask;
import dev.warren.worker.TaskContext;
import dev.warren.worker.WorkerProperties;
import dev.warren.worker.plain.Worker;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.JsonNode;

/** Durable tasks under deployments, mistakes and time. */
abstract class LongTasksContract extends DurableContract {
  record Approval(String by, int amount) {}

  private static final Signal<Approval> APPROVED = Signal.of("order/approved", Approval.class);

  private void awaitStep(Object id, String step) {
    Deadline.await(step, Deadline.TASK, () -> steps(id).contains(step));
  }

  private void awaitNoted(String line) {
    Deadline.await(line, Deadline.TASK, () -> journal.contains(line));
  }

  /** Charges, arms a refund, and waits for a signal. */
  private Code order(Code then) {
    TaskCall<Object> refund = plain(c -> note("refund"));
    return c -> {
      c.step("charge", String.class, () -> note("charge"));
      c.undoWith("refund", refund);
      c.awaitSignal("go", GO);
      return then.run(c);
    };
  }

  private TaskId<Object> asleep(TaskCall<Object> call) {
    return awaitWaiting(tasks.enqueue(call), "signal");
  }

  private TaskId<Object> broken(String label) {
    TaskId<Object> id =
        tasks.enqueue(
            strict(order(c -> journal.contains("mended") ? "done" : Integer.parseInt("x")))
                .label("case", label));
    tasks.signal(id, GO, "!");
    return awaitWaiting(id, "repair");
  }

  private JsonNode search(String terms) {
    return producer
        .rest()
        .get("/api/v1/tasks?q=" + URLEncoder.encode(terms, StandardCharsets.UTF_8))
        .json()
        .path("tasks");
  }

  // --- held tasks --------------------------------------------------------------------------------

  @Test
  void aBugHoldsItsTaskAndItsKeyUntilAnotherBuildIsDeployed() throws Exception {
    TaskCall<Object> call = strict(order(c -> Integer.parseInt("x"))).key("held").inOrder();
    TaskId<Object> id = asleep(call);
    TaskId<Object> next = tasks.enqueue(plain(c -> note("next")).key("held").inOrder());
    tasks.signal(id, GO, "!");

    assertThat(heldFor(id)).contains("For input string");
    assertThat(tasks.find(id).orElseThrow().isHeld()).isTrue();
    assertThat(get(id, "").path("state").asString()).isEqualTo("SCHEDULED");
    assertThat(get(id, "/why").at("/reasons/0/code").asString()).isEqualTo("held");
    assertThat(steps(id)).contains("refund ARMED");
    assertThat(search("held:true application:work").toString()).contains(id.toString());
    assertThat(
            producer.rest().get("/api/v1/errors?of=" + id).json().at("/errors/0/type").asString())
        .isEqualTo("NumberFormatException");
    Deadline.await(
        "the problem",
        Deadline.TASK,
        () -> producer.rest().get("/api/v1/overview").body().contains("tasks-held"));

    DurableWork.deploy(call, order(c -> note("shipped")));
    deploy("mended");

    result(next);
    assertThat(journal).containsExactly("charge", "shipped", "next");
    assertThat(get(id, "/attempts").at("/attempts/1/version").asString()).isEqualTo("mended");
    assertThat(search("version:mended held:false").toString()).contains(id.toString());
  }

  @Test
  void oneDeploymentStartsAllFailedChildrenAgain() throws Exception {
    TaskCall<Object> first = plain(c -> Integer.parseInt("x")).key("child").strictlyInOrder();
    TaskCall<Object> second = plain(c -> Integer.parseInt(note("y")));
    TaskId<Object> id =
        tasks.enqueue(
            strict(c -> {
              var children = List.of(c.start("first", first), c.start("second", second));
              c.awaitAll(children);
              children.forEach(child -> child.get());
              return "done";
            }));
    assertThat(heldFor(id)).contains("For input string");

    DurableWork.deploy(first, c -> note("first"));
    DurableWork.deploy(second, c -> note("second"));
    deploy("children-mended");

    assertThat(result(id)).isEqualTo("done");
    assertThat(journal).containsExactly("y", "first", "second");
  }

  @Test
  void aFailedChildStartsAgainOnlyWhenTheBuildThatHeldItsParentHasLeft() throws Exception {
    TaskCall<Object> child = plain(c -> Integer.parseInt(note("child")));
    TaskId<Object> parent = tasks.enqueue(strict(c -> c.apply("child", child)));
    heldFor(parent);
    TaskCall<Object> alone = strict(c -> Integer.parseInt("x"));
    TaskId<Object> other = tasks.enqueue(alone);
    heldFor(other);
    DurableWork.deploy(alone, c -> "done");
    DurableWork.deploy(child, c -> note("mended"));

    AutoCloseable canary = worker("canary").startEmbedded();
    try (canary) {
      result(other); // so the engine has seen both builds
      assertThat(heldFor(parent)).contains("For input string");
      assertThat(journal).containsExactly("child");
      deploy("canary");
    }

    assertThat(result(parent)).isEqualTo("mended");
  }

  @Test
  void aChildThatTheOldBuildHasFailedStartsAgainAlthoughItsParentWasOnTheNewOne() throws Exception {
    TaskCall<Object> child = plain(c -> Integer.parseInt(note("child"))).onQueue("children");
    UnaryOperator<WorkerProcess.Spec> forChildren =
        spec -> spec.set("warren.worker.queues", "children");
    TaskId<Object> parent;
    AutoCloseable old = forChildren.apply(worker("child-fails")).startEmbedded();
    try (old) {
      parent = tasks.enqueue(strict(c -> c.apply("child", child)));
      heldFor(parent);
    }
    DurableWork.deploy(child, c -> note("mended"));

    AutoCloseable mended =
        forChildren
            .apply(worker("child-mended"))
            .set("warren.worker.name", "mended")
            .startEmbedded();
    try (mended) {
      assertThat(result(parent)).isEqualTo("mended");
    }
  }

  @Test
  void anUndoAndARetryUseTheKeyThatTheirChildHasStopped() throws Exception {
    UnaryOperator<TaskCall<Object>> ordered = call -> call.key("stopped").strictlyInOrder();
    TaskCall<Object> ship = plain(c -> Integer.parseInt("x"));
    TaskId<Object> id =
        tasks.enqueue(
            strict(c -> {
              c.apply("charge", ordered.apply(plain(own -> note("charge"))));
              c.undoWith("refund", ordered.apply(plain(own -> note("refund"))));
              return c.apply("ship", ordered.apply(ship));
            }));
    heldFor(id);
    TaskId<Object> next = tasks.enqueue(ordered.apply(plain(c -> note("next"))));
    tasks.fail(id, true);
    result(TaskId.of(get(id, "/steps").at("/steps/3/child/id").asString())); // the undo
    DurableWork.deploy(ship, c -> note("ship"));

    result(tasks.retry(id));

    result(next);
    assertThat(journal).containsExactly("charge", "refund", "charge", "ship", "next");
  }

  @Test
  void versionsGoByTheOldestStepAndIncludeCallsThatAreNoTasksYet() throws Exception {
    deploy("oldest");
    TaskCall<Object> order =
        strict(c -> {
          c.undoWith("refund", TaskRef.of("planned.undo", Object.class).with());
          c.awaitSignal("first", GO);
          return c.awaitSignal("second", GO);
        });
    TaskId<Object> id = asleep(order);
    TaskId<Object> workflow =
        tasks.enqueue(
            Workflows.call(
                Chain.of(
                        TaskRef.of("planned.first", Object.class)
                            .with()
                            .countdown(Duration.ofDays(1)))
                    .thenOnly(TaskRef.of("planned.stage", Object.class).with())));
    deploy("newer");
    tasks.signal(id, GO, "!");
    awaitStep(id, "second WAITING");
    Instant resumed = Instant.now();

    Deadline.awaitAsserted(
        "the versions are counted",
        Deadline.TASK,
        () -> {
          JsonNode count = producer.rest().get("/api/v1/task-names/versions").json();
          assertThat(count.has("countedAt")).isTrue();
          assertThat(Instant.parse(count.path("countedAt").asString())).isAfter(resumed);
          assertThat(count.path("tasks").values())
              .map(row ->
                  "%s@%s %s"
                      .formatted(
                          row.path("task").asString(),
                          row.path("version").asString(""),
                          row.path("unfinished")))
              .contains("planned.undo@ 1", "planned.first@ 1", "planned.stage@ 1")
              .anyMatch(row -> row.startsWith(order.task().name() + "@oldest"));
        });
    tasks.cancel(workflow);
    tasks.signal(id, GO, "!");
    result(id);
  }

  static final class Moving {
    @Durable("d.moving")
    public String run(TaskContext c) {
      return c.awaitSignal("go", GO);
    }
  }

  private Worker onItsOwnQueue(Object beans) {
    return Worker.builder(uri)
        .register(beans)
        .queue("moved")
        .properties(WorkerProperties.defaults().withUnknownTaskTtl(Duration.ZERO))
        .start();
  }

  @Test
  void aTaskWhoseNameNoWorkerHasIsHeldUntilItsBuildIsBack() throws Exception {
    TaskId<Object> id;
    try (Worker before = onItsOwnQueue(new Moving())) {
      id = asleep(TaskRef.of("d.moving", Object.class).with().onQueue("moved"));
      assertThat(before.isReady()).isTrue();
    }
    try (Worker lacking = onItsOwnQueue(new DurableWork())) {
      tasks.signal(id, GO, "!");
      assertThat(heldFor(id)).contains("d.moving");
      assertThat(lacking.isReady()).isTrue();
    }
    try (Worker back = onItsOwnQueue(new Moving())) {
      assertThat(result(id)).isEqualTo("!");
      assertThat(back.isReady()).isTrue();
    }
  }

  @Test
  void anOperatorFailsAHeldTaskWithOrWithoutItsUndoOrCancelsIt() throws Exception {
    TaskId<Object> kept = broken("kept");
    assertThat(post(kept, "/fail?undo=false", "").json().path("state").asString())
        .isEqualTo("FAILED");
    assertThat(steps(kept)).contains("refund UNUSED");
    assertThat(get(kept, "/steps").path("retryKeeps").toString()).contains("charge");
    assertThat(post(kept, "/resume", "").problem()).isEqualTo("not-held");

    TaskId<Object> undone = broken("undone");
    assertThat(tasks.fail(undone, true)).isTrue();
    assertThatThrownBy(() -> result(undone)).hasMessageContaining("NumberFormatException");
    awaitStep(undone, "refund SUCCEEDED");

    TaskId<Object> cancelled = broken("cancelled");
    tasks.cancel(cancelled);
    awaitStep(cancelled, "refund SUCCEEDED");

    note("mended");
    assertThat(result(tasks.retry(kept))).isEqualTo("done");
    assertThat(journal).containsExactly("charge", "charge", "refund", "charge", "refund", "mended");
  }

  @Test
  void aChildIsUndoneIfItsParentIsCancelledBeforeItsNextRun() {
    DurableWork.Code code =
        c -> {
          c.apply("charge", DurableWork.ADD.with(1, 2).onQueue("children"));
          c.undoWith("refund", strict(undo -> note("refund")));
          return c.step("ship", String.class, () -> note("ship"));
        };
    TaskId<Object> id = awaitWaiting(tasks.enqueue(strict(code)), "children");
    CompletableFuture<Object> slot = new CompletableFuture<>();
    awaitState(tasks.enqueue(strict(c -> slot.join())), "STARTED");
    EmbeddedWorker other =
        WorkerProcess.on(uri).queue("children", 100).running(DurableWorker.class).startEmbedded();
    try (other) {
      awaitState(id, "QUEUED");
      tasks.cancel(id);
      assertThat(get(id, "/why").path("reasons").findValuesAsString("code"))
          .contains("undo-replay");
    } finally {
      slot.complete("free");
    }

    awaitState(id, "REVOKED");
    Deadline.awaitAsserted(
        "the undo", Deadline.TASK, () -> assertThat(journal).containsExactly("refund"));
  }

  @Test
  void theCommandsGetAndRetryWarnOfAStepThatMayLackItsUndo() {
    DurableWork.Code code =
        c -> {
          c.step("charge", () -> {});
          return journal.contains("mended") ? "done" : Integer.parseInt("x");
        };
    TaskId<Object> id = awaitWaiting(tasks.enqueue(strict(code)), "repair");
    assertThat(command("why", id, "table").out()).contains("NumberFormatException");
    tasks.cancel(id);
    awaitState(id, "REVOKED");
    note("mended");

    assertThat(command("get", id, "table").err()).contains("warning: ", "after step 'charge'");
    assertThat(command("get", id, "json").err()).as("for a program").isEmpty();
    Printed retry = command("retry", id, "id");

    awaitState(TaskId.of(retry.out().strip()), "SUCCEEDED");
    assertThat(retry.err()).contains("after step 'charge'");
  }

  @Test
  void theTableOfStepsTellsACancelledChildFromAFailedOne() {
    DurableWork.Code code =
        c ->
            c.apply("nap", strict(child -> child.awaitSignal("go", Signal.of("go", Object.class))));
    TaskId<Object> id = awaitWaiting(tasks.enqueue(strict(code)), "children");
    assertThat(command("steps", id, "table").out()).doesNotContain("ERROR");

    tasks.cancel(id);
    awaitStep(id, "nap FAILED");

    assertThat(command("steps", id, "table").out()).containsPattern("nap .* TaskRevokedError");
    assertThat(command("steps", id, "csv").out().lines())
        .startsWith("name,kind,state,startedAt,endedAt,value");
  }

  @Test
  void aCancelThatARunHasNotFollowedYetIsAReason() {
    CompletableFuture<Object> end = new CompletableFuture<>();
    TaskId<Object> id =
        tasks.enqueue(
            strict(c -> {
              note("begun");
              return end.join();
            }));
    try {
      Deadline.await("it runs", Deadline.TASK, () -> journal.contains("begun"));
      awaitState(id, "STARTED");
      tasks.cancel(id);

      assertThat(get(id, "/why").path("reasons").findValuesAsString("code"))
          .containsExactly("running", "cancelling");
    } finally {
      end.complete("free");
    }
  }

  @Test
  void aRetryOnTheCommandLineKeepsAHandledFailure() throws Exception {
    TaskCall<Object> card = plain(c -> journal.contains("mended") ? 1 : Integer.parseInt("x"));
    Code code =
        c -> {
          try {
            c.apply("card", card);
          } catch (TaskFailedException e) {
            c.step("fallback", () -> {});
          }
          c.step("work", () -> {});
          if (!journal.contains("mended")) {
            throw new DoNotRetry("declined");
          }
          return "done";
        };
    List<TaskId<Object>> ids = List.of(tasks.enqueue(strict(code)), tasks.enqueue(strict(code)));
    ids.forEach(id -> awaitState(id, "FAILED"));
    note("mended");

    Printed plain = command("retry", ids.get(0), "id");
    Printed fromStep = command("retry", ids.get(1), "id", "--from=work");

    assertThat(result(TaskId.of(fromStep.out().strip()))).isEqualTo("done");
    awaitState(TaskId.of(plain.out().strip()), "SUCCEEDED");
  }

  @Test
  void theCommandLineSaysThatAFailedChildKeepsItsSteps() throws Exception {
    TaskCall<Object> child =
        strict(c -> {
          c.step("charge", () -> note("charge"));
          if (!journal.contains("mended")) {
            throw new DoNotRetry("not yet");
          }
          return "done";
        });
    TaskId<Object> id = tasks.enqueue(strict(c -> c.apply("inner", child)));
    awaitState(id, "FAILED");
    note("mended");

    assertThat(command("steps", id, "table").err()).contains("a failed child keeps its own steps");
    assertThat(result(tasks.retry(id))).isEqualTo("done");
    assertThat(journal).containsExactly("charge", "mended");
  }

  private record Printed(String out, String err) {}

  private Printed command(String name, TaskId<?> id, String format, String... options) {
    List<String> words =
        List.of("task", name, id.toString(), "-o", format, "--url=" + producer.address());
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    Main.commandLine()
        .setOut(new PrintWriter(out, true))
        .setErr(new PrintWriter(err, true))
        .execute(Stream.concat(words.stream(), Stream.of(options)).toArray(String[]::new));
    return new Printed(out.toString(), err.toString());
  }

  @Test
  void aSearchResumesHeldTasks() throws Exception {
    List<TaskId<Object>> held = List.of(broken("bulk"), broken("bulk"));
    note("mended");
    Map<String, Object> order =
        new HashMap<>(Map.of("action", "resume", "filter", "label.case:bulk", "dryRun", true));
    JsonNode dry = producer.rest().post("/api/v1/bulk", order).json();
    assertThat(dry.at("/matches/value").asInt()).isEqualTo(2);

    order.putAll(Map.of("dryRun", false, "token", dry.path("token")));
    producer.rest().post("/api/v1/bulk", order);

    for (TaskId<Object> id : held) {
      assertThat(result(id)).isEqualTo("done");
    }
  }

  @Test
  void aListedExceptionAndAChildThatSaysNoFailATaskAtOnce() {
    TaskCall<Object> no =
        strict(c ->
            c.step(
                "ask",
                String.class,
                () -> {
                  note("ask");
                  throw new Declined(51, new IOException());
                }));
    TaskId<Object> id = tasks.enqueue(strict(order(c -> c.apply("child", no))));
    tasks.signal(id, GO, "!");

    assertThatThrownBy(() -> result(id)).hasMessageContaining("declined with 51");
    awaitNoted("refund");
    assertThat(journal).containsExactly("charge", "ask", "refund");
  }

  @Test
  void aChildWithABugHoldsItsParentAndRunsAgainAfterTheRepair() throws Exception {
    TaskCall<Object> child =
        plain(c -> journal.contains("mended") ? "well" : Integer.parseInt("x"));
    TaskId<Object> id = awaitWaiting(tasks.enqueue(strict(c -> c.apply("child", child))), "repair");

    note("mended");
    assertThat(post(id, "/resume", "").status()).isEqualTo(200);

    assertThat(result(id)).isEqualTo("well");
    TaskId<?> failed = TaskId.of(StepRecord.childId(id.uuid(), "child").toString());
    TaskId<?> again = tasks.find(failed).orElseThrow().retriedAs();
    assertThat(tasks.find(again).orElseThrow().result())
        .as("so no requeue runs it")
        .isEqualTo("well");
  }

  @Test
  void aLinkageErrorAndAStepOfAnotherKindHoldTheTask() {
    Map.<String, Code>of(
            "gone",
            c -> {
              throw new NoSuchMethodError("gone");
            },
            "is recorded as a STEP",
            c -> c.awaitSignal("charge", GO))
        .forEach((why, code) -> {
          TaskCall<Object> call = durable(order(c -> null));
          TaskId<Object> id = asleep(call);
          DurableWork.deploy(call, code);
          tasks.signal(id, GO, "!");
          assertThat(heldFor(id)).contains(why);
          tasks.fail(id, false);
        });
    assertThat(journal).containsOnly("charge");
  }

  // --- tries of steps ----------------------------------------------------------------------------

  @Test
  void eachStepHasItsOwnTriesAndALongBackOffFreesTheSlot() throws Exception {
    TaskId<Object> id =
        tasks.enqueue(
            strict(c -> {
              note("run");
              c.step("quick", () -> failBefore(3, "quick"));
              c.step("slow", Retry.times(2).backoff("700ms"), () -> failBefore(2, "slow"));
              c.step("never", Retry.times(2).backoff("1ms"), () -> failBefore(4, "never"));
              return "done";
            }));

    assertThat(heldFor(id)).isEqualTo("never");
    assertThat(journal)
        .containsExactly("run", "quick", "quick", "quick", "slow", "run", "slow", "never", "never");
    tasks.resume(id);
    assertThat(result(id)).isEqualTo("done");
    assertThat(get(id, "/steps").path("steps"))
        .as("the failed tries outlive the success")
        .extracting(
            step -> step.at("/failedTries/count") + " " + step.at("/failedTries/error/message"))
        .containsExactly("2 \"quick\"", "1 \"slow\"", "3 \"never\"");
  }

  private void failBefore(int times, String name) throws IOException {
    note(name);
    if (Collections.frequency(journal, name) < times) {
      throw new IOException(name);
    }
  }

  @Test
  void aTryIsInterruptedAtItsTimeLimit() throws Exception {
    Retry limited = Retry.times(2).backoff("1ms").timeLimit("20ms");
    TaskId<Object> id =
        tasks.enqueue(
            strict(c -> {
              try {
                c.step(
                    "hangs",
                    limited,
                    () -> {
                      note("try");
                      new CountDownLatch(1).await();
                    });
                return "ended";
              } catch (StepTimeoutException e) {
                c.sleep("nap", MOMENT);
                return e.getMessage();
              }
            }));

    assertThat(result(id)).asString().contains("ran for longer than its time limit");
    assertThat(journal).containsExactly("try", "try");
  }

  // --- changing code -----------------------------------------------------------------------------

  @Test
  void aRenamedStepHoldsItsTaskUntilTheCodeDeclaresItsChanges() throws Exception {
    TaskCall<Object> call = strict(order(c -> null));
    TaskId<Object> id = asleep(call);
    Code changed =
        c -> {
          c.step("pay", String.class, () -> note("pay"));
          if (c.since("points")) {
            c.step("points", () -> note("points"));
          }
          return c.awaitSignal("go", GO);
        };
    DurableWork.deploy(call, changed);
    tasks.signal(id, GO, "!");
    assertThat(heldFor(id)).contains("'charge' is no longer asked for", "'pay'");

    DurableWork.deploy(
        call,
        c -> {
          c.renamed("charge", "pay");
          c.dropped("refund");
          return changed.run(c);
        });
    tasks.resume(id);
    assertThat(result(id)).isEqualTo("!");
    assertThat(journal).containsExactly("charge");

    TaskId<Object> fresh = tasks.enqueue(strict(changed));
    tasks.signal(fresh, GO, "!");
    result(fresh);
    assertThat(journal).containsExactly("charge", "pay", "points");
  }

  @Test
  void aRehearsalSaysWhatABuildWouldHoldAndChangesNothing() throws Exception {
    TaskCall<Object> call = strict(order(c -> note("shipped")));
    List<TaskId<Object>> ids = List.of(asleep(call), asleep(call));
    Worker.Builder build = Worker.builder(uri).register(new DurableWork()).queue("tasks");
    assertThat(build.rehearse().toString()).doesNotContain("d.strict");

    DurableWork.deploy(call, c -> c.step("pay", String.class, () -> note("pay")));
    Rehearsal result = build.rehearse();

    assertThat(result.isSafe()).isFalse();
    assertThat(result.toString())
        .contains("2 d.strict would be held: step 'charge' is no longer asked for");
    DurableWork.deploy(call, c -> tasks.enqueue(plain(inner -> note("sent"))));
    assertThat(build.rehearse().toString())
        .contains("2 d.strict would be held: the task submits a task outside a step");
    DurableWork.deploy(call, order(c -> note("shipped")));
    for (TaskId<Object> id : ids) {
      tasks.signal(id, GO, "!");
      result(id);
    }
    assertThat(journal).containsExactly("charge", "charge", "shipped", "shipped");
  }

  @Test
  void aWorkerThatRehearsesStartsOnlyIfItWouldHarmNoTask() throws Exception {
    TaskCall<Object> call = strict(order(c -> "shipped")).onQueue("moved");
    WorkerProcess.Spec next =
        worker("next").queue("moved", 1000).set("warren.worker.rehearse", "before-start");
    TaskId<Object> id;
    try (EmbeddedWorker first = next.startEmbedded()) {
      id = asleep(call);
      assertThat(first.isAlive()).isTrue();
    }
    tasks.signal(id, GO, "!");

    DurableWork.deploy(call, c -> c.step("pay", String.class, () -> note("pay")));
    assertThatThrownBy(() -> next.startEmbedded().close())
        .hasStackTraceContaining("1 d.strict would be held: step 'charge' is no longer asked for");
    assertThat(get(id, "").path("state").asString()).isEqualTo("QUEUED");

    DurableWork.deploy(call, order(c -> "shipped"));
    try (EmbeddedWorker mended = next.startEmbedded()) {
      assertThat(result(id)).isEqualTo("shipped");
      assertThat(mended.isAlive()).isTrue();
    }
    assertThat(journal).containsExactly("charge");
  }

  // --- all runs see the same ---------------------------------------------------------------------

  @Test
  void aCaughtExceptionComesBackWithItsClassFieldsAndCauseAfterAWait() throws Exception {
    result(
        tasks.enqueue(
            durable(c -> {
              try {
                c.step(
                    "pay",
                    () -> {
                      note("pay");
                      throw new Declined(51, new SQLException("twice", "23505", 7));
                    });
              } catch (Declined e) {
                SQLException cause = (SQLException) e.getCause();
                note(e.getMessage() + e.code + cause.getSQLState() + cause.getErrorCode());
              }
              c.sleep("nap", MOMENT);
              return null;
            })));

    assertThat(journal)
        .containsExactly("pay", "declined with 5151235057", "declined with 5151235057");
  }

  @Test
  void oneChoiceRepeatsTheFailuresOfStepsInSeveralThreads() throws Exception {
    TaskId<Object> id =
        tasks.enqueue(
            durable(c -> {
              CountDownLatch failed = new CountDownLatch(1);
              CompletableFuture<?> first =
                  CompletableFuture.runAsync(() -> c.step("a", () -> failOnce(c)))
                      .whenComplete((value, error) -> failed.countDown());
              failed.await();
              CompletableFuture<?> second =
                  CompletableFuture.runAsync(() -> c.step("b", () -> failOnce(c)));
              CompletableFuture.allOf(first, second).join();
              return c.attempt();
            }));
    heldFor(id);
    tasks.resume(id, RepairChoice.keepLaterSteps());

    assertThat(result(id)).as("one resume, and a run for each failure").isEqualTo(3);
  }

  private static void failOnce(TaskContext c) {
    if (c.attempt() == 1) {
      throw new IllegalStateException("the service is down");
    }
  }

  @Test
  void anIdAndTheTimeAreRecordedAndACallOutsideAStepIsRefused() throws Exception {
    result(
        tasks.enqueue(
            strict(c -> {
              TaskId<Integer> sum =
                  c.step(
                      "send",
                      new TypeReference<TaskId<Integer>>() {},
                      () -> tasks.enqueue(ADD.with(1, 2)));
              note(sum + " " + c.now("then"));
              c.sleep("nap", MOMENT);
              return null;
            })));
    assertThat(journal).hasSize(2).containsOnly(journal.get(0));

    TaskId<Object> careless = tasks.enqueue(strict(c -> tasks.enqueue(ADD.with(1, 2))));
    assertThat(heldFor(careless)).contains("submits a task outside a step");
    tasks.cancel(careless);
  }

  // --- signals -----------------------------------------------------------------------------------

  @Test
  void aSignalThatDoesNotFitIsRefusedOrSetAsideAndTheTaskWaitsOn() throws Exception {
    TaskId<Object> id = asleep(strict(c -> c.awaitSignal("ok", APPROVED).amount()));
    String path = "/api/v1/signals?name=order%2Fapproved&to=" + id;
    assertThat(
            get(id, "").at("/waitingFor/signals/order~1approved/properties/amount/type").asString())
        .isEqualTo("integer");
    assertThat(producer.rest().post(path, true).problem()).isEqualTo("invalid-signal");
    assertThat(producer.rest().post(path, Map.of("by", "ops", "amount", "12,50")).body())
        .contains("/amount must be of type integer");

    Signal<String> wrong = Signal.of(APPROVED.name(), String.class);
    assertThatThrownBy(() -> tasks.signal(id, wrong, "yes"))
        .isInstanceOf(TaskRefusedException.class)
        .hasMessageContaining("must be of type object");
    tasks.enqueue(wrong.to(id, "yes"));
    Deadline.await(
        "it is set aside",
        Deadline.TASK,
        () -> get(id, "/steps").at("/signals/0/setAside").asString("").contains("does not fit"));

    assertThat(post(id, "%2Fsignals/order", "1").status()).isEqualTo(400);
    assertThat(post(id, "/signals%2Forder", "1").status()).isEqualTo(400);
    assertThat(post(id, "/signals/order%252Fapproved", "1").status()).isEqualTo(400);
    assertThat(post(id, "/signals/order%2Fapproved", "{\"by\": \"ops\", \"amount\": 12}").status())
        .isEqualTo(202);
    assertThat(result(id)).isEqualTo(12);
  }

  @Test
  void aSignalFindsATaskByItsKeyStartsItAndCountsOnceForItsIdempotencyKey() throws Exception {
    TaskCall<Object> cart =
        strict(c -> c.awaitSignal("1", GO) + c.awaitSignal("2", GO) + c.awaitSignal("3", GO))
            .unique("cart-7");
    TaskCall<TaskId<Object>> first = GO.toOrStart(cart, "a").idempotencyKey("first item");
    TaskId<Object> id = result(tasks.enqueue(first));
    assertThat(result(tasks.enqueue(first))).isEqualTo(id);

    assertThat(result(tasks.enqueue(GO.to(DurableWork.STRICT, "cart-7", "b")))).isEqualTo(id);
    assertThat(
            producer
                .rest()
                .post("/api/v1/signals?name=go&task=d.strict&unique=cart-7", "c")
                .status())
        .isEqualTo(202);

    assertThat(result(id)).isEqualTo("abc");
    assertThatThrownBy(() -> result(tasks.enqueue(GO.to(id, "late"))))
        .hasMessageContaining("has finished");
    assertThat(
            producer.rest().post("/api/v1/signals?name=go&task=d.strict&unique=none", "c").status())
        .isEqualTo(404);
  }

  private void delete(TaskId<?> id) {
    Map<String, Object> order =
        new HashMap<>(
            Map.of("action", "delete", "filter", "state:succeeded id:" + id, "dryRun", true));
    JsonNode dry = producer.rest().post("/api/v1/bulk", order).json();
    order.putAll(Map.of("dryRun", false, "token", dry.path("token")));
    producer.rest().post("/api/v1/bulk", order);
    Deadline.await("it is deleted", Deadline.TASK, () -> search("id:" + id).isEmpty());
  }

  @Test
  void aSignalArrivesWhoseIdempotencyKeyADeletedOneHad() throws Exception {
    TaskId<Object> id = asleep(strict(c -> c.awaitSignal("1", GO) + c.awaitSignal("2", GO)));
    TaskId<?> first = tasks.enqueue(GO.to(id, "a").idempotencyKey("monthly"));
    result(first);
    delete(first);

    result(tasks.enqueue(GO.to(id, "b").idempotencyKey("monthly")));
    tasks.enqueue(GO.to(id, "too late"));

    assertThat(result(id)).isEqualTo("ab");
  }

  @Test
  void aReceiverDoesNotPassOnTheSignalOfAnotherThatHasTheKeyOfItsOwn() throws Exception {
    TaskCall<Object> cart = strict(c -> c.awaitSignal("ok", APPROVED).amount());
    TaskId<Object> one = asleep(cart.unique("one"));
    TaskId<Object> other = asleep(cart.unique("other"));
    TaskId<?> first = tasks.enqueue(GO.toOrStart(cart.unique("one"), "a").idempotencyKey("daily"));
    result(first);
    delete(first);
    result(tasks.enqueue(GO.toOrStart(cart.unique("other"), "b").idempotencyKey("daily")));
    int carriers = search("task:warren.signal").size();

    tasks.signal(one, APPROVED, new Approval("ops", 1));
    result(one);

    assertThat(search("task:warren.signal")).hasSize(carriers);
    tasks.cancel(other);
  }

  @Test
  void aRaceTakesTheFirstOfSignalsChildrenAndATimeOut() throws Exception {
    TaskId<Object> id =
        tasks.enqueue(
            strict(c -> {
              Subtask<Integer> child = c.start("child", ADD.with(1, 2));
              return List.of(
                  c.awaitFirst("1", Race.of(GO).or(child)).is(child),
                  c.awaitFirst("2", Race.of(GO).orAfter(MOMENT)).hasTimedOut(),
                  c.awaitFirst("3", Race.of(APPROVED).or(GO).orAfter(DAY)).value(GO).orElseThrow());
            }));
    awaitStep(id, "3 WAITING");
    tasks.signal(id, GO, "!");

    assertThat(result(id)).isEqualTo(List.of(true, true, "!"));
  }

  @Test
  void aRetryKeepsTheSignalsThatNoWaitHasTaken() throws Exception {
    TaskId<Object> id =
        tasks.enqueue(
            durable(c -> {
              c.awaitSignal("ok", APPROVED);
              return journal.contains("mended") ? c.awaitSignal("go", GO) : Integer.parseInt("x");
            }));
    tasks.signal(id, GO, "early");
    assertThat(get(id, "/steps").at("/signals/0/name").asString()).isEqualTo("go");
    tasks.signal(id, APPROVED, new Approval("ops", 1));
    awaitState(id, "FAILED");
    note("mended");

    assertThat(result(tasks.retry(id))).isEqualTo("early");
  }

  // --- undo --------------------------------------------------------------------------------------

  @Test
  void anUndoRunsInsideItsOrderedKeyAndAFailedOneIsHeldUntilAnotherBuildIsDeployed()
      throws Exception {
    TaskCall<Object> first =
        plain(c -> journal.contains("mended") ? note("first") : Integer.parseInt("x"));
    TaskCall<Object> second = plain(c -> note("second")).countdown(Duration.ofMillis(300));
    TaskId<Object> id =
        tasks.enqueue(
            strict(
                    c -> {
                      c.undoWith("first", first);
                      c.undoWith("second", second);
                      throw new DoNotRetry("no");
                    })
                .key("undone")
                .inOrder());
    TaskId<Object> next = tasks.enqueue(plain(c -> note("next")).key("undone").inOrder());
    awaitStep(id, "warren.undo WAITING");
    assertThat(heldFor(TaskId.of(get(id, "/steps").at("/steps/2/child/id").asString())))
        .contains("For input string");
    assertThat(steps(id))
        .containsExactly("first FAILED", "second SUCCEEDED", "warren.undo WAITING");
    String remedy = "warren task resume " + get(id, "/steps").at("/steps/2/child/id").asString();
    assertThat(get(id, "/why").at("/reasons/1/detail").asString("")).contains(remedy);
    assertThat(producer.rest().post("/api/v1/tasks/" + id.uuid() + "/retry", Map.of()).body())
        .contains("not-terminal", remedy)
        .doesNotContain("The task has not finished");
    Deadline.await(
        "the problem",
        Deadline.TASK,
        () -> producer.rest().get("/api/v1/overview").body().contains("tasks-held"));
    assertThat(
            search(
                "task:d.plain state:failed parent:"
                    + get(id, "/steps").at("/steps/2/child/id").asString()))
        .hasSize(1);

    note("mended");
    deploy("with-undo");

    result(next);
    assertThat(journal).containsExactly("second", "mended", "first", "next");
  }

  @Test
  void anUndoThatWouldBeRefusedHoldsItsTaskBeforeItGoesOn() {
    TaskId<Object> id =
        tasks.enqueue(
            strict(c -> {
              c.undoWith("refund", ADD.with(1, 1).onQueue("nowhere"));
              return note("went on");
            }));

    assertThat(heldFor(id)).contains("the call of undo 'refund' is refused");
    assertThat(journal).isEmpty();
    tasks.cancel(id);
  }

  @Test
  void aChildThatNeedsTheOrderedKeyOfItsParentIsRefused() {
    TaskId<Object> id =
        tasks.enqueue(
            durable(c -> c.apply("child", ADD.with(1, 1).key("own").inOrder()))
                .key("own")
                .inOrder());

    assertThat(heldFor(id)).contains("would wait for ever");
  }

  // --- size and time -----------------------------------------------------------------------------

  @Test
  void aTaskContinuesUnderItsIdWithItsSignalsAndNewKeys() throws Exception {
    TaskCall<Object> last =
        strict(c -> {
          c.step("a", () -> note(c.idempotencyKey()));
          return c.awaitSignal("go", GO);
        });
    TaskId<Object> id =
        tasks.enqueue(
            strict(
                    c -> {
                      c.step("a", () -> note(c.idempotencyKey()));
                      c.awaitSignal("ok", APPROVED);
                      return c.continueAs(last);
                    })
                .label("plan", "gold"));
    tasks.signal(id, GO, "early");
    tasks.signal(id, APPROVED, new Approval("ops", 1));

    assertThat(result(id)).isEqualTo("early");
    assertThat(journal).hasSize(2).doesNotHaveDuplicates();
    assertThat(steps(id)).containsExactly("a SUCCEEDED", "go SUCCEEDED");
    assertThat(get(id, "/steps").path("round").asInt()).isEqualTo(1);
    assertThat(get(id, "").at("/options/labels/plan").asString()).isEqualTo("gold");
  }

  @Test
  void resultsOfChildrenCountTowardsTheSizeOfTheirParent() {
    Group<Object> large = Group.of(Collections.nCopies(20, plain(c -> "x".repeat(900_000))));

    TaskId<Object> id = tasks.enqueue(durable(c -> c.apply("all", large).size()));

    assertThat(get(awaitWaiting(id, "repair"), "").path("error").toString())
        .contains("ResultsTooLarge");
  }

  // --- values, streams and labels ----------------------------------------------------------------

  record Card(String owner, @Secret String number) {}

  private HttpResponse<Stream<String>> follow(Object id, String lastEvent) throws Exception {
    return HttpClient.newHttpClient()
        .send(
            HttpRequest.newBuilder(
                    URI.create(
                        producer.rest().base()
                            + "/api/v1/tasks/"
                            + id
                            + "/streams/said/events?after=0"))
                .header("Last-Event-ID", lastEvent)
                .timeout(Deadline.TASK)
                .build(),
            HttpResponse.BodyHandlers.ofLines());
  }

  @Test
  void readersFollowARunningTaskInJavaAndAsEventsAndLearnOfARetraction() throws Exception {
    CountDownLatch isRead = new CountDownLatch(1);
    TaskId<Object> id =
        tasks.enqueue(
            plain(
                    c -> {
                      c.append(Saga.SAID, "a");
                      c.append(Saga.SAID, c.attempt() == 1 ? "b" : "B");
                      isRead.await();
                      return 1 / (c.attempt() - 1);
                    })
                .maxRetries(1));
    Iterator<StreamEvent<String>> inJava = tasks.follow(id, Saga.SAID, 1).iterator();
    Iterator<String> lines =
        follow(id, "1")
            .body()
            .filter(line -> line.matches("[a-z]+:.+"))
            .map(line -> line.replaceFirst("^data: ", "data:")) // the protocol allows both
            .iterator();

    assertThat(inJava.next()).isEqualTo(new StreamEvent.Chunk<>(2, "b"));
    assertThat(List.of(lines.next(), lines.next(), lines.next()))
        .containsExactly("id:2", "event:chunk", "data:{\"offset\":2,\"value\":\"b\"}");
    isRead.countDown();

    assertThat(inJava)
        .toIterable()
        .containsExactly(new StreamEvent.Retraction<>(3, 2, 2), new StreamEvent.Chunk<>(4, "B"));
    assertThat(lines)
        .toIterable()
        .containsExactly(
            "id:3",
            "event:retraction",
            "data:{\"offset\":3,\"from\":2,\"to\":2}",
            "id:4",
            "event:chunk",
            "data:{\"offset\":4,\"value\":\"B\"}",
            "event:end",
            "data:{\"offset\":4}");
    assertThat(get(id, "/streams/said").toString())
        .isEqualTo(
            "{\"events\":[{\"offset\":1,\"value\":\"a\"},{\"offset\":4,\"value\":\"B\"}],\"next\":4,\"ended\":true}");
    assertThat(follow(id, "x").statusCode()).isEqualTo(422);
    assertThat(follow(UUID.randomUUID(), "0").statusCode()).isEqualTo(404);
  }

  @Test
  void restHidesTheSecretsInValuesAndChunksAndJavaGetsThem() throws Exception {
    TaskValue<Card> card = TaskValue.of("card", Card.class);
    TaskId<Object> id =
        tasks.enqueue(
            durable(c -> {
              Card its = c.step("card", Card.class, () -> new Card("Ann", "4111111"));
              c.publish(card, its);
              c.append(Saga.SAID, "charged " + its.number());
              return null;
            }));

    assertThat(tasks.value(id, card, Deadline.TASK)).hasValue(new Card("Ann", "4111111"));
    assertThat(tasks.follow(id, Saga.SAID, 0))
        .containsExactly(new StreamEvent.Chunk<>(1, "charged 4111111"));
    assertThat(get(id, "/output").toString())
        .isEqualTo(
            "{\"values\":[{\"name\":\"card\",\"value\":{\"owner\":\"Ann\",\"number\":\"[secret]\"}}],\"streams\":[{\"name\":\"said\",\"offset\":1}]}");
    assertThat(get(id, "/streams/said").at("/events/0/value").asString()).isEqualTo("[secret]");
  }

  @Test
  void restHidesARecordOrAMapThatQuotesASecret() throws Exception {
    TaskValue<Card> receipt = TaskValue.of("receipt", Card.class);
    TaskId<Object> id =
        tasks.enqueue(
            durable(c -> {
              String number = c.step("card", Card.class, () -> new Card("Ann", "4111111")).number();
              c.publish(receipt, new Card("owner of " + number, ""));
              c.publish(TaskValue.of("name", Object.class), Map.of(number, true));
              c.publish(TaskValue.of("number", Object.class), List.of(Long.valueOf(number)));
              return null;
            }));
    result(id);

    assertThat(get(id, "/output").toString()).doesNotContain("4111111");
    assertThat(tasks.value(id, receipt, Deadline.TASK)).hasValue(new Card("owner of 4111111", ""));
  }

  @Test
  void aValueOfTheContextLabelsTheTasksOfEachDoor() throws Exception {
    String header = "context-mdc-tenant";
    Map<String, Object> options = Map.of("headers", Map.of("tenant", "t-77"));
    result(tasks.enqueue(durable(c -> c.apply("child", ADD.with(1, 2))).header(header, "t-77")));
    result(tasks.enqueue(ADD.with(1, 2).header(header, "t-77").label("tenant", "own")));
    producer
        .rest()
        .post("/api/v1/tasks", Map.of("task", "d.add", "args", List.of(1, 2), "options", options));
    Rest.Answer group =
        producer
            .rest()
            .post(
                "/api/v1/groups",
                "application/json",
"""
{"task": "d.sum", "options": {"headers": {"tenant": "t-77"}}, "items": [[1]]}\
""");
    assertThat(group.status()).as(group.body()).isEqualTo(202);
    producer
        .rest()
        .put(
            "/api/v1/schedules/of-t-77",
            """
            {"when": [{"cron": "0 0 1 1 *"}], "task": "d.sum", "args": [[1]], "options": {"headers": {"tenant": "t-77"}}}\
            """);
    Rest.Answer run = producer.rest().post("/api/v1/schedules/of-t-77/run", Map.of());
    assertThat(run.status()).as(run.body()).isEqualTo(202);

    Deadline.awaitAsserted(
        "the search finds them",
        Deadline.TASK,
        () ->
            assertThat(
                    search("label.tenant:t-77")
                        .valueStream()
                        .map(task -> task.path("task").asString()))
                .containsExactlyInAnyOrder("d.run", "d.add", "d.add", "d.sum", "d.sum"));
    assertThatThrownBy(() -> tasks.enqueue(ADD.with(1, 2).header(header, "x".repeat(201))))
        .hasMessageContaining("warren.producer.context-labels");
  }
}
