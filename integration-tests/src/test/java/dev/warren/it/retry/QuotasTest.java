package dev.warren.it.retry;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.AsyncResult;
import dev.warren.TaskRef;
import dev.warren.Warren;
import dev.warren.WorkerPool;
import dev.warren.it.kit.Deadline;
import dev.warren.it.kit.EmbeddedWorker;
import dev.warren.it.kit.TestBroker;
import dev.warren.it.kit.WorkerProcess;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A worker of four slots that runs only so many of some tasks. */
class QuotasTest {

  private static final TaskRef<Long> RATED = TaskRef.of("retry.rated", Long.class);

  private final String queue = TestBroker.uniqueName("quotas");

  @AutoClose private EmbeddedWorker worker;
  @AutoClose private Warren warren;
  private WorkerPool pool;

  @BeforeEach
  void start() {
    String uri = TestBroker.shared().uri();
    worker =
        WorkerProcess.on(uri)
            .queue(queue)
            .concurrency(4)
            .running(RetryWorker.class)
            .startEmbedded();
    warren = Warren.connect(uri);
    pool = warren.pool(queue);
  }

  @Test
  void onlySoManyOfATaskBeginInATime() throws Exception {
    long submitted = System.nanoTime(); // the first task may read the clock long after its permit
    List<AsyncResult<Long>> handles = new ArrayList<>();
    for (int i = 0; i < 10; i++) {
      handles.add(pool.applyAsync(RATED));
    }
    List<Long> begun = new ArrayList<>();
    for (AsyncResult<Long> handle : handles) {
      begun.add(handle.get(Deadline.HEALED));
    }

    begun.sort(null);
    long took = begun.get(begun.size() - 1) - submitted;
    assertThat(took).as("ten at four a second, one of them ahead").isGreaterThan(1_900_000_000L);
  }
}
