package dev.warren.it.oneprocess;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.TaskCall;
import dev.warren.TaskId;
import dev.warren.TaskRef;
import dev.warren.TaskStatus;
import dev.warren.WarrenException.TaskRefusedException;
import dev.warren.it.kit.AmqpProxy;
import dev.warren.it.kit.Deadline;
import dev.warren.it.kit.EmbeddedProducer;
import dev.warren.it.kit.ProducerProcess;
import dev.warren.it.kit.StatementCounter;
import dev.warren.it.kit.TestBroker;
import dev.warren.it.kit.TestPostgres;
import dev.warren.worker.Durable;
import dev.warren.worker.Stored;
import dev.warren.worker.Task;
import dev.warren.worker.TaskContext;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Counts what one stored task costs on PostgreSQL, from its call to its result. */
class ShortPathTest {

  private static final TaskCall<Integer> PLAIN = TaskRef.of("plain", Integer.class).with();
  private static final TaskCall<Integer> STEPS = TaskRef.of("steps", Integer.class).with();

  private final String url = TestPostgres.shared().newDatabase();

  public static class Work {
    private final AtomicInteger runs = new AtomicInteger();

    public AtomicInteger runs() {
      return runs;
    }

    @Task("plain")
    public int plain() {
      runs.incrementAndGet();
      return 3;
    }

    @Durable("steps")
    public int steps(TaskContext context) {
      return context.step("a", Integer.class, () -> 1)
          + context.step("b", Integer.class, () -> 1)
          + context.step("c", Integer.class, () -> 1);
    }

    @Durable("woken")
    public int statementsOfAStepAfterAWait(TaskContext context) throws Exception {
      context.sleep("nap", Duration.ofMillis(50));
      AtomicInteger steps = new AtomicInteger();
      return statements(() -> context.step("s" + steps.incrementAndGet(), Integer.class, () -> 3));
    }

    @Stored
    public CompletableFuture<Integer> stored() {
      return CompletableFuture.completedFuture(3);
    }
  }

  private static int statements(Callable<Integer> task) throws Exception {
    try (StatementCounter counter = new StatementCounter()) {
      return cost(counter::withoutEmptyPolls, task);
    }
  }

  /** Returns the median count of many runs, because background jobs add to some. */
  private static int cost(IntSupplier counter, Callable<Integer> task) throws Exception {
    for (int run = 0; run < 50; run++) { // a cold task takes long, and so meets more of those jobs
      task.call();
    }
    int[] costs = new int[101];
    for (int run = 0; run < costs.length; run++) {
      int before = counter.getAsInt();
      assertThat(task.call()).isEqualTo(3);
      costs[run] = counter.getAsInt() - before;
    }
    Arrays.sort(costs);
    return costs[costs.length / 2];
  }

  private static Callable<Integer> run(Instance one, TaskCall<Integer> call) {
    return () -> one.result(one.tasks().enqueue(call));
  }

  @Test
  void inOneProcessATaskTakesTwoStatementsAndFiveHandOffsAndEachStepOneStatement()
      throws Exception {
    try (Instance one = new Instance(url).start(Work.class)) {
      TaskCall<Integer> withOptions =
          PLAIN.label("shop", "north").maxRetries(3).timeLimit(Duration.ofMinutes(1));
      Work bean = one.beans.getBean(Work.class);

      assertThat(statements(run(one, PLAIN))).isEqualTo(2);
      assertThat(statements(run(one, withOptions))).isEqualTo(2);
      assertThat(statements(() -> bean.stored().get(Deadline.TASK.toSeconds(), TimeUnit.SECONDS)))
          .isEqualTo(2);
      assertThat(statements(run(one, STEPS))).isEqualTo(5);
      assertThat(run(one, TaskRef.of("woken", Integer.class).with()).call()).isOne();
      assertThat(HandOffs.of(run(one, withOptions))).isBetween(2L, 5L);
    }
  }

