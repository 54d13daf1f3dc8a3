package dev.warren.it.crash;

import dev.warren.it.kit.Deadline;
import dev.warren.it.kit.PlainAmqp;
import dev.warren.it.kit.TestPostgres;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.util.concurrent.TimeUnit;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** One of two producers, which stops while it holds row locks, and closes no socket. */
final class StalledProducer {

  private static final Duration GO_ON = Duration.ofSeconds(15);
  private static final String WITH_LOCKS =
      "select count(*) from pg_stat_activity where application_name = ?"
          + " and state = 'idle in transaction' and backend_xid is not null";

  private final JdbcTemplate jdbc;
  private final Cluster.Producer producer;

  StalledProducer(TestPostgres database, Cluster.Producer producer) {
    this.jdbc =
        new JdbcTemplate(
            new DriverManagerDataSource(database.url(), TestPostgres.USER, TestPostgres.PASSWORD));
    this.producer = producer;
  }

  /** Leaves it frozen. Fails unless its locks end, and results and ticks go on, within 15 s. */
  void freezeUntilOthersGoOn() throws InterruptedException {
    freezeInsideTransaction();
    OffsetDateTime since = jdbc.queryForObject("select now()", OffsetDateTime.class);
    Deadline.await(
        "the other producer goes on",
        GO_ON,
        () ->
            count(WITH_LOCKS, producer.name()) == 0
                && count("select count(*) from task where finished_at > ?", since) > 0
                && count("select count(*) from schedule_run where tick > ?", since) > 0);
  }

  private void freezeInsideTransaction() throws InterruptedException {
    long end = System.nanoTime() + Deadline.HEALED.toNanos();
    while (System.nanoTime() - end < 0) {
      producer.process().sigstop();
      if (count(WITH_LOCKS, producer.name()) > 0) {
        return;
      }
      producer.process().sigcont();
      TimeUnit.MILLISECONDS.sleep(20); // it has to run on to reach a transaction
    }
    throw new AssertionError(producer.name() + " was never inside a transaction");
  }

  /** Waits until the broker has missed its heartbeats. */
  void awaitDroppedByBroker(PlainAmqp amqp) {
    String results =
        "warren.results." + jdbc.queryForObject("select id from store_identity", String.class);
    Deadline.await("the broker drops it", Deadline.HEALED, () -> amqp.consumers(results) == 1);
  }

  private long count(String sql, Object parameter) {
    return jdbc.queryForObject(sql, Long.class, parameter);
  }
}
