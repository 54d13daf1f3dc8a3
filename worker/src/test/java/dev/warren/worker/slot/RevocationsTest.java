package dev.warren.worker.slot;

import static dev.warren.worker.outcome.Outcomes.result;
import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.concurrent.Threads;
import dev.warren.wire.TaskMessage;
import dev.warren.wire.WireFormat;
import dev.warren.worker.Task;
import dev.warren.worker.execute.TaskRegistry;
import dev.warren.worker.execute.ThreadExecutor;
import dev.warren.worker.outcome.Outcome;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

class RevocationsTest {

  public static final class Tasks {
    private final CountDownLatch begun = new CountDownLatch(1);
    private volatile String unwanted = "";

    /** Runs until it is interrupted. */
    @Task("endless")
    public void endless() throws InterruptedException {
      begun.countDown();
      new CountDownLatch(1).await();
    }

    /** Runs until it is interrupted, and makes nothing of it. */
    @Task("stubborn")
    public String stubborn() {
      begun.countDown();
      try {
        new CountDownLatch(1).await();
        return "never";
      } catch (InterruptedException e) {
        return "stubborn";
      }
    }

    @Task("quick")
    public boolean quick() {
      return Thread.currentThread().isInterrupted();
    }

    /** Asks to be revoked, and ends. */
    @Task("unwanted")
    public void unwanted(String id) {
      unwanted = id;
    }

    @Task("failing")
    public void failing() {
      throw new IllegalStateException("by itself");
    }
  }

  private final Revocations revocations = new Revocations();
  private final Tasks tasks = new Tasks();
  private final JsonMapper mapper = new WireFormat(10_000).mapper();
  private final TaskRegistry registry = new TaskRegistry(new WireFormat(1 << 20));

  @AutoClose("shutdownNow")
  private final ScheduledExecutorService timer = Threads.scheduler("test-limits");

  private final ThreadExecutor executor = new ThreadExecutor(registry, timer);

  @BeforeEach
  void register() {
    for (Method method : Tasks.class.getDeclaredMethods()) {
      registry.register(method.getAnnotation(Task.class).value(), tasks, method);
    }
  }

  @Test
  void aRevokedTaskDoesNotBegin() {
    revocations.revoke(List.of("id"), false);

    Outcome outcome = run("id", "quick");

    assertThat(outcome).isInstanceOf(Outcome.Revoked.class);
    assertThat(outcome.error()).isNotNull();
    assertThat(outcome.error().message()).isEqualTo("revoked");
    assertThat(run("another", "quick")).isInstanceOf(Outcome.Succeeded.class);
  }

  @Test
  void aRunningTaskThatIsTerminatedEndsAsRevoked() throws Exception {
    CompletableFuture<Outcome> running = begin("id", "endless");

    revocations.revoke(List.of("id"), true);

    Outcome outcome = running.get(10, TimeUnit.SECONDS);
    assertThat(outcome).isInstanceOf(Outcome.Revoked.class);
    assertThat(outcome.error()).isNotNull();
    assertThat(outcome.error().message()).isEqualTo("terminated");
  }

  @Test
  void aTaskThatIgnoresItsInterruptHasItsValue() throws Exception {
    CompletableFuture<Outcome> running = begin("id", "stubborn");

    revocations.revoke(List.of("id"), true);

    assertThat(running.get(10, TimeUnit.SECONDS)).isInstanceOf(Outcome.Succeeded.class);
  }

  @Test
  void withoutTerminateARunningTaskGoesOn() throws Exception {
    CompletableFuture<Outcome> running = begin("id", "stubborn");

    revocations.revoke(List.of("id"), false);
    assertThat(running).isNotDone();

    revocations.revoke(List.of("id"), true);
    running.get(10, TimeUnit.SECONDS);
  }

  /** Thousands of runs, each revoked at about the moment when it ends. */
  @Test
  void noInterruptReachesTheNextTask() throws Exception {
    Thread revoking =
        new Thread(() -> {
          while (!Thread.currentThread().isInterrupted()) {
            revocations.revoke(List.of(tasks.unwanted), true);
          }
        });
    revoking.start();
    try {
      for (int i = 0; i < 20_000; i++) {
        String id = "unwanted" + i;
        run(TaskMessage.of(id, "unwanted", List.of(mapper.valueToTree(id)), Map.of()));
        Outcome next = run("next" + i, "quick");
        assertThat(next).isInstanceOf(Outcome.Succeeded.class);
        assertThat(result(next)).isEqualTo(false);
      }
    } finally {
      revoking.interrupt();
      revoking.join();
    }
  }

  @Test
  void aFailureOfItsOwnStaysAFailure() {
    assertThat(run("id", "failing")).isInstanceOf(Outcome.Failed.class);
  }

  @Test
  void halfAMillionAreRemembered() {
    revocations.revoke(List.of(uuid(-1)), false);
    revocations.revoke(
        IntStream.range(0, Revocations.MOST - 1).mapToObj(RevocationsTest::uuid).toList(), false);
    assertThat(revocations.isRevoked(uuid(-1))).isTrue();

    revocations.revoke(List.of(uuid(-2)), false);

    assertThat(revocations.isRevoked(uuid(-1))).isFalse();
    assertThat(revocations.isRevoked(uuid(0))).isTrue();
  }

  private static String uuid(int number) {
    return new UUID(number, 1).toString();
  }

  private CompletableFuture<Outcome> begin(String id, String task) throws InterruptedException {
    CompletableFuture<Outcome> running =
        CompletableFuture.supplyAsync(() -> run(id, task), work -> new Thread(work).start());
    assertThat(tasks.begun.await(10, TimeUnit.SECONDS)).isTrue();
    return running;
  }

  private Outcome run(String id, String task) {
    List<JsonNode> none = List.of();
    return run(TaskMessage.of(id, task, none, Map.of()));
  }

  private Outcome run(TaskMessage task) {
    return revocations.run(task, revoked -> executor.run(task, revoked, progress -> {}));
  }
}
