package dev.warren.it.kit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.springframework.util.FileSystemUtils;

/**
 * The installed PgBouncer in transaction mode, before a {@link TestPostgres}. Without one, a test
 * is skipped; with the environment's {@code CI=true} it fails.
 */
public final class TestPgBouncer implements AutoCloseable {

  /** Its connections to each database. So few that clients take turns on them. */
  public static final int SERVER_CONNECTIONS = 6;

  private final int port = FreePort.next();
  private final Path folder;
  private final LoggedProcess process;

  /** Starts it, and waits until it answers. */
  public TestPgBouncer(TestPostgres server) {
    this(server, "");
  }

  /** As above, with one more line of settings. */
  public TestPgBouncer(TestPostgres server, String setting) {
    List<String> command = new ArrayList<>(List.of(InstalledProgram.named("pgbouncer")));
    if ("root".equals(System.getProperty("user.name"))) {
      command.addAll(List.of("-u", "nobody")); // it refuses to run as root
    }
    try {
      folder = Files.createTempDirectory("warren-pgbouncer-");
      Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxr-xr-x"));
      command.add(
          Files.writeString(folder.resolve("pgbouncer.ini"), settings(server) + setting + "\n")
              .toString());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    process = LoggedProcess.start("pgbouncer", new ProcessBuilder(command));
    Deadline.await("PgBouncer answers", Deadline.BROKER_START, () -> answers(server));
  }

  private String settings(TestPostgres server) {
    return """
    [databases]
    * = host=127.0.0.1 port=%d user=%s password=%s
    [pgbouncer]
    listen_addr = 127.0.0.1
    listen_port = %d
    unix_socket_dir =
    auth_type = any
    pool_mode = transaction
    default_pool_size = %d
    server_round_robin = 1
    """
        .formatted(
            server.port(), TestPostgres.USER, TestPostgres.PASSWORD, port, SERVER_CONNECTIONS);
  }

  private boolean answers(TestPostgres server) {
    process.mustBeAlive();
    try (Connection connection =
        DriverManager.getConnection(to(server.url()), TestPostgres.USER, TestPostgres.PASSWORD)) {
      return connection.isValid(5);
    } catch (SQLException e) {
      return false; // it does not listen yet
    }
  }

  /** The JDBC URL that reaches a database of the server through it. */
  public String to(String url) {
    return "jdbc:postgresql://127.0.0.1:" + port + url.substring(url.lastIndexOf('/'));
  }

  @Override
  public void close() throws IOException {
    process.destroyTree();
    FileSystemUtils.deleteRecursively(folder);
  }
}
