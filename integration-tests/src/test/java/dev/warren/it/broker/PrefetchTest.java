package dev.warren.it.broker;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.AsyncResult;
import dev.warren.TaskRef;
import dev.warren.Warren;
import dev.warren.WorkerPool;
import dev.warren.it.kit.Deadline;
import dev.warren.it.kit.EmbeddedWorker;
import dev.warren.it.kit.TestBroker;
import dev.warren.it.kit.WorkerProcess;
import dev.warren.worker.Task;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.stereotype.Component;

/** A worker has one consumer of a queue, and holds no more tasks than it has slots. */
class PrefetchTest {

  private static final int SLOTS = 8;
  private static final int BACKLOG = 3 * SLOTS;
  private static final TaskRef<Boolean> WAIT = TaskRef.of("prefetch.wait", Boolean.class);
  private static final Pattern RENEWED = Pattern.compile("Renewed the delivery .* task (\\S+)");

  private static final Semaphore BEGUN = new Semaphore(0);
  private static final Semaphore ENDS = new Semaphore(0, true); // the oldest task ends first
  private static final AtomicInteger RUNS = new AtomicInteger();

  private final String uri = TestBroker.shared().uri();
  private final String queue = TestBroker.uniqueName("prefetch");
  private final List<AsyncResult<Boolean>> handles = new ArrayList<>();

  @AutoClose private final Warren warren = Warren.connect(uri);

  @Component
  public static class Tasks {
    @Task("prefetch.wait")
    public boolean waitForAnEnd() throws InterruptedException {
      RUNS.incrementAndGet();
      BEGUN.release();
      ENDS.acquire();
      return true;
    }
  }

  @BeforeEach
  void reset() {
    BEGUN.drainPermits();
    ENDS.drainPermits();
    RUNS.set(0);
  }

  @ParameterizedTest
  @ValueSource(strings = {"classic", "quorum"})
  void eachFreeSlotTakesOneTaskBeforeAndAfterOthersAreRenewed(String type) throws Exception {
    try (EmbeddedWorker worker = worker(type).startEmbedded()) {
      WorkerPool pool = warren.pool(queue);
      assertThat(pool.queue().consumers()).isOne();

      // The first tasks are renewed while the consumer has room, the others while it has none.
      submit(pool, 2);
      awaitBegun(2);
      Deadline.await("both are renewed twice", Deadline.TASK, () -> renewals(worker).count() >= 4);
      submit(pool, SLOTS - 2 + BACKLOG);
      awaitBegun(SLOTS - 2);
      Deadline.await(
          "all are renewed", Deadline.TASK, () -> renewals(worker).distinct().count() == SLOTS);
      assertThat(pool.queue().size()).isEqualTo(BACKLOG);

      for (int ended = 1; ended <= 3; ended++) {
        ENDS.release();
        awaitBegun(1);
        assertThat(pool.queue().size()).isEqualTo(BACKLOG - ended);
      }

      finish();
      submit(pool, SLOTS);
      awaitBegun(SLOTS);
      finish();
      assertThat(RUNS).hasValue(2 * SLOTS + BACKLOG);
      assertThat(worker.log()).doesNotContain("lost its worker", "a channel of queue");
    }
  }

  private WorkerProcess.Spec worker(String type) {
    return WorkerProcess.on(uri)
        .queue(queue)
        .set("warren.queues." + queue + ".type", type)
        .set("warren.worker.renew-after", "1s")
        .concurrency(SLOTS)
        .running(Tasks.class);
  }

  /** Returns the task's id for each renewal so far. */
  private static Stream<String> renewals(EmbeddedWorker worker) {
    return RENEWED.matcher(worker.log()).results().map(found -> found.group(1));
  }

  private void submit(WorkerPool pool, int count) {
    for (int i = 0; i < count; i++) {
      handles.add(pool.applyAsync(WAIT.with()));
    }
    handles.forEach(handle -> handle.acceptance().join());
  }

  private static void awaitBegun(int count) throws InterruptedException {
    assertThat(BEGUN.tryAcquire(count, Deadline.TASK.toSeconds(), SECONDS)).isTrue();
  }

  private void finish() throws Exception {
    ENDS.release(handles.size());
    for (AsyncResult<Boolean> handle : handles) {
      handle.get(Deadline.TASK);
    }
    BEGUN.drainPermits();
    ENDS.drainPermits();
  }
}
