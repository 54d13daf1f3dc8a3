package dev.warren.it.oneprocess;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.TaskRef;
import dev.warren.it.kit.Ci;
import dev.warren.it.kit.Deadline;
import dev.warren.it.kit.TestPostgres;
import dev.warren.worker.Task;
import java.util.Collections;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.JdbcTemplate;

@Tag(Ci.IN_PROCESS)
class UnwrittenResultsTest {
  private static final int TASKS = 60;

  /** Notes how far its runs have been ahead of the store. */
  public static class Reports {
    private final JdbcTemplate jdbc;
    private final AtomicInteger runs = new AtomicInteger();
    private final AtomicInteger maxUnwritten = new AtomicInteger();

    Reports(DataSource source) {
      this.jdbc = new JdbcTemplate(source);
    }

    @Task("report")
    public String report() {
      maxUnwritten.accumulateAndGet(runs.incrementAndGet() - written(), Math::max);
      return "x".repeat(1_000_000);
    }

    int written() {
      return Objects.requireNonNull(
          jdbc.queryForObject("select count(finished_at) from store.task", Integer.class));
    }
  }

  @Test
  void slotsWaitWhileSixteenMegabytesOfResultsAreUnwritten() {
    try (Instance one = new Instance(TestPostgres.shared().newDatabase()).start(Reports.class)) {
      Reports reports = one.beans.getBean(Reports.class);
      one.jdbc.execute(
          """
          create function slow() returns trigger language plpgsql
            as 'begin perform pg_sleep(0.05); return new; end';
          create trigger slow before update on store.task
            for each row when (new.state = 'SUCCEEDED') execute function slow()
          """);

      one.tasks().enqueueAll(Collections.nCopies(TASKS, TaskRef.of("report", String.class).with()));

      Deadline.await("all are written", Deadline.TASK, () -> reports.written() == TASKS);
      assertThat(reports.runs).hasValue(TASKS);
      assertThat(reports.maxUnwritten).as("the bound, and one for each slot").hasValueLessThan(24);
    }
  }
}
