package dev.warren.it;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.BoundedQueue;
import dev.warren.ProcessPoolSettings;
import dev.warren.TaskCall;
import dev.warren.TaskRef;
import dev.warren.Warren;
import dev.warren.WarrenException;
import dev.warren.WorkerPool;
import dev.warren.it.kit.Ci;
import dev.warren.it.kit.Deadline;
import dev.warren.process.JvmCommand;
import dev.warren.worker.Isolation;
import dev.warren.worker.Task;
import dev.warren.worker.plain.Worker;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.LongUnaryOperator;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Pools whose calls name their tasks by method references. */
@Tag(Ci.IN_PROCESS)
class MethodReferenceTest {

  @AutoClose private final Warren warren = Warren.local(new Registered());

  record Point(int x, int y) {
    Point mirrored() {
      return new Point(y, x);
    }
  }

  static class Plain {
    private static int attempts;

    long square(long x) {
      return x * x;
    }

    static String repeat(String text, int times) {
      return text.repeat(times);
    }

    static double[] same(double[] numbers) {
      return numbers;
    }

    static String describe(Object value) {
      return value.getClass().getSimpleName();
    }

    static @Nullable Long odd(long x) {
      return x % 2 == 0 ? null : x;
    }

    static void produce(BoundedQueue<Point> points) throws InterruptedException {
      points.put(new Point(3, 4));
    }

    private static long add(long a, long b) {
      return a + b;
    }

    @Task(maxRetries = 1, backoff = "1ms")
    int secondAttempt() {
      if (++attempts == 1) {
        throw new IllegalStateException("first");
      }
      return attempts;
    }

    void hang() throws InterruptedException {
      Thread.currentThread().join();
    }
  }

  /** Its tasks run in the threads of this JVM. */
  public static class Registered {
    @Task
    public long twice(long x) {
      return 2 * x;
    }

    public long unmarked(long x) {
      return x;
    }
  }

  static class Overloaded {
    @Task
    static int size(String text) {
      return text.length();
    }

    @Task
    static int size(String text, int more) {
      return text.length() + more;
    }
  }

  static class Scaler {
    long factor = 1;

    long scale(long x) {
      return factor * x;
    }
  }

  @Test
  void childrenRunTheMethodsThatTheirParentNames() throws Exception {
    WorkerPool pool = warren.pool(1);
    Plain plain = new Plain();

    assertThat(pool.map(plain::square, LongStream.of(1, 2, 3))).containsExactly(1L, 4L, 9L);
    assertThat(pool.apply(Plain::repeat, "ab", 2)).isEqualTo("abab");
    assertThat(pool.starmap(Plain::add, List.of(List.of(1L, 2L)))).containsExactly(3L);
    assertThat(pool.starmap(Plain::repeat, List.of(Map.entry("a", 3)))).containsExactly("aaa");
    assertThat(pool.map(Math::abs, List.of(-1, 2))).containsExactly(1, 2);
    assertThat(pool.map(Point::mirrored, List.of(new Point(1, 2))))
        .containsExactly(new Point(2, 1));
    assertThat(pool.apply(plain::secondAttempt)).isEqualTo(2);
    BoundedQueue<Point> points = warren.queue("points", 1, Point.class);
    pool.apply(Plain::produce, points);
    assertThat(points.poll()).isEqualTo(new Point(3, 4));
    try (Stream<Long> endless = pool.imap(plain::square, Stream.iterate(1L, x -> x + 1)).stream()) {
      assertThat(endless.limit(3).toList()).containsExactly(1L, 4L, 9L);
    }
    assertThatThrownBy(() -> pool.apply(TaskCall.of(plain::hang).timeLimit(Duration.ofMillis(50))))
        .hasMessageContaining("time limit");
    assertThat(pool.apply(plain::square, 5L)).as("in the next child").isEqualTo(25);
  }

