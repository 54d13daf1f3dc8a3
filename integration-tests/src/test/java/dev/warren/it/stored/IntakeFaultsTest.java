package dev.warren.it.stored;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.junit.jupiter.api.Assertions.assertTimeout;

import com.rabbitmq.client.GetResponse;
import dev.warren.Chain;
import dev.warren.PartlyStoredException;
import dev.warren.StoredTasks;
import dev.warren.TaskCall;
import dev.warren.TaskId;
import dev.warren.TaskRef;
import dev.warren.Warren;
import dev.warren.WarrenException.EngineUnavailableException;
import dev.warren.WarrenException.OutcomeUnknownException;
import dev.warren.WarrenException.StoreFullException;
import dev.warren.WarrenException.TaskRefusedException;
import dev.warren.WarrenSettings;
import dev.warren.Workflows;
import dev.warren.client.stored.Intake;
import dev.warren.it.kit.AmqpProxy;
import dev.warren.it.kit.Ci;
import dev.warren.it.kit.Deadline;
import dev.warren.it.kit.EmbeddedProducer;
import dev.warren.it.kit.EmbeddedWorker;
import dev.warren.it.kit.PlainAmqp;
import dev.warren.it.kit.ProducerProcess;
import dev.warren.it.kit.TestBroker;
import dev.warren.it.kit.WorkerProcess;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What {@code enqueue} does when the engine is missing, away, full, or another store's. */
class IntakeFaultsTest {

  private static final TaskRef<Integer> COUNT = TaskRef.of("s.count", Integer.class);
  private static final WarrenSettings IMPATIENT =
      WarrenSettings.defaults()
          .withPublishTimeout(Duration.ofSeconds(2))
          .withConfirmTimeout(Duration.ofSeconds(1));

  private final TestBroker broker = TestBroker.shared();
  private final String uri = broker.newVirtualHost();
  private final String tag = UUID.randomUUID().toString();
  private final ProducerProcess.Spec engine = ProducerProcess.on(uri).queue("tasks");

  @AutoClose private final Warren warren = Warren.connect(uri);
  @AutoClose private final PlainAmqp amqp = PlainAmqp.to(uri);
  @AutoClose private EmbeddedProducer producer;
  @AutoClose private EmbeddedProducer second;
  @AutoClose private EmbeddedWorker worker;
  private final StoredTasks tasks = warren.stored();

  private void startWorker(String queue) {
    worker = WorkerProcess.on(uri).queue(queue).running(StoredWorker.class).startEmbedded();
  }

  @Test
  void whereNoEngineHasEverRunEachCallSaysHowToStartOne() {
    assertThatThrownBy(() -> tasks.enqueue(COUNT.with(tag)))
        .isInstanceOf(EngineUnavailableException.class)
        .hasMessageContaining("start the producer");
    assertThatThrownBy(() -> tasks.find(TaskId.of(tag)))
        .isInstanceOf(EngineUnavailableException.class);
    assertThatThrownBy(() -> tasks.result(TaskId.of(tag)).get(Deadline.TASK))
        .isInstanceOf(EngineUnavailableException.class);
  }

