package dev.warren.worker.process;

import dev.warren.WarrenException.ConfigurationException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.SecureDirectoryStream;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributeView;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipal;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The folder for the folders of one worker's children, below {@code java.io.tmpdir}. Only this user
 * can open it. The worker deletes the folder when it stops, or else when its JVM ends. If it is
 * killed, the guardians of its children do; see {@link ChildLauncher}. The next worker of the same
 * user deletes what is left even so: a lock shows whether the owner still lives.
 */
final class ChildRunDirectory implements AutoCloseable {

  private static final Logger log = LoggerFactory.getLogger(ChildRunDirectory.class);

  private static final String PREFIX = "warren-children-";
  private static final Path LOCK = Path.of("lock");
  private static final Set<PosixFilePermission> OWNER_ONLY =
      PosixFilePermissions.fromString("rwx------");

  /**
   * The folders of this process. Their locks must not be checked: closing any channel to a lock
   * file releases the lock for the whole process.
   */
  private static final Set<Path> OURS = ConcurrentHashMap.newKeySet();

  /**
   * The maximum length of the path. The system's limit for a socket is 104 or more, and a child
   * adds its number and the socket's name. In macOS's own temporary folder, the path has 85.
   */
  private static final int LONGEST = 86;

  /** A younger folder may not be locked yet. */
  private static final Duration YOUNG = Duration.ofMinutes(1);

  static {
    try {
      Runtime.getRuntime()
          .addShutdownHook(
              new Thread(
                  () -> {
                    ChildOutput.drainAll();
                    OURS.forEach(ChildRunDirectory::deleteAfterHooks);
                  },
                  "warren-children-exit"));
    } catch (IllegalStateException ending) {
      log.debug("The first child starts while this JVM ends", ending);
    }
  }

  private final Path path;
  private final FileChannel lock;

  /**
   * Creates and locks the folder.
   *
   * @throws ConfigurationException if the folder cannot be created, or its path is too long
   */
  ChildRunDirectory() {
    try {
      this.path = Files.createTempDirectory(PREFIX);
      OURS.add(path);

      this.lock =
          FileChannel.open(path.resolve(LOCK), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
      lock.lock();
    } catch (IOException e) {
      throw new ConfigurationException(
          "there is no folder for the children's sockets: " + e + "; check java.io.tmpdir", e);
    }
    if (path.toString().length() > LONGEST) {
      close();
      throw new ConfigurationException(
          "the path of java.io.tmpdir is too long for a socket in it: "
              + path.getParent()
              + "; start the worker with a shorter one, as -Djava.io.tmpdir=/tmp",
          null);
    }
    removeOrphans(Objects.requireNonNull(path.getParent()));
  }

  /** Another shutdown hook may still drain a worker, which needs its folder until then. */
  private static void deleteAfterHooks(Path folder) {
    try (Stream<Path> all = Files.walk(folder)) {
      all.forEach(one -> one.toFile().deleteOnExit());
    } catch (IOException | UncheckedIOException e) {
      log.debug("{} is being deleted already", folder, e);
    }
  }

  /** Returns the folders that this process has now. */
  static Set<Path> ofThisProcess() {
    return Set.copyOf(OURS);
  }

  Path path() {
    return path;
  }

  /** Creates a folder for this user alone. Without POSIX permissions, it inherits its parent's. */
  static Path createPrivate(Path folder) throws IOException {
    Files.createDirectory(folder);
    if (folder.getFileSystem().supportedFileAttributeViews().contains("posix")) {
      Files.setPosixFilePermissions(folder, OWNER_ONLY);
    }
    return folder;
  }

  private void removeOrphans(Path place) {
    try (DirectoryStream<Path> all = Files.newDirectoryStream(place)) {
      UserPrincipal user = Files.getOwner(path);
      for (Path one : all) {
        if (one.getFileName().toString().startsWith(PREFIX)
            && !OURS.contains(one)
            && all instanceof SecureDirectoryStream<Path> secure
            && isOrphan(secure, one.getFileName(), user)) {
          Deletion.of(one);
        }
      }
    } catch (IOException | RuntimeException e) {
      log.debug("Failed to delete the folders of killed workers", e);
    }
  }

  /** Whether only this user could have changed a folder, and no worker holds its lock. */
  private static boolean isOrphan(
      SecureDirectoryStream<Path> place, Path name, UserPrincipal user) {
    FileTime young = FileTime.from(Instant.now().minus(YOUNG));
    try (SecureDirectoryStream<Path> folder =
        place.newDirectoryStream(name, LinkOption.NOFOLLOW_LINKS)) {
      PosixFileAttributes its =
          folder.getFileAttributeView(PosixFileAttributeView.class).readAttributes();
      return its.owner().equals(user)
          && its.permissions().equals(OWNER_ONLY)
          && its.lastModifiedTime().compareTo(young) < 0
          && isFree(folder);
    } catch (IOException e) {
      return false; // not a folder, or another user's
    }
  }

  private static boolean isFree(SecureDirectoryStream<Path> folder) throws IOException {
    boolean isFile =
        folder
            .getFileAttributeView(LOCK, BasicFileAttributeView.class, LinkOption.NOFOLLOW_LINKS)
            .readAttributes()
            .isRegularFile(); // opening a pipe would block
    if (!isFile) {
      return false;
    }
    try (SeekableByteChannel file =
        folder.newByteChannel(LOCK, Set.of(StandardOpenOption.WRITE, LinkOption.NOFOLLOW_LINKS))) {
      return file instanceof FileChannel channel && channel.tryLock() != null;
    }
  }

  @Override
  public void close() {
    Deletion.of(path);
    OURS.remove(path);
    try {
      lock.close();
    } catch (IOException e) {
      log.debug("Failed to release the lock of {}", path, e);
    }
  }
}
