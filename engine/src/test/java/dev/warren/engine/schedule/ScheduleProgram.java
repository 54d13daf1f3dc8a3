package dev.warren.engine.schedule;

import com.zaxxer.hikari.HikariDataSource;
import dev.warren.engine.db.StoreUnavailableException;
import dev.warren.engine.schema.StoreFixture;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.time.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;
import org.springframework.jdbc.core.JdbcTemplate;

/** The part of a producer that fires schedules, as a process that is killed. */
public final class ScheduleProgram {

  private static final int MANY = 1_000_000;

  private ScheduleProgram() {}

  /** Creates a schedule with a tick each second, all of which fire. */
  public static void createSchedule(DataSource source, String id) {
    new ScheduleFixture(source, Clock.systemUTC(), MANY)
        .put(id, "{'when':[{'every':'1s'}],'task':'tick','overlap':'allow','catchUp':'all'}");
  }

  /**
   * Creates schedules with one common tick soon, and others whose next tick is far away.
   *
   * @param due how many fire at the same second
   */
  public static void createMany(DataSource source, int due, int idle) {
    ScheduleFixture producer = new ScheduleFixture(source, Clock.systemUTC(), MANY);
    producer.put("idle", "{'when':[{'every':'366d'}],'task':'idle'}");
    Instant tick = Instant.now().plusSeconds(20).truncatedTo(ChronoUnit.SECONDS);
    producer.put("due", "{'when':[{'at':['" + tick + "']}],'task':'due'}");
    copy(source, "due", due);
    copy(source, "idle", idle);
  }

  private static void copy(DataSource source, String id, int times) {
    new JdbcTemplate(source)
        .update(
            "insert into schedule select id || '-' || n, task, definition, time_zone_data, status,"
                + " note, next_tick, next_at, last_tick, fired, buffered, active_since, held_since,"
                + " declared, build, declared_at, binding, version, created_at, updated_at"
                + " from schedule, generate_series(2, ?) n where id = ?",
            times,
            id);
  }

  /** What polls without a due schedule cost. */
  public static String costOfIdlePolls(DataSource source, int idle) {
    ScheduleFixture producer = new ScheduleFixture(source, Clock.systemUTC(), MANY);
    int polls = 500;
    poll(producer, polls); // warms up
    ThreadMXBean threads = ManagementFactory.getThreadMXBean();
    long cpu = threads.getCurrentThreadCpuTime();
    long began = System.nanoTime();
    poll(producer, polls);
    return "%d idle schedules: a poll takes %.2f ms, %.2f ms of them on the processor"
        .formatted(
            idle,
            (System.nanoTime() - began) / 1e6 / polls,
            (threads.getCurrentThreadCpuTime() - cpu) / 1e6 / polls);
  }

  private static void poll(ScheduleFixture producer, int times) {
    for (int i = 0; i < times; i++) {
      producer.poll();
    }
  }

  /**
   * Fires until it is killed.
   *
   * @param args URL, user and password of a database with its tables; and where it kills itself, as
   *     {@code S0_COMMITTED:3}
   */
  public static void main(String[] args) throws InterruptedException {
    System.setProperty("warren.fail-at", args[3]);
    try (HikariDataSource source = StoreFixture.pool(args[0], args[1], args[2])) {
      ScheduleFixture producer = new ScheduleFixture(source, Clock.systemUTC(), MANY);
      while (true) {
        try {
          producer.poll();
        } catch (StoreUnavailableException e) {
          System.out.println("waits for the database: " + e.getMessage());
        }
        TimeUnit.MILLISECONDS.sleep(50);
      }
    }
  }
}
