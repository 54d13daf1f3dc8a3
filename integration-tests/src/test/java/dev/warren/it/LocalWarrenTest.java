package dev.warren.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.AsyncResult;
import dev.warren.BoundedQueue;
import dev.warren.Callbacks;
import dev.warren.ProcessPoolSettings;
import dev.warren.TaskRef;
import dev.warren.Warren;
import dev.warren.WarrenException.ConfigurationException;
import dev.warren.WarrenException.NoSuchQueueException;
import dev.warren.WarrenException.PoolBrokenException;
import dev.warren.WarrenException.PoolTerminatedException;
import dev.warren.WarrenSettings;
import dev.warren.WorkerPool;
import dev.warren.it.kit.Ci;
import dev.warren.it.kit.ClientProcess;
import dev.warren.it.kit.Deadline;
import dev.warren.it.kit.ShortLivedJvm;
import dev.warren.worker.Isolation;
import dev.warren.worker.PoolInitializer;
import dev.warren.worker.Task;
import dev.warren.worker.WorkerProperties;
import dev.warren.worker.plain.Worker;
import dev.warren.worker.pool.PoolWorker;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.MapPropertySource;

/** Pools, workers and queues without RabbitMQ. */
@Tag(Ci.IN_PROCESS)
@ExtendWith(OutputCaptureExtension.class)
class LocalWarrenTest {

  private static final TaskRef<Long> PID = TaskRef.of("pid", Long.class);
  private static final TaskRef<Long> APART = TaskRef.of("apart", Long.class);
  private static final TaskRef<String> STATE = TaskRef.of("state", String.class);
  private static final TaskRef<String> NOTE = TaskRef.of("note", String.class);
  private static final TaskRef<Void> HOLD = TaskRef.of("hold", Void.class);
  private static final TaskRef<Void> SPIN = TaskRef.of("spin", Void.class);
  private static final long OWN_PID = ProcessHandle.current().pid();

  @AutoClose private final Warren warren = Warren.local();

  /** Tasks that need no Spring. */
  public static class Tasks {
    private String state = "new";
    private long classesAtStart;

    @PoolInitializer
    public void prepare() {
      state += ", prepared";
      classesAtStart = classesSinceStart(0);
    }

    @Task(value = "classes", timeLimit = "1m")
    public long classesSinceStart(int ignored) {
      return ManagementFactory.getClassLoadingMXBean().getTotalLoadedClassCount() - classesAtStart;
    }

    @Task("note")
    public String note(String text) {
      state += ", " + text;
      return state;
    }

    @Task("state")
    public String state() {
      boolean isSpring =
          Stream.of(Thread.currentThread().getStackTrace())
              .anyMatch(frame -> frame.getClassName().contains("SpringApplication"));
      return state + (isSpring ? ", in Spring" : "");
    }

    @Task(value = "pid", isolation = Isolation.THREAD)
    public long pid(int ignored) {
      return ProcessHandle.current().pid();
    }

    @Task(value = "apart", isolation = Isolation.PROCESS)
    public long apart() {
      return ProcessHandle.current().pid();
    }

    @Task("hold")
    public void hold(String file) throws IOException, InterruptedException {
      Files.createFile(Path.of(file));
      Thread.currentThread().join();
    }

    @Task("temporary")
    public String temporary() throws IOException {
      return Files.createTempFile("part", ".csv").toString();
    }

    @Task(value = "spin", timeLimit = "200ms")
    public void spin() {
      while (!state.isEmpty()) {
        Thread.onSpinWait();
      }
    }

    /** Closes nothing. */
    public static void main(String[] args) throws InterruptedException {
      Warren local = Warren.local(new Tasks());
      WorkerPool pool = local.pool(1, Tasks.class);
      local.pool().apply(TaskRef.of("pid", Long.class), 0);
      long ofThePool = pool.apply(TaskRef.of("pid", Long.class), 0);
      long ofTheWorker = local.pool().apply(TaskRef.of("apart", Long.class));
      System.out.println(
          "option "
              + pool.apply(TaskRef.of("property", String.class), "logback.configurationFile"));
      System.out.println("children " + ofThePool + " " + ofTheWorker);
    }

    @Task("property")
    public String property(String name) {
      return System.getProperty(name);
    }
  }

  /** Defines the tasks as a bean. */
  public static class Beans {
    @Bean
    Tasks tasks() {
      return new Tasks();
    }
  }

