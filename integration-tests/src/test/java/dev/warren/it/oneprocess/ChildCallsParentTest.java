package dev.warren.it.oneprocess;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.AsyncResult;
import dev.warren.Chain;
import dev.warren.Chord;
import dev.warren.Group;
import dev.warren.ProcessPoolSettings;
import dev.warren.TaskRef;
import dev.warren.Warren;
import dev.warren.WarrenException.EncodingException;
import dev.warren.WorkerPool;
import dev.warren.it.kit.Ci;
import dev.warren.it.kit.Deadline;
import dev.warren.it.kit.ShortLivedJvm;
import dev.warren.worker.Task;
import dev.warren.worker.TaskContext;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.core.type.TypeReference;

/** A child process uses the queues and the tasks of its parent, which has no broker. */
@Tag(Ci.IN_PROCESS)
class ChildCallsParentTest {
  private static final TaskRef<Void> FILL = TaskRef.of("fill", Void.class);
  private static final TaskRef<Integer> OFFER = TaskRef.of("offer", Integer.class);
  private static final TaskRef<Void> FILL_AND_DIE = TaskRef.of("fill and die", Void.class);
  private static final TaskRef<Void> HOLD_AND_DIE = TaskRef.of("hold and die", Void.class);
  private static final TaskRef<List<Integer>> DRAIN = TaskRef.of("drain", new TypeReference<>() {});
  private static final TaskRef<Integer> TWICE = TaskRef.of("twice", Integer.class);
  private static final TaskRef<Integer> SUM = TaskRef.of("sum", Integer.class);
  private static final TaskRef<List<Integer>> CALL = TaskRef.of("call", new TypeReference<>() {});
  private static final TaskRef<byte[]> ECHO = TaskRef.of("echo", byte[].class);
  private static final int BOUND = 10;

  @AutoClose private static final Warren WARREN = Warren.local(new InThreads());

  private static final WorkerPool POOL =
      WARREN.pool(
          ProcessPoolSettings.of(3).running(InChildren.class).withJvmArgs(ShortLivedJvm.options()));

  /** The tasks of the parent. */
  public static class InThreads {
    final AtomicInteger counted = new AtomicInteger();

    @Task("count")
    public void count(int number) {
      counted.incrementAndGet();
    }

    @Task("twice")
    public int twice(int number) {
      return 2 * number;
    }

    @Task("sum")
    public int sum(List<Integer> numbers) {
      return numbers.stream().mapToInt(Integer::intValue).sum();
    }
  }

  /** The tasks of the children. */
  public record InChildren(Warren warren) {
    @Task("fill")
    public void fill(String name, int from, int count) throws InterruptedException {
      try (var queue = warren.queue(name, BOUND, Integer.class)) {
        queue.putAll(IntStream.range(from, from + count).boxed().toList());
      }
    }

    /** Keeps its handle open, and so its credits. */
    @Task("offer")
    public int offer(String name, int count) {
      var queue = warren.queue(name, BOUND, Integer.class);
      return (int) IntStream.range(0, count).filter(queue::offer).count();
    }

    @Task("fill and die")
    public void fillAndDie(String name, int count, TaskContext context)
        throws InterruptedException {
      if (context.attempt() == 1) {
        warren.queue(name, BOUND, Integer.class).putAll(IntStream.range(0, count).boxed().toList());
        Runtime.getRuntime().halt(9);
      }
    }

    @Task("hold and die")
    public void holdAndDie(String name, TaskContext context) throws InterruptedException {
      if (context.attempt() == 1) {
        warren.joinableQueue(name, BOUND, Integer.class).take();
        Runtime.getRuntime().halt(9);
      }
    }

    @Task("drain")
    public List<Integer> drain(String name) throws InterruptedException {
      List<Integer> taken = new ArrayList<>();
      try (var queue = warren.queue(name, BOUND, Integer.class)) {
        for (Integer item = queue.take(); item != null; item = queue.take()) {
          taken.add(item);
        }
      }
      return taken;
    }

    @Task("call")
    public List<Integer> call() throws InterruptedException {
      WorkerPool parent = warren.pool();
      return List.of(
          parent.apply(TWICE, 1),
          parent.map(TWICE, IntStream.range(0, 1_000).boxed().toList()).get(999),
          parent.apply(Chain.of(TWICE.with(1)).then(TWICE.with())),
          parent.apply(Chord.of(Group.of(TWICE.with(1), TWICE.with(2)), SUM.with())));
    }

