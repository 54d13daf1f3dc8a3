package dev.warren.it.oneprocess;

import static dev.warren.it.oneprocess.Chores.HOLD;
import static dev.warren.it.oneprocess.Chores.JOURNEY;
import static dev.warren.it.oneprocess.Chores.LENGTH;
import static dev.warren.it.oneprocess.Chores.PLAIN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.StoredTasks;
import dev.warren.TaskId;
import dev.warren.TaskQuery;
import dev.warren.TaskRef;
import dev.warren.TaskStatus;
import dev.warren.Warren;
import dev.warren.WarrenException.EngineUnavailableException;
import dev.warren.engine.embed.EmbeddedEngine;
import dev.warren.engine.problem.Cause;
import dev.warren.engine.problem.FoundProblem;
import dev.warren.engine.problem.ProblemList;
import dev.warren.it.kit.Ci;
import dev.warren.it.kit.Deadline;
import dev.warren.worker.DoNotRetry;
import dev.warren.worker.Task;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An application whose broker is in its own process. */
@Tag(Ci.IN_PROCESS)
class OneProcessTest {
  private final String database = Instance.newH2();

  /** Enqueues while the application starts. */
  static class Early {
    final TaskId<String> id;

    Early(StoredTasks tasks) {
      id = tasks.enqueue(PLAIN.with("early"));
    }
  }

  @Test
  void directAndStoredTasksRunAndABeanMayEnqueueWhileItIsCreated() throws Exception {
    try (Instance one = new Instance(database).start(Early.class)) {
      TaskId<String> journey =
          one.transaction.execute(open -> one.tasks().enqueue(JOURNEY.with("j", 10)));

      assertThat(one.result(one.beans.getBean(Early.class).id)).isEqualTo("early");
      assertThat(one.result(journey)).isEqualTo("j");
      assertThat(one.beans.getBean(Warren.class).pool().map(LENGTH, List.of("a", "bb")))
          .containsExactly(1, 2);
      assertThat(one.health())
          .containsEntry("broker", "in this process")
          .containsEntry("role", "runs tasks");
    }
  }

  @Test
  void withoutAnEngineEnqueueNamesTheStarter() {
    try (Instance one = new Instance(database).startWithoutEngine()) {
      assertThatThrownBy(() -> one.tasks().enqueue(PLAIN.with("a")))
          .isInstanceOf(EngineUnavailableException.class)
          .hasMessageContaining("warren-spring-boot-starter");
    }
  }

  @Test
  void theNextStartRunsWhatWasHandedOutAndAnOrderlyStopCountsNoLoss() throws Exception {
    List<TaskId<String>> ids = new ArrayList<>();
    for (int start = 1; start <= 4; start++) {
      try (Instance one = new Instance(database).set("warren.worker.concurrency", 1).start()) {
        if (ids.isEmpty()) {
          ids.add(one.tasks().enqueue(HOLD.with("held")));
          ids.add(one.tasks().enqueue(PLAIN.with("behind")));
        }
        one.awaitEffects("held", "began", start);
        if (start == 4) {
          Chores.release(one.jdbc, "held");
          assertThat(one.result(ids.get(0))).isEqualTo("held");
          assertThat(one.result(ids.get(1))).isEqualTo("behind");
          assertThat(one.count("behind", "ran")).isOne();
        }
      }
    }
  }

  @Test
  void aBacklogOfLargeTasksWaitsInTheStore() throws Exception {
    String text = "x".repeat(200_000);
    try (Instance one = new Instance(database).set("warren.worker.concurrency", 1).start()) {
      one.tasks().enqueue(HOLD.with("held"));
      one.awaitEffects("held", "began", 1);

      List<TaskId<Integer>> ids =
          Stream.generate(() -> one.tasks().enqueue(LENGTH.with(text))).limit(120).toList();

      assertThat(ids).allMatch(id -> one.status(id).state() == TaskStatus.State.QUEUED);
      Chores.release(one.jdbc, "held");
      for (TaskId<Integer> id : ids) {
        assertThat(one.result(id)).isEqualTo(text.length());
      }
    }
  }

  @Test
  void aTaskThatTheWorkerDoesNotKnowNeverCountsAsBegunAndFailsInTime() {
    try (Instance one =
        new Instance(database).set("warren.worker.unknown-task-ttl", "3s").start()) {
      TaskId<Object> id = one.tasks().enqueue(TaskRef.of("typo", Object.class).with());
      Set<TaskStatus.State> seen = new HashSet<>();

      Deadline.await(
          "it fails",
          Deadline.TASK,
          () -> {
            seen.add(one.status(id).state());
            return seen.contains(TaskStatus.State.FAILED);
          });

      assertThat(seen).doesNotContain(TaskStatus.State.STARTED);
      assertThat(one.status(id).failure()).hasMessageContaining("NotRegistered");
    }
  }

  @Test
  void afterTheEngineHasStoppedEnqueueSaysThatNothingWasDone() {
    try (Instance one = new Instance(database).start()) {
      one.beans.getBean(EmbeddedEngine.class).stop();

      assertThatThrownBy(() -> one.tasks().enqueue(PLAIN.with("late")))
          .isInstanceOf(EngineUnavailableException.class)
          .hasMessageContaining("nothing was done");
    }
  }

  @Test
  void aSignalAsACallCommitsAndRollsBackWithItsTransaction() throws Exception {
    try (Instance one = new Instance(database).start()) {
      TaskId<String> id = one.tasks().enqueue(Chores.APPROVAL.with("a"));

      one.transaction.executeWithoutResult(open -> {
        one.tasks().enqueue(Chores.APPROVED.to(id, "rolled back"));
        open.setRollbackOnly();
      });
      one.transaction.executeWithoutResult(
          open -> one.tasks().enqueue(Chores.APPROVED.to(id, "committed")));

      assertThat(one.result(id)).isEqualTo("committed");
    }
  }

  static class Failing {
    @Task("declined")
    public void declined() {
      throw new DoNotRetry("the card is declined");
    }

    volatile boolean isMended;

    @Task("broken")
    public void broken() {
      if (!isMended) {
        throw new IllegalStateException("a bug");
      }
    }
  }

  @Test
  void failuresByDoNotRetryAndRepairedOnesAreNoProblem() {
    try (Instance one = new Instance(database).start(Failing.class)) {
      for (String name : List.of("declined", "broken")) {
        Stream.generate(() -> one.tasks().enqueue(TaskRef.of(name, Void.class).with()))
            .limit(25)
            .toList()
            .forEach(id -> one.awaitState(id, TaskStatus.State.FAILED));
      }
      ProblemList problems = one.ofEngine(ProblemList.class);

      Deadline.awaitAsserted(
          "the bug is listed",
          Deadline.TASK,
          () -> {
            problems.refresh();
            assertThat(problems.report().problems())
                .filteredOn(problem -> problem.cause() == Cause.TASKS_FAILING)
                .map(FoundProblem::name)
                .containsExactly("broken");
          });

      one.beans.getBean(Failing.class).isMended = true;
      one.tasks().retryAll(TaskQuery.all().task("broken").state(TaskStatus.State.FAILED));
      problems.refresh();
      assertThat(problems.report().problems())
          .map(FoundProblem::cause)
          .doesNotContain(Cause.TASKS_FAILING, Cause.MANY_FAILING, Cause.DATABASE_UNREAD);
    }
  }
}
