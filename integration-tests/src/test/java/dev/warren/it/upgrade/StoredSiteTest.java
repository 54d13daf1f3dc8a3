package dev.warren.it.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import dev.warren.it.kit.AppProcess;
import dev.warren.it.kit.Ci;
import dev.warren.it.kit.Deadline;
import dev.warren.it.kit.EmbeddedProducer;
import dev.warren.it.kit.FreePort;
import dev.warren.it.kit.PlainAmqp;
import dev.warren.it.kit.ProducerProcess;
import dev.warren.it.kit.ProjectFiles;
import dev.warren.it.kit.Release;
import dev.warren.it.kit.Rest;
import dev.warren.it.kit.TaskApi;
import dev.warren.it.kit.TestBroker;
import dev.warren.it.kit.TestPostgres;
import dev.warren.it.kit.WorkerProcess;
import dev.warren.it.store.ReleasedStore;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/**
 * A release has crashed with work in all three places: its store, its broker and the user's
 * database. An hour later, today's code finishes that work.
 */
class StoredSiteTest {

  private static final String RECORD = "warren.test.record";
  private static final Path RECORDINGS =
      ProjectFiles.module("integration-tests/src/test/resources");
  private static final Duration DOWNTIME = SiteApplication.LONG_WAIT.multipliedBy(2);

  private final TestBroker broker = TestBroker.shared();
  private final String uri = broker.newVirtualHost();
  private final Site site = new Site();
  @TempDir private Path folder;

  @ParameterizedTest
  @CsvSource({
    "b9dd35bb, h2",
    "b9dd35bb, postgresql",
    "6e656701, h2",
    "6e656701, postgresql",
    "fabbe99d, h2",
    "fabbe99d, postgresql"
  })
  @Tag(Ci.SLOW)
  void theWorkOfEarlierReleasesRunsAsWell(String release, String vendor) throws Exception {
    whatSleptOrWaitedRunsOnceAndInItsOrder(release, vendor);
  }

  @ParameterizedTest
  @CsvSource({"dde6a643, h2", "dde6a643, postgresql"})
  void whatSleptOrWaitedRunsOnceAndInItsOrder(String release, String vendor) throws Exception {
    String name = release + "-site";
    ReleasedStore store = new ReleasedStore(name, vendor, folder, DOWNTIME);
    try (HikariDataSource source = store.open()) {
      assertThat(new JdbcTemplate(source).queryForList("select state from task", String.class))
          .contains("SCHEDULED", "QUEUED");
    }
    assertThat(BrokerRecording.replay(uri, Files.readAllLines(brokerFile(name, vendor))))
        .contains("tasks", "warren.intake");
    site.journal.jdbc().execute(Files.readString(file(name, vendor, "-user.sql")));
    long shift = store.shift().toMillis();
    JdbcTemplate user = site.journal.jdbc();
    assertThat(user.update("update warren_outbox set due_at = due_at + ?", shift)).isPositive();
    assertThat(user.update("update warren_once set expires_at = expires_at + ?", shift))
        .isPositive();

    try (WorkerProcess worker =
            WorkerProcess.on(uri).runningOnPostgres(SiteApplication.class, site.url).start();
        EmbeddedProducer producer =
            store.in(ProducerProcess.on(uri)).set(Site.LIMIT_SETTING, 1).startEmbedded()) {
      site.journal.calls().stream()
          .filter(call -> SiteCall.of(call.tag()) == SiteCall.SIGNALLED)
          .forEach(call -> Site.signal(producer.rest(), call.id(), call.tag()));
      worker.awaitReady();
      Set<SiteCall> kinds = EnumSet.allOf(SiteCall.class);
      if (release.equals("b9dd35bb")) {
        kinds.removeAll(Set.of(SiteCall.HELD, SiteCall.STREAMED, SiteCall.MAPPED));
      } else {
        site.finishStream(uri);
      }

      site.assertAllSucceed(producer.rest(), Deadline.HEALED);
      assertThat(site.journal.calls())
          .extracting(call -> SiteCall.of(call.tag()))
          .containsAll(kinds);
      assertThat(site.journal.count("effect where tag = 'debounced-rest-1'"))
          .as("runs of the call that a later one has replaced")
          .isZero();
    }
  }