  @Test
  void numbersAndTheirArraysArriveAsTheyWereSent() throws Exception {
    WorkerPool pool = warren.pool(1);
    double[] reals = new Random(1).doubles(20_000).toArray();
    reals[0] = Double.NaN;
    reals[1] = -0.0;
    TaskRef<String> untyped = TaskRef.of(TaskRef.of(Plain::describe).name(), String.class);

    assertThat(pool.map(Plain::same, List.of(reals, new double[0])))
        .containsExactly(reals, new double[0]);
    assertThat(pool.apply(Plain::describe, new long[] {1})).isEqualTo("long[]");
    assertThat(pool.apply(untyped, new float[] {0.1f})).isEqualTo("float[]");
    assertThat(pool.apply(TaskRef.of(TaskRef.of(Plain::same).name(), Object.class), new int[] {1}))
        .hasToString("[1.0]");
    assertThat(pool.map(Math::sqrt, DoubleStream.of(reals)))
        .isEqualTo(DoubleStream.of(reals).map(Math::sqrt).boxed().toList());
    assertThat(pool.map(Plain::odd, LongStream.range(0, 2000)))
        .isEqualTo(LongStream.range(0, 2000).mapToObj(Plain::odd).toList());
  }

  static byte[] reversed(byte[] block) {
    byte[] copy = new byte[block.length];
    for (int i = 0; i < copy.length; i++) {
      copy[i] = block[block.length - 1 - i];
    }
    return copy;
  }

  @Test
  void blocksOfAnySizeStayApartAlthoughTheyShareBuffers() throws Exception {
    Random random = new Random(1);
    List<byte[]> blocks = new ArrayList<>();
    for (int i = 0; i < 60; i++) {
      blocks.add(new byte[i % 3 == 0 ? i : random.nextInt(i == 31 ? 3_000_000 : 200_000)]);
      random.nextBytes(blocks.getLast());
    }

    List<byte[]> results = warren.pool(2).map(MethodReferenceTest::reversed, blocks);

    assertThat(results.toArray())
        .isEqualTo(blocks.stream().map(MethodReferenceTest::reversed).toArray());
  }

  @Test
  void codeAndStateAreRefusedWithTheRightForm() {
    WorkerPool pool = warren.processPool();
    LongUnaryOperator hidden = x -> x;

    assertThatThrownBy(() -> pool.map(x -> x * x, List.of(1L)))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContainingAll("lambda", "pool.map(this::square, items)");
    assertThatThrownBy(() -> pool.apply(hidden::applyAsLong, 1L)).hasMessageContaining("lambda");
    assertThatThrownBy(() -> pool.map(Number::intValue, List.of(1, 2.5)))
        .hasMessageContaining("mixed classes; name their type");
    assertThatThrownBy(() -> pool.apply(new Scaler()::scale, 1L))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContainingAll("[factor]", "static");
  }

  /** Each task reads one static field. */
  public static class Prices {
    static final Map<String, Long> TABLE = new HashMap<>();
    static final Map<String, Long> CACHE = new HashMap<>();
    static final long[] CONSTANTS = {3};
    static final Scaler OPTIONS = new Scaler();
    static long discount;
    static long fee = 1;
    static boolean isOpen = true;
    static Random dice = new Random(1);

    static long discounted() {
      return LongStream.of(100).map(price -> price - discount).sum();
    }

    static long listed() {
      return TABLE.size();
    }

    static long scaled() {
      return OPTIONS.scale(1);
    }

    static long rolled() {
      return dice.nextLong();
    }

    static void roll(long seed) {
      dice = new Random(seed);
    }

    static long untouched() {
      return CONSTANTS[0] + fee + CACHE.merge("calls", 1L, Long::sum);
    }

    static void charge(long cents) {
      fee = cents;
    }

    @Task(value = "open", isolation = Isolation.PROCESS)
    public boolean open() {
      return isOpen;
    }
  }

  @Test
  void aChildNeverComputesWithoutAStaticFieldThatItsParentHasSet() throws Exception {
    Prices.discount = 25;
    Prices.TABLE.put("tea", 3L);
    Prices.OPTIONS.factor = 2;
    Prices.isOpen = false;
    Prices.roll(2);
    WorkerPool pool =
        warren.pool(
            ProcessPoolSettings.of(1)
                .running(Prices.class)
                .initializedBy(TaskRef.of(Prices::charge), 10L));
    Worker.builder(warren).register(new Prices()).queue("isolated").start();
    TaskRef<Boolean> open = TaskRef.of("open", Boolean.class);

    assertThatThrownBy(() -> pool.apply(Prices::discounted)).hasMessageContaining("field discount");
    assertThatThrownBy(() -> pool.apply(Prices::listed)).hasMessageContaining("field TABLE");
    assertThatThrownBy(() -> pool.apply(Prices::scaled)).hasMessageContaining("field OPTIONS");
    assertThatThrownBy(() -> pool.apply(Prices::rolled)).hasMessageContaining("field dice");
    assertThatThrownBy(() -> pool.apply(open)).hasMessageContaining("field isOpen");
    assertThatThrownBy(() -> warren.pool("isolated").apply(open))
        .hasMessageContaining("field isOpen");
    assertThat(pool.apply(Prices::untouched)).as("with the initializer's fee").isEqualTo(14);
    assertThat(pool.apply(Prices::untouched)).as("with the child's own cache").isEqualTo(15);

    Prices.fee = 2;
    assertThatThrownBy(() -> pool.apply(Prices::untouched))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("field fee");
  }

