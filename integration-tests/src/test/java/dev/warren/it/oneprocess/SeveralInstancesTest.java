package dev.warren.it.oneprocess;

import static dev.warren.it.oneprocess.Chores.APPROVAL;
import static dev.warren.it.oneprocess.Chores.APPROVED;
import static dev.warren.it.oneprocess.Chores.HOLD;
import static dev.warren.it.oneprocess.Chores.PLAIN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.parallel.ExecutionMode.CONCURRENT;

import dev.warren.StoredTasks;
import dev.warren.TaskCall;
import dev.warren.TaskId;
import dev.warren.TaskRef;
import dev.warren.TaskStatus.State;
import dev.warren.Warren;
import dev.warren.engine.api.QueriesApi;
import dev.warren.engine.db.Database;
import dev.warren.engine.queue.PausedQueues;
import dev.warren.engine.queue.QueuePauses;
import dev.warren.it.kit.Deadline;
import dev.warren.it.kit.TestPostgres;
import dev.warren.wire.Precondition;
import dev.warren.worker.Durable;
import dev.warren.worker.Task;
import dev.warren.worker.TaskContext;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;

/** Instances without RabbitMQ share one PostgreSQL, and all of them run its tasks. */
@NullMarked
class SeveralInstancesTest {
  private static final TaskRef<String> WAIT = TaskRef.of("wait", String.class);
  private static final TaskRef<String> STEP = TaskRef.of("step", String.class);
  private static final TaskRef<String> OF_A = TaskRef.of("a", String.class);
  private static final TaskRef<String> OF_B = TaskRef.of("b", String.class);

  private final String database = TestPostgres.shared().newDatabase();
  private final List<String> events = new CopyOnWriteArrayList<>();
  private final CountDownLatch release = new CountDownLatch(1);
  @AutoClose private final Instance a = new Instance(database);
  @AutoClose private final Instance b = new Instance(database);

  class Work {
    private final String instance;

    Work(String instance) {
      this.instance = instance;
    }

    /** Returns early when it is interrupted, which must not count as its result. */
    @Task("wait")
    public String waitForRelease(String tag) {
      events.add(instance + " begins " + tag);
      try {
        release.await();
        return instance;
      } catch (InterruptedException e) {
        events.add(instance + " abandons " + tag);
        return "unfinished";
      }
    }

    @Durable("step")
    public String waitInAStep(String tag, TaskContext context) {
      return context.step("wait", String.class, () -> waitForRelease(tag));
    }

    @Task(value = "fail", maxRetries = 1, backoff = "1h", maxBackoff = "1h")
    public void fail() {
      events.add("fails");
      throw new IllegalStateException("the partner is down");
    }

    String takeTurn(String tag) throws InterruptedException {
      events.add(tag);
      Thread.sleep(20);
      events.add(tag);
      return instance;
    }
  }

  class BuildA extends Work {
    BuildA() {
      super("a");
    }

    @Task("a")
    public String onlyHere(String tag) throws InterruptedException {
      return takeTurn(tag);
    }
  }

  class BuildB extends Work {
    BuildB() {
      super("b");
    }

    @Task("b")
    public String onlyHere(String tag) throws InterruptedException {
      return takeTurn(tag);
    }
  }

  private void startA() {
    a.beans.registerBean(BuildA.class, BuildA::new);
    a.start();
  }

  private void startB() {
    b.beans.registerBean(BuildB.class, BuildB::new);
    b.start();
  }

  private void awaitEvents(String... expected) {
    Deadline.awaitAsserted("events", Deadline.TASK, () -> assertThat(events).contains(expected));
  }

