package dev.warren.it.model;

import static org.assertj.core.api.Assertions.assertThatNoException;

import com.zaxxer.hikari.HikariDataSource;
import dev.warren.StoredTasks;
import dev.warren.Warren;
import dev.warren.engine.db.Database;
import dev.warren.engine.db.Dialect;
import dev.warren.engine.embed.WarrenEngineAutoConfiguration;
import dev.warren.engine.schema.StoreFixture;
import dev.warren.it.kit.Deadline;
import dev.warren.it.kit.EmbeddedProducer;
import dev.warren.it.kit.ProducerProcess;
import dev.warren.it.kit.Rest;
import dev.warren.it.kit.StoredText;
import dev.warren.it.kit.TestBroker;
import dev.warren.it.kit.TestPostgres;
import dev.warren.jdbc.WarrenJdbcAutoConfiguration;
import dev.warren.wire.TaskIds;
import dev.warren.worker.pool.PoolWorker;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.MapPropertySource;
import org.springframework.jdbc.core.ColumnMapRowMapper;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * An engine with REST, and an application with an outbox and a worker, which all programs share.
 * Without RabbitMQ the application has three instances, each with an engine of its own.
 */
final class Site implements AutoCloseable {
  static final String TASKS = "/api/v1/tasks";
  static final String ONE_PER_KEY = "one";
  static final int BLOB_BYTES = 2_000;
  static final int PROGRAMS_AT_ONCE = 20;
  private static final int SLOTS = 30;
  private static final int INSTANCES = 3;

  @ImportAutoConfiguration(WarrenJdbcAutoConfiguration.class)
  @Import(PoolWorker.class)
  static class Application {}

  @ImportAutoConfiguration(WarrenEngineAutoConfiguration.class)
  static class Engine {}

  final Rest rest;
  final Warren warren;
  final StoredTasks tasks;
  final ModelTasks worker;
  final Bank bank = new Bank();
  final TransactionTemplate transaction;
  private final HikariDataSource storePool;
  private final Database store;
  private final Path blobs;
  private final EmbeddedProducer engine;
  private final HikariDataSource pool = new HikariDataSource();
  private final List<AnnotationConfigApplicationContext> instances = new ArrayList<>();

  /**
   * Starts both.
   *
   * @param newDatabase gives the URL of an empty database; each of the two gets its own
   */
  Site(Supplier<String> newDatabase, Path blobs, boolean hasRabbitMq) {
    String uri = hasRabbitMq ? TestBroker.shared().newVirtualHost() : "";
    String url = newDatabase.get();
    this.blobs = blobs;
    Map<String, Object> settings = new HashMap<>();
    settings.put("warren.embedded", !hasRabbitMq);
    settings.put("warren.limits." + ONE_PER_KEY + ".per-key.concurrent", 1);
    settings.put("warren.context.ignore-in-keys", Journal.CALLER);
    settings.put("warren.producer.allow-clients", "search,bulk");
    ProducerProcess.Spec producer =
        ProducerProcess.on(uri).database(url, TestPostgres.USER, TestPostgres.PASSWORD);
    settings.forEach(producer::set);
    engine = producer.startEmbedded();
    rest = engine.rest();
    storePool = StoreFixture.pool(url, TestPostgres.USER, TestPostgres.PASSWORD);
    storePool.setMinimumIdle(0);
    storePool.setConnectionTimeout(Deadline.TASK.toMillis());
    store = new Database(storePool);

    pool.setJdbcUrl(newDatabase.get());
    pool.setUsername(TestPostgres.USER);
    pool.setPassword(TestPostgres.PASSWORD);
    pool.setMinimumIdle(1);
    pool.setMaximumPoolSize(SLOTS + PROGRAMS_AT_ONCE);
    transaction = new TransactionTemplate(new DataSourceTransactionManager(pool));
    worker = new ModelTasks(pool);
    settings.put("warren.worker.drain-timeout", "0s");
    settings.put("warren.jdbc.create-tables", true);
    settings.put("warren.payloads.blobs.folder", blobs.toString());
    settings.put("warren.payloads.blobs.threshold", BLOB_BYTES + "B");
    if (hasRabbitMq) {
      settings.put("spring.rabbitmq.addresses", uri);
      settings.put("warren.worker.concurrency", SLOTS);
      start(settings, Application.class);
    } else {
      settings.put("warren.engine.datasource.url", url);
      settings.put("warren.engine.datasource.username", TestPostgres.USER);
      settings.put("warren.engine.datasource.password", TestPostgres.PASSWORD);
      settings.put("warren.engine.schema", Dialect.of(url) == Dialect.MYSQL ? "warren" : "public");
      settings.put("warren.worker.concurrency", SLOTS / INSTANCES);
      for (int i = 0; i < INSTANCES; i++) {
        start(settings, Application.class, Engine.class);
      }
    }
    warren = instances.get(0).getBean(Warren.class);
    tasks = instances.get(0).getBean(StoredTasks.class);
    Deadline.awaitAsserted( // a busy broker declares it later than a call waits
        "the client has its reply queue",
        Deadline.HEALED,
        () ->
            assertThatNoException()
                .isThrownBy(
                    () -> tasks.result(tasks.enqueue(ModelTasks.ECHO.with(0))).get(Deadline.TASK)));
  }

  private void start(Map<String, Object> settings, Class<?>... parts) {
    AnnotationConfigApplicationContext beans = new AnnotationConfigApplicationContext();
    instances.add(beans);
    beans.getEnvironment().getPropertySources().addFirst(new MapPropertySource("test", settings));
    beans.getBeanFactory().registerSingleton("pool", pool); // so that no instance closes it
    beans.registerBean(
        "manager", PlatformTransactionManager.class, transaction::getTransactionManager);
    beans.registerBean(ModelTasks.class, () -> worker);
    beans.registerBean(Bank.class, () -> bank);
    beans.register(parts);
    beans.refresh();
  }

  Set<String> placesOf(String text) throws IOException {
    return StoredText.placesOf(text, blobs, storePool, pool);
  }

  boolean isInOutbox(Object id) {
    return !new JdbcTemplate(pool)
        .queryForList(
            "select task_id from warren_outbox where task_id = ?",
            TaskIds.stem(UUID.fromString(id.toString())).toString())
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
                    "* from turn_request where due_at <= {now}")
                .flatMap(query -> rows(store, query)),
            rows(new Database(pool), "task_id from warren_outbox"))
        .toList();
  }

  private static Stream<String> rows(Database database, String query) {
    return database.sql("select " + query).query(new ColumnMapRowMapper()).list().stream()
        .map(row -> query + ": " + row);
  }

  @Override
  public void close() {
    instances.forEach(AnnotationConfigApplicationContext::close);
    pool.close();
    storePool.close();
    engine.close();
  }
}
