package dev.warren.benchmark;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;

/** The folder for the logs and data of this JVM's benchmark. Its first use creates it. */
@NullMarked
final class RunFolder {
  static final Path PATH = create();

  private RunFolder() {}

  static Path resolve(String name) {
    return PATH.resolve(name);
  }

  private static Path create() {
    try {
      return Files.createTempDirectory("warren-benchmark-");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
