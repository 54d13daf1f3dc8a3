package dev.warren.it.kit;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.StringJoiner;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Appends a line for each test class to {@code target/costs.txt}: processor seconds, elapsed
 * seconds, its name, and what it started. Processor time needs Linux, and includes all processes
 * below this JVM but no containers. Registered for all tests through JUnit's service file.
 */
public final class ClassCosts implements BeforeAllCallback, AfterAllCallback {

  private static final int TICKS_PER_SECOND = 100;
  private static final Map<String, Integer> STARTS = new ConcurrentSkipListMap<>();

  // A JVM runs one class at a time.
  private volatile long startTicks;
  private volatile long startNanos;

  static void countStart(String kind) {
    STARTS.merge(kind, 1, Integer::sum);
  }

  @Override
  public void beforeAll(ExtensionContext context) {
    if (context.getEnclosingTestClasses().isEmpty()) {
      startTicks = ticksOfProcessTree();
      startNanos = System.nanoTime();
    }
  }

  @Override
  public void afterAll(ExtensionContext context) throws IOException {
    if (context.getEnclosingTestClasses().isEmpty()) {
      StringJoiner line = new StringJoiner(" ", "", "\n");
      line.add(String.valueOf((ticksOfProcessTree() - startTicks) / TICKS_PER_SECOND));
      line.add(String.valueOf(Duration.ofNanos(System.nanoTime() - startNanos).toSeconds()));
      line.add(context.getRequiredTestClass().getName());
      STARTS.forEach((kind, count) -> line.add(kind + "=" + count));
      STARTS.clear();
      Files.writeString(
          ProjectFiles.module("integration-tests/target/costs.txt"),
          line.toString(),
          StandardOpenOption.CREATE,
          StandardOpenOption.APPEND);
    }
  }

  private static long ticksOfProcessTree() {
    ProcessHandle self = ProcessHandle.current();
    return Stream.concat(Stream.of(self), self.descendants()).mapToLong(ClassCosts::ticks).sum();
  }

  /** Sums utime, stime, cutime and cstime of proc(5), so that ended children count too. */
  private static long ticks(ProcessHandle process) {
    try {
      String stat = Files.readString(Path.of("/proc/" + process.pid() + "/stat"));
      String[] afterName = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
      return Arrays.stream(afterName, 11, 15).mapToLong(Long::parseLong).sum();
    } catch (IOException endedOrNotLinux) {
      return 0;
    }
  }
}
