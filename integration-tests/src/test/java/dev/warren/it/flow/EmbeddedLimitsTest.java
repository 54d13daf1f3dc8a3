package dev.warren.it.flow;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import dev.warren.engine.embed.WarrenEngineAutoConfiguration;
import dev.warren.it.kit.TestBroker;
import dev.warren.it.kit.TestPostgres;
import dev.warren.worker.Task;
import dev.warren.worker.pool.PoolWorker;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

@ExtendWith(OutputCaptureExtension.class)
class EmbeddedLimitsTest {

  public static class Tasks {
    @Task(
        value = "sync",
        limits = {"crm", "typo"})
    public void sync() {}
  }

  @Test
  void theStartNamesALimitThatATaskDeclaresAndTheEngineLacks(CapturedOutput output) {
    HikariDataSource database = new HikariDataSource();
    database.setJdbcUrl(TestPostgres.shared().newDatabase());
    database.setUsername(TestPostgres.USER);
    database.setPassword(TestPostgres.PASSWORD);

    new ApplicationContextRunner()
        .withUserConfiguration(PoolWorker.class)
        .withConfiguration(AutoConfigurations.of(WarrenEngineAutoConfiguration.class))
        .withBean(DataSource.class, () -> database)
        .withBean(Tasks.class)
        .withPropertyValues(
            "spring.rabbitmq.addresses=" + TestBroker.shared().newVirtualHost(),
            "warren.engine.schema=engine",
            "warren.limits.crm.concurrent=1")
        .run(context -> assertThat(context).hasNotFailed());

    assertThat(output.getAll())
        .contains("task sync is refused", "warren.limits.typo")
        .doesNotContain("no limit 'crm'");
  }
}
