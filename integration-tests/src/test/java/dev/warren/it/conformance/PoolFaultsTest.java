package dev.warren.it.conformance;

import static dev.warren.it.conformance.Tasks.SQUARE;
import static dev.warren.it.conformance.Tasks.WORK;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.AsyncResult;
import dev.warren.Callbacks;
import dev.warren.ResultStream;
import dev.warren.StreamOptions;
import dev.warren.Warren;
import dev.warren.WarrenException.PoolClosedException;
import dev.warren.WarrenException.ResultLostException;
import dev.warren.WarrenSettings;
import dev.warren.WorkerPool;
import dev.warren.it.kit.AmqpProxy;
import dev.warren.it.kit.Ci;
import dev.warren.it.kit.Deadline;
import dev.warren.it.kit.EmbeddedWorker;
import dev.warren.it.kit.PlainAmqp;
import dev.warren.it.kit.TestBroker;
import dev.warren.it.kit.WorkerProcess;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Maps and streams end, and are right, whatever breaks under them. */
@Tag(Ci.SLOW)
class PoolFaultsTest {

  @AutoClose private static TestBroker broker;

  private final String queue = TestBroker.uniqueName("faults");
  private final WorkerProcess.Spec worker =
      WorkerProcess.on(broker.uri()).queue(queue).running(ConformanceWorker.class);

  private final CountDownLatch begun = new CountDownLatch(1);
  private final WarrenSettings patient =
      WarrenSettings.defaults().withPublishTimeout(Deadline.HEALED);

  @BeforeAll
  static void start() {
    broker = TestBroker.own();
  }

  // --- a worker is killed ------------------------------------------------------------------------

  @Test
  void aMapIsRightAlthoughAWorkerIsKilledInTheMiddleOfAChunk() throws Exception {
    Work work = new Work();
    try (WorkerProcess victim = worker.concurrency(1).startReady();
        Warren warren = Warren.connect(broker.uri())) {
      AsyncResult<List<String>> map =
          warren.pool(queue).mapAsync(WORK, heldSecondOfFour(work, 3), 4, Callbacks.none());
      List<String> begunByVictim = killInTheMiddle(victim, work);

      try (EmbeddedWorker survivor = worker.startEmbedded()) {
        work.release();

        assertThat(map.get(Deadline.HEALED)).isEqualTo(Work.keys(0, 12));
        assertThat(work.journal().begunBy(survivor.pid())).containsAll(List.of("1", "5", "9"));
        onlyTheVictimsItemsHaveBegunTwice(work, begunByVictim);
      }
    }
  }

  @Test
  void aStreamIsRightAlthoughAWorkerIsKilledInTheMiddleOfAChunk() throws Exception {
    Work work = new Work();
    try (WorkerProcess victim = worker.concurrency(1).startReady();
        Warren warren = Warren.connect(broker.uri());
        ResultStream<String> stream =
            warren.pool(queue).imap(WORK, heldSecondOfFour(work, 3), StreamOptions.chunkSize(4))) {
      List<String> begunByVictim = killInTheMiddle(victim, work);

      try (EmbeddedWorker survivor = worker.startEmbedded()) {
        work.release();

        List<String> values = new ArrayList<>();
        stream.forEachRemaining(values::add);
        assertThat(values).isEqualTo(Work.keys(0, 12));
        onlyTheVictimsItemsHaveBegunTwice(work, begunByVictim);
        assertThat(survivor.isAlive()).isTrue();
      }
    }
  }

  private static List<WorkItem> heldSecondOfFour(Work work, int chunks) {
    return IntStream.range(0, 4 * chunks)
        .mapToObj(i -> i % 4 == 1 ? work.held(i) : work.item(i))
        .toList();
  }

  /** A slow first item ends its chunk's run, so the victim may be held in any of the chunks. */
  private static List<String> killInTheMiddle(WorkerProcess victim, Work work) {
    Deadline.await(
        "the victim is held in an item",
        Deadline.TASK,
        () -> work.journal().begun().stream().anyMatch(key -> Integer.parseInt(key) % 4 == 1));
    victim.kill9();
    return work.journal().begun();
  }

