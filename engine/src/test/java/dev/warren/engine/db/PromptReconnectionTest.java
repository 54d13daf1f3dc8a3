package dev.warren.engine.db;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import java.sql.Connection;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;

class PromptReconnectionTest {

  private final SQLException away = new SQLException("connection refused");
  private final Connection connection = mock();
  private final DataSource driver = mock();
  private final DataSource source = new PromptReconnection(driver);

  @Test
  void theFirstFailureOfAnOutageIsThrownAndTheNextAttemptTriesAgainByItself() throws SQLException {
    when(driver.getConnection())
        .thenReturn(connection)
        .thenThrow(away, away)
        .thenReturn(connection)
        .thenThrow(away)
        .thenReturn(connection);
    assertThat(source.getConnection()).isSameAs(connection);

    assertThatThrownBy(source::getConnection).isSameAs(away);
    assertThat(source.getConnection()).isSameAs(connection);
    assertThatThrownBy(source::getConnection).as("a second outage").isSameAs(away);
  }

  @Test
  void eachFailureBeforeTheFirstConnectionIsThrown() throws SQLException {
    when(driver.getConnection()).thenThrow(away, away).thenReturn(connection);

    assertThatThrownBy(source::getConnection).isSameAs(away);
    assertThatThrownBy(source::getConnection).isSameAs(away);
  }
}
