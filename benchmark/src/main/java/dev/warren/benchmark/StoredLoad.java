package dev.warren.benchmark;

import dev.warren.rabbit.connection.Deadline;
import java.lang.management.ManagementFactory;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Submits stored tasks to Warren or to db-scheduler in one of several ways, and waits until all
 * have ended.
 */
final class StoredLoad implements Load {

  static final String WARREN = "stored-warren";
  static final String DB_SCHEDULER = "stored-db-scheduler";

  static final String CALLS = "calls";
  static final String BATCH = "batch";
  static final String TRANSACTION = "transaction";
  static final String START = "start";
  static final String REST = "rest";
  static final String ONE = "one";
  static final String ONE_OVER_REST = "one-rest";
  static final String STEPS = DurableLoad.STEPS;

  /** As {@link #ONE}, but the size of its round is the number of calls that arrive in a second. */
  static final String PACED = "paced";

  /** The best tunings of {@link DbSchedulerOneJvm} that {@link PeerBenchmark} finds. */
  static final String FOR_RATE = "8-10-20-poll";

  static final String FOR_BATCH = "32-50-100-poll";
  static final String FOR_LATENCY = "4-10-20-wake";

  /** The size of its round is the number of tasks a second. */
  static final String STEADY = "steady";

  /** The "tasks" of its round are the kilobytes of the live heap. */
  static final String HEAP = "heap";

  private static final Duration PATIENCE = Duration.ofMinutes(10);

  /** A job system. */
  interface Jobs extends AutoCloseable {

    /** Prepares a round; its time does not count. */
    default void beginRound() {}

    void submit();

    void submitAll(int tasks);

    /** Submits a task with the transaction of this thread. */
    void submitInTransaction();

    /** A query that has a row while a task has not ended. */
    String unfinished();

    /** Makes one call in a way that only this system has, and returns its nanoseconds. */
    default long call(String way, TransactionTemplate transactions) throws Exception {
      throw new UnsupportedOperationException();
    }

    @Override
    void close();
  }

  private final ResultTable tables;
  private final Jobs jobs;
  private final TransactionTemplate transactions;
  private final JdbcTemplate jdbc;

  StoredLoad(String kind, Arguments arguments) throws SQLException {
    tables = new ResultTable("stored", arguments, 40);
    tables.create("create table if not exists orders (id bigserial primary key, note text)");
    transactions = new TransactionTemplate(new JdbcTransactionManager(tables.database()));
    jdbc = new JdbcTemplate(tables.database());
    jobs =
        kind.equals(WARREN)
            ? new WarrenJobs(arguments, tables)
            : new DbSchedulerOneJvm(tables, arguments.text("tuning", FOR_RATE));
  }

  @Override
  public RemoteClient.Round round(String way, int size, Duration time) throws Exception {
    jobs.beginRound();
    long began = System.nanoTime();
    long[] nanos = new long[0];
    switch (way) {
      case CALLS -> nanos = Callers.run(size, time, this::submitAlone);
      case TRANSACTION -> nanos = Callers.run(size, time, this::submitInATransaction);
      case BATCH, HEAP -> jobs.submitAll(size);
      case PACED -> nanos = Callers.paced(size, time, () -> jobs.call(ONE, transactions));
      case STEADY -> submitSteadily(size, time);
      default -> nanos = Callers.run(size, time, () -> jobs.call(way, transactions));
    }
    if (way.equals(HEAP)) {
      System.gc();
      return new RemoteClient.Round(
          ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed() >> 10, 0, 0, 0, 0);
    }
    awaitAll();
    return RemoteClient.Round.of(
        way.equals(BATCH) ? size : nanos.length,
        Latencies.of(nanos, (System.nanoTime() - began) / 1e9));
  }

  private void submitSteadily(int perSecond, Duration time) throws InterruptedException {
    long began = System.nanoTime();
    Duration tenth = Duration.ofMillis(100);
    for (long due = 0; due < time.toNanos(); due += tenth.toNanos()) {
      TimeUnit.NANOSECONDS.sleep(began + due - System.nanoTime());
      jobs.submitAll(perSecond / 10);
    }
  }

  private long submitAlone() {
    long began = System.nanoTime();
    jobs.submit();
    return System.nanoTime() - began;
  }

  private long submitInATransaction() {
    long began = System.nanoTime();
    transactions.executeWithoutResult(
        status -> {
          jdbc.update("insert into orders (note) values ('one')");
          jobs.submitInTransaction();
        });
    return System.nanoTime() - began;
  }

  private void awaitAll() throws SQLException, InterruptedException {
    Deadline deadline = Deadline.in(PATIENCE);
    try (Connection connection = tables.database().getConnection();
        PreparedStatement unfinished = connection.prepareStatement(jobs.unfinished())) {
      while (!deadline.hasPassed()) {
        try (ResultSet rows = unfinished.executeQuery()) {
          if (!rows.next()) {
            return;
          }
        }
        Thread.sleep(25);
      }
    }
    throw new IllegalStateException("tasks have not ended after " + PATIENCE);
  }

  @Override
  public void close() {
    jobs.close();
    tables.close();
  }
}
