package dev.warren.test;

import static java.time.Duration.ofDays;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import dev.warren.AsyncResult;
import dev.warren.BulkResult;
import dev.warren.Chain;
import dev.warren.Cron;
import dev.warren.Limit;
import dev.warren.Limits;
import dev.warren.Page;
import dev.warren.Schedules;
import dev.warren.Secret;
import dev.warren.Signal;
import dev.warren.StoredTasks;
import dev.warren.TaskCall;
import dev.warren.TaskCount;
import dev.warren.TaskId;
import dev.warren.TaskQuery;
import dev.warren.TaskRef;
import dev.warren.TaskStatus;
import dev.warren.TaskStatus.State;
import dev.warren.TaskStep;
import dev.warren.WarrenException;
import dev.warren.WarrenException.RequestRefusedException;
import dev.warren.Workflows;
import dev.warren.worker.DoNotRetry;
import dev.warren.worker.Durable;
import dev.warren.worker.Retry;
import dev.warren.worker.Snooze;
import dev.warren.worker.Task;
import dev.warren.worker.TaskContext;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Flow;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** An application searches, watches and changes its own tasks. */
@Tag("slow")
class SteeringTest {
  private static final TaskRef<String> ECHO = TaskRef.of("echo", String.class);
  private static final TaskRef<Object> FLAKY = TaskRef.of("flaky", Object.class);
  private static final TaskRef<String> ORDER = TaskRef.of("order", String.class);
  private static final TaskRef<Card> CARD = TaskRef.of("card", Card.class);
  private static final TaskRef<Object> SLEEPY = TaskRef.of("sleepy", Object.class);
  private static final TaskRef<Object> SLEEPY_STEP = TaskRef.of("sleepy.step", Object.class);
  private static final TaskRef<Object> PURCHASE = TaskRef.of("purchase", Object.class);
  private static final TaskRef<Object> PAY = TaskRef.of("pay", Object.class);
  private static final Signal<String> PAID = Signal.of("paid", String.class);

  record Card(String owner, @Secret String number) {}

  /** Each run, with its second. */
  private final List<String> journal = new CopyOnWriteArrayList<>();

  private volatile boolean isBroken = true;
  @AutoClose private final WarrenProbe probe = WarrenProbe.of(new Work());
  private final StoredTasks tasks = probe.warren().stored();
  private final Instant start = probe.clock().instant();

  final class Work {
    @Durable("decline")
    public void decline(Card card, TaskContext context) {
      try {
        context.step(
            "charge",
            Retry.times(1),
            () -> {
              throw new IllegalStateException("declined: " + card.number());
            });
      } catch (IllegalStateException e) {
        journal.add(e.getMessage());
      }
      context.awaitSignal("paid", PAID);
    }

    @Task("echo")
    public String echo(String text) {
      journal.add(text + "@" + Duration.between(start, probe.clock().instant()).toSeconds());
      return text + TaskContext.current().headers().getOrDefault("tenant", "");
    }

    @Task("flaky")
    public void flaky() {
      if (isBroken) {
        throw new IllegalStateException("broken");
      }
    }

    @Task("card")
    public Card card() {
      return new Card("ann", "4111");
    }

    @Durable("order")
    public String order(TaskContext c) {
      c.apply("pack", ECHO.with("pack"));
      return c.awaitSignal("payment", PAID, ofDays(3)).orElse("late");
    }

    @Durable("purchase")
    public void purchase(boolean waits, TaskContext c) {
      c.undoWith("refund", ECHO.with("refund").countdown(ofSeconds(waits ? 60 : 0)));
      if (waits) {
        c.awaitSignal("payment", PAID);
      }
      c.apply("pay", PAY.with());
    }

    @Task("pay")
    public void pay() {
      if (isBroken) {
        throw new DoNotRetry("declined");
      }
      echo("paid");
    }

    /** Snoozes three times, fails once, and succeeds. */
    @Task(value = "sleepy", maxRetries = 1, backoff = "1ms")
    public void sleepy(String name) {
      echo(name);
      long runs = journal.stream().filter(line -> line.startsWith(name + "@")).count();
      if (runs <= 3) {
        throw Snooze.of(ofSeconds(10)).closingKey("ocr");
      }
      if (runs == 4) {
        throw new IllegalStateException("once");
      }
    }

    @Durable("sleepy.step")
    public void sleepyStep(String name, TaskContext c) {
      c.step("before", () -> journal.add("before"));
      c.step("ask", Retry.times(2).backoff("1ms"), () -> sleepy(name));
    }
  }

