package dev.warren.it.payload;

import static dev.warren.it.payload.app.Texts.CALLS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.Chain;
import dev.warren.StoredTasks;
import dev.warren.TaskId;
import dev.warren.TaskRef;
import dev.warren.Warren;
import dev.warren.WarrenSettings;
import dev.warren.it.kit.Deadline;
import dev.warren.it.kit.EmbeddedProducer;
import dev.warren.it.kit.PlainAmqp;
import dev.warren.it.kit.ProducerProcess;
import dev.warren.it.kit.TaskApi;
import dev.warren.it.kit.TestBroker;
import dev.warren.it.kit.TestPostgres;
import dev.warren.it.kit.WorkerProcess;
import dev.warren.it.payload.full.FullWorker;
import dev.warren.jdbc.Outbox;
import dev.warren.payload.AesGcmCodec;
import java.sql.Connection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/**
 * Searches the broker's files, all tables and the logs for a known text. The worker has a key. So a
 * caller without it shows that the search finds arguments in each place.
 */
class NoClearTextTest {

  private static final String KEY = "A".repeat(43) + "=";
  private static final TaskRef<String> IN_CHILD = TaskRef.of("inChild", String.class);
  private static final TaskRef<String> ONCE = TaskRef.of("once", String.class);

  private static String uri;
  private static DriverManagerDataSource database;
  @AutoClose private static WorkerProcess worker;
  @AutoClose private static EmbeddedProducer producer;
  @AutoClose private static PlainAmqp amqp;

  @BeforeAll
  static void start() {
    uri = TestBroker.shared().newVirtualHost();
    String url = TestPostgres.shared().newDatabase();
    database = new DriverManagerDataSource(url, TestPostgres.USER, TestPostgres.PASSWORD);
    producer =
        ProducerProcess.on(uri)
            .queue("tasks")
            .database(url, TestPostgres.USER, TestPostgres.PASSWORD)
            .set("warren.producer.observe", "tasks")
            .startEmbedded();
    worker =
        WorkerProcess.on(uri)
            .queue("tasks")
            .concurrency(1)
            .runningOnPostgres(FullWorker.class, url)
            .set("warren.worker.events", true)
            .set("warren.payloads.keys.k1", KEY)
            .startReady();
    amqp = PlainAmqp.to(uri);
    amqp.declare("parked", Map.of());
  }

  private static Warren caller() {
    return Warren.connect(uri, WarrenSettings.defaults().withSentEvents(true));
  }

  @Test
  void withEncryptionNoArgumentAndNoResultIsAnywhere() throws Exception {
    String text = "HIDDEN4111";
    try (Warren warren = caller().codec(new AesGcmCodec("k1", Map.of("k1", KEY)))) {
      StoredTasks tasks = warren.stored();
      TaskId<String> first = tasks.enqueue(ONCE.with(text));
      assertThat(tasks.result(first).get(Deadline.TASK)).startsWith(text);
      assertThat(warren.pool().applyAsync(IN_CHILD.with(text)).get(Deadline.APP_START))
          .startsWith(text)
          .isNotEqualTo(text + worker.pid());

      // The console's button, in a producer without the key.
      String again =
          TaskApi.id(producer.rest().post("/api/v1/tasks/" + first + "/retry", Map.of()));
      assertThat(tasks.result(TaskId.of(again, ONCE)).get(Deadline.TASK)).startsWith(text);

      assertThat(placesOf(text, warren)).isEmpty();
    }
  }

  @Test
  void withoutEncryptionTheSameSearchFindsTheArgument() throws Exception {
    try (Warren warren = caller()) {
      assertThat(placesOf("CLEAR4111", warren))
          .contains("broker", "observed_task", "task", "task_content", "warren_outbox");
    }
  }

  /** Leaves a text wherever values stay, and returns the places where it is found. */
  private static Set<String> placesOf(String text, Warren warren) throws Exception {
    long parked = amqp.count("parked");
    warren
        .pool()
        .applyAsync(
            Chain.of(CALLS.call(texts -> texts.upper(text)))
                .then(TaskRef.of("next", String.class).with(text).onQueue("parked")));
    Deadline.await("a result waits", Deadline.TASK, () -> amqp.count("parked") > parked);
    var letter = warren.pool().applyAsync(CALLS.call(texts -> texts.failUntil(text, 9)));
    assertThatThrownBy(() -> letter.get(Deadline.TASK)).hasMessageContaining("not yet");
    Deadline.await(
        "it is observed",
        Deadline.TASK,
        () -> producer.tasks().get(letter.id()).json().path("state").asString("").equals("FAILED"));

    // Binding fails, and the reason must not quote the value.
    TaskId<Integer> misfit =
        warren
            .stored()
            .enqueue(
                TaskRef.of("Texts.size", Integer.class)
                    .with(List.of(text))
                    .onFailure(CALLS.call(texts -> texts.upper(text))));
    assertThatThrownBy(() -> warren.stored().result(misfit).get(Deadline.TASK))
        .hasMessageContaining("argument 'numbers' cannot be an int[]");

    Set<String> places = new TreeSet<>();
    try (Outbox outbox = Outbox.start(warren.stored(), database);
        Connection connection = database.getConnection()) {
      connection.setAutoCommit(false); // so the row stays in the outbox
      outbox.on(connection).enqueue(CALLS.call(texts -> texts.upper(text)));
      places.addAll(ClearText.tablesWith(text, connection));
      connection.rollback();
    }
    if (ClearText.isInTheBrokersFiles(text, uri)) {
      places.add("broker");
    }
    if ((worker.log() + producer.log()).contains(text)) {
      places.add("log");
    }
    assertThat(
            new JdbcTemplate(database)
                .queryForList("select tablename from pg_tables", String.class))
        .contains("warren_once", "warren_outbox");
    return places;
  }
}