  @Test
  void anIdleInstanceRunsTheTasksOfAnotherWhichSignalsCancelsAndGetsResults() throws Exception {
    StoredTasks tasks = a.set("warren.worker.enabled", false).start().tasks();
    b.start();
    Deadline.await("an idle store", Deadline.TASK, b.ofEngine(Database.class).idle()::isDrained);
    assertThat(a.result(tasks.enqueue(PLAIN.with("first")))).isEqualTo("first");

    TaskId<String> approval = a.transaction.execute(open -> tasks.enqueue(APPROVAL.with("ask")));
    TaskId<String> cancelled = tasks.enqueue(HOLD.with("cancelled").limits("single"));
    TaskId<String> limited = tasks.enqueue(PLAIN.with("limited").limits("single"));
    a.awaitEffects("cancelled", "began", 1);
    a.awaitEffects("ask", "once", 1);
    tasks.signal(approval, APPROVED, "yes");
    assertThat(tasks.cancel(cancelled)).isTrue();

    assertThat(a.result(approval)).isEqualTo("yes");
    assertThat(a.result(limited)).isEqualTo("limited");
    a.awaitState(cancelled, State.REVOKED);
  }

  @Test
  void anOrderAndALimitHoldForTasksThatAlternateBetweenInstances() throws Exception {
    startA();
    startB();
    List<String> tags = IntStream.range(0, 8).mapToObj(String::valueOf).toList();

    alternate(tags, call -> call.key("k").inOrder());
    assertThat(events).isEqualTo(twice(tags.stream()));

    events.clear();
    alternate(tags, call -> call.limits("single"));
    assertThat(events).hasSize(16).isEqualTo(twice(events.stream().distinct()));
  }

  private void alternate(List<String> tags, UnaryOperator<TaskCall<String>> options)
      throws Exception {
    List<TaskId<String>> ids = new ArrayList<>();
    for (String tag : tags) {
      TaskCall<String> call = (ids.size() % 2 == 0 ? OF_A : OF_B).with(tag);
      ids.add((ids.size() % 4 < 2 ? a : b).tasks().enqueue(options.apply(call)));
    }
    for (int i = 0; i < ids.size(); i++) {
      assertThat(a.result(ids.get(i))).isEqualTo(i % 2 == 0 ? "a" : "b");
    }
  }

  private static List<String> twice(Stream<String> tags) {
    return tags.flatMap(tag -> Stream.of(tag, tag)).toList();
  }

  @Test
  void aPauseHoldsOnEachInstanceAndAfterItEachTakesTheHighestPriority() {
    a.set("warren.worker.concurrency", 1);
    b.set("warren.worker.concurrency", 1);
    startA();
    startB();
    a.ofEngine(QueuePauses.class).pause("tasks", null, "ada", null, Precondition.NONE);
    Deadline.await(
        "b knows", Deadline.TASK, () -> b.ofEngine(PausedQueues.class).isPaused("tasks"));

    for (TaskCall<String> call : List.of(WAIT.with("low"), WAIT.with("high").priority(9))) {
      a.tasks().enqueue(call);
      b.tasks().enqueue(call);
    }
    Awaitility.await().during(Duration.ofSeconds(1)).until(events::isEmpty);
    b.ofEngine(QueuePauses.class).resume("tasks", "ada", Precondition.NONE);

    awaitEvents("a begins high", "b begins high");
    assertThat(events).hasSize(2);
  }

  @Test
  void aNewBuildTakesItsNewTasksAtOnceAndTheOldOneLeavesThemAlone() throws Exception {
    startA();
    TaskId<String> early = a.tasks().enqueue(OF_B.with("early"));
    a.awaitState(early, State.RETRYING);
    Deadline.await(
        "it pauses for a day",
        Deadline.TASK,
        () ->
            a.jdbc.update(
                    "update store.task set publish_at = now() + interval '1 day' where publish_at is not null")
                == 1);

    b.set("warren.worker.concurrency", 1);
    startB();
    assertThat(a.result(early)).isEqualTo("b");

    var _ = b.beans.getBean(Warren.class).pool().applyAsync(WAIT, "in its only slot");
    awaitEvents("b begins in its only slot");
    List<TaskId<String>> ids = new ArrayList<>();
    Deadline.awaitAsserted(
        "a has heard of b, and passes over its tasks",
        Deadline.TASK,
        () -> {
          ids.addAll(0, a.tasks().enqueueAll(List.of(OF_B.with("1"), OF_B.with("2"))));
          a.result(a.tasks().enqueue(OF_A.with("behind them")));
          assertThat(ids.subList(0, 2)).allMatch(id -> a.status(id).state() == State.QUEUED);
        });
    release.countDown();
    for (TaskId<String> id : ids) {
      assertThat(a.result(id)).isEqualTo("b");
      assertThat(a.status(id).attempts()).isOne();
    }
  }

