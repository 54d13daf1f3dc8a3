package dev.warren.it.oneprocess;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import dev.warren.StoredTasks;
import dev.warren.TaskId;
import dev.warren.TaskStatus;
import dev.warren.engine.embed.EmbeddedEngine;
import dev.warren.engine.embed.WarrenEngineAutoConfiguration;
import dev.warren.it.kit.Deadline;
import dev.warren.it.kit.TestBroker;
import dev.warren.it.kit.TestPostgres;
import dev.warren.jdbc.WarrenJdbcAutoConfiguration;
import dev.warren.worker.pool.PoolWorker;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.MapPropertySource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/** An application with worker, outbox and engine, in the tests' JVM. */
final class Instance implements AutoCloseable {
  @ImportAutoConfiguration(WarrenJdbcAutoConfiguration.class)
  @Import({PoolWorker.class, Chores.class})
  static class Application {}

  @ImportAutoConfiguration(WarrenEngineAutoConfiguration.class)
  static class Engine {}

  final AnnotationConfigApplicationContext beans = new AnnotationConfigApplicationContext();
  private final HikariDataSource pool = new HikariDataSource();
  private final Map<String, Object> settings = new HashMap<>();
  private final String role = TestBroker.uniqueName("engine").replace('-', '_');
  final JdbcTemplate jdbc = new JdbcTemplate(pool);
  final TransactionTemplate transaction =
      new TransactionTemplate(new DataSourceTransactionManager(pool));

  /** Has no RabbitMQ, and has not started. */
  Instance(String url) {
    pool.setJdbcUrl(url);
    pool.setUsername(TestPostgres.USER);
    pool.setPassword(TestPostgres.PASSWORD);
    pool.setMinimumIdle(1);
    set("warren.embedded", true).set("warren.engine.schema", "store");
    set("warren.worker.concurrency", 4).set("warren.worker.drain-timeout", "0s");
    set("warren.jdbc.create-tables", true).set("warren.limits.single.concurrent", 1);
    beans.getEnvironment().getPropertySources().addFirst(new MapPropertySource("test", settings));
    beans.registerBean("pool", DataSource.class, () -> pool);
    beans.registerBean(
        "manager", PlatformTransactionManager.class, transaction::getTransactionManager);
  }

  static String newH2() {
    return "jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1";
  }

  Instance set(String property, Object value) {
    settings.put(property, value);
    return this;
  }

  /** The user's name is that of the default schema, so its own tables need another. */
  Instance withDefaultSchema() {
    settings.remove("warren.engine.schema");
    pool.setSchema("public");
    return this;
  }

  Instance onRabbit(String uri) {
    return set("warren.embedded", false).set("spring.rabbitmq.addresses", uri);
  }

  /** Gives the engine a role of its own on PostgreSQL, for {@link #cutOff}. */
  Instance withOwnRole() {
    jdbc.execute("create role " + role + " superuser login password 'own'");
    return set("warren.engine.datasource.url", pool.getJdbcUrl())
        .set("warren.engine.datasource.username", role)
        .set("warren.engine.datasource.password", "own");
  }

  /** Takes the database from the engine, so others find it dead. Its tasks keep their own pool. */
  void cutOff() {
    jdbc.execute("alter role " + role + " nologin");
    jdbc.queryForList(
        "select pg_terminate_backend(pid) from pg_stat_activity where usename = ?", role);
  }

  void reconnect() {
    jdbc.execute("alter role " + role + " login");
  }

  Instance start(Class<?>... more) {
    beans.register(Engine.class);
    return startWithoutEngine(more);
  }

  Instance startWithoutEngine(Class<?>... more) {
    beans.register(Application.class);
    Stream.of(more).forEach(beans::register);
    beans.refresh();
    return this;
  }

  StoredTasks tasks() {
    return beans.getBean(StoredTasks.class);
  }

  <R> R result(TaskId<R> id) throws Exception {
    return tasks().result(id).get(Deadline.TASK);
  }

  TaskStatus<?> status(TaskId<?> id) {
    return tasks().find(id).orElseThrow();
  }

  void awaitState(TaskId<?> id, TaskStatus.State state) {
    Deadline.awaitAsserted(
        "the task's state", Deadline.TASK, () -> assertThat(status(id).state()).isEqualTo(state));
  }

  int count(String tag, String what) {
    return Chores.count(jdbc, tag, what);
  }

  void awaitEffects(String tag, String what, int times) {
    Deadline.await(tag + " " + what, Deadline.TASK, () -> count(tag, what) == times);
  }

  int runs() {
    return beans.getBean(Chores.class).runs.get();
  }

  <T> T ofEngine(Class<T> type) {
    return beans.getBean(EmbeddedEngine.class).context().getBean(type);
  }

  Map<String, Object> health() {
    return beans
        .getBean("warrenEngineHealthIndicator", HealthIndicator.class)
        .health()
        .getDetails();
  }

  /** Lets the worker hand its running tasks back, as a deployment does. */
  void stop() {
    beans.close();
  }

  @Override
  public void close() {
    stop();
    pool.close();
  }
}
