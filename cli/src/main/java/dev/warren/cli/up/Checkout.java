package dev.warren.cli.up;

import dev.warren.cli.exit.CliException;
import dev.warren.cli.installation.Installation;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An installation, and its folder of data, which holds what a stack keeps: credentials, tasks,
 * logs. In a checkout that is {@code .warren}. Only the owner can read the folder.
 */
final class Checkout implements AutoCloseable {

  /** Marks a folder as Warren's, which deletes files in it. */
  private static final String MARK = "warren-data";

  private final Installation installation;
  private final Path state;
  private @Nullable FileChannel lock;

  private Checkout(Installation installation, Path state) {
    this.installation = installation;
    this.state = state;
  }

  /** Returns the installation that this program lies in. */
  static Installation installation() {
    return Installation.find()
        .orElseThrow(() ->
            CliException.usage(
                "this command needs the producer's jar: start it as bin/warren of the archive, or as ./warren of a checkout"));
  }

  /** Returns that installation with its data. */
  static Checkout current() {
    return at(installation(), System.getenv());
  }

  /** All commands that start processes begin here, and so may count on a POSIX system. */
  static Checkout at(Installation installation, Map<String, String> environment) {
    if (!installation.root().getFileSystem().supportedFileAttributeViews().contains("posix")) {
      throw CliException.failure(
          "this command needs Linux or macOS; on Windows, run it in WSL, or use docker compose up");
    }
    Checkout checkout = new Checkout(installation, installation.data(environment));
    try {
      Files.createDirectories(checkout.state);
      if (!checkout.isInCheckout()) {
        checkout.mark();
      }
      Files.setPosixFilePermissions(checkout.state, PosixFilePermissions.fromString("rwx------"));
    } catch (IOException e) {
      throw CliException.failure(
          "cannot write to %s: set %s to a folder of your own"
              .formatted(checkout.state, Installation.DATA));
    }
    return checkout;
  }

  private void mark() throws IOException {
    if (Files.exists(file(MARK)) || Files.exists(file("stack-id"))) {
      return;
    }
    try (Stream<Path> content = Files.list(state)) {
      if (content.anyMatch(entry -> !entry.endsWith("lost+found"))) {
        throw CliException.usage(
            "%s holds other files: set %s to a new or empty folder"
                .formatted(state, Installation.DATA));
      }
    }
    Files.writeString(file(MARK), "");
  }

  /** Refuses a folder whose name neither a class path nor the URL of H2 can hold. */
  void requireUsableName() {
    if (Stream.of(":", ";", "!/").anyMatch((state + "/")::contains)) {
      throw CliException.usage(
          "Java and H2 cannot use %s, because its path has ':', ';' or '!/': set %s to another folder"
              .formatted(state, Installation.DATA));
    }
  }

  private boolean isInCheckout() {
    return state.equals(installation.root().resolve(".warren"));
  }

  Installation code() {
    return installation;
  }

  /** Returns the name of a file among the data, for a message. */
  String shown(String name) {
    return isInCheckout() ? ".warren/" + name : file(name).toString();
  }

  /** Returns a file or folder among the data. */
  Path file(String name) {
    return state.resolve(name);
  }

  /**
   * Claims the checkout for this process until it ends, so that there is one stack per checkout.
   *
   * @throws CliException if another launcher has it
   */
  void claim() throws IOException {
    FileChannel channel =
        FileChannel.open(file("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    if (!locked(channel)) {
      channel.close();
      throw CliException.failure(
          "Warren is already up %s (launcher: pid %s). Stop it first, or set %s to another folder"
              .formatted(
                  isInCheckout() ? "from this checkout" : "with the data in " + state,
                  read("launcher.pid", "unknown"),
                  Installation.DATA));
    }
    lock = channel;
    write("launcher.pid", String.valueOf(ProcessHandle.current().pid()));
  }

  private static boolean locked(FileChannel channel) throws IOException {
    try {
      FileLock held = channel.tryLock();
      return held != null;
    } catch (OverlappingFileLockException e) {
      return false;
    }
  }

  /** Returns the first line of a file among the data, or a default if there is none. */
  String read(String name, String otherwise) {
    try {
      return Files.readString(file(name)).lines().findFirst().orElse(otherwise);
    } catch (IOException e) {
      return otherwise;
    }
  }

  /** Writes a file among the data that only the owner can read. */
  void write(String name, String text) {
    Path file = file(name);
    try {
      Files.createDirectories(file.getParent());
      Files.deleteIfExists(file);
      Files.createFile(
          file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
      Files.writeString(file, text + "\n");
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write " + file, e);
    }
  }

  /** Returns a value that is made once per checkout: the content of a file. */
  String once(String name, int randomBytes) {
    String known = read(name, "");
    if (known.isEmpty()) {
      known = random(randomBytes);
      write(name, known);
    }
    return known;
  }

  static String random(int bytes) {
    byte[] bits = new byte[bytes];
    new SecureRandom().nextBytes(bits);
    return HexFormat.of().formatHex(bits);
  }

  /** Returns an empty folder among the data. */
  Path emptyFolder(String name) throws IOException {
    delete(file(name));
    return Files.createDirectories(file(name));
  }

  /** Deletes a folder with its content; does not follow links. */
  static void delete(Path folder) throws IOException {
    if (!Files.exists(folder)) {
      return;
    }
    try (Stream<Path> all = Files.walk(folder)) {
      for (Path file : all.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
  }

  /** Lets another launcher have the checkout. */
  @Override
  public void close() throws IOException {
    if (lock != null) {
      Files.deleteIfExists(file("launcher.pid"));
      lock.close();
    }
  }
}
