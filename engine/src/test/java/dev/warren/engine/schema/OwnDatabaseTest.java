package dev.warren.engine.schema;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import org.flywaydb.core.internal.database.base.Database;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.slf4j.LoggerFactory;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

class OwnDatabaseTest {
  @Test
  @ExtendWith(OutputCaptureExtension.class)
  void flywayDoesNotWarnOfTheStoresH2ButMayWarnTheApplication(CapturedOutput log) {
    HikariDataSource pool = new HikariDataSource();
    pool.setJdbcUrl("jdbc:h2:mem:own-database");

    OwnDatabase.open(pool, "", 0).close();

    assertThat(log.getAll()).doesNotContain("verified");
    assertThat(LoggerFactory.getLogger(Database.class).isWarnEnabled()).isTrue();
  }
}
