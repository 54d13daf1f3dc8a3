package dev.warren.it.store;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import dev.warren.engine.task.StoreIds;
import dev.warren.engine.task.TaskState;
import dev.warren.it.kit.Ci;
import dev.warren.it.kit.Deadline;
import dev.warren.it.kit.EmbeddedProducer;
import dev.warren.it.kit.EmbeddedWorker;
import dev.warren.it.kit.PlainAmqp;
import dev.warren.it.kit.ProducerProcess;
import dev.warren.it.kit.Rest;
import dev.warren.it.kit.TestBroker;
import dev.warren.it.kit.Turn;
import dev.warren.it.kit.WorkerProcess;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.jdbc.core.JdbcTemplate;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.util.RawValue;

/** What a release has stored opens whole in today's producer. */
class ReleasedStoresTest {

  private static final List<String> EARLIER_RELEASES =
      List.of("90ec123", "1699a8be", "b9dd35bb", "6e656701", "fabbe99d");
  private static final String LAST_RELEASE = "dde6a643";
  private static final String API = "/api/v1";

  /** A migration corrects these where a release did not know them. */
  private static final Set<String> DERIVED =
      Set.of("content_bytes", "result_bytes", "error_fingerprint");

  /** These members of answers depend on the time of the question, or are stored as numbers. */
  private static final Set<String> MOVING = Set.of("hours", "next", "at");

  @TempDir private Path folder;

  static Stream<Arguments> earlierStores() {
    return EARLIER_RELEASES.stream().flatMap(ReleasedStoresTest::storesOf);
  }

  static Stream<Arguments> earlierStoresOfThisTurn() {
    return Turn.alternatives("warren.test.releases", EARLIER_RELEASES).stream()
        .flatMap(ReleasedStoresTest::storesOf);
  }

  static Stream<Arguments> lastStores() {
    return storesOf(LAST_RELEASE);
  }

  static Stream<Arguments> mysqlStores() {
    return Turn.alternatives("warren.test.released-vendors", List.of("mariadb", "mysql")).stream()
        .map(vendor -> Arguments.of("dde6a643", vendor));
  }

  private static Stream<Arguments> storesOf(String release) {
    return Stream.of(Arguments.of(release, "h2"), Arguments.of(release, "postgresql"));
  }

  @ParameterizedTest
  @MethodSource({"earlierStores", "lastStores", "mysqlStores"})
  void migrationsKeepEveryRowAndKnowTheSizes(String release, String vendor) throws IOException {
    ReleasedStore store = new ReleasedStore(release, vendor, folder);
    try (HikariDataSource source = store.open()) {
      JdbcTemplate jdbc = new JdbcTemplate(source);
      Map<String, List<Map<String, Object>>> before = tables(store, jdbc);
      assertThat(
              jdbc.queryForList(
                  "select distinct state from " + store.table("task"), TaskState.class))
          .containsExactlyInAnyOrder(TaskState.values());

      store.migrate();

      Map<String, List<Map<String, Object>>> after = tables(store, jdbc);
      before.forEach((table, rows) -> {
        assertThat(after).containsKey(table);
        for (Map<String, Object> row : rows) {
          assertThat(after.get(table))
              .as("%s has %s", table, row)
              .anyMatch(now -> now.entrySet().containsAll(row.entrySet()));
        }
      });
      assertThat(
              jdbc.queryForList(
                  """
                  select id from %s t join %s on task_id = id
                  where content_bytes <> octet_length(args) + octet_length(kwargs)
                      + coalesce((select sum(bytes) from %s l where l.task_id = t.id), 0)
                    or result_bytes <> coalesce(octet_length(result), 0)
                      + coalesce(octet_length(error_trace), 0)
                  """
                      .formatted(
                          store.table("task"),
                          store.table("task_content"),
                          store.table("task_log"))))
          .as("tasks with a wrong size")
          .isEmpty();
    }
  }

