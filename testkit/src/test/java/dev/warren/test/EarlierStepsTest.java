package dev.warren.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.RepairChoice;
import dev.warren.StoredTasks;
import dev.warren.TaskId;
import dev.warren.TaskStatus;
import dev.warren.TaskStep;
import java.sql.Connection;
import java.time.Duration;
import java.util.List;
import javax.sql.DataSource;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.configuration.Configuration;
import org.flywaydb.core.api.migration.Context;
import org.flywaydb.core.api.migration.JavaMigration;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.springframework.beans.BeanUtils;
import org.springframework.core.io.ClassPathResource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.init.ScriptUtils;

/** The durable tasks in a store of 048412c6 go on after the migrations. */
class EarlierStepsTest {
  private final EarlierTasks code = new EarlierTasks();
  @AutoClose private final WarrenProbe probe = WarrenProbe.of(code);
  private final StoredTasks tasks = probe.warren().stored();

  private record Migrating(Connection getConnection, Configuration getConfiguration)
      implements Context {}

  private void migrate(DataSource store) throws Exception {
    new JdbcTemplate(store)
        .batchUpdate(
            "alter table task drop column wait_reason",
            "alter table task_step drop column try_number, undo_of",
            "alter table bulk_operation drop column resume_from");
    try (Connection connection = store.getConnection()) {
      for (String script :
          List.of(
              "steps-of-048412c6.sql",
              "dev/warren/engine/migration/V41__waits_tries_and_undo_steps.sql")) {
        ScriptUtils.executeSqlScript(connection, new ClassPathResource(script));
      }
      for (String name : List.of("V42__steps_without_suffixes", "V46__winners_and_strict_code")) {
        Class<?> type = Class.forName("dev.warren.engine.schema." + name);
        BeanUtils.instantiateClass(type, JavaMigration.class)
            .migrate(new Migrating(connection, Flyway.configure()));
      }
    }
  }

  @Test
  void noStepRunsAgainAndEachUndoCallRunsOnce() throws Exception {
    migrate(probe.lookUps().rig().ask(DataSource.class, store -> store));
    assertThat(probe.tasks("waiting:repair")).hasSize(3);
    assertThat(probe.tasks("waiting:signal")).hasSize(3);
    assertThat(probe.tasks("waiting:children")).hasSize(1);
    assertThat(tasks.steps(id("resumed")))
        .map(TaskStep::name)
        .containsExactly("work", "first", "go");

    assertEffects("resumed", () -> tasks.signal(id("resumed"), EarlierTasks.GO, true));
    assertEffects("alike", () -> tasks.signal(id("alike"), EarlierTasks.GO, true));
    assertEffects("held", () -> tasks.resume(id("held")), "work");
    TaskId<Object> gate = probe.tasks("task:gate waiting:signal").get(0).id();
    assertEffects("parent", () -> tasks.signal(gate, EarlierTasks.GO, true), "ship");
    assertThatThrownBy(() -> tasks.resume(id("locked"))).hasMessageContaining("'unlock' after");
    assertEffects(
        "locked",
        () -> tasks.resume(id("locked"), RepairChoice.from("lock")),
        "lock",
        "work",
        "unlock");

    code.ledger.clear();
    tasks.resume(id("undone"), RepairChoice.from("b"));
    probe.drain();
    tasks.cancel(id("undone"));
    probe.drain();
    assertThat(code.ledger).containsExactlyInAnyOrder("b", "work", "free work", "free b", "free a");
  }

  private TaskId<Object> id(String task) {
    return probe.tasks("task:" + task).get(0).id();
  }

  private void assertEffects(String task, Runnable action, String... effects) {
    code.ledger.clear();
    action.run();
    probe.advance(Duration.ofMinutes(1));
    assertThat(code.ledger).as(task).containsExactly(effects);
    assertThat(tasks.find(id(task)).orElseThrow().state()).isEqualTo(TaskStatus.State.SUCCEEDED);
  }
}
