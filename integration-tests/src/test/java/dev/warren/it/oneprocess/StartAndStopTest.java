package dev.warren.it.oneprocess;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.doAnswer;
import static org.mockito.Mockito.mock;

import dev.warren.TaskId;
import dev.warren.TaskRef;
import dev.warren.TaskStatus;
import dev.warren.engine.db.Database;
import dev.warren.engine.task.StepState.Run;
import dev.warren.it.kit.Ci;
import dev.warren.it.kit.Deadline;
import dev.warren.it.kit.LogLines;
import dev.warren.it.kit.TestPostgres;
import dev.warren.worker.Durable;
import dev.warren.worker.Stored;
import dev.warren.worker.Task;
import dev.warren.worker.TaskContext;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.springframework.boot.web.server.GracefulShutdownCallback;
import org.springframework.boot.web.server.GracefulShutdownResult;
import org.springframework.boot.web.server.WebServer;
import org.springframework.boot.web.server.context.WebServerGracefulShutdownLifecycle;
import org.springframework.core.env.Environment;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** What an application declares at its start, and what its stop interrupts. */
@Tag(Ci.IN_PROCESS)
class StartAndStopTest {
  private final String database = Instance.newH2();

  /** Tasks that return early when they are interrupted. */
  static class Obedient {
    final CountDownLatch begun = new CountDownLatch(3);
    private final boolean isEndless;

    Obedient(Environment settings) {
      isEndless = settings.containsProperty("endless");
    }

    @Task("plain")
    public String plain(TaskContext context) {
      begun.countDown();
      while (isEndless && !context.isCancelled()) {
        LockSupport.parkNanos(1_000_000);
      }
      Thread.interrupted();
      return isEndless ? "undone" : "done";
    }

    @Task(value = "once", once = true)
    public String once(TaskContext context) {
      return plain(context);
    }

    @Durable("step")
    public String step(TaskContext context) {
      return context.step("work", String.class, () -> plain(context));
    }
  }

  @Test
  void workThatReturnsAfterTheInterruptOfAStopRunsAgainAsItsSecondAttempt() throws Exception {
    List<TaskId<String>> ids;
    try (Instance first = new Instance(database).set("endless", true).start(Obedient.class)) {
      ids =
          Stream.of("plain", "once", "step")
              .map(name -> first.tasks().enqueue(TaskRef.of(name, String.class).with()))
              .toList();
      awaitAllRunning(first);
    }

    try (Instance second = new Instance(database).start(Obedient.class)) {
      for (TaskId<String> id : ids) {
        assertThat(second.result(id)).isEqualTo("done");
        assertThat(second.status(id).attempts()).isEqualTo(2);
      }
      assertThat(
              second
                  .ofEngine(Database.class)
                  .sql("select error_type from task_attempt")
                  .query(String.class)
                  .list())
          .filteredOn("WorkerShutdown"::equals)
          .hasSize(3);
    }
  }

  @Test
  void aDurableTaskWithANewStepDoesNotWaitForTheLastAttemptOfAnother() {
    String url = TestPostgres.shared().newDatabase();
    try (Instance first = new Instance(url).set("endless", true).start(Obedient.class)) {
      Stream.of("plain", "once", "step")
          .forEach(name -> first.tasks().enqueue(TaskRef.of(name, String.class).with()));
      awaitAllRunning(first);
    }

    try (Instance second = new Instance(url).set("endless", true)) {
      String update = "update store.task set run_state = ? where task = ?";
      second.jdbc.update(update, new Run(-1, null, 2, 0, null, null).text(), "plain");
      second.jdbc.update(update, new Run(-1, null, 2, 2, null, null).text(), "step");

      awaitAllRunning(second.start(Obedient.class));
    }
  }

  private static void awaitAllRunning(Instance instance) {
    Deadline.await(
        "all run",
        Deadline.TASK,
        () -> instance.beans.getBean(Obedient.class).begun.getCount() == 0);
  }

  /** Its step commits, and is not recorded before the application stops. */
  static class Payment {
    final CountDownLatch committed = new CountDownLatch(1);
    final CompletableFuture<String> refunded = new CompletableFuture<>();