  @Test
  void twoMethodsWithOneTaskNameAreRefused() {
    assertThatThrownBy(() -> TaskCall.of(Overloaded::size, "a", 1))
        .hasMessageContaining("two tasks are named 'Overloaded.size'");
  }

  @Test
  void anyOtherWorkerRunsOnlyWhatItHasRegistered() throws Exception {
    Registered tasks = new Registered();

    assertThat(warren.pool().map(tasks::twice, List.of(1L, 2L))).containsExactly(2L, 4L);
    assertThatThrownBy(() -> warren.pool().apply(tasks::unmarked, 1L))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("@Task");
  }

  @Test
  void aMessageWithTheNameOfAMethodChoosesNoCode() {
    TaskRef<Long> byName = TaskRef.of(TaskRef.of(new Plain()::square).name(), Long.class);

    assertThatThrownBy(() -> warren.pool(1).apply(byName, 3))
        .isInstanceOf(WarrenException.class)
        .hasMessageContaining("knows task");
  }

  @Test
  @Tag(Ci.SLOW)
  void aSourceFileThatNeverClosesItsPoolLeavesNoFolderAndLosesNoOutput(@TempDir Path folder)
      throws Exception {
    Path temporary = Files.createDirectory(folder.resolve("t"));
    Path output = folder.resolve("output");
    Path source =
        Files.writeString(
            folder.resolve("Talk.java"),
            """
            import dev.warren.*;

            final String prefix = "line ";

            void talk(int lines) {
              IntStream.range(0, lines).forEach(i -> IO.println(prefix + i));
            }

            void main() throws Exception {
              var pool = Warren.local().pool(1);
              pool.apply(this::talk, 1000);
            }
            """);
    Process program =
        new ProcessBuilder(
                JvmCommand.java(),
                "-Djava.io.tmpdir=" + temporary,
                "-cp",
                System.getProperty("java.class.path"),
                source.toString())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    try {
      assertThat(program.waitFor(Deadline.HEALED.toSeconds(), TimeUnit.SECONDS)).isTrue();
    } finally {
      program.destroyForcibly();
    }

    assertThat(Files.readString(output))
        .containsSubsequence(IntStream.range(0, 1000).mapToObj(i -> "line " + i + "\n").toList());
    assertThat(temporary).isEmptyDirectory();
  }

  /** A program whose pool has one child, and a shared value. */
  static final class Waiting {
    static void main() throws Exception {
      WorkerPool pool = Warren.local().pool(1);
      var _ = pool.share("a value");
      var _ = pool.apply(MethodReferenceTest::reversed, new byte[1]);
      IO.println("ready");
      Thread.currentThread().join();
    }
  }

  @Test
  @Tag(Ci.SLOW)
  @EnabledOnOs(OS.LINUX)
  void aParentThatIsKilledLeavesNoFolder(@TempDir Path temporary) throws Exception {
    Process program =
        new ProcessBuilder(
                JvmCommand.java(),
                "-Djava.io.tmpdir=" + temporary,
                "-cp",
                System.getProperty("java.class.path"),
                Waiting.class.getName())
            .redirectErrorStream(true)
            .start();
    try {
      assertThat(program.inputReader(UTF_8).lines().anyMatch("ready"::equals)).isTrue();
      assertThat(temporary).isNotEmptyDirectory();
    } finally {
      program.destroyForcibly();
    }

    Deadline.awaitAsserted(
        "its folders are gone", Deadline.TASK, () -> assertThat(temporary).isEmptyDirectory());
  }
}
