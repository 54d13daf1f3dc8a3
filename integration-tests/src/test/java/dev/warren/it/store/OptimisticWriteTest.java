package dev.warren.it.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.engine.TaskStore;
import dev.warren.engine.db.StoreUnavailableException;
import dev.warren.engine.schema.StoreFixture;
import dev.warren.engine.task.Claim.Lease;
import dev.warren.engine.task.NewRow;
import dev.warren.engine.task.StoreIds;
import dev.warren.engine.task.StoredTask;
import dev.warren.engine.task.TaskOptions;
import dev.warren.engine.task.TaskState;
import dev.warren.engine.task.TaskUpdate;
import dev.warren.engine.task.Updates;
import dev.warren.it.kit.StatementCounter;
import java.sql.Connection;
import java.sql.Statement;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.JdbcTemplate;

/** An engine that writes from its cache gets the same outcome as one that locks and reads. */
class OptimisticWriteTest {

  private static final Instant NOW = Instant.parse("2026-11-22T12:00:00Z");

  @AutoClose private final PostgresDatabase database = new PostgresDatabase();
  private final TaskStore engine = StoreFixture.on(database.migrated());
  private final TaskStore other = StoreFixture.on(database.migrated());

  private static UUID add(TaskStore... stores) {
    UUID id = StoreIds.next(NOW.toEpochMilli());
    StoredTask task = StoredTask.submitted(id, "t", "q", TaskOptions.NONE, NOW, null);
    for (TaskStore store : stores) {
      store.add(List.of(NewRow.due(task, "[]", "{}")));
    }
    return id;
  }

  @Test
  void twoEnginesLeaveTheSameRowsAsOneOnH2WhichCachesNothing() {
    TaskStore model = StoreFixture.memory();
    for (int seed = 0; seed < 100; seed++) {
      Random random = new Random(seed);
      List<UUID> ids = List.of(add(engine, model), add(engine, model));
      for (int step = 0; step < 6; step++) {
        Function<TaskStore, Object> operation = operation(random, ids);

        assertThat(operation.apply(random.nextInt(4) == 0 ? other : engine))
            .as("seed %d", seed)
            .isEqualTo(operation.apply(model));
        assertThat(engine.findAll(ids)).as("seed %d", seed).hasSameElementsAs(model.findAll(ids));
      }
    }
  }

  private static Function<TaskStore, Object> operation(Random random, List<UUID> ids) {
    if (random.nextInt(6) == 0) {
      return store -> {
        store.sent(ids.stream().map(id -> new Lease(id, NOW)).toList(), NOW);
        return Set.copyOf(store.silent("q", NOW.plusSeconds(1), 1000));
      };
    }
    if (random.nextInt(6) == 0) {
      return store -> store.cancel(ids.get(0), NOW);
    }
    List<TaskUpdate> replies = new ArrayList<>();
    do {
      UUID id = ids.get(random.nextInt(ids.size()));
      int attempt = 1 + random.nextInt(2);
      replies.add(
          switch (random.nextInt(7)) {
            case 0, 1 -> Updates.started(id, attempt);
            case 2, 3 -> Updates.progress(id, attempt, random.nextInt(9), 9);
            case 4 -> Updates.retry(id, attempt);
            case 5 -> Updates.failure(id, "broken", attempt);
            default -> Updates.success(id, String.valueOf(random.nextInt()), attempt);
          });
    } while (random.nextInt(3) == 0);
    return store -> store.apply(replies, NOW);
  }

  @Test
  void aTaskThatHasWaitedInItsQueueEndsInOneStatement() {
    List<Integer> counts = new ArrayList<>(); // a pool that opens a connection adds to some
    for (int run = 0; run < 20; run++) {
      UUID id = add(engine);
      engine.sent(List.of(new Lease(id, NOW)), NOW);
      try (StatementCounter statements = new StatementCounter()) {
        engine.apply(List.of(Updates.success(id, "1")), NOW);
        counts.add(statements.get());
      }
    }

    assertThat(counts).contains(1);
  }

  @Test
  void aRowThatIsOnlyLockedIsNotWrittenAndHoldsUpNoOther() throws Exception {
    UUID locked = add(engine);
    UUID free = add(engine);
    List<TaskUpdate> ends = List.of(Updates.success(locked, "1"), Updates.success(free, "2"));
    try (Connection connection = database.migrated().getConnection();
        Statement statement = connection.createStatement()) {
      connection.setAutoCommit(false);
      statement.execute("select from task where id = '" + locked + "' for update");

      assertThat(engine.apply(ends, NOW).locked()).containsExactly(locked);
    }

    assertThat(other.find(locked).orElseThrow().state()).isEqualTo(TaskState.QUEUED);
    assertThat(other.find(free).orElseThrow().state()).isEqualTo(TaskState.SUCCEEDED);
  }

  @Test
  void aLostConnectionLeavesTheOutcomeOfAnEndUnknownButRefusesASubmission() {
    UUID id = add(engine);
    new JdbcTemplate(database.migrated())
        .execute(
            """
            create function disconnect() returns trigger language plpgsql
              as 'begin perform pg_terminate_backend(pg_backend_pid()); return new; end';
            create trigger disconnect before insert or update on task
              for each row execute function disconnect()
            """);

    assertThatThrownBy(() -> engine.apply(List.of(Updates.success(id, "1")), NOW))
        .isInstanceOfSatisfying(
            StoreUnavailableException.class, e -> assertThat(e.isCertain()).isFalse());
    assertThatThrownBy(() -> add(engine))
        .isInstanceOfSatisfying(
            StoreUnavailableException.class, e -> assertThat(e.isCertain()).isTrue());
  }
}
