package dev.warren.it;

import static dev.warren.it.process.ProcessTasks.PID;
import static org.assertj.core.api.Assertions.assertThat;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.AMQP.BasicProperties;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import com.rabbitmq.client.DefaultConsumer;
import com.rabbitmq.client.ShutdownSignalException;
import dev.warren.AsyncResult;
import dev.warren.BoundedQueue;
import dev.warren.Chord;
import dev.warren.Group;
import dev.warren.ProcessPoolSettings;
import dev.warren.TaskCall;
import dev.warren.TaskId;
import dev.warren.TaskRef;
import dev.warren.Warren;
import dev.warren.WarrenSettings;
import dev.warren.WorkerPool;
import dev.warren.it.kit.BrokerUsers;
import dev.warren.it.kit.Deadline;
import dev.warren.it.kit.EmbeddedProducer;
import dev.warren.it.kit.EmbeddedWorker;
import dev.warren.it.kit.PackagedPool;
import dev.warren.it.kit.PlainAmqp;
import dev.warren.it.kit.ProducerProcess;
import dev.warren.it.kit.TaskApi;
import dev.warren.it.kit.TestBroker;
import dev.warren.it.kit.WorkerProcess;
import dev.warren.it.process.ProcessTasks;
import dev.warren.rabbit.Broker;
import dev.warren.rabbit.connection.BrokerUris;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.JsonNode;

/**
 * The broker's users that the compose stack makes: each may do what its part of Warren does, and
 * not what it does not.
 */
class BrokerPermissionsTest {

  private static final String PRODUCER = "warren-producer";
  private static final String WORKER = "warren-worker";
  private static final String CLIENT = "warren-client";
  private static final String ADMIN = "warren-admin";

  private static final String TASKS = "tasks";
  private static final String RESULTS = "warren.results.of-another";
  private static final String OBSERVED = "warren.observed.of-another";
  private static final String REPLIES = "warren.reply.of-another";
  private static final String COMMANDS = "warren.control.of-another";
  private static final String REVOCATIONS = "warren.revoked";
  private static final String PAUSES = "warren.paused";
  private static final String LEVEL = "warren.delay.8s";
  private static final String FOREIGN = "of-another-program";

  /** A name that a client may bind. */
  private static final String OWN = "warren.control.of-a-client";

  private static final List<String> EXCHANGES =
      List.of(
          "amq.direct",
          "amq.fanout",
          "amq.headers",
          "amq.topic",
          "celery.pidbox",
          "reply.celery.pidbox",
          "celeryev");

  private static final TaskRef<Integer> WORDS = TaskRef.of("text.word_count", Integer.class);
  private static final TaskRef<Double> SLEEP = TaskRef.of("demo.sleep", Double.class);
  private static final int BOUND = 10;

  private static BrokerUsers users;
  private static EmbeddedWorker worker;
  private static EmbeddedProducer producer;

  @BeforeAll
  static void start() {
    users = BrokerUsers.on(TestBroker.shared());
    worker =
        WorkerProcess.on(users.uri(WORKER))
            .queue(TASKS, BOUND)
            .set("warren.worker.unknown-task-ttl", "1s")
            .startEmbedded();
    producer =
        ProducerProcess.on(users.uri(PRODUCER))
            .queue(TASKS, BOUND)
            .set("warren.producer.observe", "tasks")
            .startEmbedded();
    try (PlainAmqp admin = PlainAmqp.to(users.uri(ADMIN))) {
      List.of(RESULTS, OBSERVED, REPLIES, COMMANDS, FOREIGN)
          .forEach(queue -> admin.declare(queue, Map.of()));
    }
  }

  @AfterAll
  static void stop() {
    producer.close();
    worker.close();
    users.close();
  }

  /** A worker may not know the queues of its callers; "undeclared" is not in the file. */
  @AfterEach
  void everyPassiveDeclareHasItsPermission() {
    assertThat(users.refusedPassiveDeclares())
        .allMatch(one -> one.startsWith(WORKER + " warren.reply.") || one.endsWith(" undeclared"));
  }

  // --- what each may do ------------------------------------------------------------------------