  @Test
  void whileTheEngineIsAwayTasksWaitOnTheBrokerAndItsQueuesAreRemembered() throws Exception {
    producer = engine.startEmbedded();
    startWorker("billing");
    Deadline.await(
        "the queue is learned",
        Deadline.TASK,
        () -> producer.rest().get("/api/v1/queues").body().contains("billing"));
    worker.stop();
    producer.stop();
    amqp.delete("billing"); // so only the store knows it

    // At 2 s each, these would outlast the deadline.
    List<TaskId<Integer>> ids =
        assertTimeout(
            Deadline.TASK,
            () ->
                IntStream.range(0, 50)
                    .mapToObj(i -> tasks.enqueue(COUNT.with(tag + i).onQueue("billing")))
                    .toList());
    TaskId<Integer> wrong = tasks.enqueue(COUNT.with(tag).onQueue("nowhere"));
    assertThatThrownBy(() -> tasks.find(wrong))
        .isInstanceOf(EngineUnavailableException.class)
        .hasMessageContaining("no engine answers");
    assertThat(Intake.of(tasks).unanswered()).isEqualTo(51);
    producer = engine.startEmbedded();
    Deadline.await(
        "the engine has answered", Deadline.TASK, () -> Intake.of(tasks).unanswered() == 0);

    assertThatThrownBy(() -> tasks.result(wrong).get(Deadline.TASK))
        .isInstanceOf(TaskRefusedException.class);
    assertThat(amqp.exists("billing")).isFalse();
    startWorker("billing");
    for (TaskId<Integer> id : ids) {
      assertThat(tasks.result(id).get(Deadline.TASK)).isEqualTo(1);
    }
    assertThatThrownBy(() -> tasks.enqueue(COUNT.with(tag).onQueue("nowhere")))
        .as("it waits for answers again")
        .isInstanceOf(TaskRefusedException.class);
  }

  @Test
  void aTaskThatNoEngineAnswersIsOnTheBrokersDiskWhenItsCallReturnsAndRunsOnce() throws Exception {
    producer = engine.startEmbedded();
    Deadline.awaitAsserted(
        "an engine has answered",
        Deadline.TASK,
        () ->
            assertThatThrownBy(() -> tasks.enqueue(COUNT.with(tag).onQueue("nowhere")))
                .isInstanceOf(TaskRefusedException.class));
    producer.stop();

    TaskId<Integer> id = tasks.enqueue(COUNT.with(tag));

    List<GetResponse> copies =
        amqp.takeAll("warren.intake").stream()
            .filter(copy -> new String(copy.getBody(), UTF_8).contains(id.toString()))
            .toList();
    assertThat(copies).anyMatch(copy -> copy.getProps().getDeliveryMode() == 2);
    copies.forEach(copy -> amqp.put("warren.intake", copy.getProps(), copy.getBody()));
    producer = engine.startEmbedded();
    startWorker("tasks");
    assertThat(tasks.result(id).get(Deadline.TASK)).isEqualTo(1);
    assertThat(StoredWork.runs(tag)).isOne();
  }

  @Test
  void aFullStoreRefusesUntilItHasRoom() throws Exception {
    producer = engine.set("warren.producer.max-tasks", 3).startEmbedded();
    tasks.enqueue(COUNT.with(tag));
    tasks.enqueue(COUNT.with(tag));
    tasks.enqueue(COUNT.with(tag));

    assertThatThrownBy(() -> tasks.enqueue(COUNT.with("refused" + tag)))
        .isInstanceOf(StoreFullException.class)
        .hasMessageContaining("max-tasks");
    try (Warren fresh = Warren.connect(uri)) {
      assertThatThrownBy(() -> fresh.stored().enqueue(COUNT.with("refused" + tag)))
          .isInstanceOf(StoreFullException.class);
    }

    startWorker("tasks");
    Deadline.awaitAsserted(
        "there is room",
        Deadline.TASK,
        () -> assertThatCode(() -> tasks.enqueue(COUNT.with(tag))).doesNotThrowAnyException());
    Deadline.await("all have run", Deadline.TASK, () -> StoredWork.runs(tag) == 4);
    assertThat(StoredWork.runs("refused" + tag)).isZero();
  }

  @Test
  void manyCallsStopAtTheBoundOfTheStore() {
    producer = engine.set("warren.producer.max-tasks", 30).startEmbedded();

    Throwable failure =
        catchThrowable(() -> tasks.enqueueAll(Collections.nCopies(300, COUNT.with(tag))));

    assertThat(failure).isInstanceOf(StoreFullException.class);
    assertThat(PartlyStoredException.of(failure).orElseThrow().stored()).hasSize(30);
  }

