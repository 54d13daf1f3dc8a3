package dev.warren.it.oneprocess;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.AsyncResult;
import dev.warren.Group;
import dev.warren.TaskRef;
import dev.warren.Warren;
import dev.warren.WarrenException.PoolClosedException;
import dev.warren.WorkerPool;
import dev.warren.it.kit.Ci;
import dev.warren.it.kit.Deadline;
import dev.warren.worker.Batch;
import dev.warren.worker.Task;
import dev.warren.worker.TaskContext;
import dev.warren.worker.WorkerProperties;
import dev.warren.worker.plain.Worker;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import tools.jackson.core.type.TypeReference;

/** What a plain program can expect of the tasks of {@code Warren.local()}. */
@Tag(Ci.IN_PROCESS)
@ExtendWith(OutputCaptureExtension.class)
class LocalTasksTest {
  private static final TaskRef<String> STEP = TaskRef.of("step", String.class);
  private static final TaskRef<Void> CONSUME = TaskRef.of("consume", Void.class);
  private static final TaskRef<Integer> NEST = TaskRef.of("nest", Integer.class);
  private static final TaskRef<Integer> MEET = TaskRef.of("meet", Integer.class);
  private static final TaskRef<List<String>> FAN_OUT =
      TaskRef.of("fan out", new TypeReference<>() {});
  private static final TaskRef<String> SORT = TaskRef.of("sort", String.class);

  private final Warren warren = Warren.local();
  private final WorkerPool pool = warren.pool();
  private final Set<Integer> ran = ConcurrentHashMap.newKeySet();
  private final CountDownLatch gate = new CountDownLatch(1);
  private final CountDownLatch atTheGate = new CountDownLatch(1);
  private final CountDownLatch everySlot = new CountDownLatch(16);

  /** Runs on the state of its test. */
  public class Tasks {
    /** A negative number waits for the gate. */
    @Task("step")
    public String step(int number, TaskContext context) throws InterruptedException {
      if (number < 0) {
        atTheGate.countDown();
        gate.await();
      }
      ran.add(number);
      return context.id();
    }

    @Task("consume")
    public void consume() throws InterruptedException {
      for (var queue = warren.queue("lines", 1, String.class); ; ) {
        queue.take();
      }
    }

    @Task("call nobody")
    public String callNobody() throws InterruptedException {
      return warren.pool("other").apply(STEP, 1);
    }

    @Task("grow")
    public byte[] grow(int number) throws InterruptedException {
      Thread.sleep(number == 0 ? 300 : 0); // a silence must not let the stream send the rest
      ran.add(number);
      return new byte[32 << 20];
    }

    @Task("nest")
    public int nest(int depth) throws InterruptedException {
      return depth == 0 ? 0 : 1 + pool.apply(NEST, depth - 1);
    }

    @Task("meet")
    public int meet(int number) throws InterruptedException {
      everySlot.countDown();
      everySlot.await();
      return number;
    }

    @Task("fan out")
    public List<String> fanOut(TaskContext context) {
      return context.replaceWith(Group.of(STEP.with(1), STEP.with(2)));
    }

    @Task("sort")
    @Batch(size = 2, maxWait = "1m") // only a full batch runs in time
    public List<String> sort(List<String> texts) {
      Collections.sort(texts);
      return texts;
    }
  }

  private void startWorker(int slots) {
    Worker.builder(warren)
        .register(new Tasks())
        .properties(WorkerProperties.defaults().withConcurrency(slots))
        .start();
  }

  @AfterEach
  void close() {
    gate.countDown();
    warren.close();
  }

  @Test
  void closingFirstRunsAllThatWasAcceptedAndLogsNothing(CapturedOutput output) {
    startWorker(1);
    List<AsyncResult<String>> handles =
        List.of(
            pool.applyAsync(STEP, -1),
            pool.applyAsync(STEP.with(-2).countdown(Duration.ofMillis(200))));
    var _ = pool.mapAsync(STEP, numbers(0, 5_000));
    var unread = pool.imap(STEP, numbers(5_000, 10_000));
    gate.countDown();

    warren.close();

    assertThat(ran).hasSize(10_002);
    assertThat(handles).allMatch(AsyncResult::isSuccessful);
    assertThat(unread.hasNext()).isTrue();
    assertThat(output.getAll()).isEmpty();
  }