  @Test
  void aRestartDoesNotEndABackoff() throws Exception {
    startA();
    TaskId<Void> id = a.tasks().enqueue(TaskRef.of("fail", Void.class).with());
    a.awaitState(id, State.RETRYING);

    a.stop();
    startB();

    b.result(b.tasks().enqueue(PLAIN.with("behind it")));
    assertThat(b.status(id).state()).isEqualTo(State.RETRYING);
    assertThat(b.status(id).dueAt()).isAfter(Instant.now().plus(Duration.ofMinutes(30)));
    assertThat(events).containsExactly("fails");
  }

  /**
   * Lets a run a plain, an ordered and a limited durable task, with b beside it. Returns their ids.
   */
  private List<TaskId<String>> runOnA() throws Exception {
    a.withOwnRole();
    b.withOwnRole();
    startA();
    List<TaskId<String>> ids =
        a.tasks()
            .enqueueAll(
                List.of(
                    WAIT.with("plain"),
                    WAIT.with("ordered").key("k").inOrder(),
                    STEP.with("limited").limits("single")));
    awaitEvents("a begins plain", "a begins ordered", "a begins limited");
    startB();
    b.result(b.tasks().enqueue(OF_B.with("b works")));
    events.clear();
    return ids;
  }

  @Test
  @Execution(CONCURRENT)
  void aSilentInstancesTasksRunAgainWithin15SecondsAndItsOwnRunsRecordNothing() throws Exception {
    List<TaskId<String>> ids = runOnA();

    a.cutOff();

    // A stalled machine delays the takeover. So the test bounds the lease's age, and not the time.
    Deadline.awaitAsserted(
        "b takes over a lease that is 13 s old",
        Deadline.TASK,
        () -> {
          b.jdbc.update(
              "update store.instance_lease set renewed_at = greatest(renewed_at, now() - interval '13 s')");
          assertThat(events).contains("b begins plain", "b begins ordered", "b begins limited");
        });
    assertThat(events)
        .containsSubsequence("a abandons ordered", "b begins ordered")
        .containsSubsequence("a abandons limited", "b begins limited");

    a.reconnect();
    awaitEvents("a abandons plain");
    assertThat(b.result(b.tasks().enqueue(OF_A.with("a works again")))).isEqualTo("a");
    release.countDown();
    for (TaskId<String> id : ids) {
      assertThat(a.result(id)).isEqualTo("b");
      assertThat(a.status(id).attempts()).isEqualTo(2);
      QueriesApi queries = a.ofEngine(QueriesApi.class);
      assertThat(queries.attempts(queries.find(UUID.fromString(id.toString())).orElseThrow()))
          .first()
          .asString()
          .contains("has ended, or has stood still");
    }
  }

  @Test
  @Execution(CONCURRENT)
  void anOutageOfSixSecondsRunsNothingTwice() throws Exception {
    List<TaskId<String>> ids = runOnA();

    outage(Duration.ofSeconds(6));

    for (TaskId<String> id : ids) {
      assertThat(b.result(id)).isEqualTo("a");
    }
    assertThat(events).isEmpty();
  }

  @Test
  @Execution(CONCURRENT)
  void anOutageLongerThanTheLeaseRunsOnlyOrderedAndLimitedTasksAgain() throws Exception {
    List<TaskId<String>> ids = runOnA();

    outage(Duration.ofSeconds(13));

    assertThat(b.result(ids.get(0))).isEqualTo("a");
    assertThat(b.result(ids.get(1))).isIn("a", "b");
    assertThat(b.result(ids.get(2))).isIn("a", "b");
    assertThat(events).hasSize(4).contains("a abandons ordered", "a abandons limited");
  }

  /** The instance without tasks is back first. The tasks end before their owner is back. */
  private void outage(Duration length) throws InterruptedException {
    a.cutOff();
    b.cutOff();
    Thread.sleep(length.minusSeconds(1).toMillis());
    b.reconnect();
    release.countDown();
    Thread.sleep(1_000);
    a.reconnect();
  }
}