  @Test
  void aFullIntakeRefuses() {
    amqp.declare("warren.intake", Map.of("x-max-length", 1, "x-overflow", "reject-publish"));
    tasks.enqueue(COUNT.with(tag));

    assertThatThrownBy(() -> tasks.enqueue(COUNT.with(tag)))
        .isInstanceOf(StoreFullException.class)
        .hasMessageContaining("warren.intake");
  }

  @Test
  void afterALostAnswerOfTheBrokerTheSameIdIsStoredOnce() throws Exception {
    amqp.declare("warren.intake", Map.of());
    try (AmqpProxy proxy =
            new AmqpProxy(broker)
                .toClient(
                    AmqpProxy.changing(
                        frame -> frame.is(AmqpProxy.Method.BASIC_ACK) ? null : frame));
        Warren deaf = Warren.connect(proxy.before(uri), IMPATIENT)) {
      OutcomeUnknownException unknown =
          catchThrowableOfType(
              OutcomeUnknownException.class, () -> deaf.stored().enqueue(COUNT.with(tag)));
      producer = engine.startEmbedded();
      startWorker("tasks");

      TaskId<Integer> id = tasks.enqueue(COUNT.with(tag).withId(unknown.taskId()));

      assertThat(tasks.result(id).get(Deadline.TASK)).isEqualTo(1);
      assertThat(producer.rest().get("/api/v1/tasks?task=s.count").json().path("tasks")).hasSize(1);
    }
  }

  @Test
  void aSecondStoreLeavesTheIntakeAloneUntilItHasItsOwn() {
    producer = engine.startEmbedded();
    ProducerProcess.Spec other = ProducerProcess.on(uri).queue("tasks");
    second = other.startEmbedded();

    assertThat(second.log()).containsOnlyOnce("belongs to another store");
    assertThat(amqp.consumers("warren.intake")).isEqualTo(1);
    second.stop();
    second = other.set("warren.intake", "warren.intake.other").startEmbedded();
    try (Warren its =
        Warren.connect(uri, WarrenSettings.defaults().withIntake("warren.intake.other"))) {
      TaskId<Integer> id = its.stored().enqueue(COUNT.with(tag));
      assertThat(second.tasks().get(id.toString()).status()).isEqualTo(200);
      assertThat(tasks.find(id)).isEmpty();
    }
  }

  @Test
  void aNewStoreTakesOverAnEmptyIntakeThatNobodyConsumes() {
    engine.startEmbedded().stop();
    producer = ProducerProcess.on(uri).queue("tasks").startEmbedded();

    assertThat(producer.tasks().get(tasks.enqueue(COUNT.with(tag)).toString()).status())
        .isEqualTo(200);
  }

  @Test
  void anAccountWithoutPermissionOnTheIntakeServesRestAndSaysSoOnce() {
    String user = TestBroker.uniqueName("old");
    String others = "^(?!warren\\.intake)";
    String virtualHost = uri.substring(uri.lastIndexOf('/') + 1);
    broker.addAccount(user, "secret");
    broker.grant(virtualHost, user, others, others, others);
    producer =
        ProducerProcess.on(uri.replaceFirst("//[^@]*@", "//" + user + ":secret@"))
            .queue("tasks")
            .startEmbedded();
    startWorker("tasks");

    assertThat(producer.tasks().run("s.count", tag).path("result").asInt()).isEqualTo(1);
    assertThat(producer.log())
        .containsOnlyOnce("needs the permissions configure and read for 'warren.intake'");
  }

