package dev.warren.it.values;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import dev.warren.AsyncResult;
import dev.warren.Calls;
import dev.warren.Chain;
import dev.warren.StoredTasks;
import dev.warren.TaskCall;
import dev.warren.TaskId;
import dev.warren.Warren;
import dev.warren.WarrenException.TaskRefusedException;
import dev.warren.Workflows;
import dev.warren.it.kit.Deadline;
import dev.warren.it.kit.EmbeddedProducer;
import dev.warren.it.kit.ProducerProcess;
import dev.warren.it.kit.TestBroker;
import dev.warren.it.kit.TestPostgres;
import dev.warren.it.kit.Turn;
import dev.warren.it.kit.WorkerProcess;
import dev.warren.it.values.app.EchoWorker;
import dev.warren.it.values.app.Echoes;
import dev.warren.it.values.app.Echoes.Echo;
import dev.warren.it.values.app.Echoes.Pay;
import dev.warren.it.values.app.Echoes.Ways;
import dev.warren.jdbc.Outbox;
import dev.warren.payload.AesGcmCodec;
import dev.warren.worker.plain.Worker;
import java.sql.Connection;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Generated values of many types take each way, and come back equal. */
@SuppressWarnings("UnusedVariable") // the workers only have to run
class ValuesTest {

  private static final long SEED = Turn.seed("warren.fuzz.seed");
  private static final int ROUNDS = Integer.getInteger("warren.fuzz.values", 3);
  private static final AesGcmCodec KEY = new AesGcmCodec("k1", Map.of("k1", "A".repeat(43) + "="));
  private static final Calls<Echoes.Accounts> ACCOUNTS = Calls.of(Echoes.Accounts.class);

  @AutoClose private static EmbeddedProducer producer;
  @AutoClose private static WorkerProcess inChildren;
  @AutoClose private static Worker plainWorker;
  @AutoClose private static Worker encryptingWorker;
  @AutoClose private static Warren plain;
  @AutoClose private static Warren encrypting;
  @AutoClose private static HikariDataSource database;
  @AutoClose private static Outbox outbox;

  record Kind<T>(Ways<T> tasks, Function<RandomValues, T> value) {
    @Override
    public String toString() {
      return tasks.getClass().getSimpleName();
    }
  }

  static Stream<Kind<?>> kinds() {
    return Stream.of(
        new Kind<>(new Echoes.OfPays(), RandomValues::pay),
        new Kind<>(new Echoes.OfPayLists(), any -> any.some(any::pay)),
        new Kind<>(new Echoes.OfPayMaps(), any -> Map.of(any.text(), any.some(any::pay))),
        new Kind<>(new Echoes.OfPaySets(), any -> Set.copyOf(any.some(any::pay))),
        new Kind<>(new Echoes.OfMaybePays(), RandomValues::maybePay),
        new Kind<>(new Echoes.OfPayBoxes(), RandomValues::box),
        new Kind<>(new Echoes.OfPayArrays(), any -> any.some(any::pay).toArray(Pay[]::new)),
        new Kind<>(new Echoes.OfZonedTimes(), RandomValues::zoned),
        new Kind<>(new Echoes.OfOffsetTimes(), RandomValues::offset),
        new Kind<>(new Echoes.OfCalendars(), any -> Map.of(any.zoned(), any.offset())),
        new Kind<>(new Echoes.OfOrders(), RandomValues::order));
  }

  @BeforeAll
  static void start() {
    String uri = TestBroker.shared().newVirtualHost();
    inChildren =
        WorkerProcess.on(uri)
            .queue("apart")
            .concurrency(1)
            .runningOnPostgres(EchoWorker.class, TestPostgres.shared().newDatabase())
            .set("warren.worker.isolation", "process")
            .start();
    producer = ProducerProcess.on(uri).set("warren.limits.accounts.concurrent", 5).startEmbedded();
    plainWorker = worker(uri).start();
    encryptingWorker = worker(uri).queue("secret").codec(KEY).start();
    plain = Warren.connect(uri);
    encrypting = Warren.connect(uri).codec(KEY);
    database = new HikariDataSource();
    database.setJdbcUrl("jdbc:h2:mem:" + UUID.randomUUID());
    outbox = Outbox.start(plain.stored(), database);
    inChildren.awaitReady();
  }

  private static Worker.Builder worker(String uri) {
    Worker.Builder worker = Worker.builder(uri).register(new Echoes.AccountTasks());
    kinds().forEach(kind -> worker.register(kind.tasks));
    return worker;
  }

  private static <R> R get(AsyncResult<R> handle) throws Exception {
    return handle.get(Deadline.HEALED);
  }

  private static <R> R stored(StoredTasks tasks, TaskCall<R> call) throws Exception {
    return get(tasks.result(tasks.enqueue(call)));
  }

