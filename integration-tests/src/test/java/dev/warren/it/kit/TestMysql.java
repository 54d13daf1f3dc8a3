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
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Assumptions;
import org.springframework.util.FileSystemUtils;

/**
 * A private server of the installed MySQL or MariaDB, which all test classes of this JVM share.
 * Without the program a test is skipped with a line that says so; with {@code CI=true} it fails.
 */
public final class TestMysql implements AutoCloseable {
  /** May do everything, and has no password. */
  public static final String USER = "root";

  /** The servers. The system property {@code warren.test.<name>} names another program. */
  public enum Kind {
    MYSQL("/opt/mysql-8.4/bin/mysqld"),
    MARIADB("/usr/sbin/mariadbd"),
    /** With MariaDB's driver, as the producer reaches MySQL. */
    MYSQL_9("/opt/mysql-9/bin/mysqld");

    private final String program;

    Kind(String program) {
      this.program = program;
    }

    /** Returns the server whose turn it is; in a full run, all of them. */
    public static List<Kind> ofThisTurn() {
      return Turn.alternatives("warren.test.mysql-servers", List.of(values()));
    }

    private String vendor() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  private static final Map<Kind, TestMysql> SHARED = new EnumMap<>(Kind.class);

  private final Kind kind;
  private final int port = FreePort.next();
  private final List<String> command = new ArrayList<>();
  private volatile @Nullable LoggedProcess process;

  private TestMysql(Kind kind) {
    this.kind = kind;
  }

  /** The server of a kind; the first caller waits for its start. */
  public static synchronized TestMysql shared(Kind kind) {
    return SHARED.computeIfAbsent(kind, TestMysql::own);
  }

  /** Starts a server of the caller's own, to be killed and closed. */
  public static TestMysql own(Kind kind) {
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
    command.addAll(
        List.of(
            program.toString(),
            "--no-defaults",
            "--user=" + System.getProperty("user.name"),
            "--datadir=" + Files.createDirectory(base.resolve("data")),
            "--innodb-flush-log-at-trx-commit=2",
            "--innodb-doublewrite=0",
            "--performance-schema=OFF",
            "--default-time-zone=+09:30",
            "--skip-log-bin"));
    List<String> initialize = new ArrayList<>(command);
    if (kind != Kind.MARIADB) {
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
    Runtime.getRuntime()
        .addShutdownHook(
            new Thread(() -> {
              close();
              FileSystemUtils.deleteRecursively(base.toFile());
            }));
    start();
  }

  /** Starts it again after {@link #close}, on the same port with its data. */
  public void start() {
    LoggedProcess server = LoggedProcess.start(kind.vendor(), new ProcessBuilder(command));
    process = server;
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

  /** Ends it as a crash does. Its data stay until the JVM ends. */
  @Override
  public void close() {
    Optional.ofNullable(process).ifPresent(LoggedProcess::destroyTree);
  }

  /**
   * Makes an empty database, the only place where {@link TestPostgres#USER} has rights; its URL.
   */
  public String newDatabase() {
    String name = TestBroker.uniqueName("db").replace('-', '_');
    try (Connection connection = connect();
        Statement statement = connection.createStatement()) {
      statement.execute("create database " + name);
      statement.execute(
          "create user if not exists %s identified by '%s'"
              .formatted(TestPostgres.USER, TestPostgres.PASSWORD));
      statement.execute("grant all on %s.* to %s".formatted(name, TestPostgres.USER));
    } catch (SQLException e) {
      throw new IllegalStateException("database " + name + " could not be made", e);
    }
    return url(name);
  }

  /** Refuses or accepts the writes of all users but {@link #USER}, also in open transactions. */
  public void setReadOnly(boolean isReadOnly) {
    try (Connection connection = connect();
        Statement statement = connection.createStatement()) {
      statement.execute("set global read_only = " + (isReadOnly ? 1 : 0));
    } catch (SQLException e) {
      throw new IllegalStateException("read_only could not be set", e);
    }
  }

  private String url(String database) {
    return "jdbc:%s://127.0.0.1:%d/%s?sslMode=%s&allowPublicKeyRetrieval=true"
        .formatted(
            kind == Kind.MYSQL ? "mysql" : "mariadb",
            port,
            database,
            kind == Kind.MYSQL ? "DISABLED" : "disable");
  }

  private Connection connect() throws SQLException {
    return DriverManager.getConnection(url(""), USER, "");
  }
}