    @Durable("pay")
    public void pay(TaskContext context) {
      String charge = context.stepOnce("charge", String.class, this::charge);
      context.undoWith("refund", TaskRef.of("refund", Object.class).with(charge));
    }

    private String charge() {
      TransactionSynchronizationManager.registerSynchronization(
          new TransactionSynchronization() {
            @Override
            public void afterCommit() {
              committed.countDown();
              while (!TaskContext.current().isCancelled()) {
                LockSupport.parkNanos(1_000_000);
              }
              throw new AssertionError("the run ends here");
            }
          });
      return "charge-7";
    }

    @Task("refund")
    public void refund(String charge) {
      refunded.complete(charge);
    }
  }

  @Test
  void aCancelledTaskUndoesAStepThatHadCommittedWhenItsProcessEnded() {
    String url = TestPostgres.shared().newDatabase();
    TaskId<Object> id;
    try (Instance first = new Instance(url).start(Payment.class)) {
      id = first.tasks().enqueue(TaskRef.of("pay", Object.class).with());
      Deadline.await(
          "the commit",
          Deadline.TASK,
          () -> first.beans.getBean(Payment.class).committed.getCount() == 0);
    }

    try (Instance withoutWorker = new Instance(url).set("warren.worker.enabled", false).start()) {
      withoutWorker.tasks().cancel(id);
    }

    try (Instance second = new Instance(url)) {
      Payment payment = second.start(Payment.class).beans.getBean(Payment.class);

      assertThat(payment.refunded).succeedsWithin(Deadline.TASK).isEqualTo("charge-7");
      assertThat(payment.committed.getCount()).as("no second charge").isOne();
      second.awaitState(id, TaskStatus.State.REVOKED);
    }
  }

  static class Mailer {
    @Stored(queue = "mail")
    public CompletableFuture<String> send() {
      return CompletableFuture.completedFuture("sent");
    }
  }

  static class Setup {
    final CompletableFuture<String> greeting;

    Setup(Mailer mailer) {
      greeting = mailer.send();
    }
  }

  @Test
  void aBeanMayUseAQueueOfTheApplicationWhileItIsCreated() {
    try (Instance one = new Instance(database).start(Mailer.class, Setup.class)) {
      assertThat(one.beans.getBean(Setup.class).greeting)
          .succeedsWithin(Deadline.TASK)
          .isEqualTo("sent");
    }
  }

  @Test
  void anInstanceWithoutAWorkerLeavesItsTasksToOneThatHasOne() throws Exception {
    try (Instance web = new Instance(database).set("warren.worker.enabled", false).start();
        Instance worker = new Instance(database).start()) {
      assertThat(worker.health()).containsEntry("role", "runs tasks");
      assertThat(web.result(web.tasks().enqueue(Chores.LENGTH.with("abc")))).isEqualTo(3);
    }
  }

  @Test
  void theWorkerOutlivesTheRequestsThatAWebServerFinishes() {
    AtomicInteger answer = new AtomicInteger();
    try (Instance one = new Instance(database)) {
      drainsRequests(
          one, () -> answer.set(one.result(one.tasks().enqueue(Chores.LENGTH.with("abc")))));
      one.start();
    }

    assertThat(answer).hasValue(3);
  }

  @Test
  void theDrainOfATaskIncludesTheWaitForRequests() {
    try (LogLines log = new LogLines("dev.warren.worker.runtime");
        Instance one = new Instance(database).set("warren.worker.drain-timeout", "1s")) {
      drainsRequests(one, () -> Thread.sleep(1_100));
      one.start().tasks().enqueue(Chores.HOLD.with("long"));
      one.awaitEffects("long", "began", 1);
      one.stop();

      assertThat(log.all).contains("stopping 3/4: 1 tasks run and have 0 s to end");
    }
  }

  private static void drainsRequests(Instance one, Executable request) {
    WebServer server = mock(WebServer.class);
    doAnswer(
            call -> {
              request.execute();
              call.<GracefulShutdownCallback>getArgument(0)
                  .shutdownComplete(GracefulShutdownResult.IDLE);
              return null;
            })
        .when(server)
        .shutDownGracefully(any());
    one.beans
        .getBeanFactory()
        .registerSingleton(
            "webServerGracefulShutdown", new WebServerGracefulShutdownLifecycle(server));
  }
}
