package dev.warren.engine.db;

import com.zaxxer.hikari.HikariCredentialsProvider;
import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.util.Credentials;
import java.sql.Connection;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.springframework.jdbc.datasource.DelegatingDataSource;

/** The user and the password with which a pool would open its next connection. */
public final class PoolCredentials {
  private static final String ASKS_GETTERS =
      "com.zaxxer.hikari.legacy.supportUserPassDataSourceOverride";

  private PoolCredentials() {}

  /** Asks in the order in which HikariCP asks. Blocks as long as the pool's provider does. */
  public static Credentials of(HikariDataSource pool) {
    HikariCredentialsProvider provider = pool.getCredentialsProvider();
    if (provider != null) {
      return provider.getCredentials();
    }
    return Boolean.getBoolean(ASKS_GETTERS)
        ? Credentials.of(pool.getUsername(), pool.getPassword())
        : pool.getCredentials();
  }

  /** Returns a source that opens each connection with the credentials of a pool. */
  static DataSource appliedTo(DataSource source, HikariDataSource pool) {
    return new DelegatingDataSource(source) {
      @Override
      public Connection getConnection() throws SQLException {
        Credentials now = of(pool);
        return now.getUsername() == null
            ? source.getConnection()
            : source.getConnection(now.getUsername(), now.getPassword());
      }
    };
  }
}
