package dev.warren.engine.problem;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.engine.db.Database;
import dev.warren.engine.db.SqlValues;
import dev.warren.engine.schema.StoreFixture;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;

class CensusWalkTest {
  private static final Instant BEGIN = Instant.parse("2026-12-20T12:00:00Z");
  private static final Instant NOW = BEGIN.plusSeconds(1_000);

  private final Database database = new Database(StoreFixture.migratedMemory());

  /** One a second; they are neither published nor in the outbox. */
  private void insert(int tasks, String state, String version, String flow) {
    database
        .sql(
            """
            insert into task (id, task, queue, state, max_retries, attempts, retries, submitted_at,
              accepted, cancel_requested, app_version, flow)
            select random_uuid(), 't', 'q', :state, 0, 1, 0,
              dateadd(second, "X", cast(:begin as timestamp with time zone)), true, false, :version, :flow
            from system_range(1, :tasks)
            """)
        .param("state", state)
        .param("begin", SqlValues.time(BEGIN))
        .param("version", version)
        .param("flow", flow)
        .param("tasks", tasks)
        .update();
  }

  @Test
  void eachUnfinishedTaskCountsOnceAlthoughStatesChangeBetweenPages() {
    insert(30, "SCHEDULED", "1", null);
    insert(7, "STARTED", "2", null);
    insert(50, "SUCCEEDED", "3", null);
    CensusWalk walk = new CensusWalk(database, NOW, 4);

    Census census = walk.step();
    assertThat(census).isNull();
    database.sql("update task set state = 'RETRYING' where state = 'SCHEDULED'").update();
    while (census == null) {
      census = walk.step();
    }

    Census.Turns none = new Census.Turns(0, null);
    assertThat(census.counts())
        .isEqualTo(
            Map.of(
                new Census.Kind("t", "q", null, "1"),
                new Census.Count(30, 0, 30, BEGIN.plusSeconds(1), none),
                new Census.Kind("t", "q", null, "2"),
                new Census.Count(7, 0, 0, BEGIN.plusSeconds(1), none)));
  }

  @Test
  void onlyDueTasksWaitForTheirTurn() {
    insert(3, "QUEUED", null, "{}");
    insert(5, "SCHEDULED", null, "{}");
    insert(9, "QUEUED", null, null);

    assertThat(new CensusWalk(database, NOW, 100).step().turns())
        .isEqualTo(Map.of("q", new Census.Turns(3, BEGIN.plusSeconds(1))));
  }
}
