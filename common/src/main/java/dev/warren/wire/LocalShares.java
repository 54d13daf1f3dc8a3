package dev.warren.wire;

import dev.warren.WarrenException.EncodingException;
import java.io.File;
import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * The folder in which a process without a blob store keeps shared values for itself and its
 * children. It is made when first needed, and deleted when the JVM ends. Thread-safe.
 */
@NullMarked
public final class LocalShares {
  /** The system property in which a child gets the folder. */
  public static final String PROPERTY = "dev.warren.shared";

  private static final Path FOLDER =
      Path.of(
          System.getProperty(
              PROPERTY,
              Path.of(System.getProperty("java.io.tmpdir"), "warren-shared-" + UUID.randomUUID())
                  .toString()));

  private LocalShares() {}

  public static Path folder() {
    return FOLDER;
  }

  static boolean exists() {
    return Files.isDirectory(FOLDER);
  }

  static synchronized Path created() {
    if (exists()) {
      return FOLDER;
    }
    try {
      if (FileSystems.getDefault().supportedFileAttributeViews().contains("posix")) {
        Files.createDirectory(
            FOLDER,
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
      } else {
        Files.createDirectory(FOLDER);
      }
    } catch (IOException e) {
      throw new EncodingException(
          "a shared value cannot be written to %s; set java.io.tmpdir, or a blob store"
              .formatted(FOLDER),
          e);
    }
    Runtime.getRuntime().addShutdownHook(new Thread(LocalShares::delete, "warren-shared"));
    return FOLDER;
  }

  private static void delete() {
    File[] files = FOLDER.toFile().listFiles();
    Stream.concat(Stream.of(files == null ? new File[0] : files), Stream.of(FOLDER.toFile()))
        .forEach(File::delete);
  }
}
