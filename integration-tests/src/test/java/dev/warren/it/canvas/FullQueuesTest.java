package dev.warren.it.canvas;

import static org.assertj.core.api.Assertions.assertThat;

import com.rabbitmq.client.AMQP.BasicProperties;
import dev.warren.AsyncResult;
import dev.warren.Chain;
import dev.warren.TaskCall;
import dev.warren.TaskRef;
import dev.warren.Warren;
import dev.warren.WarrenException.QueueFullException;
import dev.warren.WorkerPool;
import dev.warren.it.journal.Journal;
import dev.warren.it.kit.Deadline;
import dev.warren.it.kit.EmbeddedWorker;
import dev.warren.it.kit.PlainAmqp;
import dev.warren.it.kit.TestBroker;
import dev.warren.it.kit.WorkerProcess;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tasks that follow others go on although their queue is full. */
class FullQueuesTest {

  private static final int BOUND = 4;
  private static final TaskRef<Integer> STEP = TaskRef.of(CanvasTasks.STEP, Integer.class);

  private final String uri = TestBroker.shared().uri();
  private final String a = TestBroker.uniqueName("full-a");
  private final String b = TestBroker.uniqueName("full-b");
  private final String c = TestBroker.uniqueName("full-c");

  @AutoClose private final Warren warren = Warren.connect(uri);
  @AutoClose private final PlainAmqp amqp = PlainAmqp.to(uri);

  @TempDir private Path folder;

  @Test
  void boundedQueuesWhoseChainsFeedEachOtherInARingGoOn() throws Exception {
    try (EmbeddedWorker ofA = worker(a).startEmbedded();
        EmbeddedWorker ofB = worker(b).startEmbedded();
        EmbeddedWorker ofC = worker(c).startEmbedded()) {
      List<String> ring = List.of(a, b, c);
      List<AsyncResult<Integer>> chains = new ArrayList<>();
      for (int i = 0; i < 45; i++) {
        String first = ring.get(i % 3);
        String second = ring.get((i + 1) % 3);
        String third = ring.get((i + 2) % 3);
        Chain<Integer> chain = Chain.of(first(first)).then(next(second)).then(next(third));
        chains.add(accepted(warren.pool(first), chain));
      }

      for (AsyncResult<Integer> chain : chains) {
        assertThat(chain.get(Deadline.HEALED)).isEqualTo(7);
      }
      assertThat(List.of(ofA, ofB, ofC))
          .anyMatch(worker -> worker.log().contains("is full: the tasks that follow others go to"));
    }
  }

  @Test
  void aQueueOfOthersIsWaitedForOutsideThePrefetch() throws Exception {
    amqp.declare(b, Map.of("x-max-length", 1, "x-overflow", "reject-publish"));
    amqp.put(b, new BasicProperties(), new byte[0]);
    try (EmbeddedWorker worker = worker(a).startEmbedded()) {
      WorkerPool pool = warren.pool(a);
      for (int i = 0; i < 3; i++) {
        pool.applyAsync(Chain.of(first(a)).then(next(b)));
      }
      AsyncResult<Integer> other = pool.applyAsync(first(a));

      assertThat(other.get(Deadline.TASK)).isEqualTo(7);
      Deadline.await(
          "it says so",
          Deadline.TASK,
          () -> worker.log().contains("wait for room for up to an hour"));
      amqp.take(b);
      Deadline.await("one has come", Deadline.TASK, () -> amqp.count(b) == 1);
      assertThat(worker.isAlive()).isTrue();
    }
  }

  private static AsyncResult<Integer> accepted(WorkerPool pool, Chain<Integer> chain)
      throws Exception {
    while (true) {
      AsyncResult<Integer> result = pool.applyAsync(chain);
      try {
        result.acceptance().get(Deadline.TASK.toSeconds(), TimeUnit.SECONDS);
        return result;
      } catch (ExecutionException e) {
        assertThat(e).hasCauseInstanceOf(QueueFullException.class);
      }
    }
  }

  private TaskCall<Integer> first(String queue) {
    return STEP.with(7, Journal.in(folder).file(), "step", 50).onQueue(queue);
  }

  private TaskCall<Integer> next(String queue) {
    return STEP.with(Journal.in(folder).file(), "step", 50).onQueue(queue);
  }

  private WorkerProcess.Spec worker(String queue) {
    return WorkerProcess.on(uri).queue(queue, BOUND).running(CanvasWorker.class);
  }
}
