package dev.warren.engine.db;

import dev.warren.time.Deadline;
import dev.warren.time.RetryLoop;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import javax.sql.DataSource;
import org.jspecify.annotations.NullMarked;
import org.springframework.jdbc.datasource.DelegatingDataSource;

/**
 * Lets a pool find a database soon after it is back. HikariCP doubles its pause after each failure,
 * up to 5 s, and has no setting for that. An outage of 6 s would thus last 10 s, which is enough to
 * interrupt tasks. So each attempt of the pool here tries for a while, and its pauses stay short
 * for longer than a lease lasts.
 *
 * <p>The first failure is thrown at once, because the pool gives it to its callers as the cause. So
 * is each failure before the first connection, which may be a wrong setting.
 */
@NullMarked
final class PromptReconnection extends DelegatingDataSource {
  private static final Duration PAUSE = Duration.ofMillis(400);
  private static final Duration ATTEMPT = Duration.ofSeconds(2);

  // Both are written by the thread that connects for the pool.
  private volatile boolean hasConnected;
  private volatile boolean isOutage;

  PromptReconnection(DataSource driver) {
    super(driver);
  }

  @Override
  public Connection getConnection() throws SQLException {
    return connect(super::getConnection);
  }

  @Override
  public Connection getConnection(String user, String password) throws SQLException {
    return connect(() -> super.getConnection(user, password));
  }

  private Connection connect(RetryLoop.Attempt<Connection, SQLException> driver)
      throws SQLException {
    Deadline end = Deadline.in(isOutage ? ATTEMPT : Duration.ZERO);
    isOutage = hasConnected;
    Connection connection = new RetryLoop(PAUSE, PAUSE).until(end).call(driver);
    hasConnected = true;
    isOutage = false;
    return connection;
  }
}
