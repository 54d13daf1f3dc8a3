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
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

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
          .contains("broker", "log", "observed_task", "task", "task_content", "warren_outbox");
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

    // Binding fails, and Jackson's reason quotes the value.
    TaskId<Integer> misfit =
        warren
            .stored()
            .enqueue(
                TaskRef.of("Texts.size", Integer.class)
                    .with(List.of(text))
                    .onFailure(CALLS.call(texts -> texts.upper(text))));
    assertThatThrownBy(() -> warren.stored().result(misfit).get(Deadline.TASK))
        .hasMessageContaining("argument 'numbers' cannot be a int[]");

    Set<String> places = new TreeSet<>();
    try (Outbox outbox = Outbox.start(warren.stored(), database);
        Connection connection = database.getConnection()) {
      connection.setAutoCommit(false); // so the row stays in the outbox
      outbox.on(connection).enqueue(CALLS.call(texts -> texts.upper(text)));
      addTables(text, connection, places);
      connection.rollback();
    }
    if (isInTheBrokersFiles(text)) {
      places.add("broker");
    }
    if ((worker.log() + producer.log()).contains(text)) {
      places.add("log");
    }
    return places;
  }

  private static void addTables(String text, Connection connection, Set<String> places) {
    JdbcTemplate sql = new JdbcTemplate(new SingleConnectionDataSource(connection, true));
    String bytes = HexFormat.of().formatHex(text.getBytes(StandardCharsets.UTF_8));
    List<String> tables =
        sql.queryForList(
            "select tablename from pg_tables where schemaname = 'public'", String.class);
    assertThat(tables).contains("task_content", "warren_once", "warren_outbox");
    for (String table : tables) {
      String search = "select 1 from %s t where t::text ~ ?".formatted(table);
      if (!sql.queryForList(search, text + "|" + bytes).isEmpty()) {
        places.add(table);
      }
    }
  }

  /** The broker reads its files itself, because it may run in a container. */
  private static boolean isInTheBrokersFiles(String text) {
    String search =
        """
        filelib:fold_files(rabbit_vhost:msg_store_dir_path(<<"%s">>), ".*", true,
          fun(File, Found) ->
            case file:read_file(File) of
              {ok, Bytes} -> Found orelse binary:match(Bytes, <<"%s">>) =/= nomatch;
              _ -> Found
            end
          end, false).
        """
            .formatted(URI.create(uri).getPath().substring(1), text);
    String found = TestBroker.shared().ctl("eval", search.replace('\n', ' ')).strip();
    assertThat(found).isIn("true", "false");
    return found.equals("true");
  }
}