  @Test
  void theProducerGetsTasksDoneAndSeesTheirQueues() {
    TaskApi tasks = producer.tasks();

    assertThat(tasks.run("text.word_count", "the quick brown fox").path("result").asInt())
        .isEqualTo(4);
    JsonNode queue = tasks.queue(TASKS);
    assertThat(queue.path("maxLength").asInt()).isEqualTo(BOUND);
    assertThat(queue.path("consumers").asInt()).isOne();
  }

  /** The search for lost tasks and the status of a queue depend on these counts. */
  @ParameterizedTest
  @ValueSource(strings = {PRODUCER, WORKER, CLIENT})
  void eachCountsWhatWaits(String user) throws Exception {
    BrokerUris uris = BrokerUris.parse(users.uri(user));
    try (Broker broker =
        new Broker(uris.factory(), uris.addresses(), WarrenSettings.defaults(), "counts")) {
      assertThat(broker.start()).isNull();

      assertThat(broker.queueStatus(TASKS).consumers()).isPositive();
      assertThat(broker.counts(TASKS)).isNotNull();
      Deadline.await("a mover is seen", Deadline.TASK, () -> broker.countDelays().movers() > 0);
    }
  }

  @Test
  void aWorkerDropsTheReplyToAClientThatIsGone() {
    try (Warren warren = Warren.connect(users.uri(CLIENT))) {
      warren.pool().applyAsync(SLEEP, 2).acceptance().join();
    }

    Deadline.await(
        "the worker knows", Deadline.TASK, () -> worker.log().contains("and so is its client"));
  }

  @Test
  void theProducerKnowsTheWorkers() {
    Deadline.await(
        "the worker is known",
        Deadline.HEALED,
        () -> producer.rest().get("/api/v1/workers").body().contains(worker.name()));
  }

  @Test
  void theProducerSeesTheTasksOfClients() {
    try (Warren warren = Warren.connect(users.uri(CLIENT))) {
      Deadline.await(
          "a task of the client is listed",
          Deadline.HEALED,
          () -> {
            warren.pool().apply(WORDS, "one");
            return producer
                .rest()
                .get("/api/v1/tasks?source=observed")
                .body()
                .contains("text.word_count");
          });
    }
  }

  @Test
  void theProducerPausesAndResumesAQueue() {
    for (String change : List.of("pause", "resume")) {
      JsonNode done =
          producer.rest().post("/api/v1/queues/" + TASKS + "/" + change, Map.of()).json();
      assertThat(done.path("workers").path("confirmed").asInt()).as(change).isEqualTo(1);
    }
    assertThat(worker.log()).contains("queue 'tasks' is paused", "queue 'tasks' is resumed");
  }

  @Test
  void theProducerCancelsTasksThatRun() {
    TaskApi tasks = producer.tasks();
    List<String> inAllSlots =
        List.of(tasks.accepted("demo.sleep", 600), tasks.accepted("demo.sleep", 600));
    inAllSlots.forEach(
        id -> Deadline.await("it runs", Deadline.TASK, () -> tasks.state(id).equals("STARTED")));

    inAllSlots.forEach(id -> producer.rest().post("/api/v1/tasks/" + id + "/cancel", Map.of()));

    assertThat(tasks.run("demo.sleep", 0).path("state").asString()).isEqualTo("SUCCEEDED");
  }

  /** To declare is to be able to delete: this is left to who consumes the queue anyway. */
  @Test
  void theProducerTakesTheQueueAsTheWorkersDeclaredIt() {
    assertThat(producer.log()).contains("'tasks' may not be declared by this user");
  }

  /** It goes through all of the queues that a worker may write to but the dead-letter queues. */
  @Test
  void aWorkerPutsOffATaskThatItDoesNotKnow() {
    JsonNode done = producer.tasks().run("no.such_task");

    assertThat(done.path("error").path("type").asString()).isEqualTo("NotRegistered");
  }

  @Test
  void aWorkerDeadLettersWhatItCannotRead() {
    try (PlainAmqp admin = PlainAmqp.to(users.uri(ADMIN))) {
      admin.put(TASKS, new BasicProperties(), "no task".getBytes(StandardCharsets.UTF_8));

      admin.awaitOne(TASKS + ".dead", Deadline.TASK);
    }
  }