  /** Answers the items of one queue in another. */
  public record Doubler(BoundedQueue<Integer> in, BoundedQueue<Integer> out) {
    @Task("double")
    public void doubleOne() throws InterruptedException {
      out.put(2 * in.take());
    }
  }

  @Test
  void aPoolRunsItsTasksInChildrenWhichEndWithIt() throws Exception {
    WorkerPool pool = warren.pool(of(2).withMaxTasksPerChild(1).initializedBy(NOTE, "noted"));
    AsyncResult<List<Long>> pids = pool.mapAsync(PID, List.of(1, 2), 1, Callbacks.none());
    AsyncResult<String> state = pool.applyAsync(STATE);

    pool.close();

    assertThat(pool.join(Deadline.APP_START)).isTrue();
    assertThat(state.get(Deadline.TASK)).isEqualTo("new, prepared, noted");
    assertThat(pids.get(Deadline.TASK)).doesNotHaveDuplicates().noneMatch(LocalWarrenTest::isAlive);
    assertThatThrownBy(pool::queue).isInstanceOf(NoSuchQueueException.class);
  }

  @Test
  void aChildLoadsMostOfWarrenBeforeTheTimeLimitOfItsFirstTaskBegins() throws Exception {
    WorkerPool pool = warren.pool(of(1));
    TaskRef<Long> classes = TaskRef.of("classes", Long.class);

    pool.map(classes, List.of(1, 2), 2);

    assertThat(pool.apply(classes, 0)).isLessThan(260); // about 200; a cold child loads 325
  }

  @Test
  void aTemporaryFileOutlivesItsChild() throws Exception {
    WorkerPool pool = warren.pool(of(1));
    Path file = Path.of(pool.apply(TaskRef.of("temporary", String.class)));
    pool.close();
    pool.join();

    assertThat(Files.deleteIfExists(file)).isTrue();
    assertThat(file.getParent()).isEqualTo(Path.of(System.getProperty("java.io.tmpdir")));
  }

  @Test
  void aTimeLimitAndTerminateKillTheChild(@TempDir Path folder) throws Exception {
    WorkerPool pool = warren.pool(of(1));
    long first = pool.applyAsync(PID, 0).get(Deadline.APP_START);

    assertThatThrownBy(() -> pool.applyAsync(SPIN).get(Deadline.HEALED))
        .hasMessageContaining("TimeLimitExceeded");
    long second = pool.applyAsync(PID, 0).get(Deadline.APP_START);
    assertThat(isAlive(first)).isFalse();

    Path begun = folder.resolve("begun");
    AsyncResult<Void> held = pool.applyAsync(HOLD, begun.toString());
    Deadline.await("the task runs", Deadline.HEALED, () -> Files.exists(begun));
    pool.terminate();

    assertThat(pool.join(Deadline.TASK)).isTrue();
    assertThat(isAlive(second)).isFalse();
    assertThatThrownBy(() -> held.get(Deadline.TASK)).isInstanceOf(PoolTerminatedException.class);
  }

  @Test
  void childrenThatDoNotStartBreakThePool() throws Exception {
    WorkerPool pool = warren.pool(of(2).withJvmArgs("-XX:NoSuchOption=1"));

    assertThatThrownBy(() -> pool.applyAsync(PID, 0).get(Deadline.APP_START))
        .isInstanceOf(PoolBrokenException.class)
        .hasMessageContaining("NoSuchOption");
    assertThatThrownBy(() -> pool.applyAsync(PID, 0).get(Deadline.TASK))
        .isInstanceOf(PoolBrokenException.class);
    pool.close();
    assertThat(pool.join(Deadline.TASK)).isTrue();
  }

  @Test
  void aTaskFailsIfNoChildStartsAndItsWorkerStaysReady() throws Exception {
    WorkerProperties properties =
        WorkerProperties.defaults()
            .withChild(
                WorkerProperties.ChildProperties.defaults()
                    .withJvmArgs(List.of("-XX:NoSuchOption=1")));
    Worker worker = Worker.builder(warren).register(new Tasks()).properties(properties).start();

    assertThatThrownBy(() -> warren.pool().applyAsync(APART).get(Deadline.TASK))
        .hasMessageContaining("ChildDoesNotStart")
        .hasMessageContaining("NoSuchOption");
    assertThat(worker.isReady()).isTrue();
  }

