package dev.warren.it.oneprocess;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.TaskRef;
import dev.warren.TaskStatus;
import dev.warren.it.kit.Ci;
import dev.warren.it.kit.TestPostgres;
import dev.warren.worker.Durable;
import dev.warren.worker.TaskContext;
import dev.warren.worker.autoconfigure.RehearsalProperties;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.jdbc.core.JdbcTemplate;

/** An application with an engine, as {@code warren rehearse} starts it. */
@Tag(Ci.IN_PROCESS)
class RehearsalTest {
  private static final String TABLES =
      "select table_name from information_schema.tables where table_schema = 'store' order by 1";

  private final String database = TestPostgres.shared().newDatabase();

  /** Lets the worker throw its verdict, where it would halt the tests' JVM. */
  static class WithoutHalt implements BeanPostProcessor {
    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
      return bean instanceof RehearsalProperties
          ? new RehearsalProperties(RehearsalProperties.Rehearse.BEFORE_START)
          : bean;
    }
  }

  static class Before {
    @Durable("order")
    public void order(TaskContext context) {
      context.sleep("old", Duration.ofDays(1));
    }
  }

  static class After {
    @Durable("order")
    public void order(TaskContext context) {
      context.sleep("new", Duration.ofDays(1));
    }
  }

  private static void leaveASleepingOrder(String url) {
    try (Instance live = new Instance(url).start(Before.class)) {
      live.awaitState(
          live.tasks().enqueue(TaskRef.of("order", Object.class).with()),
          TaskStatus.State.SCHEDULED);
    }
  }

  private static void rehearse(Instance build) {
    build.set("warren.worker.rehearse", "only").start(WithoutHalt.class, After.class);
  }

  private static List<Map<String, Object>> rows(JdbcTemplate jdbc) {
    return jdbc.queryForList(TABLES, String.class).stream()
        .flatMap(table -> jdbc.queryForList("select * from store." + table).stream())
        .toList();
  }

  @Test
  void aRehearsalMigratesNothing() {
    try (Instance build = new Instance(database)) {
      rehearse(build);

      assertThat(build.jdbc.queryForList(TABLES)).isEmpty();
    }
  }

  @Test
  void aRehearsalReadsTheStoreAndChangesNoRow() {
    leaveASleepingOrder(database);

    try (Instance build = new Instance(database);
        Instance reader = new Instance(database)) {
      List<Map<String, Object>> before = rows(reader.jdbc);

      assertThatThrownBy(() -> rehearse(build))
          .hasStackTraceContaining("1 order would be held: step 'old'");

      assertThat(rows(reader.jdbc)).isEqualTo(before);
    }
  }

  @Test
  void aRehearsalFindsTheStoreBesideAFileOfH2(@TempDir Path folder) {
    String url = "jdbc:h2:" + folder.resolve("shop");
    leaveASleepingOrder(url);

    try (Instance build = new Instance(url)) {
      assertThatThrownBy(() -> rehearse(build)).hasStackTraceContaining("1 order would be held");
    }
  }
}
