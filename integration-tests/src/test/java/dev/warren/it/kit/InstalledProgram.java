package dev.warren.it.kit;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;

/** Finds the server program of a Debian package. */
final class InstalledProgram {
  private InstalledProgram() {}

  /** Without the program, a test is skipped; with the environment's {@code CI=true} it fails. */
  static String named(String name) {
    String missing = "NOT INSTALLED: %s; the tests that need it did not run".formatted(name);
    return Stream.of((System.getenv("PATH") + ":/usr/sbin").split(":", -1))
        .map(directory -> Path.of(directory, name))
        .filter(Files::isExecutable)
        .map(Path::toString)
        .findFirst()
        .orElseGet(() -> {
          System.err.println("[kit] " + missing);
          Assumptions.assumeTrue("true".equals(System.getenv("CI")), missing);
          throw new IllegalStateException(missing);
        });
  }
}