  @Test
  void withoutSpringOnItsClassPathAProgramEndsWithItsMainAndTakesItsChildrenAlong() {
    try (ClientProcess program =
        ClientProcess.start(
            all -> all.stream().filter(entry -> !entry.contains("springframework")).toList(),
            Tasks.class)) {
      List<Long> children =
          Stream.of(program.awaitLine("children ").split(" ")).map(Long::valueOf).toList();

      assertThat(program.awaitExit()).isZero();
      assertThat(program.lines("option")).containsExactly("quiet-logback.xml");
      assertThat(children).doesNotHaveDuplicates().doesNotContain(program.pid());
      Deadline.await(
          "the children end",
          Deadline.TASK,
          () -> children.stream().noneMatch(LocalWarrenTest::isAlive));
    }
  }

  @Test
  void theTasksOfAnObjectRunInThreadsAndShareItsState() throws Exception {
    Tasks tasks = new Tasks();
    try (Warren local = Warren.local(WarrenSettings.defaults(), tasks)) {
      local.pool().applyAsync(NOTE, "called").get(Deadline.TASK);

      assertThat(local.pool().applyAsync(PID, 0).get(Deadline.TASK)).isEqualTo(OWN_PID);
      assertThat(tasks.state()).isEqualTo("new, called");
    }
  }

  @Test
  void queuesCarryItemsBetweenThreadsAndAWorkerEndsWithItsWarren() throws Exception {
    BoundedQueue<Integer> in = warren.queue("in", 1, Integer.class);
    BoundedQueue<Integer> out = warren.queue("out", 1, Integer.class);
    Worker worker = Worker.builder(warren).register(new Doubler(in, out)).start();
    AsyncResult<Void> done = warren.pool().applyAsync(TaskRef.of("double", Void.class));

    in.put(21);
    done.get(Deadline.TASK);

    assertThat(out.take()).isEqualTo(42);
    warren.close();
    assertThat(worker.isReady()).isFalse();
  }

  @Test
  void thePoolOfAnEmbeddedApplicationHasChildrenWithSpring(CapturedOutput output) throws Exception {
    try (var application = embedded(Map.of("warren.worker.enabled", "false"))) {
      WorkerPool pool = application.getBean(Warren.class).pool(of(1).running(Beans.class));

      assertThat(pool.applyAsync(STATE).get(Deadline.APP_START))
          .isEqualTo("new, prepared, in Spring");
      assertThat(pool.applyAsync(APART).get(Deadline.TASK)).isNotEqualTo(OWN_PID);
      assertThat(pool.applyAsync(Math::sqrt, 4.0).get(Deadline.TASK)).isEqualTo(2.0);
      assertThat(output).contains("this application has no worker");
    }
  }

  @Test
  void whatNobodyCouldReachIsReported(CapturedOutput output) {
    var _ = warren.pool().applyAsync(PID, 0);
    embedded(Map.of("warren.worker.celery.delayed-delivery", "quorum"), Tasks.class).close();

    assertThat(output)
        .contains("no other process can reach its worker", "delayed-delivery has no effect");
    Deadline.await(
        "the waiting task is reported",
        Deadline.HEALED,
        () -> output.getAll().contains("'tasks', which no worker of this process consumes"));
  }

  @Test
  void wrongTaskClassesAreRefusedWithTheRemedy() {
    assertThatThrownBy(() -> Warren.local(Tasks.class))
        .hasMessageContaining("pool(4, Tasks.class)");
    assertThatThrownBy(() -> warren.pool(1, Object.class))
        .isInstanceOf(ConfigurationException.class)
        .hasMessageContaining("have no task");
  }

  private static AnnotationConfigApplicationContext embedded(
      Map<String, Object> settings, Class<?>... beans) {
    AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext();
    var sources = context.getEnvironment().getPropertySources();
    sources.addFirst(new MapPropertySource("embedded", Map.of("warren.embedded", "true")));
    sources.addFirst(new MapPropertySource("test", settings));
    context.register(PoolWorker.class);
    Stream.of(beans).forEach(context::register);
    context.refresh();
    return context;
  }

  private static ProcessPoolSettings of(int processes) {
    return ProcessPoolSettings.of(processes)
        .running(Tasks.class)
        .withJvmArgs(ShortLivedJvm.options());
  }

  private static boolean isAlive(long pid) {
    return ProcessHandle.of(pid).map(ProcessHandle::isAlive).orElse(false);
  }
}
