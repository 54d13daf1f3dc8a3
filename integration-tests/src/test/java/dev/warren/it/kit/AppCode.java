package dev.warren.it.kit;

import dev.warren.cli.up.ExtractedJar;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.EnumMap;
import java.util.Map;

/** The packaged applications as {@code ./warren up} starts them, with half the processor time. */
final class AppCode {

  private static final Map<AppJar, ExtractedJar> KNOWN = new EnumMap<>(AppJar.class);

  private AppCode() {}

  /** The code of an application; the first caller of a build waits some seconds. */
  static synchronized ExtractedJar of(AppJar app) {
    return KNOWN.computeIfAbsent(app, AppCode::prepared);
  }

  /** Several JVMs run tests: the first one prepares, the others wait for its file lock. */
  private static ExtractedJar prepared(AppJar app) {
    Path apps = ProjectFiles.module("integration-tests/target/apps");
    try (FileChannel lock =
        FileChannel.open(
            Files.createDirectories(apps).resolve(app + ".lock"),
            StandardOpenOption.CREATE,
            StandardOpenOption.WRITE)) {
      lock.lock();
      ExtractedJar code = ExtractedJar.of(app.file(), apps.resolve(app.name()));
      code.archiveClasses();
      return code;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }
}
