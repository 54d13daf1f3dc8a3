package dev.warren.cli.api;

import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The API key that this user's producers and consoles create if no keys are configured. */
public final class LocalKey {
  private LocalKey() {}

  /** Returns the path that the producer's {@code KeyFile} writes. */
  public static Path file(Map<String, String> environment) {
    String state = environment.getOrDefault("XDG_STATE_HOME", "");
    String home = environment.getOrDefault("HOME", System.getProperty("user.home"));
    Path folder = state.startsWith("/") ? Path.of(state) : Path.of(home, ".local", "state");
    return folder.resolve("warren").resolve("api.key");
  }

  /** Returns the key, or null if there is none yet. */
  public static @Nullable String read(Map<String, String> environment) {
    return read(file(environment));
  }

  private static @Nullable String read(Path file) {
    try {
      return Files.readString(file).strip();
    } catch (IOException e) {
      return null;
    }
  }

  /**
   * Returns the key if a server of this user listens at a URL right now, and else null. Such a
   * server holds the lock that the producer's {@code ServerLock} describes. Synchronized, so that
   * one thread does not take the probe of another for that lock.
   */
  static synchronized @Nullable String forServer(Path file, URI url) {
    int port = url.getPort() >= 0 ? url.getPort() : url.getScheme().equals("https") ? 443 : 80;
    try {
      String address = HexFormat.of().formatHex(InetAddress.getByName(url.getHost()).getAddress());
      try (FileChannel lock =
          FileChannel.open(file.resolveSibling("servers").resolve(address + "-" + port))) {
        return lock.tryLock(0, Long.MAX_VALUE, true) == null ? read(file) : null;
      }
    } catch (OverlappingFileLockException e) { // the server runs in this JVM
      return read(file);
    } catch (IOException e) {
      return null;
    }
  }
}
