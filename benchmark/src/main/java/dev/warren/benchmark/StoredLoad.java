package dev.warren.benchmark;

import com.zaxxer.hikari.HikariDataSource;
import dev.warren.time.Deadline;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import javax.sql.DataSource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Submits stored tasks to a job system in a {@link Way}. A round lasts until all their ends are
 * committed.
 */
final class StoredLoad implements Load {

  static final String WARREN = "stored-warren";

  /**
   * Callers pause at this backlog. Otherwise a round would first fill the store, and then drain it.
   */
  static final int MAX_UNFINISHED = 2000;

  /** The tasks that may run at a time in {@link Way#LIMITED}, or in one of several instances. */
  static final int LIMIT = 8;

  static final int CONNECTIONS = 40;

  static final int LIMITED_MILLIS = 50;

  private static final Duration TIMEOUT = Duration.ofMinutes(10);

  /** A job system. */
  interface Jobs extends AutoCloseable {

    /** Prepares a round; its time does not count. */
    default void beginRound(Set<Way> way) {}

    /**
     * Submits a task, in the transaction of this thread if it has one.
     *
     * @return waits until the task's end is committed, and gives the nanoseconds since 1970 at
     *     which it began and returned
     */
    Callable<long[]> submit(Set<Way> way);

    /** Submits a task with the argument of a request to the {@link JobsController}. */
    default Callable<long[]> submit(Set<Way> way, String argument) {
      throw new UnsupportedOperationException();
    }

    default void submitAll(int tasks) {
      throw new UnsupportedOperationException();
    }

    /** Runs tasks, under {@link #LIMIT} or not, and returns when each began and returned. */
    default List<long[]> runSleeping(int tasks, int millis, boolean isLimited) throws Exception {
      throw new UnsupportedOperationException();
    }

    /** Returns a query with a row for each task that has not ended. */
    String unfinished();

    @Override
    void close();
  }

  /** Starts a job system. The default schema of the database is its own. */
  interface Factory {
    Jobs start(Arguments arguments, DataSource database) throws Exception;
  }

  private final HikariDataSource database;
  private final String store;
  private final int maxUnfinished;
  private final int instances;

  private final Jobs jobs;
  private final TransactionTemplate transactions;
  private final JdbcTemplate jdbc;

  /** Has a connection outside the pool, for the benchmark's own statements. */
  private final JdbcTemplate observer;

  private int permits; // guarded by this

  StoredLoad(Arguments arguments, Factory factory) throws Exception {
    store = arguments.text("store", "");
    maxUnfinished = arguments.number("unfinished", MAX_UNFINISHED);
    instances = arguments.number("instances", 1);
    database = arguments.database(CONNECTIONS);
    database.addDataSourceProperty("currentSchema", schema(arguments));
    observer = new JdbcTemplate(new SingleConnectionDataSource(database.getJdbcUrl(), true));
    // Only a plain index scan marks dead rows, so that the next count skips them.
    observer.execute(
        """
        set enable_seqscan = off; set enable_bitmapscan = off; set jit = off;
        create schema if not exists %1$s; set search_path = %1$s;
        create table if not exists orders (id bigserial primary key, note text)
        """
            .formatted(schema(arguments)));
    transactions = new TransactionTemplate(new JdbcTransactionManager(database));
    jdbc = new JdbcTemplate(database);
    jobs = factory.start(arguments, database);
  }

  /** Returns the schema of the caller's own tables. */
  static String schema(Arguments arguments) {
    return arguments.text("store", "") + "_caller";
  }

  @Override
  public RemoteClient.Round round(String names, int size, Duration time) throws Exception {
    Set<Way> way = Way.parse(names);
    if (way.contains(Way.VACUUM)) {
      vacuum();
      return new RemoteClient.Round(0, 0, 0, 0, 0);
    }
    jobs.beginRound(way);
    if (way.contains(Way.LIMITED) || way.contains(Way.SLEEPING)) {
      return sleeping(size, time, way.contains(Way.LIMITED));
    }
    return Way.waits(way) ? waiting(way, size, time) : submitting(way, size, time);
  }

