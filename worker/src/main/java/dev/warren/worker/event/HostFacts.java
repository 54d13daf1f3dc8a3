package dev.warren.worker.event;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Facts about the machine and the program for a worker's events and answers. */
public final class HostFacts {

  private static final Path LOAD = Path.of("/proc/loadavg");
  private static final Path STATUS = Path.of("/proc/self/status");
  private static final long KILOBYTE = 1_024;

  private HostFacts() {}

  /**
   * The load of the last 1, 5 and 15 minutes. Without {@code /proc/loadavg}, all three are the load
   * of the last minute.
   */
  static List<Double> load() {
    try {
      String[] words = Files.readString(LOAD).split(" ");
      return List.of(Double.valueOf(words[0]), Double.valueOf(words[1]), Double.valueOf(words[2]));
    } catch (IOException | RuntimeException e) {
      double load =
          Math.max(0, ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage());
      return List.of(load, load, load);
    }
  }

  /** The resident memory of this process in bytes; null on systems without {@code /proc}. */
  public static @Nullable Long residentBytes() {
    return residentBytes(STATUS);
  }

  /** The resident memory of another process in bytes; null if it cannot be read. */
  public static @Nullable Long residentBytes(long pid) {
    return residentBytes(Path.of("/proc/" + pid + "/status"));
  }

  private static @Nullable Long residentBytes(Path status) {
    try (Stream<String> lines = Files.lines(status)) {
      return lines
          .filter(line -> line.startsWith("VmRSS:"))
          .map(line -> Long.parseLong(line.replaceAll("[^0-9]", "")) * KILOBYTE)
          .findAny()
          .orElse(null);
    } catch (IOException | RuntimeException e) {
      return null;
    }
  }

  /** Warren's version; {@code dev} if it does not run from a packaged jar. */
  public static String version() {
    String version = HostFacts.class.getPackage().getImplementationVersion();
    return version == null ? "dev" : version;
  }

  /** Celery's fields for the program and the system. */
  public static Map<String, Object> software() {
    return Map.of(
        "sw_ident", "warren", "sw_ver", version(), "sw_sys", System.getProperty("os.name"));
  }
}
