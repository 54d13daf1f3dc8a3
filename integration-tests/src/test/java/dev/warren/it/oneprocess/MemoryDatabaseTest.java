package dev.warren.it.oneprocess;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.StoredTasks;
import dev.warren.engine.embed.WarrenEngineAutoConfiguration;
import dev.warren.it.kit.Ci;
import dev.warren.jdbc.WarrenJdbcAutoConfiguration;
import dev.warren.worker.pool.PoolWorker;
import java.sql.Connection;
import java.util.concurrent.CompletableFuture;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceTransactionManagerAutoConfiguration;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Import;

/** An application that has H2 on its class path, and so a database in memory. */
@Tag(Ci.IN_PROCESS)
class MemoryDatabaseTest {
  private static final String REMEDY = "spring.datasource.url=jdbc:h2:file:";

  @Import({PoolWorker.class, Chores.class})
  @ImportAutoConfiguration({
    DataSourceAutoConfiguration.class,
    DataSourceTransactionManagerAutoConfiguration.class,
    WarrenJdbcAutoConfiguration.class,
    WarrenEngineAutoConfiguration.class
  })
  static class Application {}

  @Test
  void itStartsOnlyIfItHasChosenMemoryOrIsATest() {
    assertThatThrownBy(() -> outsideATest()).hasStackTraceContaining(REMEDY);

    outsideATest("spring.datasource.url=" + Instance.newH2()).close();
    start().close();
  }

  @Test
  void itsOutboxTakesNoTaskEitherIfTheEngineIsElsewhere() {
    try (var application = outsideATest("warren.engine.enabled=false")) {
      assertThatThrownBy(() -> enqueueInATransaction(application)).hasMessageContaining(REMEDY);
    }
  }

  @Test
  void aChildCannotCommitATaskIntoItsOwnMemoryAlthoughThatIsChosen() {
    try (var child =
        start("warren.worker.role=child", "spring.datasource.url=" + Instance.newH2())) {
      assertThatThrownBy(() -> enqueueInATransaction(child))
          .hasMessageContaining("its own H2 in memory");
    }
  }

  private static void enqueueInATransaction(ApplicationContext application) throws Exception {
    try (Connection connection = application.getBean(DataSource.class).getConnection()) {
      connection.setAutoCommit(false);
      application.getBean(StoredTasks.class).on(connection).enqueue(Chores.PLAIN.with("lost"));
    }
  }

  private static AnnotationConfigApplicationContext outsideATest(String... settings) {
    return CompletableFuture.supplyAsync(() -> start(settings), Thread.ofPlatform()::start).join();
  }

  private static AnnotationConfigApplicationContext start(String... settings) {
    var application = new AnnotationConfigApplicationContext();
    TestPropertyValues.of(settings).and("warren.embedded=true").applyTo(application);
    application.register(Application.class);
    application.refresh();
    return application;
  }
}
