package dev.warren.engine.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.engine.db.Dialect;
import dev.warren.engine.load.Backlogs;
import dev.warren.engine.retention.Retention;
import dev.warren.engine.schema.StoreFixture;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.simple.JdbcClient;

/** H2 has no partial indexes, so a query must skip the entries of finished tasks itself. */
class H2ScansTest {

  private static final String FINISHED =
      """
      insert into task (id, task, queue, state, max_retries, attempts, retries, submitted_at,
        finished_at, accepted, cancel_requested)
      select random_uuid(), 't', 'q', 'SUCCEEDED', 0, 1, 0, now(), now(), true, false
      from system_range(1, 1000)
      """;

  private final JdbcClient database = JdbcClient.create(StoreFixture.migratedMemory());

  @Test
  void periodicQueriesReadNoFinishedTasks() {
    database.sql(FINISHED).update();

    assertNoScan(
        OffsetDateTime.now(ZoneOffset.UTC), Backlogs.COUNTS, Backlogs.OLDEST, OutboxClaims.SILENT);
  }

  @Test
  void theSearchesForOrphansAndOldTasksReadNoRecentTasks() {
    database.sql(FINISHED).update();
    database.sql("analyze").update(); // H2 does so by itself after 2,000 changes

    assertNoScan(
        OffsetDateTime.now(ZoneOffset.UTC).minusDays(1),
        HandedOutTasks.select("id", Dialect.H2),
        Retention.OLD_TASKS);
  }

  private void assertNoScan(OffsetDateTime now, String... queries) {
    Map<String, Object> values =
        Map.of(
            "queue", "q", "limit", 10, "now", now, "soon", now, "attempt", now, "waited", now,
            "before", now);

    for (String query : queries) {
      String plan =
          database.sql("explain analyze " + query).params(values).query(String.class).single();

      assertThat(plan).contains("scanCount: 1 ").doesNotContainPattern("scanCount: \\d\\d");
    }
  }
}
