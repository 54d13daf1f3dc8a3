package dev.warren.it.campaign;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.Signal;
import dev.warren.StoredTasks;
import dev.warren.TaskCall;
import dev.warren.TaskId;
import dev.warren.Warren;
import dev.warren.WarrenException;
import dev.warren.WarrenException.TaskRefusedException;
import dev.warren.it.kit.Deadline;
import dev.warren.it.kit.ProducerProcess;
import dev.warren.it.kit.TestBroker;
import dev.warren.it.kit.TestPostgres;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.function.Supplier;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** The broker, database, engine and client that all workloads share. */
public final class SharedStack implements AutoCloseable {
  public static final int LIMIT = 4;
  public static final int MAX_LENGTH = 50;

  public final TestPostgres database = TestPostgres.own();
  public final TestBroker broker = TestBroker.own("max_message_size = 524288\n");
  private final String storeUrl = database.newDatabase();
  public final JdbcTemplate store = jdbc(storeUrl);

  private ProducerProcess engine = engines().startReady();
  private final Warren warren = Warren.connect(broker.uri());

  public static JdbcTemplate jdbc(String url) {
    return new JdbcTemplate(
        new DriverManagerDataSource(url, TestPostgres.USER, TestPostgres.PASSWORD));
  }

  public ProducerProcess.Spec engines() {
    ProducerProcess.Spec spec =
        ProducerProcess.on(broker.uri())
            .database(storeUrl, TestPostgres.USER, TestPostgres.PASSWORD)
            .set("warren.limits.crm.concurrent", LIMIT);
    for (String queue : List.of("tasks", "sagas", "ledger", "bank")) {
      spec.set("warren.queues." + queue + ".max-length", MAX_LENGTH);
    }
    return spec;
  }

  public ProducerProcess engine() {
    return engine;
  }

  public StoredTasks tasks() {
    return warren.stored();
  }

  /** Counts in the store, such as {@code task where state = 'FAILED'}. */
  public int count(String rows) {
    return store.queryForObject("select count(*) from " + rows, Integer.class);
  }

  /** Kills the engine, and takes the one that the supplier then returns. */
  public void replaceEngine(Supplier<ProducerProcess> next) {
    engine.kill9();
    engine = next.get();
  }

  /**
   * Lets the only engine die at a fail point, to which the work leads it, and starts another one.
   */
  public void killEngineAt(String point, int hit, Runnable work) {
    replaceEngine(() -> {
      try (ProducerProcess dying = engines().failAt(point, hit).start()) {
        work.run();
        assertThat(dying.awaitExit(Deadline.HEALED)).as(point).isEqualTo(137);
      }
      return engines().startReady();
    });
  }

  /** Closes the connections of {@link TestBroker#USER}. */
  public void closeConnections() {
    broker.ctl("close_all_user_connections", TestBroker.USER, "a fault");
  }

  /** Enqueues a call once, whatever answers are lost. */
  public <R> TaskId<R> enqueue(TaskCall<R> call) {
    TaskCall<R> repeatable = call.idempotencyKey(UUID.randomUUID().toString());
    return untilAnswered(() -> tasks().enqueue(repeatable));
  }

  public <T> void signal(TaskId<?> id, Signal<T> signal, T value) {
    untilAnswered(() -> {
      try {
        tasks().signal(id, signal, value);
      } catch (TaskRefusedException e) {
        assertThat(e).hasMessageContaining("has finished"); // by a try whose answer was lost
      }
      return true;
    });
  }

  private static <T> T untilAnswered(Supplier<T> call) {
    return Deadline.awaitValue(
        "an engine answers",
        Deadline.HEALED,
        () -> {
          try {
            return call.get();
          } catch (WarrenException e) {
            return null;
          }
        });
  }

  public void awaitFinished(String queue) {
    Deadline.awaitAsserted(
        "all tasks of " + queue + " have finished",
        Duration.ofMinutes(10),
        () ->
            assertThat(
                    store.queryForList(
                        "select id, task, state, run_state from task where finished_at is null and queue = ?",
                        queue))
                .isEmpty());
  }

  @Override
  public void close() {
    try (database;
        broker;
        warren) {
      engine.close();
    }
  }
}