  private RemoteClient.Round submitting(Set<Way> way, int size, Duration time) throws Exception {
    long began = System.nanoTime();
    long tasks = 0;
    if (way.contains(Way.BATCH)) {
      jobs.submitAll(size);
      tasks = size;
    } else if (way.contains(Way.STEADY)) {
      for (long due = 0; due < time.toNanos(); due += TimeUnit.MILLISECONDS.toNanos(100)) {
        TimeUnit.NANOSECONDS.sleep(began + due - System.nanoTime());
        jobs.submitAll(size / 10);
        tasks += size / 10;
      }
    } else {
      Callable<Long> call =
          () -> {
            acquirePermit();
            submit(way);
            return 0L;
          };
      tasks = Callers.run(size, time, call).length;
    }
    awaitFewerThan(1, 10);
    return new RemoteClient.Round(tasks, (System.nanoTime() - began) / 1e9, 0, 0, 0);
  }

  private RemoteClient.Round waiting(Set<Way> way, int size, Duration time) throws Exception {
    Collection<long[]> timeLines = new ConcurrentLinkedQueue<>();
    Callable<Long> call =
        () -> {
          long made = NothingWorker.nanosSince1970();
          Callable<long[]> result = submit(way);
          long returned = NothingWorker.nanosSince1970();
          long[] span = result.call();
          long nanos = NothingWorker.nanosSince1970() - made;
          timeLines.add(new long[] {returned - made, span[0] - made, span[1] - made, nanos});
          return nanos;
        };
    long began = System.nanoTime();
    long[] nanos =
        way.contains(Way.PACED) ? Callers.paced(size, time, call) : Callers.run(size, time, call);
    return RemoteClient.Round.of(nanos.length, nanos, (System.nanoTime() - began) / 1e9)
        .with(
            IntStream.range(0, nanos.length == 0 ? 0 : 4)
                .mapToObj(i -> timeLines.stream().mapToDouble(line -> line[i] / 1e3).toArray())
                .map(micros -> (long) Report.median(micros))
                .toList());
  }

  /**
   * The round lasts from the first task's start to the last one's end; its latencies are the tasks'
   * lengths.
   */
  private RemoteClient.Round sleeping(int millis, Duration time, boolean isLimited)
      throws Exception {
    int slots = instances * LIMIT;
    List<long[]> spans =
        jobs.runSleeping((int) (slots * time.toMillis() / LIMITED_MILLIS), millis, isLimited);
    LongSummaryStatistics times = spans.stream().flatMapToLong(LongStream::of).summaryStatistics();
    long[] lengths = spans.stream().mapToLong(span -> span[1] - span[0]).toArray();
    return RemoteClient.Round.of(lengths.length, lengths, (times.getMax() - times.getMin()) / 1e9);
  }

  private Callable<long[]> submit(Set<Way> way) {
    if (!way.contains(Way.TRANSACTION)) {
      return jobs.submit(way);
    }
    return transactions.execute(status -> {
      jdbc.update("insert into orders (note) values ('one')");
      return jobs.submit(way);
    });
  }

  private synchronized void acquirePermit() throws InterruptedException {
    if (permits == 0) {
      permits = maxUnfinished - awaitFewerThan(maxUnfinished - maxUnfinished / 4, 50);
    }
    permits--;
  }

  /** Polls the number of unfinished tasks, and returns it. */
  private int awaitFewerThan(int bound, long pollMillis) throws InterruptedException {
    String query = "select count(*) from (" + jobs.unfinished() + " limit " + bound + ") tasks";
    for (Deadline end = Deadline.in(TIMEOUT); !end.hasPassed(); Thread.sleep(pollMillis)) {
      // Without the arguments, Spring would not prepare the statement.
      int count =
          Objects.requireNonNull(observer.queryForObject(query, Integer.class, new Object[0]));
      if (count < bound) {
        return count;
      }
    }
    throw new IllegalStateException("tasks have not ended after " + TIMEOUT);
  }

  /** Leaves out the tables with few changes, as autovacuum does. */
  private void vacuum() {
    observer
        .queryForList(
            "select relid::regclass::text from pg_stat_user_tables where schemaname in (?, current_schema) and n_mod_since_analyze > 50",
            String.class,
            store)
        .forEach(table -> observer.execute("vacuum (analyze, truncate false) " + table));
  }

  @Override
  public void close() {
    jobs.close();
    database.close();
  }
}
