package dev.warren.it.kit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Assumptions;
import org.springframework.util.FileSystemUtils;

/**
 * A private server of the installed MySQL or MariaDB, which all test classes of this JVM share.
 * Without the program a test is skipped with a line that says so; with {@code CI=true} it fails.
 */
public final class TestMysql {
  /** May do everything, and has no password. */
  public static final String USER = "root";

  /** The two servers. The system property {@code warren.test.<name>} names another program. */
  public enum Kind {
    MYSQL("/opt/mysql-8.4/bin/mysqld"),
    MARIADB("/usr/sbin/mariadbd");

    private final String program;

    Kind(String program) {
      this.program = program;
    }

    private String vendor() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  private static final Map<Kind, TestMysql> SHARED = new EnumMap<>(Kind.class);

  private final Kind kind;
  private final int port = FreePort.next();

  private TestMysql(Kind kind) {
    this.kind = kind;
  }

  /** The server of a kind; the first caller waits for its start. */
  public static synchronized TestMysql shared(Kind kind) {
    return SHARED.computeIfAbsent(kind, TestMysql::started);
  }

  private static TestMysql started(Kind kind) {
    Path program = Path.of(System.getProperty("warren.test." + kind.vendor(), kind.program));
    if (!Files.isExecutable(program)) {
      String message =
          "NO %s: %s is not installed; the tests that need it did not run".formatted(kind, program);
      System.err.println("[kit] " + message);
      Assumptions.assumeTrue("true".equals(System.getenv("CI")), message);
      throw new IllegalStateException(message);
    }
    TestMysql server = new TestMysql(kind);
    try {
      server.start(program, Files.createTempDirectory("warren-" + kind.vendor() + "-"));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return server;
  }

  private void start(Path program, Path base) throws IOException {
    List<String> command =
        new ArrayList<>(
            List.of(
                program.toString(),
                "--no-defaults",
                "--user=" + System.getProperty("user.name"),
                "--datadir=" + Files.createDirectory(base.resolve("data")),
                "--innodb-flush-log-at-trx-commit=0",
                "--innodb-doublewrite=0",
                "--performance-schema=OFF",
                "--skip-log-bin"));
    List<String> initialize = new ArrayList<>(command);
    if (kind == Kind.MYSQL) {
      initialize.add("--initialize-insecure");
      command.add("--mysqlx=OFF");
    } else {
      initialize.set(0, program.getParent().resolveSibling("bin/mariadb-install-db").toString());
      initialize.addAll(List.of("--auth-root-authentication-method=normal", "--skip-test-db"));
      command.add("--innodb-snapshot-isolation=ON"); // the default from 11.6.2 on
    }
    LoggedProcess initializing =
        LoggedProcess.start(kind.vendor() + "-initialize", new ProcessBuilder(initialize));
    if (initializing.awaitExit(Deadline.BROKER_START) != 0) {
      throw new IllegalStateException(initializing.logTail());
    }

    command.addAll(
        List.of(
            "--bind-address=127.0.0.1", "--port=" + port, "--socket=" + base.resolve("socket")));
    LoggedProcess server = LoggedProcess.start(kind.vendor(), new ProcessBuilder(command));
    Runtime.getRuntime()
        .addShutdownHook(
            new Thread(() -> {
              server.destroyTree();
              FileSystemUtils.deleteRecursively(base.toFile());
            }));
    Deadline.await(
        kind + " answers on port " + port,
        Deadline.BROKER_START,
        () -> {
          server.mustBeAlive();
          try (Connection connection = connect()) {
            return connection.isValid(5);
          } catch (SQLException e) {
            return false;
          }
        });
  }

  /** Makes an empty database; its JDBC URL. */
  public String newDatabase() {
    String name = TestBroker.uniqueName("db").replace('-', '_');
    try (Connection connection = connect();
        Statement statement = connection.createStatement()) {
      statement.execute("create database " + name);
    } catch (SQLException e) {
      throw new IllegalStateException("database " + name + " could not be made", e);
    }
    return url(name);
  }

  private String url(String database) {
    return "jdbc:%s://127.0.0.1:%d/%s?sslMode=%s"
        .formatted(kind.vendor(), port, database, kind == Kind.MYSQL ? "DISABLED" : "disable");
  }

  private Connection connect() throws SQLException {
    return DriverManager.getConnection(url(""), USER, "");
  }
}
