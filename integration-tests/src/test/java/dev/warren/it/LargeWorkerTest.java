package dev.warren.it;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.AsyncResult;
import dev.warren.TaskRef;
import dev.warren.Warren;
import dev.warren.it.kit.Deadline;
import dev.warren.it.kit.TestBroker;
import dev.warren.worker.Task;
import dev.warren.worker.WorkerProperties;
import dev.warren.worker.plain.Worker;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** A worker whose slots share consumers, and have virtual threads. */
class LargeWorkerTest {

  /** More than a quorum queue gives to a consumer without a prefetch. */
  private static final int SLOTS = 2_200;

  private static final TaskRef<Boolean> WAIT = TaskRef.of("large.wait", Boolean.class);

  private final String uri = TestBroker.shared().uri();
  private final String queue = TestBroker.uniqueName("large");
  private final Tasks tasks = new Tasks();
  private final WorkerProperties large =
      WorkerProperties.defaults().withConcurrency(SLOTS).withVirtualThreads(true);

  @AutoClose private final Warren warren = Warren.connect(uri);

  public static final class Tasks {
    final Semaphore begun = new Semaphore(0);
    final AtomicInteger runs = new AtomicInteger();
    final CountDownLatch end = new CountDownLatch(1);

    @Task("large.wait")
    public boolean waitForTheEnd() throws InterruptedException {
      runs.incrementAndGet();
      begun.release();
      end.await();
      return Thread.currentThread().isVirtual();
    }
  }

  @Test
  void allSlotsOfALocalWorkerRunAtOnce() throws Exception {
    try (Warren local = Warren.local();
        Worker _ = Worker.builder(local).register(tasks).queue(queue).properties(large).start()) {
      List<AsyncResult<Boolean>> handles = submit(local, queue, SLOTS);

      awaitBegun(SLOTS);

      finish(handles);
    }
  }

  @Test
  void eachOfTwoQueuesCanFillTheWorkerWhichLeavesTheRestOnTheBroker() throws Exception {
    String other = TestBroker.uniqueName("other");
    try (Worker _ =
        Worker.builder(uri).register(tasks).queue(queue).queue(other).properties(large).start()) {
      List<AsyncResult<Boolean>> first = submit(warren, queue, 2 * SLOTS);
      awaitBegun(SLOTS);
      List<AsyncResult<Boolean>> second = submit(warren, other, SLOTS);
      second.forEach(handle -> handle.acceptance().join());

      assertThat(warren.pool(queue).queue().size()).isGreaterThan(SLOTS * 3 / 4);
      assertThat(warren.pool(other).queue().size()).isGreaterThan(SLOTS / 2);
      finish(first);
      finish(second);
      assertThat(tasks.runs).hasValue(3 * SLOTS);
    }
  }

  @Test
  void renewedTasksRunOnceAndTheirSlotsTakeNoOthers() throws Exception {
    WorkerProperties renewing = large.withRenewAfter(Duration.ofSeconds(2));
    try (Worker _ = Worker.builder(uri).register(tasks).queue(queue).properties(renewing).start()) {
      List<AsyncResult<Boolean>> handles = submit(warren, queue, 2 * SLOTS);
      awaitBegun(SLOTS);

      Deadline.await(
          "all are renewed", Deadline.TASK, () -> warren.pool(queue).queue().consumers() == 0);

      assertThat(warren.pool(queue).queue().size()).isGreaterThan(SLOTS / 2);
      finish(handles);
      assertThat(tasks.runs).hasValue(2 * SLOTS);
    }
  }

  private static List<AsyncResult<Boolean>> submit(Warren client, String target, int count) {
    return IntStream.range(0, count)
        .mapToObj(_ -> client.pool(target).applyAsync(WAIT.with()))
        .toList();
  }

  private void awaitBegun(int count) throws InterruptedException {
    assertThat(tasks.begun.tryAcquire(count, Deadline.TASK.toSeconds(), SECONDS)).isTrue();
  }

  private void finish(List<AsyncResult<Boolean>> handles) throws Exception {
    tasks.end.countDown();
    for (AsyncResult<Boolean> handle : handles) {
      assertThat(handle.get(Deadline.TASK)).as("its thread is virtual").isTrue();
    }
  }
}
