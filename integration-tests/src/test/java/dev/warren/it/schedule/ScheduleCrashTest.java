package dev.warren.it.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import dev.warren.engine.schedule.ScheduleProgram;
import dev.warren.engine.schema.StoreFixture;
import dev.warren.it.kit.Ci;
import dev.warren.it.kit.ClientProcess;
import dev.warren.it.kit.Deadline;
import dev.warren.it.kit.TestPostgres;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/**
 * A schedule with a tick each second, and two processes that fire it as producers do. They are
 * killed in turn, before and after their commit. Each tick has one task.
 *
 * <p>{@code -Dwarren.schedules.kills=200} makes it long.
 */
@Tag(Ci.SLOW)
class ScheduleCrashTest {

  private static final int KILLS = Integer.getInteger("warren.schedules.kills", Ci.count(3, 6));
  private static final int PRODUCERS = 2;
  private static final List<String> POINTS = List.of("S0_BEFORE_COMMIT", "S0_COMMITTED");
  private static final Duration REACHED = Duration.ofSeconds(120);

  private final String database = TestPostgres.shared().newDatabase();
  private final Random random = new Random(4711);
  private final List<ClientProcess> producers = new ArrayList<>();
  private int started;
  private int kills;

  @Test
  @Timeout(value = 1, unit = TimeUnit.HOURS)
  void eachTickHasOneTaskWhicheverProducerIsKilled() {
    try (HikariDataSource source =
        StoreFixture.migrated(
            StoreFixture.pool(database, TestPostgres.USER, TestPostgres.PASSWORD))) {
      JdbcTemplate jdbc =
          new JdbcTemplate(
              new DriverManagerDataSource(database, TestPostgres.USER, TestPostgres.PASSWORD));
      ScheduleProgram.createSchedule(source, "tick");
      try {
        killInTurn();
        Instant end = Instant.now();
        Deadline.await("ticks go on", Deadline.HEALED, () -> last(jdbc).isAfter(end));
      } finally {
        producers.forEach(ClientProcess::close);
      }

      List<Instant> ticks = ticks(jdbc);
      for (int i = 0; i < ticks.size(); i++) {
        assertThat(ticks.get(i)).as("tick %d", i).isEqualTo(ticks.get(0).plusSeconds(i));
      }
      assertThat(
              jdbc.queryForObject(
                  "select count(*) from schedule_run where outcome <> 'FIRED'", Integer.class))
          .isZero();
      System.out.printf("[schedules] %d kills, %d ticks, one task each%n", kills, ticks.size());
    }
  }

  private void killInTurn() {
    for (int i = 0; i < PRODUCERS; i++) {
      producers.add(start());
    }
    while (kills < KILLS) {
      Deadline.await(
          "a producer dies",
          REACHED,
          () -> producers.stream().anyMatch(producer -> !producer.isAlive()));
      for (int i = 0; i < PRODUCERS; i++) {
        if (!producers.get(i).isAlive()) {
          assertThat(producers.get(i).awaitExit()).as("killed").isEqualTo(128 + 9);
          producers.get(i).close();
          kills++;
          producers.set(i, start());
        }
      }
    }
  }

  /** Starts one that kills itself at one of its next passes; the last ones live. */
  private ClientProcess start() {
    String point = POINTS.get(started++ % POINTS.size()) + ":" + (1 + random.nextInt(3));
    return ClientProcess.start(
        ScheduleProgram.class,
        database,
        TestPostgres.USER,
        TestPostgres.PASSWORD,
        kills < KILLS ? point : "S0_COMMITTED:1000000");
  }

  private static Instant last(JdbcTemplate jdbc) {
    List<Instant> ticks = ticks(jdbc);
    return ticks.isEmpty() ? Instant.MIN : ticks.get(ticks.size() - 1);
  }

  /** The ticks of all tasks, oldest first. */
  private static List<Instant> ticks(JdbcTemplate jdbc) {
    return jdbc
        .queryForList("select scheduled_for from task order by scheduled_for", OffsetDateTime.class)
        .stream()
        .map(OffsetDateTime::toInstant)
        .toList();
  }
}
