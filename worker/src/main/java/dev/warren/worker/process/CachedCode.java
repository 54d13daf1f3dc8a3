package dev.warren.worker.process;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The folders in which {@link ChildClassPath} keeps the code of children, one for each version of
 * an application. A worker locks its folder for as long as it lives. The next worker that starts
 * removes folders that were unused for a month.
 */
final class CachedCode {

  private static final Logger log = LoggerFactory.getLogger(CachedCode.class);

  private static final Duration UNUSED = Duration.ofDays(30);
  private static final String LOCK = "in-use";

  /** The names of these folders; other files in the same place are never touched. */
  private static final Pattern OURS = Pattern.compile("[0-9a-f]{24}|new-[0-9]+");

  /**
   * The locks of this process. They are never closed, because closing any channel to the same file
   * would release the lock.
   */
  private static final Map<Path, FileChannel> LOCKS = new ConcurrentHashMap<>();

  private CachedCode() {}

  /**
   * Locks a folder for this process. A folder without write access needs no lock, because no worker
   * can remove it.
   *
   * @throws IOException if the folder is being removed
   */
  static void use(Path folder) throws IOException {
    if (LOCKS.containsKey(folder) || !Files.isWritable(folder)) {
      return;
    }
    Files.setLastModifiedTime(folder, FileTime.from(Instant.now()));
    FileChannel file =
        FileChannel.open(
            folder.resolve(LOCK),
            StandardOpenOption.CREATE,
            StandardOpenOption.READ,
            StandardOpenOption.WRITE);
    if (file.tryLock(0, Long.MAX_VALUE, true) == null) {
      file.close();
      throw new IOException(folder + " is being removed");
    }
    LOCKS.put(folder, file);
  }

  /** Removes unused folders. Only logs failures. */
  static void removeOld(Path cache) {
    try (DirectoryStream<Path> all = Files.newDirectoryStream(cache)) {
      FileTime old = FileTime.from(Instant.now().minus(UNUSED));
      for (Path folder : all) {
        if (OURS.matcher(folder.getFileName().toString()).matches()
            && !LOCKS.containsKey(folder)
            && Files.isDirectory(folder, LinkOption.NOFOLLOW_LINKS)
            && Files.getLastModifiedTime(folder).compareTo(old) < 0) {
          removeIfFree(folder);
        }
      }
    } catch (IOException | RuntimeException e) {
      log.debug("Failed to delete old code of children in {}", cache, e);
    }
  }

  private static void removeIfFree(Path folder) throws IOException {
    Path lock = folder.resolve(LOCK);
    if (!Files.isRegularFile(lock, LinkOption.NOFOLLOW_LINKS)) {
      Deletion.of(folder); // from a version without locks, or never completed
      return;
    }
    try (FileChannel file = FileChannel.open(lock, StandardOpenOption.WRITE)) {
      if (file.tryLock() != null) {
        Deletion.of(folder);
      }
    }
  }
}
