package dev.warren.it.oneprocess;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.StoredTasks;
import dev.warren.TaskRef;
import dev.warren.WarrenException.EngineUnavailableException;
import dev.warren.engine.embed.EmbeddedEngine;
import dev.warren.engine.embed.WarrenEngineAutoConfiguration;
import dev.warren.it.kit.Ci;
import dev.warren.it.kit.Deadline;
import dev.warren.it.kit.LogLines;
import dev.warren.it.kit.TestPostgres;
import dev.warren.jdbc.WarrenJdbcAutoConfiguration;
import dev.warren.producer.embed.WarrenConsoleAutoConfiguration;
import dev.warren.transport.Transport;
import dev.warren.worker.Stored;
import dev.warren.worker.Task;
import dev.warren.worker.pool.PoolWorker;
import dev.warren.worker.runtime.WorkerRuntime;
import java.time.Duration;
import java.util.Collections;
import java.util.function.IntSupplier;
import javax.sql.DataSource;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.test.context.runner.WebApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.DependsOn;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** The tests of an application pass when it adds the starter. */
@NullMarked
@Tag(Ci.IN_PROCESS)
class GuestTest {

  @Import(PoolWorker.class)
  @ImportAutoConfiguration({
    WarrenJdbcAutoConfiguration.class,
    WarrenEngineAutoConfiguration.class,
    WarrenConsoleAutoConfiguration.class
  })
  static class Starter {}

  private final WebApplicationContextRunner application =
      new WebApplicationContextRunner()
          .withUserConfiguration(Starter.class)
          .withPropertyValues("warren.embedded=true");

  private final WebApplicationContextRunner withoutTables =
      application
          .withBean(DataSource.class, () -> new DriverManagerDataSource(Instance.newH2()))
          .withPropertyValues("warren.jdbc.create-tables=false", "warren.engine.enabled=false");

  @Test
  void withoutTasksItStartsWithoutADatabaseAndConsumesNothing() {
    application.run(context -> {
      assertThat(context.getBean(EmbeddedEngine.class).isRunning()).isFalse();
      assertThat(context.getBean(WorkerRuntime.class).health().reasonNotReady()).isNull();
      assertThat(consumers(context)).isZero();
      StoredTasks tasks = context.getBean(StoredTasks.class);
      assertThatThrownBy(() -> tasks.enqueue(TaskRef.of("a", Void.class).with()))
          .isInstanceOf(EngineUnavailableException.class);
    });
  }

  @Test
  void withoutTasksItStartsWithoutTheTablesOfTheOutbox() {
    withoutTables.run(context -> assertThat(context).hasNotFailed());
  }

  static class Counter implements IntSupplier {
    private int count;

    @Stored
    public void add() {
      count++;
    }

    @Override
    @Task("count")
    public int getAsInt() {
      return count;
    }
  }

  /** The declared type hides the tasks until the bean exists. */
  static class LateTasks {
    @Bean
    @DependsOn("warrenOutbox")
    IntSupplier counter() {
      return new Counter();
    }
  }

  @Test
  void withTasksAMissingDatabaseOrTableStopsTheStart() {
    application
        .withBean(Counter.class)
        .run(failed -> assertThat(failed).getFailure().hasStackTraceContaining("needs a database"));
    withoutTables
        .withUserConfiguration(LateTasks.class)
        .run(failed -> assertThat(failed).getFailure().hasStackTraceContaining("create-tables"));
  }

  @Test
  void whenWarrenIsDisabledItHasNoBeansAndAStoredMethodJustRuns() {
    application
        .withBean(Counter.class)
        .withPropertyValues("warren.enabled=false")
        .run(context -> {
          assertThat(context.getBeanDefinitionNames()).noneMatch(n -> n.startsWith("warren"));
          context.getBean(Counter.class).add();
          assertThat(context.getBean(Counter.class).getAsInt()).isOne();
        });
  }

  @Test
  void anInstanceWithoutTasksLeavesTheLeaseToOneThatHasSome() {
    String database = Instance.newH2();
    application
        .withBean(
            DataSource.class,
            () -> new DriverManagerDataSource(database, TestPostgres.USER, TestPostgres.PASSWORD))
        .withPropertyValues("warren.engine.schema=store", "warren.console.enabled=false")
        .run(idle -> {
          assertThat(idle.getBean(EmbeddedEngine.class).isRunning()).isTrue();
          try (Instance worker = new Instance(database).start()) {
            assertThat(worker.health()).containsEntry("role", "runs tasks");
          }
        });
  }

  @Test
  void aPausedContextTakesNoTasksUntilItIsRestarted() throws Exception {
    try (Instance one = new Instance(Instance.newH2()).start()) {
      Deadline.await("the worker consumes", Deadline.TASK, () -> consumers(one.beans) > 0);

      one.beans.pause();
      assertThat(consumers(one.beans)).isZero();

      one.beans.restart();
      assertThat(one.result(one.tasks().enqueue(Chores.LENGTH.with("abc")))).isEqualTo(3);
    }
  }

  private static int consumers(ApplicationContext context) {
    return context.getBean(Transport.class).queueStatus("tasks").consumers();
  }

  @Test
  void aStopSaysHowManyTasksItLeavesInTheStoreAndInTheOutbox() throws Exception {
    try (LogLines log = new LogLines("dev.warren");
        Instance one = new Instance(Instance.newH2()).set("warren.worker.concurrency", 1).start()) {
      StoredTasks tasks = one.tasks();
      one.result(tasks.enqueue(Chores.PLAIN.with("done")));
      tasks.enqueue(Chores.PLAIN.with("not due").countdown(Duration.ofDays(1)));
      tasks.enqueueAll(Collections.nCopies(3, Chores.HOLD.with("left")));
      one.beans.stop();
      one.transaction.executeWithoutResult(
          open -> tasks.enqueueAll(Collections.nCopies(2, Chores.PLAIN.with("late"))));
      one.stop();

      assertThat(String.join("\n", log.all))
          .contains("3 stored tasks wait", "2 tasks wait in the outbox", "wait for their results");
    }
  }
}
