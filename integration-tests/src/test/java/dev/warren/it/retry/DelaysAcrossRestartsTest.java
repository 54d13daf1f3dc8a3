package dev.warren.it.retry;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.AsyncResult;
import dev.warren.TaskRef;
import dev.warren.Warren;
import dev.warren.WorkerPool;
import dev.warren.it.kit.Ci;
import dev.warren.it.kit.Deadline;
import dev.warren.it.kit.EmbeddedWorker;
import dev.warren.it.kit.TestBroker;
import dev.warren.it.kit.WorkerProcess;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tasks with an earliest start, while the broker stops and starts. */
@Tag(Ci.SLOW)
class DelaysAcrossRestartsTest {

  private static final TaskRef<Long> NOW = TaskRef.of("retry.now", Long.class);

  /** For clients and workers to connect again, by their back-off, on a busy machine. */
  private static final Duration CONNECTED_AGAIN = Duration.ofSeconds(20);

  private final int count = Integer.getInteger("warren.delays", 1_000);
  private final String queue = TestBroker.uniqueName("delays");

  @AutoClose private final TestBroker broker = TestBroker.own();

  @AutoClose
  private final EmbeddedWorker worker =
      WorkerProcess.on(broker.uri()).queue(queue).running(RetryWorker.class).startEmbedded();

  @AutoClose private final Warren warren = Warren.connect(broker.uri());

  @Test
  void areDueWithinSecondsOfAGracefulRestart() throws Exception {
    assertThatNoneIsLateFor(broker::restart);
  }

  @Test
  void areDueWithinSecondsOfACrash() throws Exception {
    runOneDelayed();
    broker.restart(); // or the crash may take the new queues with it, and their messages
    runOneDelayed();
    assertThatNoneIsLateFor(() -> {
      broker.kill9();
      broker.start();
    });
  }

  private void runOneDelayed() throws Exception {
    warren.pool(queue).applyAsync(NOW.with().countdown(Duration.ofSeconds(1))).get(Deadline.HEALED);
  }

  private void assertThatNoneIsLateFor(Runnable restart) throws Exception {
    WorkerPool pool = warren.pool(queue);
    List<Instant> etas = new ArrayList<>();
    List<AsyncResult<Long>> handles = new ArrayList<>();
    Instant now = Instant.now().truncatedTo(ChronoUnit.MILLIS); // as tasks say when they began
    Instant first = now.plusSeconds(5).plusMillis(count * 2L);
    for (int i = 0; i < count; i++) {
      Instant eta = first.plusMillis(i * 30_000L / count);
      etas.add(eta);
      handles.add(pool.applyAsync(NOW.with().notBefore(eta)));
    }
    CompletableFuture.allOf(
            handles.stream().map(AsyncResult::acceptance).toArray(CompletableFuture[]::new))
        .join();
    Deadline.await("all are held", Deadline.TASK, () -> pool.queue().isEmpty());

    restart.run();
    Instant upAgain = Instant.now().plus(CONNECTED_AGAIN);

    long[] late = new long[count];
    for (int i = 0; i < count; i++) {
      Instant began = Instant.ofEpochMilli(handles.get(i).get(Duration.ofMinutes(5)));
      assertThat(began).isAfterOrEqualTo(etas.get(i));
      Instant latest = etas.get(i).isAfter(upAgain) ? etas.get(i) : upAgain;
      late[i] = Duration.between(latest, began).toMillis();
    }
    Arrays.sort(late);
    System.out.printf(
        "[delays] %d tasks across a restart: late by %d ms (99 %%), %d ms (most)%n",
        count, late[count * 99 / 100], late[count - 1]);
    assertThat(late[count - 1]).isLessThan(CONNECTED_AGAIN.toMillis());
  }
}