  @ParameterizedTest
  @MethodSource("kinds")
  <T> void aValueComesBackEqualByEachWay(Kind<T> kind) throws Exception {
    RandomValues any = new RandomValues(new Random(SEED + kind.toString().hashCode()));
    Calls<Echo<T>> calls = kind.tasks.calls();
    for (int round = 0; round < ROUNDS; round++) {
      T value = kind.value.apply(any);
      TaskCall<T> echo = calls.call(tasks -> tasks.echo(value));
      Chain<T> twice = Chain.of(echo).then(echo.task().with());
      Map<String, Object> back = new LinkedHashMap<>();
      back.put("direct", get(plain.pool().applyAsync(echo)));
      back.put("chain", get(plain.pool().applyAsync(twice)));
      back.put("map", plain.pool().map(echo.task(), List.of(value, value), 2).get(1));
      back.put("stored", stored(plain.stored(), echo));
      back.put("sorted", stored(plain.stored(), echo.idempotencyKey("round " + round)));
      back.put("workflow", stored(plain.stored(), Workflows.call(twice)));
      back.put("outbox", committed(echo));
      back.put("process", get(plain.pool().applyAsync(echo.onQueue("apart"))));
      back.put("encrypted", get(encrypting.pool().applyAsync(echo.onQueue("secret"))));
      if (!value.equals(Optional.empty())) { // a signal cannot be null
        relay(plain.stored(), "apart", kind.tasks, value, back);
        relay(encrypting.stored(), "secret", kind.tasks, value, back);
      }

      // As elements, so that times are compared with their zones, and arrays by their content.
      back.forEach(
          (way, got) -> assertThat(new Object[] {got}).as(way).isEqualTo(new Object[] {value}));
    }
  }

  private static <T> T committed(TaskCall<T> call) throws Exception {
    try (Connection connection = database.getConnection()) {
      connection.setAutoCommit(false);
      TaskId<T> id = outbox.on(connection).enqueue(call);
      connection.commit();
      return get(plain.stored().result(id));
    }
  }

  private static <T> void relay(
      StoredTasks tasks, String queue, Ways<T> ways, T value, Map<String, Object> back)
      throws Exception {
    TaskId<List<T>> id = tasks.enqueue(ways.calls().call(api -> api.relay(value)).onQueue(queue));
    tasks.signal(id, ways.signal(), value);
    List<T> values = get(tasks.result(id));
    back.put("step in " + queue, values.get(0));
    back.put("child in " + queue, values.get(1));
    back.put("signal in " + queue, values.get(2));
  }

  @Test
  void theResultOfATaskWithOnceComesBackEqual() throws Exception {
    RandomValues any = new RandomValues(new Random(SEED));
    List<Pay> pays = Stream.generate(any::pay).limit(30).toList();

    assertThat(
            stored(
                plain.stored(),
                Calls.of(EchoWorker.Once.class).call(once -> once.echo(pays)).onQueue("apart")))
        .isEqualTo(pays);
  }

  private static TaskCall<String> sync(String tenant, String... names) {
    Map<String, Set<String>> roles = new LinkedHashMap<>();
    Stream.of(names).forEach(name -> roles.put(name, new LinkedHashSet<>(List.of(names))));
    return ACCOUNTS.call(accounts -> accounts.sync(null, tenant, roles));
  }

  @Test
  void callsWithEqualSetsAndMapsAreTheSameCall() {
    for (StoredTasks tasks : List.of(plain.stored(), encrypting.stored())) {
      String key = UUID.randomUUID().toString();
      TaskId<String> first =
          tasks.enqueue(sync("t", "a", "b").onQueue("secret").idempotencyKey(key));

      assertThat(tasks.enqueue(sync("t", "b", "a").onQueue("secret").idempotencyKey(key)))
          .isEqualTo(first);
      assertThatThrownBy(
              () -> tasks.enqueue(sync("t", "a", "c").onQueue("secret").idempotencyKey(key)))
          .isInstanceOf(TaskRefusedException.class);
    }
  }

  @Test
  void aUniqueCallWithEqualSetsIsADuplicate() {
    StoredTasks tasks = plain.stored();
    TaskId<String> first =
        tasks.enqueue(sync("u", "a", "b").unique().countdown(Duration.ofHours(1)));
    TaskId<String> second =
        tasks.enqueue(sync("u", "b", "a").unique().countdown(Duration.ofHours(1)));

    tasks.cancel(second);

    assertThat(producer.tasks().state(first.toString())).isEqualTo("REVOKED");
  }

  @Test
  void anEncryptedCallHasTheKeyOfItsInterfaceAndItsTaskGetsTheContext() throws Exception {
    StoredTasks tasks = encrypting.stored();
    TaskCall<String> call = sync("acme").onQueue("secret");
    TaskId<String> id = tasks.enqueue(call);

    assertThat(get(tasks.result(id))).isEqualTo("Accounts.sync acme");
    assertThat(producer.tasks().get(id.toString()).json().findValuesAsString("key"))
        .contains("acme");
    assertThat(get(encrypting.pool().applyAsync(call))).isEqualTo("Accounts.sync acme");
  }
}
