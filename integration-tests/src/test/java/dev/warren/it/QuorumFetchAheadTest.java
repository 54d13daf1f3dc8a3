package dev.warren.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.AsyncResult;
import dev.warren.TaskRef;
import dev.warren.Warren;
import dev.warren.WorkerPool;
import dev.warren.it.journal.Journal;
import dev.warren.it.journal.JournalWorker;
import dev.warren.it.kit.Ci;
import dev.warren.it.kit.Deadline;
import dev.warren.it.kit.EmbeddedWorker;
import dev.warren.it.kit.TestBroker;
import dev.warren.it.kit.WorkerProcess;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Workers that fetch tasks of a quorum queue ahead, and stop to do so, lose no connection and no
 * attempt of a task.
 */
@Timeout(value = 20, unit = TimeUnit.MINUTES) // for the long run
class QuorumFetchAheadTest {

  /** For a longer run: {@code -Dwarren.test.short-tasks=100000}. */
  private static final int TASKS =
      Integer.getInteger("warren.test.short-tasks", Ci.count(5_000, 10_000));

  private static final TaskRef<String> NOTE = TaskRef.of(Journal.NOTE, String.class);

  private static final int AT_A_TIME = 2_000;

  /** With one of them the worker fetches nothing ahead, until it has run enough short ones. */
  private static final int SLOW_MILLIS = 130;

  private static final int FROM_ONE_SLOW_TO_THE_NEXT = 500;

  private final String uri = TestBroker.shared().uri();
  private final String queue = TestBroker.uniqueName("quorum-ahead");

  @AutoClose private final Warren warren = Warren.connect(uri);

  @TempDir private Path folder;

  @Test
  void shortTasksRunOnceAndLoseNeitherAConnectionNorAnAttempt() throws Exception {
    Journal journal = Journal.in(folder);
    try (EmbeddedWorker worker = worker().startEmbedded()) {
      WorkerPool pool = warren.pool(queue); // takes the worker's queue as it is
      List<AsyncResult<String>> results = new ArrayList<>();
      for (int i = 0; i < TASKS; i++) {
        int millis = i % FROM_ONE_SLOW_TO_THE_NEXT == 0 ? SLOW_MILLIS : 0;
        results.add(pool.applyAsync(NOTE, journal.file(), "t" + i, millis));
        if (i >= AT_A_TIME) {
          results.get(i - AT_A_TIME).get(Deadline.HEALED);
        }
      }
      for (AsyncResult<String> result : results) {
        result.get(Deadline.HEALED);
      }

      assertRanOnce(journal, TASKS);
      assertLostNothing(worker);
    }
  }

  @Test
  void anOrderlyStopWhileTasksComeChargesNone() throws Exception {
    Journal journal = Journal.in(folder);
    List<AsyncResult<String>> results = new ArrayList<>();
    EmbeddedWorker worker = worker().startEmbedded();
    WorkerPool pool = warren.pool(queue);
    for (int round = 0; round < 3; round++) {
      for (int i = 0; i < 2_000; i++) {
        results.add(pool.applyAsync(NOTE, journal.file(), "r" + round + "-" + i, 0));
      }
      AsyncResult<String> some = results.get(results.size() - 1_500);
      Deadline.await("some have run", Deadline.TASK, some::isReady);
      EmbeddedWorker next = worker().startEmbedded();
      stop(worker);
      worker = next;
    }
    for (AsyncResult<String> result : results) {
      result.get(Deadline.HEALED);
    }
    stop(worker);

    assertRanOnce(journal, results.size());
  }

  private static void stop(EmbeddedWorker worker) {
    worker.stop();
    assertLostNothing(worker);
  }

  private WorkerProcess.Spec worker() {
    return WorkerProcess.on(uri)
        .queue(queue)
        .set("warren.queues." + queue + ".type", "quorum")
        .set("warren.worker.drain-timeout", "30s")
        .concurrency(4)
        .running(JournalWorker.class);
  }

  private static void assertRanOnce(Journal journal, int tasks) {
    List<String> begun = journal.begun();
    assertThat(new HashSet<>(begun).size()).isEqualTo(tasks);
    assertThat(begun.size() - tasks).as("tasks that ran twice").isZero();
  }

  private static void assertLostNothing(EmbeddedWorker worker) {
    assertThat(worker.log().lines())
        .noneMatch(line -> line.contains("connection lost"))
        .noneMatch(line -> line.contains("lost its worker"));
  }
}