  @Test
  void aClientGetsTasksDoneOnTheWorkersOfAnother() throws Exception {
    try (Warren warren = Warren.connect(users.uri(CLIENT))) {
      assertThat(warren.pool().map(WORDS, List.of("one", "and two", "and then three")))
          .containsExactly(1, 2, 3);
    }
  }

  @Test
  void aClientStoresTasksAndActsOnThem() throws Exception {
    try (Warren warren = Warren.connect(users.uri(CLIENT))) {
      TaskId<Integer> id = warren.stored().enqueue(WORDS.with("one two"));

      assertThat(warren.stored().result(id).get(Deadline.TASK)).isEqualTo(2);
      assertThat(warren.stored().cancel(id)).isFalse();
    }
  }

  @Test
  void aClientsChordIsCalledByAWorkerWhichDeletesItsResults() throws Exception {
    TaskRef<List<List<Integer>>> collect =
        TaskRef.of("celery.accumulate", new TypeReference<>() {});
    Group<Integer> group = Group.of(WORDS.with("one"), WORDS.with("and two"));
    try (Warren warren = Warren.connect(users.uri(CLIENT))) {
      assertThat(warren.pool().applyAsync(Chord.of(group, collect.with())).get(Deadline.TASK))
          .containsExactly(List.of(1, 2));
    }
    assertThat(worker.log()).doesNotContain("stays until it expires");
  }

  @Test
  void aClientCancelsTasksThatRun() throws Exception {
    try (Warren warren = Warren.connect(users.uri(CLIENT))) {
      WorkerPool pool = warren.pool();
      List<AsyncResult<Double>> inAllSlots =
          List.of(pool.applyAsync(SLEEP, 600), pool.applyAsync(SLEEP, 600));
      inAllSlots.forEach(result -> result.acceptance().join());
      Deadline.await("both run", Deadline.TASK, () -> pool.queue().isEmpty());

      inAllSlots.forEach(AsyncResult::cancel);

      assertThat(pool.applyAsync(SLEEP, 0).get(Deadline.TASK)).isZero();
    }
  }

  /** Retries go the same way. */
  @Test
  void aWorkerHasTheBrokerHoldWhatIsNotDue() throws Exception {
    try (Warren warren = Warren.connect(users.uri(CLIENT))) {
      assertThatAWorkerHasTheBrokerHoldTasks(warren);
      assertMoreDelayed("warren.delay.32s", () -> warren.pool().applyAsync(inMinutes(1)));
    }
  }

  /** The first time it declares what that takes. */
  private static void assertThatAWorkerHasTheBrokerHoldTasks(Warren warren) throws Exception {
    TaskCall<Integer> inAMoment = WORDS.with("a b c").countdown(Duration.ofMillis(600));
    assertThat(warren.pool().applyAsync(inAMoment).get(Deadline.TASK)).isEqualTo(3);
  }

  private static TaskCall<Integer> inMinutes(int minutes) {
    return WORDS.with("better late than").countdown(Duration.ofMinutes(minutes));
  }