  /** Records a release: {@code -Dwarren.test.earlier=CHECKOUT -Dwarren.test.record=NAME}. */
  @ParameterizedTest
  @ValueSource(strings = {"h2", "postgresql"})
  @EnabledIfSystemProperty(named = RECORD, matches = ".+")
  void recordWhatAReleaseLeavesBehind(String vendor) throws Exception {
    Release release = new Release(Path.of(System.getProperty(Release.EARLIER)), folder);
    boolean isH2 = vendor.equals("h2");
    String store = isH2 ? ReleasedStore.h2Url(folder) : TestPostgres.shared().newDatabase();
    int port = FreePort.next();
    Map<String, String> engine = new HashMap<>();
    engine.put("spring.rabbitmq.addresses", uri);
    engine.put("server.port", String.valueOf(port));
    engine.put("management.server.port", "0");
    engine.put("warren.producer.trust-localhost", "true");
    engine.put("warren.producer.data", folder.toString());
    engine.put(Site.LIMIT_SETTING, "1");
    if (!isH2) {
      engine.put("spring.datasource.url", store);
      engine.put("spring.datasource.username", TestPostgres.USER);
      engine.put("spring.datasource.password", TestPostgres.PASSWORD);
    }
    site.journal.createTables();
    Map<String, String> application = site.settings(uri, "old");
    application.put("site.halt-after-once", "true");
    application.put("warren.worker.name", "released");

    try (AppProcess producer = release.startProducer("producer", engine);
        AppProcess worker =
            release.startWithDatabase("worker", SiteApplication.class, application);
        PlainAmqp amqp = PlainAmqp.to(uri)) {
      Deadline.await(
          "both run",
          Deadline.APP_START,
          () -> producer.log().contains(": Started ") && amqp.consumers("tasks") > 0);
      fillTheStore(new Rest("http://127.0.0.1:" + port), worker, amqp);
      producer.kill9();
    }
    application.put("warren.worker.enabled", "false");
    application.put("site.enqueue", "ordered-rest-4,keyed_once-intake-1");
    application.put(
        "site.commit", "ordered-outbox-1,ordered-outbox-2,keyed-outbox-1,once-outbox-1");
    try (AppProcess client =
        release.startWithDatabase("client", SiteApplication.class, application)) {
      assertThat(client.awaitExit(Deadline.APP_START)).as(client.log()).isZero();
    }

    String name = System.getProperty(RECORD) + "-site";
    Instant at = Instant.now().truncatedTo(ChronoUnit.SECONDS);
    Files.writeString(file(name, vendor, ".json"), "{\"at\": \"" + at + "\"}\n");
    Files.writeString(file(name, vendor, ".sql"), isH2 ? dumpOfH2(store) : dumpOfPostgres(store));
    Files.writeString(file(name, vendor, "-user.sql"), dumpOfPostgres(site.url));
    Files.write(
        brokerFile(name, vendor),
        BrokerRecording.record(uri, broker.ctl("-q", "export_definitions", "-")));
  }

  private void fillTheStore(Rest rest, AppProcess worker, PlainAmqp amqp) {
    Duration wait = SiteApplication.LONG_WAIT;
    TaskApi tasks = new TaskApi(rest);
    site.beginHalfDoneTasks(rest, wait);
    for (String tag : List.of("durable-rest-1", "keyed-rest-1", "signalled-rest-1")) {
      String id = site.post(rest, tag, wait);
      Deadline.await(tag + " waits", Deadline.TASK, () -> tasks.state(id).equals("SCHEDULED"));
    }
    site.post(rest, "debounced-rest-1", wait);
    site.journal.jdbc().update("delete from accepted where tag = 'debounced-rest-1'");
    site.post(rest, "debounced-rest-2", wait);
    site.post(rest, "once-rest-1", wait);
    worker.awaitExit(); // after the commit, and before the reply
    for (int i = 1; i <= 3; i++) {
      site.post(rest, SiteCall.ORDERED.tag("rest", i), wait);
      site.post(rest, SiteCall.LIMITED.tag("rest", i), wait);
    }
    Deadline.await(
        "the first of the key and of the limit have joined the task with once on the broker",
        Deadline.TASK,
        () -> amqp.count("tasks") == 3);
  }

  private static String dumpOfH2(String url) {
    return new JdbcTemplate(new DriverManagerDataSource(url, "", ""))
        .queryForList("script nopasswords nosettings", String.class).stream()
            .filter(line -> !line.startsWith("--") && !line.startsWith("CREATE USER"))
            .collect(Collectors.joining("\n", "", "\n"));
  }

  /** Without comments, empty lines, and commands that only psql knows. */
  private static String dumpOfPostgres(String url) throws IOException, InterruptedException {
    ProcessBuilder command =
        new ProcessBuilder(
            "pg_dump", "--inserts", "--no-owner", "--no-privileges", url.replace("jdbc:", ""));
    command
        .environment()
        .putAll(
            Map.of(
                "PGTZ", "UTC", "PGUSER", TestPostgres.USER, "PGPASSWORD", TestPostgres.PASSWORD));
    Process dump = command.redirectError(ProcessBuilder.Redirect.INHERIT).start();
    String text = new String(dump.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(dump.waitFor()).as("the exit code of pg_dump").isZero();
    return text.replaceAll("(?m)^(--.*|\\\\(un)?restrict .*|)\n", "");
  }

  private static Path file(String name, String vendor, String end) {
    return RECORDINGS.resolve("stores/" + name + "-" + vendor + end);
  }

  private static Path brokerFile(String name, String vendor) {
    return RECORDINGS.resolve("upgrade/broker-" + name + "-" + vendor + ".jsonl");
  }
}