  private static Map<String, List<Map<String, Object>>> tables(
      ReleasedStore store, JdbcTemplate jdbc) {
    Map<String, List<Map<String, Object>>> tables = new TreeMap<>();
    for (String table : store.tables(jdbc)) {
      List<Map<String, Object>> rows = new ArrayList<>();
      for (Map<String, Object> row : jdbc.queryForList("select * from " + table)) {
        Map<String, Object> comparable = new HashMap<>(row);
        comparable.replaceAll(
            (_, value) -> value instanceof byte[] bytes ? ByteBuffer.wrap(bytes) : value);
        rows.add(comparable);
      }
      if (table.equals(store.table("task"))) {
        rows.forEach(row -> row.keySet().removeAll(DERIVED));
      }
      // A chunk moves to the errors of its items, which the producer's answers show.
      Predicate<Map<String, Object>> isOfChunk = row -> "ItemsFailed".equals(row.get("error_type"));
      rows.stream().filter(isOfChunk).forEach(row -> row.remove("error_fingerprint"));
      if (table.equals(store.table("error_group"))) {
        rows.removeIf(isOfChunk);
      }
      tables.put(table, rows);
    }
    return tables;
  }

  @ParameterizedTest
  @MethodSource("earlierStores")
  @Tag(Ci.SLOW)
  void theProducerAlsoAnswersAndFinishesForEarlierReleases(String release, String vendor)
      throws IOException {
    theProducerAnswersAsTheReleaseDidAndFinishesItsWork(release, vendor);
  }

  @ParameterizedTest
  @MethodSource({"lastStores", "mysqlStores"})
  void theProducerAnswersAsTheReleaseDidAndFinishesItsWork(String release, String vendor)
      throws IOException {
    ReleasedStore store = new ReleasedStore(release, vendor, folder);
    String broker = TestBroker.shared().newVirtualHost();
    try (EmbeddedProducer producer = store.producer(broker).startEmbedded()) {
      Rest rest = producer.rest();
      assertThat(store.answers().size()).isGreaterThan(25);
      store
          .answers()
          .forEachEntry((path, was) -> assertHas(rest.get(API + path).json(), was, path));
      assertKeysAreKnown(rest, store);
      assertThat(rest.get(API + "/errors?task=demo.fail").json().path("errors"))
          .singleElement()
          .satisfies(error -> {
            assertThat(error.path("message").asString()).isEqualTo("order ? is missing");
            assertThat(error.path("count").asInt()).isEqualTo(3);
          });
      assertThat(rest.get(API + "/errors?task=demo.sleep").body())
          .as("the error of a chunk's item")
          .contains("seconds must be from 0 to 86400: -1.0")
          .doesNotContain("ItemsFailed");

      assertWaitingWorkRuns(rest, store, broker);
    }
  }

  /** An answer may have more members than it had, and nothing else. */
  private static void assertHas(JsonNode now, JsonNode was, String at) {
    if (was.isObject()) {
      was.forEachEntry((name, member) -> {
        // The restore moves the tick off its day, and newer time-zone data computes it anew.
        boolean isLeapDay =
            name.startsWith("next") && now.path(name).toString().endsWith("-02-29T01:00:00Z\"");
        boolean isHashOfTick = name.equals("etag") && at.endsWith("/runs");
        if (!MOVING.contains(name) && !isLeapDay && !isHashOfTick) {
          assertHas(now.path(name), member, at + " " + name);
        }
      });
    } else if (was.isArray()) {
      assertThat(now).as(at).hasSameSizeAs(was);
      for (int i = 0; i < was.size(); i++) {
        assertHas(now.path(i), was.path(i), at + " " + i);
      }
    } else {
      assertThat(now.toString()).as(at).isEqualTo(was.toString());
    }
  }

  private static void assertKeysAreKnown(Rest rest, ReleasedStore store) {
    for (JsonNode request : store.requests()) {
      Rest.Answer repeated =
          rest.post(
              API + request.path("path").asString(),
              Map.of("Idempotency-Key", request.path("key").asString()),
              new RawValue(request.path("body").asString()));
      assertThat(repeated.json().path("id")).as("%s", repeated).isEqualTo(request.path("id"));
    }
  }

