package dev.warren.engine.db;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import dev.warren.engine.schema.StoreFixture;
import java.nio.file.Path;
import java.sql.Connection;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(60)
class WriteTurnsTest {
  @TempDir private Path folder;

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void nothingIsCommittedToAFileOfH2WhileAnotherTransactionIsOpen(boolean isInTransaction)
      throws Exception {
    try (HikariDataSource pool = StoreFixture.pool("jdbc:h2:file:" + folder + "/store", "sa", "")) {
      Database database = new Database(pool);
      database.sql("create table t (n int)").update();
      Connection first = pool.getConnection();
      pool.getConnection().close(); // so that the second thread does not wait for a connection
      first.close();
      Runnable insert = () -> database.sql("insert into t values (1)").update();
      Thread second = new Thread(isInTransaction ? () -> database.write(insert) : insert);

      database.write(() -> {
        insert.run();
        second.start();
        while (second.isAlive() && second.getState() != Thread.State.TIMED_WAITING) {
          LockSupport.parkNanos(1_000_000);
        }
        assertThat(rows(database)).isEqualTo(1);
      });

      second.join();
      assertThat(rows(database)).isEqualTo(2);
    }
  }

  private static int rows(Database database) {
    return database.sql("select count(*) from t").query(Integer.class).single();
  }
}
