package dev.warren.engine.db;

import dev.warren.concurrent.SerialScheduler;
import dev.warren.time.ReferenceClock;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.core.JdbcTemplate;

/**
 * The clock of the database, which all its producers share. Leases, due times and retention
 * therefore do not depend on the clock of a producer's machine.
 *
 * <p>The clock queries the database every {@link #ASK_EVERY}. The error is half of a query's round
 * trip. The shortest one of {@link #QUESTIONS} counts, because the first query of a JVM takes tens
 * of milliseconds. Later, one answer is enough if it agrees with this clock.
 */
public final class DatabaseClock extends ReferenceClock implements AutoCloseable {

  private static final Duration ASK_EVERY = Duration.ofSeconds(10);

  private static final int QUESTIONS = 5;
  private static final int QUERY_SECONDS = 1;
  private static final Duration TOLERANCE = Duration.ofMillis(1);

  /** A slower answer is too imprecise, and ignored. */
  private static final Duration LONGEST_ROUND_TRIP = Duration.ofMillis(500);

  private static final Logger log = LoggerFactory.getLogger(DatabaseClock.class);

  private final Supplier<Instant> database;
  private final SerialScheduler asking = new SerialScheduler("warren-database-clock");
  private boolean isSet; // used by the thread that asks

  /**
   * @param database queries the time of the database; blocks, and throws if it is unavailable
   */
  public DatabaseClock(Supplier<Instant> database) {
    this(database, Clock.systemUTC(), System::nanoTime);
  }

  public DatabaseClock(Supplier<Instant> database, Clock machine, LongSupplier nanos) {
    super("database", machine, nanos);
    this.database = database;
  }

  /** Returns the clock of a store's database. It needs no tables. */
  public static DatabaseClock of(DataSource source) {
    JdbcTemplate jdbc = new JdbcTemplate(source);
    jdbc.setQueryTimeout(QUERY_SECONDS);
    String sql = "select " + Database.dialectOf(source).now();
    return new DatabaseClock(() ->
        jdbc.queryForObject(sql, (row, _) -> Objects.requireNonNull(SqlValues.time(row, 1)))
            .toInstant());
  }

  /** Queries now and then periodically. If the database is unavailable, a later query succeeds. */
  void start() {
    ask();
    asking.every(ASK_EVERY, this::ask);
  }

  /** Queries the database. */
  void ask() {
    try {
      long shortest = LONGEST_ROUND_TRIP.toNanos();
      Instant best = null;
      long bestAt = 0;
      for (int i = 0; i < QUESTIONS; i++) {
        Instant earliest = instant().minus(TOLERANCE);
        long before = nanoTime();
        Instant time = database.get();
        long roundTrip = nanoTime() - before;
        if (roundTrip <= shortest) {
          if (isSet
              && i == 0
              && !time.isBefore(earliest)
              && !time.isAfter(instant().plus(TOLERANCE))) {
            return;
          }
          shortest = roundTrip;
          best = time;
          bestAt = before + roundTrip / 2;
        }
      }
      if (best != null) {
        set(best, bestAt);
        isSet = true;
      }
    } catch (RuntimeException e) {
      log.debug("Failed to query the time of the database; the last answer stays valid", e);
    }
  }

  @Override
  public void close() {
    asking.close();
  }
}