  /** An item before the interrupted one repeats too, unless the victim has reported it in time. */
  private static void onlyTheVictimsItemsHaveBegunTwice(Work work, List<String> begunByVictim) {
    List<String> begun = work.journal().begun();
    assertThat(begun.subList(begunByVictim.size(), begun.size()))
        .doesNotHaveDuplicates()
        .contains(begunByVictim.get(begunByVictim.size() - 1));
    assertThat(begun).containsAll(Work.keys(0, 12));
  }

  // --- the broker restarts -----------------------------------------------------------------------

  /** A chunk may be unconfirmed at the stop, and must not time out while the broker starts. */
  @Test
  void aMapOutlastsARestartOfTheBroker() throws Exception {
    Work work = new Work();
    try (EmbeddedWorker running = worker.startEmbedded();
        Warren warren = Warren.connect(broker.uri(), patient)) {
      AsyncResult<List<String>> map =
          warren.pool(queue).mapAsync(WORK, work.held(0, 40), 3, Callbacks.none());
      Deadline.await("it is under way", Deadline.TASK, () -> !work.journal().begun().isEmpty());

      broker.restart();
      work.release();

      assertThat(map.get(Deadline.HEALED)).isEqualTo(Work.keys(0, 40));
      assertThat(running.isAlive()).isTrue();
    }
  }

  /** The input pauses, because a publish would race its timeout against the broker's start. */
  @Test
  void aStreamOutlastsARestartOfTheBroker() throws Exception {
    CompletableFuture<Void> restarted = new CompletableFuture<>();
    IntStream items =
        IntStream.range(0, 500)
            .peek(item -> {
              if (item == 104) {
                begun.countDown();
                restarted.join();
              }
            });
    Iterable<Integer> input = items::iterator;
    try (EmbeddedWorker running = worker.startEmbedded();
        Warren warren = Warren.connect(broker.uri());
        ResultStream<Long> stream =
            warren.pool(queue).imap(SQUARE, input, StreamOptions.bufferSize(8))) {
      List<Long> values = new ArrayList<>();
      while (values.size() < 100) {
        values.add(stream.next(Deadline.TASK));
      }
      Deadline.await("the input pauses", Deadline.TASK, () -> begun.getCount() == 0);
      warren.pool(queue).applyAsync(SQUARE, 0).acceptance().join(); // confirms come in order

      broker.restart();
      restarted.complete(null);
      stream.forEachRemaining(values::add);

      assertThat(values).isEqualTo(LongStream.range(0, 500).map(i -> i * i).boxed().toList());
      assertThat(running.isAlive()).isTrue();
    }
  }

  @Test
  void aMapThatIsBegunWhileTheBrokerIsAwayEndsWhenItIsBack() throws Exception {
    try (EmbeddedWorker running = worker.startEmbedded();
        Warren warren = Warren.connect(broker.uri(), patient)) {
      WorkerPool pool = warren.pool(queue);
      assertThat(pool.apply(SQUARE, 2)).isEqualTo(4);
      AsyncResult<List<Long>> map;
      broker.stop();
      try {
        map = pool.mapAsync(SQUARE, List.of(1, 2, 3));
      } finally {
        broker.start();
      }

      assertThat(map.get(Deadline.HEALED)).containsExactly(1L, 4L, 9L);
      assertThat(running.isAlive()).isTrue();
    }
  }

  // --- replies are lost --------------------------------------------------------------------------

  @Test
  void aMapWhoseReplyQueueIsDeletedFailsAndThePoolGoesOn() throws Exception {
    try (Warren warren = Warren.connect(broker.uri());
        PlainAmqp amqp = PlainAmqp.to(broker.uri())) {
      AsyncResult<List<Long>> map =
          warren.pool(queue).mapAsync(SQUARE, List.of(1, 2, 3), 1, Callbacks.none());
      map.acceptance().join();

      amqp.delete(amqp.awaitOne(queue, Deadline.TASK).getProps().getReplyTo());

      assertThatThrownBy(() -> map.get(Deadline.HEALED)).isInstanceOf(ResultLostException.class);
      amqp.takeAll(queue);
      try (EmbeddedWorker running = worker.startEmbedded()) {
        assertThat(warren.pool(queue).map(SQUARE, List.of(1, 2, 3))).containsExactly(1L, 4L, 9L);
        assertThat(running.isAlive()).isTrue();
      }
    }
  }