  @Test
  void closingWaitsNeitherForAQueueWithoutAWorkerNorForAnEndlessConsumer(CapturedOutput output) {
    startWorker(1);
    AsyncResult<Void> consumer = pool.applyAsync(CONSUME);
    AsyncResult<String> unserved = warren.pool("other").applyAsync(STEP, 1);

    warren.close();

    assertThatThrownBy(consumer::get).hasMessageContaining("QueueClosedException");
    assertThatThrownBy(unserved::get).isInstanceOf(PoolClosedException.class);
    assertThat(output).contains("closed with 1 unfinished", "no worker");
  }

  @Test
  void anInterruptAndTerminateSayHowMuchTheyDrop(CapturedOutput output) throws Exception {
    startWorker(1);
    var blocking = warren.pool().applyAsync(STEP, -1);
    atTheGate.await();
    var _ = pool.mapAsync(STEP, numbers(0, 40));

    pool.terminate();
    Thread.currentThread().interrupt();
    warren.close();

    assertThat(Thread.interrupted()).isTrue();
    assertThatThrownBy(blocking::get).isInstanceOf(PoolClosedException.class);
    assertThat(output).contains("terminated with 40 unfinished", "closed with 1 unfinished");
    assertThat(ran).isEmpty();
  }

  @Test
  void callsThatRunTogetherKeepTheirIdsAndWaitForNoSlowOne() throws Exception {
    startWorker(2);
    pool.map(STEP, numbers(0, 20_000), 1); // from now on they count as short
    List<AsyncResult<String>> handles =
        numbers(0, 2_000).stream().map(i -> pool.applyAsync(STEP, i == 1_000 ? -1 : i)).toList();

    for (int i = 0; i < handles.size(); i++) {
      if (i != 1_000) {
        assertThat(handles.get(i).get(Deadline.TASK)).isEqualTo(handles.get(i).id());
      }
    }
    assertThat(handles.get(1_000).cancel()).isTrue();
    warren.close(); // the interrupt has ended it
    assertThat(ran).doesNotContain(-1);
  }

  @Test
  void aMapUsesAllSlotsOfAWorkerThatComesLate() throws Exception {
    AsyncResult<List<Integer>> map = pool.mapAsync(MEET, numbers(0, 240));

    startWorker(16);

    assertThat(map.get(Deadline.TASK)).isEqualTo(numbers(0, 240));
  }

  @Test
  void oneSlotServesTasksThatWaitForEachOther() throws Exception {
    startWorker(1);

    assertThat(pool.applyAsync(NEST, 5).get(Deadline.TASK)).isEqualTo(5);
    assertThat(pool.applyAsync(FAN_OUT).get(Deadline.TASK)).hasSize(2);
  }

  @Test
  void aBatchCannotReorderItsList() {
    startWorker(1);

    assertThatThrownBy(() -> pool.mapAsync(SORT, List.of("b", "a")).get(Deadline.TASK))
        .hasMessageContaining("UnsupportedOperationException");
  }

  private static List<Integer> numbers(int from, int to) {
    return IntStream.range(from, to).boxed().toList();
  }

  @Test
  void closingEndsTheWaitOfATaskForAQueueWithoutAWorker() {
    startWorker(1);
    AsyncResult<String> caller = pool.applyAsync(TaskRef.of("call nobody", String.class));

    warren.close();

    assertThatThrownBy(caller::get).hasMessageContaining("no worker can run it");
  }

  @Test
  void aStreamOfLargeResultsRunsOnlyAFewItemsAheadOfItsReader() throws Exception {
    startWorker(1);
    try (var stream = pool.imap(TaskRef.of("grow", byte[].class), numbers(0, 40))) {
      for (int taken = 1; taken <= 20; taken++) {
        stream.next(Deadline.TASK);
        pool.apply(NEST, 0); // all that was sent has run
        assertThat(ran.size()).isLessThan(taken + 12);
      }
    }
  }

  @Test
  void anItemThatACollectionRefusesStaysInItsQueue() throws Exception {
    var queue = warren.queue("numbers", 10, Integer.class);
    queue.putAll(numbers(0, 10));

    assertThatThrownBy(() -> queue.drainTo(new ArrayBlockingQueue<>(3))).hasMessage("Queue full");

    assertThat(queue.size()).isEqualTo(7);
    assertThat(queue.poll()).isEqualTo(3);
  }
}
