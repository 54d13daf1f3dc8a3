package dev.warren.it.durable;

import static dev.warren.it.durable.DurableWork.ADD;
import static dev.warren.it.durable.DurableWork.durable;
import static dev.warren.it.durable.DurableWork.plain;
import static dev.warren.it.durable.DurableWork.strict;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.Group;
import dev.warren.Signal;
import dev.warren.TaskCall;
import dev.warren.TaskId;
import dev.warren.it.durable.DurableWork.Code;
import dev.warren.it.durable.DurableWork.Declined;
import dev.warren.it.kit.Deadline;
import dev.warren.worker.DoNotRetry;
import dev.warren.worker.Race;
import dev.warren.worker.Rehearsal;
import dev.warren.worker.Retry;
import dev.warren.worker.StepTimeoutException;
import dev.warren.worker.Subtask;
import dev.warren.worker.TaskContext;
import dev.warren.worker.plain.Worker;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.JsonNode;

/** Durable tasks under deployments, mistakes and time. */
abstract class LongTasksContract extends DurableContract {
  record Approval(String by, int amount) {}

  private static final Signal<Approval> APPROVED = Signal.of("order/approved", Approval.class);

  private String heldFor(TaskId<?> id) {
    return get(awaitWaiting(id, "repair"), "").at("/error/message").asString();
  }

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
        strict(
            c ->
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
  }

  @Test
  void aLinkageErrorAndAStepOfAnotherKindHoldTheEarlierFormToo() {
    Map.<String, Code>of(
            "gone",
            c -> {
              throw new NoSuchMethodError("gone");
            },
            "is recorded as a STEP",
            c -> c.awaitSignal("charge", GO))
        .forEach(
            (why, code) -> {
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
            strict(
                c -> {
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
            strict(
                c -> {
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

  @Test
  void theRetriesOfTheEarlierFormCountSinceTheLastNewStep() throws Exception {
    TaskId<Object> id =
        tasks.enqueue(
            durable(
                    c -> {
                      for (String name : List.of("a", "b", "c")) {
                        c.step(name, () -> failBefore(2, name));
                        c.sleep("after " + name, Duration.ofMillis(1));
                      }
                      return "done";
                    })
                .maxRetries(1));

    assertThat(result(id)).isEqualTo("done");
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

  // --- all runs see the same ---------------------------------------------------------------------

  @Test
  void aCaughtExceptionComesBackWithItsClassFieldsAndCauseAfterAWait() throws Exception {
    result(
        tasks.enqueue(
            durable(
                c -> {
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
  void failuresOfStepsInThreadsAreIndependentAndRunAgain() throws Exception {
    TaskId<Object> id =
        tasks.enqueue(
            durable(
                    c -> {
                      CountDownLatch failed = new CountDownLatch(1);
                      CompletableFuture<?> first =
                          CompletableFuture.runAsync(() -> c.step("a", () -> failOnce(c)))
                              .whenComplete((value, error) -> failed.countDown());
                      failed.await();
                      CompletableFuture<?> second =
                          CompletableFuture.runAsync(() -> c.step("b", () -> failOnce(c)));
                      CompletableFuture.allOf(first, second).join();
                      return c.attempt();
                    })
                .maxRetries(1));

    assertThat(result(id)).isEqualTo(2);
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
            strict(
                c -> {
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

    tasks.signal(id, Signal.of(APPROVED.name(), String.class), "yes");
    Deadline.await(
        "it is set aside",
        Deadline.TASK,
        () -> get(id, "/steps").at("/signals/0/setAside").asString("").contains("does not fit"));

    assertThat(producer.rest().post(path, new Approval("ops", 12)).status()).isEqualTo(202);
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

  @Test
  void aRaceTakesTheFirstOfSignalsChildrenAndATimeOut() throws Exception {
    TaskId<Object> id =
        tasks.enqueue(
            strict(
                c -> {
                  Subtask<Integer> child = c.start("child", ADD.with(1, 2));
                  return List.of(
                      c.awaitFirst("1", Race.of(GO).or(child)).is(child),
                      c.awaitFirst("2", Race.of(GO).orAfter(MOMENT)).hasTimedOut(),
                      c.awaitFirst("3", Race.of(APPROVED).or(GO).orAfter(DAY))
                          .value(GO)
                          .orElseThrow());
                }));
    awaitStep(id, "3 WAITING");
    tasks.signal(id, GO, "!");

    assertThat(result(id)).isEqualTo(List.of(true, true, "!"));
  }

  @Test
  void aRetryKeepsTheSignalsThatNoWaitHasTaken() throws Exception {
    TaskId<Object> id =
        tasks.enqueue(
            durable(
                c -> {
                  c.awaitSignal("ok", APPROVED);
                  return journal.contains("mended")
                      ? c.awaitSignal("go", GO)
                      : Integer.parseInt("x");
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
  void anUndoRunsInsideItsOrderedKeyAndAFailedOneIsAProblemUntilItRunsAgain() throws Exception {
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
    result(tasks.enqueue(plain(c -> note("next")).key("undone").inOrder()));
    assertThat(journal).containsExactly("second", "next");
    assertThat(steps(id)).containsExactly("first FAILED", "second SUCCEEDED", "warren.undo FAILED");
    Deadline.await(
        "the problem",
        Deadline.TASK,
        () -> producer.rest().get("/api/v1/overview").body().contains("undo-failed"));

    note("mended");
    result(tasks.retry(TaskId.of(get(id, "/steps").at("/steps/2/child/id").asString())));

    assertThat(journal).containsExactly("second", "next", "mended", "first");
  }

  @Test
  void anUndoThatWouldBeRefusedHoldsItsTaskBeforeItGoesOn() {
    TaskId<Object> id =
        tasks.enqueue(
            strict(
                c -> {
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

    assertThatThrownBy(() -> result(id)).hasMessageContaining("would wait for ever");
  }

  // --- size and time -----------------------------------------------------------------------------

  @Test
  void aTaskContinuesUnderItsIdWithItsSignalsAndNewKeys() throws Exception {
    TaskCall<Object> last =
        strict(
            c -> {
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

    assertThatThrownBy(() -> result(id)).hasMessageContaining("ResultsTooLarge");
  }
}
