package dev.warren.it.kit;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The installed nginx with a bare {@code proxy_pass}, which adds no header about its callers. */
public final class TestNginx implements AutoCloseable {
  private static final String SETTINGS =
      """
      daemon off;
      master_process off;
      pid nginx.pid;
      events {}
      http {
        access_log off;
        client_body_temp_path tmp;
        proxy_temp_path tmp;
        fastcgi_temp_path tmp;
        uwsgi_temp_path tmp;
        scgi_temp_path tmp;
        server {
          listen 127.0.0.1:%d;
          location / { proxy_pass %s; }
        }
      }
      """;

  private final int port = FreePort.next();
  private final Rest rest = new Rest("http://127.0.0.1:" + port);
  private final LoggedProcess process;

  /** Starts it before a server's scheme, host and port, and waits until it listens. */
  public TestNginx(String server) throws IOException {
    String program = InstalledProgram.named("nginx");
    Path folder = Files.createTempDirectory(LoggedProcess.folder(), "nginx-");
    Files.writeString(folder.resolve("nginx.conf"), SETTINGS.formatted(port, server));
    process =
        LoggedProcess.start(
            "nginx",
            new ProcessBuilder(
                program, "-e", "stderr", "-p", folder.toString(), "-c", "nginx.conf"));
    Deadline.await(
        "nginx listens",
        Deadline.APP_START,
        () -> {
          process.mustBeAlive();
          return Files.exists(folder.resolve("nginx.pid"));
        });
  }

  /** Its port. */
  public Rest rest() {
    return rest;
  }

  @Override
  public void close() {
    process.destroyTree();
  }
}
