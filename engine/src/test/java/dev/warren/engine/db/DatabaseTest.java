package dev.warren.engine.db;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import dev.warren.engine.schema.StoreFixture;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class DatabaseTest {
  @Test
  void aStandaloneStatementThatFailsSaysThatTheStoreIsUnavailable() {
    try (HikariDataSource pool = StoreFixture.pool("jdbc:h2:mem:" + UUID.randomUUID(), "sa", "")) {
      Database database = new Database(pool);
      for (SqlStatement statement :
          List.of(
              database.standalone("delete from missing"),
              database.standalone("delete from missing where n = ?").param(1),
              database.standalone("delete from missing where n = :n").param("n", 1))) {
        assertThatThrownBy(statement::update).isInstanceOf(StoreUnavailableException.class);
        assertThatThrownBy(() -> statement.query(Integer.class).list())
            .isInstanceOf(StoreUnavailableException.class);
        assertThatThrownBy(() -> statement.query(row -> {}))
            .isInstanceOf(StoreUnavailableException.class);
      }
    }
  }
}
