package dev.warren.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.AsyncResult;
import dev.warren.TaskCall;
import dev.warren.TaskRef;
import dev.warren.Warren;
import dev.warren.WarrenException.OutcomeUnknownException;
import dev.warren.WarrenException.QueueFullException;
import dev.warren.WorkerPool;
import dev.warren.it.journal.Journal;
import dev.warren.it.journal.JournalWorker;
import dev.warren.it.kit.Deadline;
import dev.warren.it.kit.EmbeddedWorker;
import dev.warren.it.kit.TestBroker;
import dev.warren.it.kit.WorkerProcess;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * Bounded queues whose tasks take longer than a worker lets others wait: callers fill every place
 * that they find, for as long as the test runs.
 *
 * <p>For a long run: {@code -Dwarren.test.bound.seconds=600 -Dwarren.test.bound.task-millis=30000
 * -Dwarren.test.bound.length=20 -Dwarren.test.bound.renew-after=10m}.
 */
@Timeout(value = 20, unit = TimeUnit.MINUTES) // for the long run
@Execution(ExecutionMode.CONCURRENT)
class BoundTest {

  private static final Duration TIME =
      Duration.ofSeconds(Integer.getInteger("warren.test.bound.seconds", 35));
  private static final int TASK_MILLIS = Integer.getInteger("warren.test.bound.task-millis", 6_000);
  private static final int LENGTH = Integer.getInteger("warren.test.bound.length", 4);
  private static final String RENEW_AFTER =
      System.getProperty("warren.test.bound.renew-after", "2s");
  private static final int SLOTS = 4;
  private static final TaskRef<String> WORK = TaskRef.of(Journal.TASK, String.class);

  private final String uri = TestBroker.shared().uri();
  private final String queue = TestBroker.uniqueName("bound");
  private final String other = TestBroker.uniqueName("bound-other");

  @AutoClose private final Warren warren = Warren.connect(uri);

  @TempDir private Path folder;
  private final List<AsyncResult<String>> accepted = new ArrayList<>();
  private int most;
  private int refusedLately;
  private boolean wasFull;

  @Test
  void whatWaitsAndWhatIsHeldStaysWithinTheBoundAfterACountdown() throws Exception {
    try (EmbeddedWorker worker = worker(queue).startEmbedded()) {
      WorkerPool pool = warren.pool(queue);
      AsyncResult<String> later = pool.applyAsync(task("later").countdown(Duration.ofSeconds(2)));

      fill(List.of(pool));

      assertThat(most).isBetween(LENGTH, LENGTH + 2 * SLOTS);
      assertThat(refusedLately).isPositive();
      assertThat(later.get(Deadline.TASK)).isEqualTo("later");
      assertThat(worker.isAlive()).isTrue();
    }
  }

  @Test
  void whatWaitsAndWhatIsHeldStaysWithinTheBoundsOfSeveralQueues() throws Exception {
    try (EmbeddedWorker worker = worker(queue + ":3," + other).startEmbedded()) {
      fill(List.of(warren.pool(queue), warren.pool(other)));

      int heldOfNew = SLOTS * ((1 + 3) + (1 + 1));
      int heldOfDue = SLOTS * 2;
      int renewed = SLOTS;
      assertThat(most).isBetween(2 * LENGTH, 2 * LENGTH + heldOfNew + heldOfDue + renewed);
      assertThat(refusedLately).isPositive();
      assertThat(worker.isAlive()).isTrue();
    }
  }

  /** Submits to each queue, again and again, as soon as a task has ended or a moment has passed. */
  private void fill(List<WorkerPool> pools) throws Exception {
    long end = System.nanoTime() + TIME.toNanos();
    long late = end - TIME.toNanos() / 3;
    while (System.nanoTime() < end) {
      for (WorkerPool pool : pools) {
        if (!submit(pool) && System.nanoTime() > late) {
          refusedLately++;
        }
      }
      awaitAnEnd();
      int inside = (int) accepted.stream().filter(task -> !task.isReady()).count();
      most = Math.max(most, inside);
    }
  }

  private void awaitAnEnd() throws InterruptedException {
    AsyncResult<String> oldest =
        accepted.stream().filter(task -> !task.isReady()).findFirst().orElse(null);
    if (oldest != null && accepted.size() >= LENGTH) {
      oldest.await(Duration.ofMillis(50));
    }
  }

  private boolean submit(WorkerPool pool) throws Exception {
    try {
      AsyncResult<String> task = pool.applyAsync(task("t" + accepted.size()));
      task.acceptance().get(Deadline.HEALED.toSeconds(), TimeUnit.SECONDS);

      accepted.add(task);
      return true;
    } catch (ExecutionException e) {
      // If the worker empties the queue just after a refusal, the client cannot tell that from a
      // crash.
      if (!wasFull || !(e.getCause() instanceof OutcomeUnknownException)) {
        assertThat(e).hasCauseInstanceOf(QueueFullException.class);
      }
      wasFull = true;
      return false;
    } catch (QueueFullException e) {
      wasFull = true;
      return false;
    }
  }

  private TaskCall<String> task(String key) {
    return WORK.with(Journal.in(folder).file(), key, TASK_MILLIS);
  }

  private WorkerProcess.Spec worker(String queues) {
    return WorkerProcess.on(uri)
        .queue(queue, LENGTH)
        .queue(other, LENGTH)
        .queue(queue)
        .set("warren.worker.queues", queues)
        .set("warren.worker.renew-after", RENEW_AFTER)
        .concurrency(SLOTS)
        .running(JournalWorker.class);
  }
}
