package dev.warren.worker.process;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SecureDirectoryStream;
import java.nio.file.attribute.BasicFileAttributeView;
import java.util.Comparator;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes files and folders without following links, even if another process replaces a folder by a
 * link meanwhile.
 */
final class Deletion {

  private static final Logger log = LoggerFactory.getLogger(Deletion.class);

  private Deletion() {}

  /**
   * Deletes a folder or a file as far as possible. Only logs failures. Synchronized, because a file
   * that another thread has just deleted would end the deletion of its folder.
   */
  static synchronized void of(Path path) {
    Path absolute = path.toAbsolutePath();
    try (DirectoryStream<Path> place = Files.newDirectoryStream(absolute.getParent())) {
      if (place instanceof SecureDirectoryStream<Path> secure) {
        delete(secure, absolute.getFileName());
      } else {
        try (Stream<Path> all = Files.walk(absolute)) {
          for (Path one : all.sorted(Comparator.reverseOrder()).toList()) {
            Files.deleteIfExists(one);
          }
        }
      }
    } catch (NoSuchFileException e) {
      // already deleted
    } catch (IOException | RuntimeException | StackOverflowError e) {
      log.debug("Failed to delete {}", path, e);
    }
  }

  private static void delete(SecureDirectoryStream<Path> place, Path name) throws IOException {
    boolean isFolder =
        place
            .getFileAttributeView(name, BasicFileAttributeView.class, LinkOption.NOFOLLOW_LINKS)
            .readAttributes()
            .isDirectory();
    if (!isFolder) {
      place.deleteFile(name);
      return;
    }
    try (SecureDirectoryStream<Path> folder =
        place.newDirectoryStream(name, LinkOption.NOFOLLOW_LINKS)) {
      for (Path one : folder) {
        delete(folder, one.getFileName());
      }
    }
    place.deleteDirectory(name);
  }
}