  /** A quorum queue cancels its consumer before it is gone. */
  @Test
  void aReplyQueueThatVanishesJustAfterItWasFoundIsReportedLost() throws Exception {
    try (AmqpProxy proxy = new AmqpProxy(broker);
        Warren warren = Warren.connect(proxy.before(broker.uri()));
        PlainAmqp amqp = PlainAmqp.to(broker.uri())) {
      AsyncResult<Long> handle = warren.pool(queue).applyAsync(SQUARE, 2);
      handle.acceptance().join();
      String replies = amqp.awaitOne(queue, Deadline.TASK).getProps().getReplyTo();
      AtomicInteger uses = new AtomicInteger();
      proxy.toBroker((frame, onward) -> {
        if (frame.text().contains(replies) && uses.incrementAndGet() == 2) {
          amqp.delete(replies);
        }
        onward.send(frame);
      });

      proxy.disconnect();

      assertThatThrownBy(() -> handle.get(Deadline.TASK)).isInstanceOf(ResultLostException.class);
    }
  }

  @Test
  void aStreamWhoseReplyQueueIsDeletedFailsForEachItemThatWasUnderWay() throws Exception {
    try (Warren warren = Warren.connect(broker.uri());
        PlainAmqp amqp = PlainAmqp.to(broker.uri());
        ResultStream<Long> stream = warren.pool(queue).imap(SQUARE, List.of(1, 2, 3))) {
      Deadline.await("all are sent", Deadline.TASK, () -> amqp.count(queue) == 3);

      amqp.delete(amqp.awaitOne(queue, Deadline.TASK).getProps().getReplyTo());

      for (int i = 0; i < 3; i++) {
        assertThatThrownBy(() -> stream.next(Deadline.HEALED))
            .isInstanceOf(ResultLostException.class);
      }
      assertThat(stream.hasNext()).isFalse();
    }
  }

  // --- the client is closed ----------------------------------------------------------------------

  @Test
  void closingTheWarrenEndsItsMapsAndStreams() {
    Warren warren = Warren.connect(broker.uri());
    WorkerPool pool = warren.pool(queue);
    AsyncResult<List<Long>> map = pool.mapAsync(SQUARE, List.of(1, 2, 3), 1, Callbacks.none());
    ResultStream<Long> stream =
        pool.imap(SQUARE, CountingInput.endless(), StreamOptions.bufferSize(2));
    map.acceptance().join();

    warren.close();

    assertThatThrownBy(() -> map.get(Deadline.TASK)).isInstanceOf(PoolClosedException.class);
    assertThatThrownBy(() -> stream.next(Deadline.TASK)).isInstanceOf(PoolClosedException.class);
    FeederThreads.awaitNoneBusy();
  }

  // --- the input is stuck, and does not heed interrupts ------------------------------------------

  @Test
  void aStreamWhoseInputIsStuckEndsWithItsWarren() throws Exception {
    CountDownLatch never = new CountDownLatch(1);
    Warren warren = Warren.connect(broker.uri());
    try (ResultStream<Long> stream = warren.pool(queue).imap(SQUARE, stuckUntil(never))) {
      CompletableFuture<Long> reader = CompletableFuture.supplyAsync(stream::next);

      warren.close();

      assertThatThrownBy(() -> reader.get(20, TimeUnit.SECONDS))
          .hasCauseInstanceOf(PoolClosedException.class);
    } finally {
      never.countDown();
    }
  }

  @Test
  void aPoolThatIsTerminatedCanBeJoinedWhileTheInputOfAStreamIsStuck() throws Exception {
    CountDownLatch never = new CountDownLatch(1);
    try (Warren warren = Warren.connect(broker.uri())) {
      WorkerPool pool = warren.pool(queue);
      pool.imap(SQUARE, stuckUntil(never));
      begun.await();

      pool.terminate();

      assertThat(pool.join(Deadline.TASK)).isTrue();
    } finally {
      never.countDown();
    }
  }

  private Iterable<Integer> stuckUntil(CountDownLatch latch) {
    return new AbstractList<Integer>() {
          @Override
          public int size() {
            return 1;
          }

          @Override
          public Integer get(int index) {
            begun.countDown();
            while (latch.getCount() > 0) {
              LockSupport.parkNanos(10_000_000);
              Thread.interrupted();
            }
            return index;
          }
        }
        ::iterator;
  }
}
