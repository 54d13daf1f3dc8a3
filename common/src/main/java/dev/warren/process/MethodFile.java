package dev.warren.process;

import dev.warren.ReferencedMethod.Target;
import dev.warren.WarrenException.ConfigurationException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The file in which a pool names methods for its own processes. Only this user can open it, so a
 * message never chooses code. A method is in the file before its first call is sent, so a process
 * that meets an unknown task need not wait. Thread-safe.
 */
public final class MethodFile {

  /** The system property in which a pool's process gets the path. */
  public static final String PROPERTY = "dev.warren.methods";

  private final Path path;
  private final Map<String, Target> named = new ConcurrentHashMap<>();
  private boolean isDeleted; // guarded by this

  /** Chooses a name in a folder. The first method creates the file. */
  public MethodFile(Path folder) {
    this.path = folder.resolve("warren-methods-" + UUID.randomUUID()).toAbsolutePath();
  }

  /** Returns the orders for a process that reads this file. */
  public ProcessOrders in(ProcessOrders orders) {
    return orders.withSystemProperty(PROPERTY, path.toString());
  }

  /**
   * Names a method, unless it is known.
   *
   * @param check runs before a new method is written, and may refuse it
   * @throws ConfigurationException if another method has this name
   */
  public void add(String task, Target target, Consumer<Target> check) {
    if (!target.equals(named.get(task))) {
      addNew(task, target, check);
    }
  }

  private synchronized void addNew(String task, Target target, Consumer<Target> check) {
    Target other = named.get(task);
    if (other != null && other.owner() != target.owner()) {
      throw new ConfigurationException(
          "two tasks are named '%s': %s and %s; rename one".formatted(task, other, target), null);
    }
    if (other != null || isDeleted) {
      return;
    }
    check.accept(target);
    try {
      if (named.isEmpty()) {
        create();
      }
      Files.writeString(path, task + "\t" + target.toLine() + "\n", StandardOpenOption.APPEND);
    } catch (IOException e) {
      throw new ConfigurationException(
          "%s cannot be named to the pool's processes: %s; check java.io.tmpdir"
              .formatted(target, e),
          e);
    }
    named.put(task, target);
  }

  private void create() throws IOException {
    if (path.getFileSystem().supportedFileAttributeViews().contains("posix")) {
      Files.createFile(
          path, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
    } else {
      Files.createFile(path);
    }
  }

  /** Lets the end of this JVM delete the file. A folder that has it must not be deleted so. */
  void deleteOnExit() {
    path.toFile().deleteOnExit();
  }

  /** Deletes the file, once the pool's processes have ended. */
  public synchronized void delete() {
    isDeleted = true;
    path.toFile().delete();
  }

  /** Returns the method that this process's pool has named for a task; null if there is none. */
  public static @Nullable Target find(String task, ClassLoader loader)
      throws IOException, ReflectiveOperationException {
    byte[] content;
    try {
      content = Files.readAllBytes(Path.of(System.getProperty(PROPERTY)));
    } catch (NoSuchFileException nothingIsNamed) {
      return null;
    }
    for (String line : new String(content, StandardCharsets.UTF_8).lines().toList()) {
      if (line.startsWith(task + "\t")) {
        return Target.of(line.substring(task.length() + 1), loader);
      }
    }
    return null;
  }
}
