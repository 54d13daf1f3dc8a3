package dev.warren.it.jdbc;

import com.zaxxer.hikari.HikariDataSource;
import dev.warren.StoredTasks;
import dev.warren.jdbc.JdbcSettings;
import dev.warren.jdbc.Outbox;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.springframework.jdbc.core.JdbcTemplate;

/**
 * Fills an outbox with 300 MB, which is more than the heap of a test's process. Lets it drain into
 * an intake that confirms after 20 ms, and prints how many rows were sent.
 */
public final class BacklogProgram {
  private BacklogProgram() {}

  /** Takes the URL of a PostgreSQL database, and the number of rows. */
  public static void main(String[] args) throws Exception {
    int rows = Integer.parseInt(args[1]);
    AtomicLong sent = new AtomicLong();
    StoredTasks intake =
        new StandInIntake(
            null,
            entry ->
                CompletableFuture.runAsync(
                    () -> sent.addAndGet(entry.bytes().length > 0 ? 1 : 0),
                    CompletableFuture.delayedExecutor(20, TimeUnit.MILLISECONDS, Runnable::run)));
    try (HikariDataSource pool = UserDatabase.POSTGRESQL.pool(args[0])) {
      JdbcTemplate jdbc = new JdbcTemplate(pool);
      Outbox outbox =
          Outbox.start(
              intake,
              pool,
              JdbcSettings.defaults()
                  .withCreateTables(true)
                  .withTakeOverAfter(Duration.ofHours(1)));
      try (outbox) {
        jdbc.update(
            "insert into warren_outbox select gen_random_uuid(), n, n, repeat('x', ?)::bytea"
                + " from generate_series(1, ?) n",
            300_000_000 / rows,
            rows);
        while (jdbc.queryForObject("select exists (select from warren_outbox)", Boolean.class)) {
          Thread.sleep(250);
        }
      }
    }
    System.out.println("sent " + sent);
  }
}
