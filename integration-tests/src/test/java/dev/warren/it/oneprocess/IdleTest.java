package dev.warren.it.oneprocess;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.TaskId;
import dev.warren.engine.db.Database;
import dev.warren.engine.db.IdleState;
import dev.warren.it.kit.Ci;
import dev.warren.it.kit.Deadline;
import dev.warren.it.kit.StatementCounter;
import dev.warren.it.kit.TestPostgres;
import java.time.Duration;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** An application on PostgreSQL that has nothing to do. */
@NullMarked
@Tag(Ci.IN_PROCESS)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class IdleTest {

  /** This application has no console, which adds these to half a minute. */
  private static final int CONSOLE_STATEMENTS = 3;

  /** JUnit starts the threads of its pool at any time. Warren has no such pool. */
  private static final String OF_THE_TESTS = "(ForkJoinPool-|junit-|awaitility).*";

  private final String url = TestPostgres.shared().newDatabase();
  private final Set<Thread> threadsBefore = Thread.getAllStackTraces().keySet();
  private final Instance app = new Instance(url).set("warren.worker.concurrency", 2).start();
  private final IdleState store = app.ofEngine(Database.class).idle();

  @BeforeEach
  void awaitIdle() {
    Deadline.await("an idle store", Deadline.TASK, store::isDrained);
  }

  @AfterAll
  void stop() {
    app.close();
  }

  @Test
  void eachInstanceAddsAtMost120StatementsAMinute20ThreadsAnd3Connections() {
    try (StatementCounter statements = new StatementCounter();
        Instance other = new Instance(url)) {
      other.start();
      NavigableMap<Long, Integer> counts = new TreeMap<>();
      Deadline.awaitAsserted(
          "half a minute with few statements",
          Deadline.HEALED,
          () -> {
            long now = System.nanoTime();
            counts.put(now, statements.get());
            var earlier = counts.floorEntry(now - Duration.ofSeconds(30).toNanos());
            assertThat(earlier).isNotNull();
            assertThat(statements.get() - earlier.getValue())
                .isBetween(1, 2 * (60 - CONSOLE_STATEMENTS));
          });
    }

    Deadline.awaitAsserted(
        "few threads and connections",
        Deadline.TASK,
        () -> {
          assertThat(Thread.getAllStackTraces().keySet())
              .filteredOn(thread -> !threadsBefore.contains(thread))
              .map(Thread::getName)
              .filteredOn(name -> !name.matches(OF_THE_TESTS))
              .hasSizeLessThanOrEqualTo(20);
          assertThat(
                  app.jdbc.queryForObject(
                      "select count(*) from pg_stat_activity where datname = current_database() and application_name = 'warren-producer'",
                      Integer.class))
              .isBetween(1, 3);
        });
  }

  @Test
  void aCommitEndsTheIdleStateAndWhatBecomesDueInItRuns() throws Exception {
    store.cached("test", () -> "old");

    TaskId<String> id =
        app.tasks().enqueue(Chores.ONCE.with("later").countdown(Duration.ofDays(1)));
    app.status(id);

    assertThat(store.isDrained()).isFalse();
    assertThat(store.cached("test", () -> "new")).isEqualTo("new");
    Deadline.await("an idle store", Deadline.TASK, store::isIdle);
    app.jdbc.update(
        "update store.task set publish_at = now(), due_at = null, eta = null where finished_at is null");
    app.result(id);
  }
}