  @Test
  void aClientHasQueuesAndProcessesOfItsOwn() throws Exception {
    try (Warren warren = Warren.connect(users.uri(CLIENT));
        BoundedQueue<String> queue = warren.queue("items", 2, String.class)) {
      queue.put("item");
      assertThat(queue.take(Deadline.TASK)).isEqualTo("item");

      assertThatAWorkerHasTheBrokerHoldTasks(warren);
      WorkerPool own =
          PackagedPool.of(warren, ProcessPoolSettings.of(1).running(ProcessTasks.class));
      assertThat(own.applyAsync(PID, 0).get(Deadline.APP_START))
          .isPositive()
          .isNotEqualTo(ProcessHandle.current().pid());
      assertMoreDelayed("warren.delay.64s", () -> own.applyAsync(inMinutes(2)));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {CLIENT, ADMIN})
  void whatALibraryCancelsIsWrittenDownForWorkersThatComeLater(String user) throws Exception {
    try (Warren warren = Warren.connect(users.uri(user))) {
      assertMoreIn(REVOCATIONS, () -> warren.pool().applyAsync(inMinutes(10)).cancel());
    }
  }

  @Test
  void whatTheProducerCancelsIsWrittenDownForWorkersThatComeLater() throws Exception {
    TaskApi tasks = producer.tasks();
    String running = tasks.accepted("demo.sleep", 600);
    Deadline.await("it runs", Deadline.TASK, () -> tasks.state(running).equals("STARTED"));

    assertMoreIn(
        REVOCATIONS, () -> producer.rest().post("/api/v1/tasks/" + running + "/cancel", Map.of()));
  }

  /** The worker has taken it to move it: it does not count as ready. */
  private static void assertMoreDelayed(String level, Runnable action) {
    long before = users.messages(level);
    action.run();
    Deadline.await("more is in " + level, Deadline.TASK, () -> users.messages(level) > before);
  }

  private static void assertMoreIn(String queue, Runnable action) {
    try (PlainAmqp admin = PlainAmqp.to(users.uri(ADMIN))) {
      long before = admin.exists(queue) ? admin.count(queue) : 0;
      action.run();
      Deadline.await(
          "more is in " + queue,
          Deadline.TASK,
          () -> admin.exists(queue) && admin.count(queue) > before);
    }
  }

  @Test
  void aWorkerReadsWhatWasCancelledBeforeItCame() {
    assertThat(worker.log()).doesNotContain("Failed to read the commands");
  }

  @Test
  void aWorkerTellsOfItself() {
    assertThat(worker.log()).doesNotContain("Failed to send events");
  }

  @Test
  void aProducerWithoutAPermissionOnItsQueueNamesThePermission() {
    try (ProducerProcess early =
        ProducerProcess.on(users.uri(PRODUCER)).queue("undeclared", BOUND).start()) {
      assertThat(early.awaitExit(Deadline.APP_START)).isNotZero();
      assertThat(early.log())
          .contains("Warren does not start: ")
          .contains("queue 'undeclared'", "give this user the permission 'write' on it");
    }
  }

  // --- what none may do ------------------------------------------------------------------------

  /** Something that one of the users tries on a channel of its own. */
  private record Attempt(String user, String what, ChannelCall call) {
    @Override
    public String toString() {
      return user + " " + what;
    }
  }

  private interface ChannelCall {
    void on(Channel channel) throws Exception;
  }

  static Stream<Attempt> forbidden() {
    return Stream.of(
            // A producer gives tasks away and never gets one back, except dead letters.
            Stream.of(TASKS, TASKS + ".due", TASKS + ".delay", COMMANDS, FOREIGN)
                .flatMap(queue -> taking(PRODUCER, queue)),
            Stream.of(TASKS, TASKS + ".due", TASKS + ".delay", TASKS + ".dead", COMMANDS, FOREIGN)
                .flatMap(queue -> owning(PRODUCER, queue)),
            Stream.of("amq.topic", "amq.fanout", "reply.celery.pidbox", "celeryev")
                .map(exchange -> publishing(PRODUCER, exchange)),

            // What is held, and what was cancelled, is the workers' to make and to read.
            Stream.of(LEVEL, REVOCATIONS).flatMap(queue -> owning(PRODUCER, queue)),
            Stream.of(LEVEL, REVOCATIONS, PAUSES).flatMap(queue -> taking(PRODUCER, queue)),
            Stream.of(LEVEL, REVOCATIONS, PAUSES).flatMap(queue -> owning(CLIENT, queue)),
            taking(CLIENT, LEVEL),

            // A worker takes tasks; it reads no results, and no replies or commands to others.
            Stream.of(RESULTS, REPLIES, TASKS + ".dead", FOREIGN)
                .flatMap(queue -> taking(WORKER, queue)),
            Stream.of(RESULTS, REPLIES, FOREIGN).flatMap(queue -> owning(WORKER, queue)),
            Stream.of("amq.topic", "amq.fanout", "celery.pidbox")
                .map(exchange -> publishing(WORKER, exchange)),

            // A client has queues of its own, and no hand on those that all share.
            Stream.of(
                    TASKS,
                    TASKS + ".due",
                    TASKS + ".delay",
                    TASKS + ".dead",
                    RESULTS,
                    "warren.intake",
                    "warren.intake.requests")
                .flatMap(queue -> Stream.concat(taking(CLIENT, queue), owning(CLIENT, queue))),
            Stream.of("amq.topic", "amq.fanout").map(exchange -> publishing(CLIENT, exchange)),
            // Events hold the arguments of all tasks.
            Stream.of(CLIENT, WORKER)
                .flatMap(user -> Stream.concat(taking(user, OBSERVED), owning(user, OBSERVED))),
            Stream.of(binding(CLIENT, OWN, "celeryev")),

            // No part of Warren makes exchanges but those for commands and events.
            Stream.of(PRODUCER, WORKER).map(user -> declaringExchange(user, FOREIGN)))
        .flatMap(attempts -> attempts);
  }

  private static Stream<Attempt> taking(String user, String queue) {
    return Stream.of(
        new Attempt(
            user,
            "consumes " + queue,
            channel -> channel.basicConsume(queue, new DefaultConsumer(channel))),
        new Attempt(user, "gets from " + queue, channel -> channel.basicGet(queue, false)),
        new Attempt(user, "purges " + queue, channel -> channel.queuePurge(queue)));
  }

  private static Stream<Attempt> owning(String user, String queue) {
    return Stream.of(
        new Attempt(
            user,
            "declares " + queue,
            channel -> channel.queueDeclare(queue, true, false, false, Map.of())),
        new Attempt(user, "deletes " + queue, channel -> channel.queueDelete(queue)));
  }

  private static Attempt publishing(String user, String exchange) {
    return new Attempt(
        user,
        "publishes to " + exchange,
        channel -> {
          channel.confirmSelect();
          channel.basicPublish(exchange, "", new BasicProperties(), new byte[0]);
          channel.waitForConfirms(Deadline.TASK.toMillis());
        });
  }

  private static Attempt binding(String user, String queue, String exchange) {
    return new Attempt(
        user,
        "binds " + queue + " to " + exchange,
        channel -> channel.queueBind(queue, exchange, ""));
  }

  /**
   * A binding copies every message of an exchange into a queue. The permission to count a queue's
   * tasks includes binding it.
   */
  @ParameterizedTest
  @ValueSource(strings = {PRODUCER, WORKER, CLIENT})
  void noneBindsOrUnbindsTheResultsOfOthersOrAForeignQueue(String user) throws Exception {
    ConnectionFactory factory = new ConnectionFactory();
    factory.setUri(users.uri(user));
    try (Connection connection = factory.newConnection("bindings")) {
      for (String exchange : EXCHANGES) {
        for (String queue : List.of(RESULTS, FOREIGN)) {
          assertThat(closeCode(connection.createChannel(), c -> c.queueBind(queue, exchange, "#")))
              .as("%s binds %s to %s", user, queue, exchange)
              .isEqualTo(AMQP.ACCESS_REFUSED);
          assertThat(
                  closeCode(connection.createChannel(), c -> c.queueUnbind(queue, exchange, "#")))
              .as("%s unbinds %s from %s", user, queue, exchange)
              .isEqualTo(AMQP.ACCESS_REFUSED);
        }
      }
    }
  }

  private static Attempt declaringExchange(String user, String exchange) {
    return new Attempt(
        user,
        "declares exchange " + exchange,
        channel -> channel.exchangeDeclare(exchange, "fanout"));
  }

  @ParameterizedTest
  @MethodSource("forbidden")
  void itIsRefused(Attempt attempt) throws Exception {
    ConnectionFactory factory = new ConnectionFactory();
    factory.setUri(users.uri(attempt.user()));
    try (Connection connection = factory.newConnection("attempt")) {
      assertThat(closeCode(connection.createChannel(), attempt.call()))
          .as("%s", attempt)
          .isEqualTo(AMQP.ACCESS_REFUSED);
    }
  }

  /** With what the broker closed the channel; 0 if it did not. */
  private static int closeCode(Channel channel, ChannelCall call) throws Exception {
    try {
      call.on(channel);
      return 0;
    } catch (ShutdownSignalException e) {
      return code(e);
    } catch (IOException e) {
      if (e.getCause() instanceof ShutdownSignalException cause) {
        return code(cause);
      }
      throw e;
    }
  }

  private static int code(ShutdownSignalException e) {
    return e.getReason() instanceof AMQP.Channel.Close close ? close.getReplyCode() : -1;
  }
}