  @Test
  void whileAnotherEngineHoldsACallNobodySaysThatItsTaskDoesNotExist() throws Exception {
    engine.startEmbedded().stop();
    TaskId<Integer> id;
    try (PlainAmqp frozenEngine = PlainAmqp.to(uri)) {
      frozenEngine.hold("warren.intake");
      producer = engine.startEmbedded();
      id = tasks.enqueue(COUNT.with(tag).key(tag).inOrder());

      assertThatThrownBy(() -> tasks.find(id)).isInstanceOf(EngineUnavailableException.class);
      assertThatThrownBy(() -> tasks.cancel(id))
          .isInstanceOf(EngineUnavailableException.class)
          .hasMessageContaining("outcome is unknown");
      assertThat(producer.tasks().get(id.toString()).status()).isEqualTo(503);
    }

    Deadline.await(
        "the task is stored",
        Deadline.TASK,
        () -> producer.tasks().get(id.toString()).status() == 200);
    assertThat(tasks.find(TaskId.of(tag))).isEmpty();
  }

  @Test
  void callsWithoutAnOrderPassAFrozenEngine() throws Exception {
    engine.startEmbedded().stop();
    try (PlainAmqp frozenEngine = PlainAmqp.to(uri)) {
      frozenEngine.hold("warren.intake");
      frozenEngine.hold("warren.intake.requests");
      producer = engine.startEmbedded();
      startWorker("tasks");
      Intake intake = Intake.of(tasks);

      tasks.enqueue(COUNT.with(tag));
      intake.commit(intake.write(COUNT.with(tag).withId(tag))).get();

      Deadline.await("both have run", Deadline.TASK, () -> StoredWork.runs(tag) == 2);
      assertThatThrownBy(() -> tasks.enqueue(COUNT.with("other").withId(tag)))
          .isInstanceOf(TaskRefusedException.class);
    }
  }

  @Test
  @Tag(Ci.SLOW)
  void whileNoEngineAnswersNobodyIsToldThatAnIdIsTheirs() {
    amqp.declare("warren.intake", Map.of());

    assertThatThrownBy(() -> tasks.enqueue(COUNT.with(tag).withId(tag)))
        .isInstanceOf(OutcomeUnknownException.class);
  }

  @Test
  void aWorkerClaimsFromTheStoreThatHasSentTheTaskWhateverItsOwnSettingsSay() throws Exception {
    producer = engine.set("warren.intake", "warren.intake.other").startEmbedded();
    startWorker("tasks");

    try (Warren its =
        Warren.connect(uri, WarrenSettings.defaults().withIntake("warren.intake.other"))) {
      TaskId<Integer> id = its.stored().enqueue(COUNT.with(tag).key(tag).inOrder());
      assertThat(its.stored().result(id).get(Deadline.TASK)).isEqualTo(1);
    }
  }

  @Test
  void aWrongOptionIsRefusedWithoutAnEngineAndInTheCallersWords() {
    TaskCall<Integer> call = COUNT.with(tag);
    Duration second = Duration.ofSeconds(1);
    Map<TaskCall<?>, String> wrong =
        Map.ofEntries(
            entry(call.countdown(Duration.ofDays(400)), "countdown"),
            entry(call.countdown(Duration.ofDays(1)).expiresAt(Instant.now()), "expiresAt"),
            entry(call.timeLimit(Duration.ofDays(8)), "timeLimit"),
            entry(call.maxRetries(101), "maxRetries"),
            entry(call.weight(0), "weight"),
            entry(call.key(""), "key"),
            entry(call.label("a", ""), "label 'a'"),
            entry(call.label("a b", "c"), "labels"),
            entry(call.header("a", "x".repeat(9000)), "headers"),
            entry(call.header("a", "\0"), "headers"),
            entry(call.limits("no name"), "limits"),
            entry(call.unique("a\n"), "unique key"),
            entry(call.debounce("a", second, Duration.ofMillis(1)), "longest time"),
            entry(call.unique().debounce("a", second, second), "debounce"),
            entry(call.onFailure(call.weight(1001)), "weight"),
            entry(Workflows.call(Chain.of(call.unique())), "call"),
            entry(TaskRef.of("no name", Object.class).with(), "name"));

    wrong.forEach((one, option) ->
        assertThatThrownBy(() -> tasks.enqueue(one))
            .isInstanceOf(TaskRefusedException.class)
            .hasMessageContaining("the " + option + " of "));
  }
}
