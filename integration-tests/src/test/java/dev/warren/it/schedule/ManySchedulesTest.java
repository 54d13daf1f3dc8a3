package dev.warren.it.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import dev.warren.engine.schedule.ScheduleProgram;
import dev.warren.engine.schema.StoreFixture;
import dev.warren.it.kit.Ci;
import dev.warren.it.kit.ClientProcess;
import dev.warren.it.kit.Deadline;
import dev.warren.it.kit.TestPostgres;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/**
 * Many schedules of one second fire, and idle ones cost little. {@code -Dwarren.schedules.due=10000
 * -Dwarren.schedules.idle=100000} measures; the output has the numbers.
 */
@Tag(Ci.SLOW)
class ManySchedulesTest {

  private static final int DUE = Integer.getInteger("warren.schedules.due", 500);
  private static final int IDLE = Integer.getInteger("warren.schedules.idle", 1000);

  private final String database = TestPostgres.shared().newDatabase();

  @Test
  void allSchedulesOfOneSecondFire() {
    try (HikariDataSource source =
        StoreFixture.migrated(
            StoreFixture.pool(database, TestPostgres.USER, TestPostgres.PASSWORD))) {
      JdbcTemplate jdbc =
          new JdbcTemplate(
              new DriverManagerDataSource(database, TestPostgres.USER, TestPostgres.PASSWORD));
      ScheduleProgram.createMany(jdbc.getDataSource(), DUE, IDLE);
      jdbc.execute("analyze");
      try (ClientProcess producer =
          ClientProcess.start(
              ScheduleProgram.class,
              database,
              TestPostgres.USER,
              TestPostgres.PASSWORD,
              "S0_COMMITTED:1000000")) {
        Deadline.await("all have fired", Deadline.HEALED, () -> fired(jdbc) == DUE);
        assertThat(producer.isAlive()).isTrue();
      }

      System.out.printf(
          "[schedules] %d due in one second: lateness %s%n",
          DUE,
          jdbc.queryForMap(
              "select percentile_disc(0.5) within group (order by submitted_at - scheduled_for)"
                  + " as p50, percentile_disc(0.99) within group (order by submitted_at -"
                  + " scheduled_for) as p99, max(submitted_at - scheduled_for) as most from task"));
      System.out.printf("[schedules] %s%n", ScheduleProgram.costOfIdlePolls(source, IDLE));
    }
  }

  private static int fired(JdbcTemplate jdbc) {
    Integer tasks = jdbc.queryForObject("select count(*) from task", Integer.class);
    return tasks == null ? 0 : tasks;
  }
}
