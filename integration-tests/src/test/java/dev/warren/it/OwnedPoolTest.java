package dev.warren.it;

import static dev.warren.it.process.ProcessTasks.EXIT;
import static dev.warren.it.process.ProcessTasks.FLOOD;
import static dev.warren.it.process.ProcessTasks.NESTED;
import static dev.warren.it.process.ProcessTasks.NOTE;
import static dev.warren.it.process.ProcessTasks.PID;
import static dev.warren.it.process.ProcessTasks.VISIBLE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.AsyncResult;
import dev.warren.Callbacks;
import dev.warren.PoolScope;
import dev.warren.ProcessPoolSettings;
import dev.warren.TaskRef;
import dev.warren.Warren;
import dev.warren.WarrenException.NoSuchQueueException;
import dev.warren.WarrenException.PoolBrokenException;
import dev.warren.WarrenException.PoolClosedException;
import dev.warren.WarrenException.PoolTerminatedException;
import dev.warren.WarrenException.TaskFailedException;
import dev.warren.WarrenException.WorkerLostException;
import dev.warren.WorkerPool;
import dev.warren.it.kit.Ci;
import dev.warren.it.kit.ClientProcess;
import dev.warren.it.kit.Deadline;
import dev.warren.it.kit.PackagedPool;
import dev.warren.it.kit.ProjectFiles;
import dev.warren.it.kit.TestBroker;
import dev.warren.it.kit.WorkerProcess;
import dev.warren.it.process.DemoPoolClient;
import dev.warren.it.process.PoolClient;
import dev.warren.it.process.PoolMaker;
import dev.warren.it.process.ProcessTasks;
import dev.warren.it.process.ProcessWorker;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Pools that own their worker processes. */
@Tag(Ci.SLOW)
class OwnedPoolTest {

  /** For a dozen processes to start, some one after the other, on a busy machine. */
  private static final Duration MANY_STARTS = Duration.ofMinutes(3);

  private final String uri = TestBroker.shared().uri();

  @AutoClose private final Warren warren = Warren.connect(uri);

  @TempDir private Path folder;

  @Test
  void aPoolWithoutTaskClassesRunsTheMethodsThatItsCallsReferTo() throws Exception {
    WorkerPool pool = warren.pool(1);

    assertThatThrownBy(() -> pool.apply(TaskRef.of("square", Long.class), 3))
        .hasMessageContaining("warren.pool(4, MyTasks.class)");
    assertThat(pool.map(Math::sqrt, List.of(4.0, 9.0))).containsExactly(2.0, 3.0);
    assertThat(pool.apply(String::length, "four")).isEqualTo(4);
  }

  @Test
  void aPoolWithoutTaskClassesRunsTheDemoTasksOfTheClassPath() {
    String demo = ProjectFiles.module("examples/demo-worker/target/classes").toString();
    try (ClientProcess client =
        ClientProcess.start(
            own -> Stream.concat(own.stream(), Stream.of(demo)).toList(),
            DemoPoolClient.class,
            uri)) {
      assertThat(client.awaitLine("words ")).isEqualTo("3");
    }
  }

  @Test
  void aTaskThatItsProcessesDoNotKnowFailsAtOnce() {
    WorkerPool pool = warren.pool(1, ProcessTasks.class);

    assertThatThrownBy(
            () -> pool.applyAsync(TaskRef.of("typo", Integer.class)).get(Deadline.HEALED))
        .isInstanceOfSatisfying(
            TaskFailedException.class, e -> assertThat(e.remoteType()).isEqualTo("NotRegistered"));
  }