    @Task("forget")
    public void forget(int count) throws InterruptedException {
      var _ =
          warren
              .pool()
              .mapAsync(
                  TaskRef.of("count", Void.class), IntStream.range(0, count).boxed().toList());
    }

    @Task("echo")
    public byte[] echo(byte[] bytes) {
      return bytes;
    }
  }

  @Test
  void severalChildrenPutAndTakeOnOneQueueAndEachProducerKeepsItsOrder() throws Exception {
    var queue = WARREN.queue("shared", BOUND, Integer.class);
    AsyncResult<List<Integer>> drained = POOL.applyAsync(DRAIN, "shared");

    POOL.applyAsync(Group.of(FILL.with("shared", 0, 2_000), FILL.with("shared", 2_000, 2_000)))
        .get(Deadline.APP_START);
    queue.put(null);

    List<Integer> taken = drained.get(Deadline.TASK);
    assertThat(taken).hasSize(4_000).doesNotHaveDuplicates();
    assertThat(taken.stream().filter(item -> item < 2_000).toList()).isSorted();
    assertThat(taken.stream().filter(item -> item >= 2_000).toList()).isSorted();
  }

  @Test
  void theBoundIsExactAlthoughAChildHoldsCredits() throws Exception {
    var queue = WARREN.queue("exact", BOUND, Integer.class);

    assertThat(POOL.applyAsync(OFFER, "exact", 3).get(Deadline.APP_START)).isEqualTo(3);
    assertThat(queue.size()).isEqualTo(3);
    assertThat(IntStream.range(0, 20).filter(queue::offer).count()).isEqualTo(BOUND - 3);
    queue.take();

    assertThat(POOL.applyAsync(OFFER, "exact", 20).get(Deadline.APP_START)).isEqualTo(1);
    assertThat(queue.size()).isEqualTo(BOUND);
  }

  @Test
  void aKilledChildLosesNoItemThatItHasPutAndKeepsNoPlace() throws Exception {
    var queue = WARREN.queue("killed", BOUND, Integer.class);

    POOL.applyAsync(FILL_AND_DIE, "killed", 4).get(Deadline.APP_START);

    List<Integer> items = new ArrayList<>();
    queue.drainTo(items);
    assertThat(items).containsExactly(0, 1, 2, 3);
    assertThat(IntStream.range(0, 20).filter(queue::offer).count()).isEqualTo(BOUND);
  }

  @Test
  void theItemThatAKilledChildHoldsReturnsToItsPlace() throws Exception {
    var queue = WARREN.joinableQueue("held", BOUND, Integer.class);
    queue.putAll(List.of(1, 2));

    POOL.applyAsync(HOLD_AND_DIE, "held").get(Deadline.APP_START);

    Deadline.await("the item returns", Deadline.TASK, () -> queue.size() == 2);
    assertThat(queue.take()).isEqualTo(1);
  }

  @Test
  void aChildCallsTheTasksOfItsParent() throws Exception {
    assertThat(POOL.applyAsync(CALL).get(Deadline.APP_START)).containsExactly(2, 1_998, 4, 6);
  }

  @Test
  void aValueMayHave64MiB() throws Exception {
    byte[] largest = new byte[64 << 20];
    largest[largest.length - 1] = 7;

    assertThat(
            Arrays.equals(POOL.applyAsync(ECHO, (Object) largest).get(Deadline.APP_START), largest))
        .isTrue();
    assertThatThrownBy(() -> POOL.apply(ECHO, (Object) new byte[largest.length + 1]))
        .isInstanceOf(EncodingException.class)
        .hasMessageContaining("warren.max-message-bytes");
  }

  @ParameterizedTest
  @ValueSource(strings = {"its Warren is closed", "its pool is closed", "it is replaced"})
  void aChildFinishesTheMapThatItHasBegunAlthough(String end) throws Exception {
    InThreads tasks = new InThreads();
    ProcessPoolSettings one =
        ProcessPoolSettings.of(1).running(InChildren.class).withJvmArgs(ShortLivedJvm.options());
    try (Warren own = Warren.local(tasks)) {
      WorkerPool pool = own.pool(end.contains("replaced") ? one.withMaxTasksPerChild(1) : one);
      pool.apply(TaskRef.of("forget", Void.class), 50_000);
      if (end.contains("pool")) {
        pool.close();
      }
    }

    assertThat(tasks.counted).hasValue(50_000);
  }
}
