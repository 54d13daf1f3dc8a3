package dev.warren.producer.security;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.SmartLifecycle;
import org.springframework.core.env.Environment;

/**
 * Shows the command line that an address is this user's, so that it may send the local key there.
 * While the server listens, it locks the file {@code servers/<address in hex>-<port>} beside the
 * key. The lock ends with the process, so nobody who takes the port after a crash gets the key.
 */
public final class ServerLock implements SmartLifecycle {
  private static final Logger log = LoggerFactory.getLogger(ServerLock.class);

  private final Environment environment;
  private final Map<Path, FileChannel> locked = new ConcurrentHashMap<>();

  /** Locks nothing until it is started. */
  public ServerLock(Environment environment) {
    this.environment = environment;
  }

  @Override
  public void start() {
    Path key = KeyFile.of(environment).path();
    int port = environment.getProperty("local.server.port", Integer.class, 0);
    if (port <= 0 || !Files.exists(key)) {
      return;
    }
    try {
      Path folder = Files.createDirectories(key.resolveSibling("servers"));
      for (InetAddress address : addresses()) {
        lock(folder.resolve(HexFormat.of().formatHex(address.getAddress()) + "-" + port));
      }
    } catch (IOException e) {
      log.warn(
          "The command line will not send the local key to this server ({}). Set WARREN_TOKEN for it",
          e.toString());
    }
  }

  /** Another user may listen on the same port of another loopback address. */
  private List<InetAddress> addresses() throws IOException {
    String bound = environment.getProperty("server.address", "");
    if (!bound.isBlank() && !InetAddress.getByName(bound).isAnyLocalAddress()) {
      return List.of(InetAddress.getByName(bound));
    }
    InetAddress loopback = InetAddress.ofLiteral("127.0.0.1");
    return Boolean.getBoolean("java.net.preferIPv4Stack")
        ? List.of(loopback)
        : List.of(loopback, InetAddress.ofLiteral("::1"));
  }

  private void lock(Path file) throws IOException {
    FileChannel channel =
        FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    locked.put(file, channel);
    channel.lock();
  }

  @Override
  public void stop() {
    locked.forEach((file, channel) -> {
      try (channel) {
        Files.deleteIfExists(file);
      } catch (IOException e) {
        log.debug("Failed to delete {}", file, e);
      }
    });
    locked.clear();
  }

  @Override
  public boolean isRunning() {
    return !locked.isEmpty();
  }

  /** Starts after the web server, and stops before its graceful shutdown gives up the port. */
  @Override
  public int getPhase() {
    return DEFAULT_PHASE - 1000;
  }
}