  @Test
  void p1_lessThanOneProcessIsRefused() {
    assertThatThrownBy(() -> warren.pool(0))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessage("Number of processes must be at least 1");
    assertThatThrownBy(() -> warren.pool(-1)).isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void p1_aPoolOfThreeHasThreeProcesses() throws Exception {
    WorkerPool pool = pool(of(3));

    assertThat(awaitProcesses(pool, 3)).hasSize(3);
    assertThat(pool.queue().consumers()).isEqualTo(3);
  }

  @Test
  void p2_byDefaultThereAreAsManyProcessesAsProcessors() {
    assertThat(ProcessPoolSettings.defaults().processes())
        .isEqualTo(Runtime.getRuntime().availableProcessors());
  }

  @Test
  void p3_aLifeOfLessThanOneTaskIsRefused() {
    assertThatThrownBy(() -> of(1).withMaxTasksPerChild(0))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("maxTasksPerChild");
    assertThatThrownBy(() -> of(1).withMaxTasksPerChild(-1))
        .isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void p4_theInitializerRunsOnceInEveryProcessAndInEveryReplacement() throws Exception {
    String file = folder.resolve("notes").toString();
    String secret = "a ${b} \"c\"";
    WorkerPool pool =
        pool(of(2).withMaxTasksPerChild(2).initializedBy(NOTE, file, "init " + secret));

    List<Long> pids = pool.mapAsync(PID, millis(50, 5), 1, none()).get(MANY_STARTS);
    finish(pool);

    List<String> expected = new HashSet<>(pids).stream().map(p -> p + " init " + secret).toList();
    List<String> notes = Files.readAllLines(Path.of(file));
    assertThat(notes).doesNotHaveDuplicates().containsAll(expected);
    assertThat(expected).hasSizeGreaterThanOrEqualTo(3);
  }

  @Test
  void p5_withoutTheWorkerOnTheClassPathThePoolNamesTheDependencyAndStartsNothing() {
    try (ClientProcess client =
        ClientProcess.start(
            classPath -> classPath.stream().filter(OwnedPoolTest::isNotTheWorker).toList(),
            PoolClient.class,
            uri,
            "leave")) {
      assertThat(client.awaitLine(PoolClient.POOL + "ConfigurationException "))
          .contains("warren-worker");
      assertThat(client.awaitLine(PoolClient.POOL + "0 ")).isEqualTo("children");
      assertThat(client.awaitExit()).isZero();
    }
  }

  private static boolean isNotTheWorker(String entry) {
    return !entry.contains("warren-worker") && !entry.contains("worker/target/classes");
  }

  @Test
  void p6_anInitializerThatFailsThreeTimesBreaksThePool() throws Exception {
    WorkerPool pool = pool(of(1).initializedBy(NOTE, "nowhere", "fail"));
    AsyncResult<Long> first = pool.applyAsync(PID, 0);
    AsyncResult<List<Long>> map = pool.mapAsync(PID, millis(0, 10));

    assertThatThrownBy(() -> first.get(MANY_STARTS))
        .isInstanceOf(PoolBrokenException.class)
        .hasMessageContaining("process.note")
        .hasMessageContaining("told to fail");
    assertThatThrownBy(() -> map.get(Deadline.TASK)).isInstanceOf(PoolBrokenException.class);
    assertThatThrownBy(() -> pool.applyAsync(PID, 0).get(Deadline.TASK))
        .isInstanceOf(PoolBrokenException.class);
    finish(pool);
  }

  @Test
  void p6_processesThatDoNotStartBreakThePoolWithTheirLastWords() {
    WorkerPool pool = pool(of(2).withJvmArgs("-XX:NoSuchOption=1"));

    assertThatThrownBy(() -> pool.applyAsync(PID, 0).get(MANY_STARTS))
        .isInstanceOf(PoolBrokenException.class)
        .hasMessageContaining("NoSuchOption");
  }

  @Test
  void p6_processesThatAreNotReadyInTimeBreakThePool() {
    WorkerPool pool = pool(of(1).withStartTimeout(Duration.ofMillis(50)));

    assertThatThrownBy(() -> pool.applyAsync(PID, 0).get(MANY_STARTS))
        .isInstanceOf(PoolBrokenException.class)
        .hasMessageContaining("was not ready within");
  }

  @Test
  void p9_closeLetsWhatWasSubmittedFinishAlsoWithProcessesOfALimitedLife() throws Exception {
    WorkerPool pool = pool(of(2).withMaxTasksPerChild(1));
    List<AsyncResult<Long>> handles =
        IntStream.range(0, 6).mapToObj(i -> pool.applyAsync(PID, 100)).toList();

    pool.close();
    assertThatThrownBy(() -> pool.applyAsync(PID, 0)).isInstanceOf(PoolClosedException.class);
    assertThat(pool.join(MANY_STARTS)).isTrue();

    assertThat(handles).allMatch(AsyncResult::isReady).allMatch(AsyncResult::isSuccessful);
    assertThat(pids(handles)).hasSize(6);
  }

  @Test
  void p10_terminateEndsWhatRunsAndDropsWhatWaits() throws Exception {
    WorkerPool pool = pool(of(1));
    long pid = pool.applyAsync(PID, 0).get(MANY_STARTS);
    List<AsyncResult<Long>> handles =
        IntStream.range(0, 1_000).mapToObj(i -> pool.applyAsync(PID, 600_000)).toList();

    pool.terminate();

    assertThat(pool.join(Deadline.TASK)).isTrue();
    assertThat(isAlive(pid)).isFalse();
    assertThatThrownBy(() -> handles.get(999).get(Duration.ZERO))
        .isInstanceOf(PoolTerminatedException.class);
    assertThatThrownBy(pool::queue).isInstanceOf(NoSuchQueueException.class);
  }

  @Test
  void p11_leavingTheScopeTerminatesThePool() throws Exception {
    WorkerPool pool = pool(of(1));
    long pid;
    try (PoolScope scope = pool.scope()) {
      pid = scope.pool().applyAsync(PID, 0).get(MANY_STARTS);
    }

    assertThat(pool.join(Deadline.TASK)).isTrue();
    assertThat(isAlive(pid)).isFalse();
    assertThatThrownBy(pool::scope).isInstanceOf(PoolClosedException.class);
  }

  @Test
  void p13_aPoolThatIsForgottenIsClosed() throws Exception {
    long pid = pidOfAForgottenPool();

    Deadline.await(
        "the process of a pool that nobody holds is gone",
        MANY_STARTS,
        () -> {
          System.gc();
          return !isAlive(pid);
        });
  }

  private long pidOfAForgottenPool() throws Exception {
    return pool(of(1)).applyAsync(PID, 0).get(MANY_STARTS);
  }

  @Test
  void p13_aPoolThatIsForgottenStillFinishesItsTasks() throws Exception {
    AsyncResult<Long> handle = pool(of(1)).applyAsync(PID, 3_000);
    Deadline.await(
        "the task is done although its pool is garbage",
        MANY_STARTS,
        () -> {
          System.gc();
          return handle.isReady();
        });

    assertThat(handle.isSuccessful()).isTrue();
  }

  @Test
  void p15_aPoolCanBeUsedInsideAProcessOfAPool() throws Exception {
    WorkerPool pool = pool(of(1).withMaxTasksPerChild(1));

    List<Long> pids = pool.applyAsync(NESTED, uri).get(MANY_STARTS);

    assertThat(new HashSet<>(pids)).hasSize(2);
    assertThat(isAlive(pids.get(1))).isFalse();
  }

  @Test
  void p15_aProgramThatReturnsWithoutClosingItsPoolEnds() {
    try (ClientProcess client = ClientProcess.startPackaged(PoolClient.class, uri, "leave")) {
      String[] queueAndPids = client.awaitLine(PoolClient.POOL).split(" ");

      assertThat(client.awaitExit()).isZero();
      awaitGone(queueAndPids);
    }
  }

  @Test
  void p15_aPoolCanBeUsedInAProgramThatIsOneExecutableJar() throws Exception {
    String queue = TestBroker.uniqueName("jar");
    WorkerProcess.Spec spec = WorkerProcess.on(uri).queue(queue).running(ProcessWorker.class);
    try (WorkerProcess worker = spec.set("warren.worker.max-tasks", 1).startReady()) {
      List<Long> pids = warren.pool(queue).applyAsync(NESTED, uri).get(MANY_STARTS);

      assertThat(pids.get(0)).isEqualTo(worker.pid());
      assertThat(worker.awaitExit()).isZero();
    }
  }

  @Test
  void aClassPathTooLongForACommandLineIsNoObstacle() {
    List<String> more = Collections.nCopies(500, folder.resolve("no such \"folder").toString());
    try (ClientProcess client =
        ClientProcess.start(
            own -> Stream.concat(more.stream(), own.stream()).toList(),
            PoolClient.class,
            uri,
            "leave")) {
      assertThat(client.awaitLine(PoolClient.POOL)).startsWith("warren.pool.");
      assertThat(client.awaitExit()).isZero();
    }
  }

  @Test
  void aClientThatIsKilledLeavesNoProcessAndNoConsumer() {
    try (ClientProcess client = ClientProcess.startPackaged(PoolClient.class, uri, "stay")) {
      String[] queueAndPids = client.awaitLine(PoolClient.POOL).split(" ");
      assertThat(isAlive(Long.parseLong(queueAndPids[1]))).isTrue();

      client.kill9();

      awaitGone(queueAndPids);
      Deadline.await(
          "the queue has no consumers",
          MANY_STARTS,
          () -> warren.pool(queueAndPids[0]).queue().consumers() == 0);
    }
  }

  @Test
  void thePoolsQueuesExpireWhenNobodyIsLeftToDeleteThem() throws Exception {
    WorkerPool pool = pool(of(1));

    String queues = TestBroker.shared().ctl("list_queues", "name", "arguments");

    assertThat(queues.lines().filter(line -> line.contains(pool.queueName())))
        .hasSize(4)
        .allMatch(line -> line.contains("x-expires"));
  }

  @Test
  void w1_processesAreReplacedAfterTenTasksAndEveryResultIsRight() throws Exception {
    WorkerPool pool = pool(of(2).withMaxTasksPerChild(10));

    List<AsyncResult<Long>> handles =
        IntStream.range(0, 25).mapToObj(i -> pool.applyAsync(PID, i % 7)).toList();
    List<Long> pids = pids(handles);

    assertThat(new HashSet<>(pids))
        .hasSizeGreaterThanOrEqualTo(3)
        .allMatch(pid -> Collections.frequency(pids, pid) <= 10);
    finish(pool);
  }

  @Test
  void w3_aProcessThatIsKilledIsReplacedAndNoTaskIsLost() throws Exception {
    WorkerPool pool = pool(of(2));
    List<AsyncResult<Long>> handles =
        IntStream.range(0, 20).mapToObj(i -> pool.applyAsync(PID, 200)).toList();
    long victim = handles.get(0).get(MANY_STARTS);

    ProcessHandle.of(victim).ifPresent(ProcessHandle::destroyForcibly);

    assertThat(pids(handles)).hasSize(20);
    assertThat(awaitProcesses(pool, 2)).hasSize(2).doesNotContain(victim);
  }

  @Test
  void w4_afterCloseTheRunningTaskEndsAndTheProcessIsGone() throws Exception {
    WorkerPool pool = pool(of(1));
    AsyncResult<Long> handle = pool.applyAsync(PID, 1_000);

    finish(pool);

    assertThat(handle.isSuccessful()).isTrue();
    assertThat(isAlive(handle.get(Duration.ZERO))).isFalse();
    assertThatThrownBy(pool::queue).isInstanceOf(NoSuchQueueException.class);
  }

  @Test
  void a13_aTaskThatEndsItsProcessDoesNotHangTheOthers() throws Exception {
    WorkerPool pool = pool(of(2));
    AsyncResult<String> deadly = pool.applyAsync(EXIT, 1);
    List<AsyncResult<Long>> handles =
        IntStream.range(0, 10).mapToObj(i -> pool.applyAsync(PID, 10)).toList();

    assertThat(pids(handles)).hasSize(10);
    assertThatThrownBy(() -> deadly.get(MANY_STARTS)).isInstanceOf(WorkerLostException.class);
  }

  @Test
  void aProcessThatMakesAPoolWhileItStartsIsRefused() {
    WorkerPool pool = pool(ProcessPoolSettings.of(1).running(PoolMaker.class));

    assertThatThrownBy(() -> pool.applyAsync(PID, 0).get(MANY_STARTS))
        .isInstanceOf(PoolBrokenException.class)
        .hasMessageContaining("creates a pool while it starts");
  }

  @Test
  void processesAreStartedOnDemandAndReused() throws Exception {
    WorkerPool pool = pool(of(4));
    assertThat(pool.queue().consumers()).isZero();

    long pid = pool.applyAsync(PID, 0).get(MANY_STARTS);

    assertThat(pool.queue().consumers()).isEqualTo(1);
    for (int i = 0; i < 10; i++) {
      assertThat(pool.applyAsync(PID, 0).get(Deadline.TASK)).isEqualTo(pid);
    }
  }

  @Test
  void closingTheWarrenEndsItsPools() throws Exception {
    Warren own = Warren.connect(uri);
    WorkerPool pool = PackagedPool.of(own, of(1));
    long pid = pool.applyAsync(PID, 0).get(MANY_STARTS);
    AsyncResult<Long> pending = pool.applyAsync(PID, 600_000);

    own.close();

    assertThat(isAlive(pid)).isFalse();
    assertThatThrownBy(() -> pending.get(Duration.ZERO)).isInstanceOf(PoolClosedException.class);
    assertThat(TestBroker.shared().ctl("list_queues", "name")).doesNotContain(pool.queueName());
  }

  @Test
  void thePasswordIsNeitherOnTheCommandLineNorInTheEnvironment() throws Exception {
    String user = TestBroker.uniqueName("owner");
    String password = "pa$${USER}s,s\\{x}:@/" + TestBroker.uniqueName("secret");
    TestBroker.shared().addUser(user, password);
    String encoded = URLEncoder.encode(password, StandardCharsets.UTF_8);
    try (Warren own = Warren.connect(TestBroker.shared().uri(user, encoded))) {
      String visible = PackagedPool.of(own, of(1)).applyAsync(VISIBLE).get(MANY_STARTS);

      assertThat(visible).contains("PoolWorker").doesNotContain(password).doesNotContain(user);
    }
  }

  @Test
  void aProcessThatFloodsItsOutputHarmsNobody() throws Exception {
    WorkerPool pool = pool(of(1));

    long pid = pool.applyAsync(FLOOD, 20_000, 100, true).get(MANY_STARTS);
    assertThat(pool.applyAsync(FLOOD, 10, 1_000_000, false).get(MANY_STARTS)).isEqualTo(pid);
  }

  private WorkerPool pool(ProcessPoolSettings settings) {
    return PackagedPool.of(warren, settings);
  }

  /** Keeps one more task waiting than a pool has processes, until that many have answered. */
  private static Set<Long> awaitProcesses(WorkerPool pool, int processes) {
    Set<Long> pids = new HashSet<>();
    Deadline.await(
        processes + " processes run tasks",
        MANY_STARTS,
        () -> {
          pids.addAll(pool.mapAsync(PID, millis(400, processes + 1), 1, none()).get(MANY_STARTS));
          return pids.size() >= processes;
        });
    return pids;
  }

  private static ProcessPoolSettings of(int processes) {
    return ProcessPoolSettings.of(processes).running(ProcessTasks.class);
  }

  private static <R> Callbacks<R> none() {
    return Callbacks.none();
  }

  private static List<Integer> millis(int millis, int times) {
    return Collections.nCopies(times, millis);
  }

  private static List<Long> pids(List<AsyncResult<Long>> handles) throws Exception {
    List<Long> pids = new ArrayList<>();
    for (AsyncResult<Long> handle : handles) {
      pids.add(handle.get(MANY_STARTS));
    }
    return pids;
  }

  private static void finish(WorkerPool pool) throws InterruptedException {
    pool.close();
    assertThat(pool.join(Deadline.APP_STOP)).isTrue();
  }

  private static void awaitGone(String[] queueAndPids) {
    for (int i = 1; i < queueAndPids.length; i++) {
      long pid = Long.parseLong(queueAndPids[i]);
      Deadline.await("process " + pid + " is gone", Deadline.TASK, () -> !isAlive(pid));
    }
  }

  private static boolean isAlive(long pid) {
    return ProcessHandle.of(pid).map(ProcessHandle::isAlive).orElse(false);
  }
}