  private List<String> ids(TaskQuery query) {
    return tasks.search(query).items().stream().map(task -> task.id().toString()).toList();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"acme", "a b", "a,b", "*", "x\" label.tenant:\"other", "back\\", "“o”", "-a:b"})
  void aLabelFindsTheTasksOfItsValueOnly(String tenant) {
    TaskId<String> mine = tasks.enqueue(ECHO.with("1").label("tenant", tenant));
    List.of("other", "a", "b")
        .forEach(other -> tasks.enqueue(ECHO.with("2").label("tenant", other)));

    assertThat(ids(TaskQuery.label("tenant", tenant))).containsExactly(mine.toString());
  }

  @Test
  void aSearchFromAUserCannotUndoAnotherCondition() {
    assertThatThrownBy(() -> TaskQuery.all().matching("-task:\"")).hasMessageContaining("partner");
    assertThatThrownBy(() -> TaskQuery.all().matching(" ")).hasMessageContaining("one term");
    assertThatThrownBy(() -> tasks.search(TaskQuery.all().matching("colour:red")))
        .isInstanceOf(RequestRefusedException.class)
        .hasMessageContaining("no field 'colour'");
    assertThatThrownBy(() -> tasks.search(TaskQuery.all().after("7")))
        .isInstanceOf(RequestRefusedException.class)
        .hasMessageContaining("cursor");
  }

  @Test
  void pagesGiveEachTaskOnceAndTheLastOneHasNoCursor() {
    List<TaskId<String>> all = tasks.enqueueAll(Collections.nCopies(6, ECHO.with("x")));
    probe.drain();

    Page<TaskStatus<?>> first = tasks.search(TaskQuery.all().limit(3));
    Page<TaskStatus<?>> second = tasks.search(TaskQuery.all().limit(3).after(first.next()));

    assertThat(
            Stream.concat(first.items().stream(), second.items().stream())
                .<Object>map(TaskStatus::id))
        .containsExactlyInAnyOrderElementsOf(all);
    assertThat(second.next()).isNull();
    assertThat(first.items().get(0).result()).isEqualTo("x");
    assertThat(tasks.count(TaskQuery.all().task(ECHO).limit(1))).isEqualTo(new TaskCount(6, true));
  }

  @Test
  void aDurableTaskShowsItsStepsItsChildrenAndItsWait() {
    TaskId<String> order = tasks.enqueue(ORDER.with());
    assertThat(tasks.find(order).orElseThrow().waitsFor().reason())
        .isEqualTo(TaskStatus.Wait.Reason.SLOT);
    probe.drain();

    TaskStatus<?> child = tasks.search(TaskQuery.all().childrenOf(order)).items().get(0);

    assertThat(tasks.find(order).orElseThrow().waitsFor())
        .isEqualTo(new TaskStatus.Wait(TaskStatus.Wait.Reason.SIGNAL, "payment", List.of("paid")));
    assertThat(tasks.steps(order))
        .extracting(TaskStep::name, TaskStep::kind, TaskStep::child)
        .containsExactly(tuple("pack", "child", child.id()), tuple("payment", "signal", null));
    assertThat((Object) child.parent()).isEqualTo(order);
    assertThat(ids(TaskQuery.all().roots())).containsExactly(order.toString());
    assertThat(ids(TaskQuery.all().matching("-parent:none")))
        .containsExactly(child.id().toString());
    assertThatThrownBy(() -> tasks.steps(TaskId.of(UUID.randomUUID().toString())))
        .isInstanceOf(WarrenException.NoSuchTaskException.class);
  }

  @Test
  void aStatusIsPlainJsonWithoutSecretsAndTraces() {
    tasks.enqueue(FLAKY.with());
    TaskId<Card> card = tasks.enqueue(CARD.with());
    probe.drain();

    JsonNode found =
        JsonMapper.shared().valueToTree(tasks.find(TaskId.of(card.toString())).orElseThrow());
    JsonNode page = JsonMapper.shared().valueToTree(tasks.search(TaskQuery.all().failed()));

    assertThat(found.path("id").asString()).isEqualTo(card.toString());
    assertThat(found.path("result").toString())
        .isEqualTo("{\"owner\":\"ann\",\"number\":\"[secret]\"}");
    assertThat(found.propertyNames()).doesNotContain("mapper", "decoder", "json");
    assertThat(page.at("/items/0/failure").toString())
        .isEqualTo("{\"type\":\"IllegalStateException\",\"message\":\"broken\"}");
  }

  @Test
  void aSecretInAStepsExceptionReachesALaterRunButNoView() {
    TaskId<?> id =
        tasks.enqueue(TaskRef.of("decline", Object.class).with(new Card("ann", "xyzzy")));
    probe.drain();
    tasks.signal(id, PAID, "cash");
    probe.drain();

    assertThat(journal).containsExactly("declined: xyzzy", "declined: xyzzy");
    assertThat(JsonMapper.shared().writeValueAsString(tasks.steps(id)))
        .contains("declined: [secret]")
        .doesNotContain("xyzzy");
  }

  @Test
  void aQueryCancelsItsTasksAndNoOthers() {
    tasks.enqueueAll(Collections.nCopies(130, ECHO.with("mine").label("tenant", "a")));
    tasks.enqueue(ECHO.with("other").label("tenant", "b"));

    assertThatThrownBy(() -> tasks.cancelAll(TaskQuery.label("tenant", "a").limit(100)))
        .hasMessageContaining("not one page");
    assertThat(tasks.cancelAll(TaskQuery.label("tenant", "a")).changed()).isEqualTo(130);
    probe.drain();

    assertThat(journal).containsExactly("other@0");
  }

  @Test
  void aQueryRetriesEachFailureOnceAndAKeptIdLeadsToItsRetry() {
    TaskId<Object> kept = tasks.enqueue(FLAKY.with());
    probe.drain();
    isBroken = false;

    assertThatThrownBy(() -> tasks.retryAll(TaskQuery.all()))
        .hasMessageContaining("must name a state");
    assertThat(tasks.retryAll(TaskQuery.all().failed()).changed()).isEqualTo(1);
    assertThat(tasks.retryAll(TaskQuery.all().failed()).changed()).isZero();
    probe.drain();

    TaskId<Object> retry = tasks.find(kept).orElseThrow().retriedAs();
    assertThat(tasks.find(retry).orElseThrow().state()).isEqualTo(State.SUCCEEDED);
    assertThat(tasks.deleteAll(TaskQuery.all().failed()).changed()).isEqualTo(1);
    assertThat(tasks.find(kept)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aQueryDoesNotRetryAChildBesideItsParent(boolean isDurable) {
    TaskQuery failed = TaskQuery.label("tenant", "a").failed();
    TaskCall<Object> parent =
        isDurable ? PURCHASE.with(false) : Workflows.call(Chain.of(PAY.with()));
    tasks.enqueue(parent.label("tenant", "a"));
    probe.drain();
    isBroken = false;

    assertThat(tasks.retryAll(failed)).isEqualTo(new BulkResult(1, Map.of("runs-with-parent", 1L)));
    assertThat(tasks.retryAll(failed).changed()).isZero();
    probe.drain();

    assertThat(journal).containsOnlyOnce("paid@0");
  }

  @Test
  void aSecondCancelOfAQueryLeavesTheUndoAlone() {
    tasks.enqueue(PURCHASE.with(true).label("tenant", "a"));
    probe.drain();

    tasks.cancelAll(TaskQuery.label("tenant", "a"));
    probe.drain();
    assertThat(tasks.cancelAll(TaskQuery.label("tenant", "a")).skipped()).containsOnlyKeys("undo");
    probe.advance(ofSeconds(60));

    assertThat(journal).containsExactly("refund@60");
  }

  @RepeatedTest(2)
  void aPausedQueueBeginsNoTaskAndTheNextTestFindsItRunning() {
    tasks.enqueue(ECHO.with("before"));
    probe.drain();
    tasks.pauseQueue("tasks", "a move");
    TaskId<String> during = tasks.enqueue(ECHO.with("during"));
    assertThat(tasks.find(during).orElseThrow().waitsFor().reason())
        .isEqualTo(TaskStatus.Wait.Reason.PAUSE);
    probe.advance(ofSeconds(30));
    assertThat(probe.warren().pool().queue().size()).as("the task waits in its queue").isOne();
    tasks.resumeQueue("tasks");
    probe.drain();

    assertThat(journal).containsExactly("before@0", "during@30");
    assertThatThrownBy(() -> tasks.pauseQueue("typo", ""))
        .hasMessageContaining("knows no queue 'typo'");
    tasks.pauseQueue("tasks", "left behind");
  }

  @Test
  void aWatcherGetsTheWaitAndThenTheEnd() throws Exception {
    TaskId<String> order = tasks.enqueue(ORDER.with());
    BlockingQueue<TaskStatus<String>> seen = new LinkedBlockingQueue<>();
    CompletableFuture<TaskStatus<String>> end = tasks.watch(order, seen::add);
    assertThat(seen.poll(30, TimeUnit.SECONDS).state()).isEqualTo(State.QUEUED);

    probe.drain();
    TaskStatus.Wait wait = null;
    while (wait == null || wait.reason() != TaskStatus.Wait.Reason.SIGNAL) {
      wait = seen.poll(30, TimeUnit.SECONDS).waitsFor();
    }
    probe.signal(order, PAID, "card").drain();

    assertThat(end.get(30, TimeUnit.SECONDS).result()).isEqualTo("card");
    assertThat(seen).last().extracting(TaskStatus::state).isEqualTo(State.SUCCEEDED);
  }

  @Test
  void aListenerThatThrowsEndsItsWatchAndNotTheTask() {
    TaskId<String> id = tasks.enqueue(ECHO.with("x"));

    assertThat(
            tasks.watch(
                id,
                status -> {
                  throw new IllegalStateException("gone");
                }))
        .failsWithin(ofSeconds(30))
        .withThrowableThat()
        .withMessageContaining("gone");
    probe.drain();

    assertThat(journal).containsExactly("x@0");
  }

  @Test
  void aSubscriberGetsNothingWithoutDemandAndThenTheLastStatus() throws Exception {
    TaskId<String> id = tasks.enqueue(ECHO.with("x"));
    probe.drain();
    BlockingQueue<Object> signals = new LinkedBlockingQueue<>();
    tasks
        .changes(id)
        .subscribe(
            new Flow.Subscriber<>() {
              @Override
              public void onSubscribe(Flow.Subscription subscription) {
                signals.add(subscription);
              }

              @Override
              public void onNext(TaskStatus<String> status) {
                signals.add(status.state());
              }

              @Override
              public void onError(Throwable failure) {
                signals.add(failure);
              }

              @Override
              public void onComplete() {
                signals.add("complete");
              }
            });
    Flow.Subscription subscription = (Flow.Subscription) signals.remove();
    tasks.watch(id, status -> {}).get(30, TimeUnit.SECONDS);
    assertThat(signals).isEmpty();

    subscription.request(1);

    assertThat(signals.poll(30, TimeUnit.SECONDS)).isEqualTo(State.SUCCEEDED);
    assertThat(signals.poll(30, TimeUnit.SECONDS)).isEqualTo("complete");
  }

  @Test
  void aScheduleFiresItsCallWithTheContextOfItsPutUntilItIsPausedOrDeleted() {
    AtomicReference<String> tenant = new AtomicReference<>("acme");
    probe
        .warren()
        .intercept(call -> call.task().equals(ECHO) ? call.header("tenant", tenant.get()) : call);
    Schedules schedules = tasks.schedules();
    schedules.put(
        "digest-acme",
        Cron.every(ofDays(1))
            .overlap(Cron.Overlap.QUEUE_ONE)
            .catchUp(Cron.CatchUp.ALL)
            .jitter(ofSeconds(1)),
        ECHO.with("${tick} $${x} ").label("tenant", "acme"));
    tenant.set("other");
    probe.assertNothingEnqueued().advance(ofDays(2));
    schedules.pause("digest-acme");
    probe.advance(ofDays(2));
    assertThat(schedules.find("digest-acme").orElseThrow().paused()).isTrue();
    schedules.resume("digest-acme");
    TaskId<Object> extra = schedules.runNow("digest-acme");
    assertThat(schedules.list("digest", null).items())
        .extracting(Schedules.Status::task)
        .containsExactly("echo");
    schedules.delete("digest-acme");
    schedules.delete("digest-acme");
    probe.advance(ofDays(2));

    assertThat(tasks.search(TaskQuery.label("tenant", "acme")).items())
        .<Object>extracting(TaskStatus::result)
        .containsExactlyElementsOf(Collections.nCopies(3, "${tick} $${x} acme"));
    assertThat(ids(TaskQuery.all().schedule("digest-acme"))).contains(extra.toString());
    assertThat(schedules.find("digest-acme")).isEmpty();
  }

  @Test
  void aWrongScheduleIsRefusedWithItsCauseAndCannotBeRetried() {
    Schedules schedules = tasks.schedules();
    Cron daily = Cron.of("0 7 * * *", ZoneOffset.UTC);

    assertThatThrownBy(
            () -> schedules.put("a", Cron.of("0 25 * * *", ZoneOffset.UTC), ECHO.with("")))
        .hasMessageContaining("0 25 * * *");
    assertThatThrownBy(() -> schedules.put("Acme Inc", daily, ECHO.with("")))
        .hasMessageContaining("a-z");
    assertThatThrownBy(() -> schedules.put("a", daily, ECHO.with("").countdown(ofSeconds(1))))
        .hasMessageContaining("each tick");
    assertThatThrownBy(() -> schedules.put("a", daily, ECHO.with("").onQueue("typo")))
        .isInstanceOf(RequestRefusedException.class)
        .hasMessageContainingAll("schedule 'a' is not changed", "queue");
    TaskId<?> refused =
        tasks.search(TaskQuery.all().task(Schedules.TASK).failed()).items().get(0).id();
    assertThatThrownBy(() -> tasks.retry(refused)).hasMessageContaining("make it again");
  }

  @Test
  void aKeysOwnNumbersReplaceThoseForEachKey() {
    Limits limits = tasks.limits();
    assertThatThrownBy(() -> limits.put("ocr", "a", Limit.NONE))
        .hasMessageContaining("put the limit first");
    limits.put("ocr", Limit.NONE, Limit.rate("1/m"));
    limits.put("ocr", "gold", Limit.rate("6/m"));
    for (String key : List.of("gold", "gold", "free", "free")) {
      tasks.enqueue(ECHO.with(key).key(key).limits("ocr"));
    }

    probe.advance(ofMinutes(2));

    assertThat(journal).containsExactlyInAnyOrder("gold@0", "free@0", "gold@10", "free@60");
    assertThat(limits.find("ocr", "gold")).contains(Limit.rate("6/m"));
    assertThat(limits.find("ocr").orElseThrow().perKey()).isEqualTo(Limit.rate("1/m"));
    assertThat(limits.delete("ocr")).isTrue();
    assertThat(limits.find("ocr", "gold")).isEmpty();
  }

  @Test
  void pausedKeysHoldBackNoOtherAndGoOnWhenTheirNumbersChange() {
    Limits limits = tasks.limits();
    limits.put("ocr", Limit.concurrent(1), Limit.concurrent(0));
    limits.put("ocr", "paid", Limit.concurrent(1));
    IntStream.range(0, 5)
        .forEach(i -> tasks.enqueue(ECHO.with("k" + i).key("k" + i).limits("ocr")));
    tasks.enqueue(ECHO.with("paid").key("paid").limits("ocr"));

    probe.advance(ofSeconds(10));
    limits.put("ocr", "k3", Limit.concurrent(1));
    probe.advance(ofSeconds(10));
    assertThat(journal).containsExactly("paid@0", "k3@10");

    limits.put("ocr", Limit.concurrent(1));
    probe.drain();
    assertThat(journal).hasSize(6);
  }

  @ParameterizedTest
  @ValueSource(strings = {"direct", "stored", "budget", "limited", "step"})
  void aSnoozeUsesUpNoRetry(String way) {
    tasks.limits().put("ocr", Limit.NONE);
    TaskCall<Object> call = SLEEPY.with(way);
    AsyncResult<Object> result =
        switch (way) {
          case "direct" -> probe.warren().pool().applyAsync(call);
          case "stored" -> tasks.result(tasks.enqueue(call));
          case "budget" -> tasks.result(tasks.enqueue(call.maxRetries(1)));
          case "limited" -> tasks.result(tasks.enqueue(call.key("a").limits("ocr")));
          default -> tasks.result(tasks.enqueue(SLEEPY_STEP.with(way)));
        };

    probe.advance(ofMinutes(1));

    assertThat(result.isSuccessful()).isTrue();
    assertThat(journal.stream().filter(line -> line.contains("@")))
        .containsExactly(way + "@0", way + "@10", way + "@20", way + "@30", way + "@30");
    assertThat(journal.stream().filter("before"::equals)).hasSizeLessThan(2);
  }

  @Test
  void aSnoozeClosesItsKeyOnly() {
    tasks.limits().put("ocr", Limit.NONE);
    tasks.enqueue(SLEEPY.with("first").key("a").limits("ocr"));
    probe.drain();
    tasks.enqueueAll(
        List.of(ECHO.with("a").key("a").limits("ocr"), ECHO.with("b").key("b").limits("ocr")));

    probe.advance(ofSeconds(9));

    assertThat(journal).containsExactly("first@0", "b@0");
  }

  @Test
  void aCallThatNoEngineCouldReadIsRefusedBeforeItIsSent() {
    for (Object value :
        List.of("cut \ud83d", "a\0b", Double.NaN, Collections.nCopies(110_000, 1))) {
      assertThatThrownBy(() -> tasks.enqueue(ECHO.with(List.of(value))))
          .hasMessageContaining("cannot be stored");
    }
    assertThat(tasks.count(TaskQuery.all()).value()).isZero();
  }
}
