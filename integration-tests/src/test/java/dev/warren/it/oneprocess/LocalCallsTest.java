package dev.warren.it.oneprocess;

import static dev.warren.it.oneprocess.Chores.HOLD;
import static dev.warren.it.oneprocess.Chores.PLAIN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.AsyncResult;
import dev.warren.StoredTasks;
import dev.warren.TaskCall;
import dev.warren.TaskId;
import dev.warren.TaskStatus;
import dev.warren.WarrenException.NoSuchTaskException;
import dev.warren.engine.db.Database;
import dev.warren.it.kit.Ci;
import dev.warren.it.kit.Deadline;
import dev.warren.it.kit.StatementCounter;
import dev.warren.it.kit.TestPostgres;
import java.time.Duration;
import java.util.Collections;
import java.util.UUID;
import org.awaitility.Awaitility;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** An instance without a broker and a worker, whose tasks another one runs. */
@NullMarked
@Tag(Ci.IN_PROCESS)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class LocalCallsTest {

  private final String url = TestPostgres.shared().newDatabase();
  private final Instance worker = new Instance(url).start();
  private final Instance web = new Instance(url).set("warren.worker.enabled", false).start();
  private final StoredTasks tasks = web.tasks();

  @AfterAll
  void stop() {
    web.close();
    worker.close();
  }

  private TaskId<String> commit(TaskCall<String> call) {
    return web.transaction.execute(open -> tasks.enqueue(call));
  }

  private static TaskCall<String> later(String tag) {
    return PLAIN.with(tag).countdown(Duration.ofDays(1));
  }

  @Test
  void handlesCompleteWhenAnotherInstanceEndsTheTaskThatStandsForTheirCalls() throws Exception {
    AsyncResult<String> first = tasks.result(tasks.enqueue(HOLD.with("h").unique()));
    AsyncResult<String> duplicate = tasks.result(commit(HOLD.with("h").unique()));
    Deadline.await(
        "an empty outbox",
        Deadline.TASK,
        () -> web.jdbc.queryForList("select task_id from warren_outbox").isEmpty());

    Chores.release(web.jdbc, "h");

    assertThat(first.get(Deadline.TASK)).isEqualTo("h");
    assertThat(duplicate.get(Deadline.TASK)).isEqualTo("h");
    assertThat(web.count("h", "began")).isOne();
  }

  @Test
  void theHandleOfATaskThatIsDeletedBeforeAnyPollFails() {
    TaskId<String> id = tasks.enqueue(later("deleted"));
    AsyncResult<String> handle = tasks.result(id);

    web.jdbc.update("delete from store.task where id = ?", id.uuid());

    assertThatThrownBy(() -> handle.get(Deadline.TASK)).isInstanceOf(NoSuchTaskException.class);
  }

  @Test
  void requestsNeedNoMessage() {
    TaskId<String> id = tasks.enqueue(later("cancelled").label("shop", "north"));

    assertThat(tasks.cancel(id)).isTrue();

    assertThat(web.status(id).state()).isEqualTo(TaskStatus.State.REVOKED);
    assertThat(web.status(id).labels()).containsEntry("shop", "north");
  }

  @Test
  void aCallTakesOneStatementAndABacklogShares() {
    int lowest = Integer.MAX_VALUE; // because background jobs add to some
    try (StatementCounter statements = new StatementCounter()) {
      for (int run = 0; run < 30; run++) {
        int before = statements.get();
        tasks.enqueue(later("alone"));
        lowest = Math.min(lowest, statements.get() - before);
      }
    }
    tasks.enqueueAll(Collections.nCopies(5000, later("many").maxRetries(77)));

    assertThat(lowest).isOne();
    assertThat(
            web.jdbc.queryForObject(
                "select count(distinct xmin::text) from store.task where max_retries = 77",
                Integer.class))
        .isBetween(1, 250);
  }

  @Test
  void aRowOfTheOutboxTakesOneReadOnItsWayToTheStore() {
    int lowest = Integer.MAX_VALUE;
    try (StatementCounter statements = new StatementCounter()) {
      for (int run = 0; run < 30; run++) {

        int before = statements.get();
        UUID id = commit(later("row")).uuid();
        Awaitility.await("its insert")
            .pollDelay(Duration.ZERO)
            .pollInterval(Duration.ofMillis(1))
            .atMost(Deadline.TASK)
            .until(() -> web.ofEngine(Database.class).rowCache().recent(id) != null);
        lowest = Math.min(lowest, statements.get() - before);
      }
    }

    assertThat(lowest).as("BEGIN, the row, COMMIT, its read, and the task").isEqualTo(5);
  }
}