  /**
   * This broker lacks the messages that the release had published. The search for lost tasks needs
   * half a minute to find them, so the short form waits for the outbox only.
   */
  private static void assertWaitingWorkRuns(Rest rest, ReleasedStore store, String broker) {
    String queues = String.join(",", ReleasedStore.BUSY, ReleasedStore.IDLE, ReleasedStore.FULL);
    if (store.answers().has("/audit")) {
      String idle = API + "/queues/" + ReleasedStore.IDLE;
      assertThat(rest.get(idle).json().at("/paused/reason").asString()).isEqualTo("upgrade");
      assertThat(rest.post(idle + "/resume", Map.of()).status()).isEqualTo(200);
    }
    try (EmbeddedWorker worker =
        store
            .withQueues(WorkerProcess.on(broker))
            .set("warren.worker.queues", queues)
            .concurrency(4)
            .startEmbedded()) {
      String full = API + "/tasks?state=SUCCEEDED&queue=" + ReleasedStore.FULL;
      Deadline.await(
          "the parts in the outbox succeed",
          Deadline.TASK,
          () -> rest.get(full).json().path("tasks").size() >= 2);
      if (!Boolean.getBoolean("warren.test.short")) {
        String unfinished = API + "/tasks?state=QUEUED,STARTED,RETRYING";
        Deadline.awaitAsserted(
            "all that is due finishes",
            Deadline.HEALED.multipliedBy(2),
            () -> assertThat(rest.get(unfinished).json().path("tasks")).isEmpty());
      }
      assertThat(worker.isAlive()).isTrue();
    }
  }

  /** Large arguments make a backlog that is larger than the heap; small ones make a long one. */
  @ParameterizedTest
  @MethodSource({"earlierStoresOfThisTurn", "lastStores"})
  @Tag(Ci.SLOW)
  @Timeout(value = 10, unit = TimeUnit.MINUTES)
  void aBacklogThatIsLargerThanTheHeapDrains(String release, String vendor) throws IOException {
    int large = Ci.count(200, 400);
    int small = Ci.count(2_000, 9_000);
    ReleasedStore store = new ReleasedStore(release, vendor, folder);
    try (HikariDataSource source = store.open()) {
      addWaitingGroup(new JdbcTemplate(source), large, "w".repeat(600_000));
      addWaitingGroup(new JdbcTemplate(source), small, "w");
    }
    String broker = TestBroker.shared().newVirtualHost();

    try (ProducerProcess producer =
            store
                .producer(broker)
                .jvm("-Xmx" + Ci.count(128, 200) + "m", "-XX:+ExitOnOutOfMemoryError")
                .startReady();
        PlainAmqp amqp = PlainAmqp.to(broker)) {
      Deadline.await(
          "the backlog is on the broker",
          Deadline.HEALED.multipliedBy(4),
          () -> !producer.isAlive() || amqp.count(ReleasedStore.FULL) >= large + small);
      assertThat(producer.log()).doesNotContain("OutOfMemoryError");
      assertThat(amqp.count(ReleasedStore.FULL)).isGreaterThanOrEqualTo(large + small);
      amqp.delete(ReleasedStore.FULL);
    }
  }

  /** Copies the rows that the release has written for a group in its outbox, with other items. */
  private static void addWaitingGroup(JdbcTemplate jdbc, int items, String item) {
    Map<String, Object> part =
        jdbc.queryForMap(
            "select * from task where queue = ? and publish_at is not null limit 1",
            ReleasedStore.FULL);
    Map<String, Object> group =
        jdbc.queryForMap("select * from task_group where id = ?", part.get("group_id"));
    UUID id = StoreIds.next(System.currentTimeMillis());
    group.putAll(Map.of("id", id, "items", items, "chunk_size", 1));
    insert(jdbc, "task_group", List.of(group));
    String args = "[\"" + item + "\"]";
    part.putAll(Map.of("group_id", id, "items", 1));
    part.remove("due_rank"); // H2 computes it
    part.replace("content_bytes", args.length() + 2L);
    List<Map<String, Object>> parts = new ArrayList<>();
    for (int i = 0; i < items; i++) {
      part.putAll(Map.of("id", StoreIds.nextPart(System.currentTimeMillis() + i), "first_item", i));
      parts.add(new TreeMap<>(part));
    }
    insert(jdbc, "task", parts);
    jdbc.update(
        "insert into task_content select id, ?, '{}' from task where group_id = ?", args, id);
  }

  private static void insert(JdbcTemplate jdbc, String table, List<Map<String, Object>> rows) {
    Set<String> columns = rows.get(0).keySet();
    jdbc.batchUpdate(
        "insert into %s (%s) values (?%s)"
            .formatted(table, String.join(", ", columns), ", ?".repeat(columns.size() - 1)),
        rows.stream().map(row -> row.values().toArray()).toList());
  }
}
