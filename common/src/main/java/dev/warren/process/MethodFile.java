package dev.warren.process;

import dev.warren.ReferencedMethod;
import dev.warren.ReferencedMethod.Target;
import dev.warren.WarrenException.ConfigurationException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.List;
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

  /**
   * What a process learns about a task.
   *
   * @param isReference whether the process has to register it; else its classes declare it
   * @param staticFields the parent's {@link StaticFields#digest}
   */
  public record Entry(Target target, boolean isReference, String staticFields) {}

  private record Named(Target target, StaticFields fields) {}

  private final Path path;
  private final List<Class<?>> taskClasses;
  private final Consumer<Target> check;
  private final Map<String, Named> named = new ConcurrentHashMap<>();
  private volatile @Nullable Map<String, Target> declared; // read at the first call by name
  private boolean isCreated; // guarded by this, as are the next two
  private boolean isDeleted;
  private boolean deletesOnExit;

  /**
   * Chooses a name in a folder. The first method creates the file.
   *
   * @param taskClasses the classes whose tasks the processes know without this file
   * @param check runs before a new reference is written, and may refuse it
   */
  public MethodFile(Path folder, List<Class<?>> taskClasses, Consumer<Target> check) {
    this.path = folder.resolve("warren-methods-" + UUID.randomUUID()).toAbsolutePath();
    this.taskClasses = taskClasses;
    this.check = check;
  }

  /** Returns the orders for a process that reads this file. */
  public ProcessOrders in(ProcessOrders orders) {
    return orders.withSystemProperty(PROPERTY, path.toString());
  }

  /**
   * Names the method of a reference, unless it is known. Cheap; called for every call.
   *
   * @throws ConfigurationException if it cannot be a task, or another method has this name
   * @throws IllegalArgumentException if a static field that it reads has changed since then
   */
  public void add(String task, Target target) {
    add(task, target, true);
  }

  /** As {@link #add}, for a call by name. Has no effect unless the pool knows that task. */
  public void addDeclared(String task) {
    Named known = named.get(task);
    Target target = known == null ? declared().get(task) : known.target;
    if (target != null) {
      add(task, target, false);
    }
  }

  private Map<String, Target> declared() {
    Map<String, Target> all = declared;
    if (all == null) {
      all = new HashMap<>();
      for (Class<?> type : taskClasses) {
        all.putAll(ReferencedMethod.tasksOf(type));
      }
      declared = all;
    }
    return all;
  }

  private void add(String task, Target target, boolean isReference) {
    Named known = named.get(task);
    if (known == null) {
      addNew(task, target, isReference);
    } else if (known.target.owner() == target.owner()) {
      known.fields.requireUnchanged();
    } else {
      throw new ConfigurationException(
          "two tasks are named '%s': %s and %s; rename one".formatted(task, known.target, target),
          null);
    }
  }

  private synchronized void addNew(String task, Target target, boolean isReference) {
    if (isDeleted) {
      return;
    }
    if (named.containsKey(task)) {
      add(task, target, isReference);
      return;
    }
    if (isReference) {
      check.accept(target);
    }
    StaticFields fields = new StaticFields(target);
    if (isReference || !fields.digest().isEmpty()) {
      append(
          target,
          String.join("\t", task, target.toLine(), String.valueOf(isReference), fields.digest()));
    }
    named.put(task, new Named(target, fields));
  }

  private void append(Target target, String line) {
    try {
      if (!isCreated) {
        create();
        isCreated = true;
        if (deletesOnExit) {
          path.toFile().deleteOnExit();
        }
      }
      Files.writeString(path, line + "\n", StandardOpenOption.APPEND);
    } catch (IOException e) {
      throw new ConfigurationException(
          "%s cannot be named to the pool's processes: %s; check java.io.tmpdir"
              .formatted(target, e),
          e);
    }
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
  synchronized MethodFile deletedOnExit() {
    deletesOnExit = true;
    return this;
  }

  /** Deletes the file, once the pool's processes have ended. */
  public synchronized void delete() {
    isDeleted = true;
    path.toFile().delete();
  }

  /** Returns the method that this process's pool has named for a task; null if there is none. */
  public static @Nullable Entry find(String task, ClassLoader loader)
      throws IOException, ReflectiveOperationException {
    byte[] content;
    try {
      content = Files.readAllBytes(Path.of(System.getProperty(PROPERTY)));
    } catch (NoSuchFileException nothingIsNamed) {
      return null;
    }
    for (String line : new String(content, StandardCharsets.UTF_8).lines().toList()) {
      if (line.startsWith(task + "\t")) {
        String[] parts = line.substring(task.length() + 1).split("\t", -1);
        return new Entry(Target.of(parts[0], loader), Boolean.parseBoolean(parts[1]), parts[2]);
      }
    }
    return null;
  }
}