  @Test
  void withoutRabbitMqATaskOfABacklogTakesAThirdOfAStatement() throws Exception {
    try (Instance one = new Instance(url).start(Work.class);
        Instance other = new Instance(url).start(Work.class)) {
      List<TaskCall<Integer>> backlog = Collections.nCopies(3_000, PLAIN);
      List<AtomicInteger> runs =
          Stream.of(one, other).map(each -> each.beans.getBean(Work.class).runs()).toList();
      try (StatementCounter counter = new StatementCounter()) {
        one.tasks().enqueueAll(backlog);
        Deadline.await(
            "all have run",
            Deadline.TASK,
            () -> runs.stream().mapToInt(AtomicInteger::get).sum() == backlog.size());
        assertThat(counter.get()).isLessThanOrEqualTo(backlog.size() * 3 / 10);
      }
    }
  }

  @Test
  void aTaskThatIsPublishedBeforeItsInsertStartsOnlyWithItsCommitAndASlot() throws Exception {
    try (Instance one = new Instance(url).set("warren.worker.concurrency", 1).start()) {
      one.result(one.tasks().enqueue(Chores.PLAIN.with("first")));
      one.jdbc.execute("alter table store.task add check (max_retries <> 7)");
      one.jdbc.execute("alter table store.task_content add check (pg_sleep(0.05)::text = '')");

      for (int round = 0; round < 5; round++) {
        assertThatThrownBy(() -> one.tasks().enqueue(Chores.PLAIN.with("unstorable").maxRetries(7)))
            .isInstanceOf(TaskRefusedException.class);
      }

      TaskId<String> running = one.tasks().enqueue(Chores.HOLD.with("h"));
      one.awaitEffects("h", "began", 1);
      TaskId<String> waiting = one.tasks().enqueue(Chores.PLAIN.with("w"));

      assertThat(one.status(running).state()).isEqualTo(TaskStatus.State.STARTED);
      assertThat(one.status(waiting).attempts()).isZero();
      Chores.release(one.jdbc, "h");
      assertThat(one.result(waiting)).isEqualTo("w");
      assertThat(one.status(running).attempts()).isOne();
      assertThat(one.count("unstorable", "ran")).isZero();
    }
  }

  @Test
  void inOneApplicationOnRabbitMqATaskTakesThreeStatementsAndOneMessage() throws Exception {
    AtomicInteger messages = new AtomicInteger();
    try (AmqpProxy proxy = new AmqpProxy(TestBroker.shared());
        Instance one = new Instance(url)) {
      one.onRabbit(proxy.before(TestBroker.shared().newVirtualHost())).start(Work.class);
      proxy.toBroker((frame, onward) -> {
        messages.addAndGet(frame.is(AmqpProxy.Method.BASIC_PUBLISH) ? 1 : 0);
        onward.send(frame);
      });

      assertThat(cost(messages::get, run(one, PLAIN))).isEqualTo(1);
      // The handle's read runs beside the task, and may end after it.
      assertThat(statements(run(one, PLAIN))).isBetween(2, 3);
    }
  }

  @Test
  void overRestATracedTaskTakesFourStatements() throws Exception {
    String uri = TestBroker.shared().newVirtualHost();
    Map<String, String> trace =
        Map.of("traceparent", "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01");
    try (EmbeddedProducer producer =
            ProducerProcess.on(uri)
                .set("spring.datasource.url", url)
                .set("spring.datasource.username", TestPostgres.USER)
                .set("spring.datasource.password", TestPostgres.PASSWORD)
                .startEmbedded();
        Instance worker = new Instance(Instance.newH2())) {
      worker.onRabbit(uri).startWithoutEngine(Work.class);
      Callable<Integer> post =
          () ->
              producer
                  .rest()
                  .post("/api/v1/tasks?wait=30s", trace, Map.of("task", "plain"))
                  .json()
                  .path("result")
                  .asInt();

      assertThat(statements(post)).isEqualTo(4);
    }
  }
}
