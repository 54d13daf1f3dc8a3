package dev.warren.it.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.zaxxer.hikari.HikariDataSource;
import dev.warren.WarrenException.ConfigurationException;
import dev.warren.engine.schema.OwnDatabase;
import dev.warren.engine.schema.StoreFixture;
import dev.warren.it.kit.Deadline;
import dev.warren.it.kit.FreePort;
import dev.warren.it.kit.TestMysql;
import dev.warren.it.kit.TestPostgres;
import java.net.URI;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/** How the store connects to MySQL and MariaDB, with each driver that can. */
@ParameterizedClass
@MethodSource("dev.warren.it.kit.TestMysql$Kind#ofThisTurn")
class MysqlConnectionsTest {
  private static final String PLAIN = "?sslMode=DISABLED&allowPublicKeyRetrieval=true";

  private final boolean isMariaDb;
  private final List<String> drivers;
  private final String host;
  private final String database;
  private final JdbcTemplate admin;

  MysqlConnectionsTest(TestMysql.Kind kind) {
    String url = TestMysql.shared(kind).newDatabase();
    URI address = URI.create(url.substring("jdbc:".length()));
    isMariaDb = kind == TestMysql.Kind.MARIADB;
    drivers = isMariaDb ? List.of("jdbc:mariadb:") : List.of("jdbc:mariadb:", "jdbc:mysql:");
    host = address.getAuthority();
    database = address.getPath();
    admin = new JdbcTemplate(new DriverManagerDataSource(url, TestMysql.USER, ""));
  }

  @Test
  void noDriverReplacesASessionInSilence() throws SQLException {
    String twice = "//%s,%s".formatted(host, host.replace("127.0.0.1", "localhost"));
    String options = PLAIN + "&autoReconnect=true&autoReconnectForPools=true";
    for (String driver : drivers) {
      for (String mode : List.of("", "loadbalance:", "replication:")) {
        requireOwnSessions(driver + mode + twice + database + options);
      }
    }
    requireOwnSessions(
        "jdbc:mariadb:sequential://127.0.0.1:%d,%s%s"
            .formatted(FreePort.next(), host, database + PLAIN));
  }

  private void requireOwnSessions(String url) throws SQLException {
    try (HikariDataSource pool = poolOfOne(url)) {
      Connection pooled = pool.getConnection();
      // The pool would close its own wrapper at the first error, but not at a ping that succeeds.
      JdbcTemplate session = on(pooled.unwrap(Connection.class));
      admin.execute("kill " + session.queryForObject("select connection_id()", Long.class));
      Deadline.await(
          "the session has ended",
          Deadline.TASK,
          () -> catchThrowable(() -> session.execute("do 1")) != null);

      assertThat(catchThrowable(() -> session.execute("do 1"))).as(url).isNotNull();
      pool.evictConnection(pooled);
      assertSettings(pool);
    }
  }

  @Test
  void aSessionThatAProxyHasResetIsReplaced() throws SQLException {
    try (HikariDataSource pool = poolOfOne("jdbc:mariadb://" + host + database + PLAIN)) {
      try (Connection connection = pool.getConnection()) {
        on(connection).execute("set @warren_session = null, innodb_lock_wait_timeout = default");
      }

      Deadline.awaitAsserted(
          "the pool has checked the session",
          Deadline.TASK,
          () -> {
            Thread.sleep(600); // it checks a connection that was idle for half a second
            assertSettings(pool);
          });
    }
  }

  @Test
  void aWrongSettingStopsTheStartAndIsNamed() {
    String user = database.substring(1);
    admin.execute("create user %s identified by 'right'".formatted(user));
    for (String driver : drivers) {
      String server = driver + "//" + host;
      // MariaDB has no TLS here, and MySQL has a certificate that nobody trusts.
      assertThat(refusal(server + database + "?sslMode=VERIFY_IDENTITY", user, "right"))
          .contains("sslMode=DISABLED");
      assertThat(refusal(server + database + PLAIN, user, "wrong")).contains("datasource.password");
      assertThat(refusal(server + "/missing" + PLAIN, TestMysql.USER, ""))
          .contains("not the database");
      if (!isMariaDb) {
        assertThat(refusal(server + database + "?sslMode=DISABLED", user, "right"))
            .contains("allowPublicKeyRetrieval");
      }
    }
  }

  @Test
  void aServerThatIsDownOrFullIsWaitedFor() throws SQLException {
    String user = database.substring(1);
    admin.execute("create user %s with max_user_connections 1".formatted(user));
    admin.execute("grant all on %s.* to %s".formatted(user, user));
    String url = "jdbc:mariadb://" + host + database + PLAIN;
    try (var _ = new DriverManagerDataSource(url, user, "").getConnection()) {
      for (String driver : drivers) {
        open(driver + "//127.0.0.1:" + FreePort.next() + database + "?sslMode=REQUIRED", user, "");
        open(driver + "//" + host + database + PLAIN, user, "");
      }
    }
  }

  private static String refusal(String url, String user, String password) {
    Throwable thrown = catchThrowable(() -> open(url, user, password));
    assertThat(thrown).as(url).isInstanceOf(ConfigurationException.class);
    return String.valueOf(thrown.getMessage());
  }

  private static void open(String url, String user, String password) {
    HikariDataSource pool = new HikariDataSource();
    pool.setJdbcUrl(url);
    pool.setUsername(user);
    pool.setPassword(password);
    OwnDatabase.open(pool, "warren", 0).close();
  }

  private static HikariDataSource poolOfOne(String url) {
    HikariDataSource pool = StoreFixture.pool(url, TestPostgres.USER, TestPostgres.PASSWORD);
    pool.setMaximumPoolSize(1);
    pool.setConnectionTimeout(Deadline.TASK.toMillis());
    return pool;
  }

  private static JdbcTemplate on(Connection connection) {
    return new JdbcTemplate(new SingleConnectionDataSource(connection, true));
  }

  private static void assertSettings(HikariDataSource pool) {
    assertThat(
            new JdbcTemplate(pool).queryForList("select @@innodb_lock_wait_timeout", Integer.class))
        .containsExactly(2);
  }
}
