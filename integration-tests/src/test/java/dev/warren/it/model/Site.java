package dev.warren.it.model;

import static org.assertj.core.api.Assertions.assertThatNoException;

import com.zaxxer.hikari.HikariDataSource;
import dev.warren.StoredTasks;
import dev.warren.Warren;
import dev.warren.it.kit.Deadline;
import dev.warren.it.kit.EmbeddedProducer;
import dev.warren.it.kit.ProducerProcess;
import dev.warren.it.kit.Rest;
import dev.warren.it.kit.StoredText;
import dev.warren.it.kit.TestBroker;
import dev.warren.it.kit.TestPostgres;
import dev.warren.jdbc.WarrenJdbcAutoConfiguration;
import dev.warren.worker.pool.PoolWorker;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.MapPropertySource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/** An engine, and an application with an outbox and a worker, which all programs share. */
final class Site implements AutoCloseable {
  static final String TASKS = "/api/v1/tasks";
  static final String ONE_PER_KEY = "one";
  static final int BLOB_BYTES = 2_000;
  static final int PROGRAMS_AT_ONCE = 20;
  private static final int SLOTS = 30;

  @ImportAutoConfiguration(WarrenJdbcAutoConfiguration.class)
  @Import({PoolWorker.class, ModelTasks.class, Bank.class})
  static class Application {}

  final Rest rest;
  final Warren warren;
  final StoredTasks tasks;
  final ModelTasks worker;
  final Bank bank;
  final TransactionTemplate transaction;
  private final JdbcTemplate store;
  private final Path blobs;
  private final EmbeddedProducer engine;
  private final HikariDataSource pool = new HikariDataSource();
  private final AnnotationConfigApplicationContext beans = new AnnotationConfigApplicationContext();

  /**
   * Starts both.
   *
   * @param newDatabase gives the URL of an empty database; each of the two gets its own
   */
  Site(Supplier<String> newDatabase, Path blobs) {
    String uri = TestBroker.shared().newVirtualHost();
    String url = newDatabase.get();
    this.blobs = blobs;
    engine =
        ProducerProcess.on(uri)
            .database(url, TestPostgres.USER, TestPostgres.PASSWORD)
            .set("warren.limits." + ONE_PER_KEY + ".per-key.concurrent", 1)
            .set("warren.producer.allow-clients", "search,bulk")
            .startEmbedded();
    rest = engine.rest();
    store =
        new JdbcTemplate(
            new DriverManagerDataSource(url, TestPostgres.USER, TestPostgres.PASSWORD));

    pool.setJdbcUrl(newDatabase.get());
    pool.setUsername(TestPostgres.USER);
    pool.setPassword(TestPostgres.PASSWORD);
    pool.setMinimumIdle(1);
    pool.setMaximumPoolSize(SLOTS + PROGRAMS_AT_ONCE);
    PlatformTransactionManager manager = new DataSourceTransactionManager(pool);
    transaction = new TransactionTemplate(manager);
    Map<String, Object> settings =
        Map.of(
            "spring.rabbitmq.addresses",
            uri,
            "warren.worker.concurrency",
            SLOTS,
            "warren.worker.drain-timeout",
            "0s",
            "warren.jdbc.create-tables",
            true,
            "warren.payloads.blobs.folder",
            blobs.toString(),
            "warren.payloads.blobs.threshold",
            BLOB_BYTES + "B");
    beans.getEnvironment().getPropertySources().addFirst(new MapPropertySource("test", settings));
    beans.registerBean("pool", DataSource.class, () -> pool);
    beans.registerBean("manager", PlatformTransactionManager.class, () -> manager);
    beans.register(Application.class);
    beans.refresh();
    warren = beans.getBean(Warren.class);
    tasks = beans.getBean(StoredTasks.class);
    worker = beans.getBean(ModelTasks.class);
    bank = beans.getBean(Bank.class);
    Deadline.awaitAsserted( // a busy broker declares it later than a call waits
        "the client has its reply queue",
        Deadline.HEALED,
        () ->
            assertThatNoException()
                .isThrownBy(
                    () -> tasks.result(tasks.enqueue(ModelTasks.ECHO.with(0))).get(Deadline.TASK)));
  }

  Set<String> placesOf(String text) throws IOException {
    return StoredText.placesOf(text, blobs, Objects.requireNonNull(store.getDataSource()), pool);
  }

  boolean isInOutbox(Object id) {
    return !new JdbcTemplate(pool)
        .queryForList("select task_id from warren_outbox where task_id = ?", id.toString())
        .isEmpty();
  }

  /** The rows of all that waits, is held or is locked. */
  List<String> leftovers() {
    return Stream.concat(
            Stream.of(
                    "id, state from task where finished_at is null",
                    "* from turn",
                    "* from lane",
                    // The timer of a cancelled task stays until it is due.
                    "* from turn_request where due_at <= current_timestamp")
                .flatMap(query -> rows(store, query)),
            rows(new JdbcTemplate(pool), "task_id from warren_outbox"))
        .toList();
  }

  private static Stream<String> rows(JdbcTemplate database, String query) {
    return database.queryForList("select " + query).stream().map(row -> query + ": " + row);
  }

  @Override
  public void close() {
    beans.close();
    pool.close();
    engine.close();
  }
}
