package dev.warren.cli.up;

import dev.warren.cli.exit.CliException;
import dev.warren.cli.exit.ExitCode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/**
 * A checkout, and its folder {@code .warren}, which holds what a stack keeps: credentials, tasks,
 * logs. Only the owner can read the folder.
 */
final class Checkout implements AutoCloseable {

  private final Path root;
  private final Path state;
  private @Nullable FileChannel lock;

  private Checkout(Path root) {
    this.root = root;
    this.state = root.resolve(".warren");
  }

  /** Returns the checkout that {@code ./warren} lies in. */
  static Checkout current() {
    String root = System.getProperty("warren.checkout");
    if (root == null) {
      throw new CliException(ExitCode.USAGE, "this command needs a checkout: start it as ./warren");
    }
    return at(Path.of(root));
  }

  /** All commands that start processes begin here, and so may count on a POSIX system. */
  static Checkout at(Path root) {
    if (!root.getFileSystem().supportedFileAttributeViews().contains("posix")) {
      throw new CliException(
          ExitCode.FAILED,
          "this command needs Linux or macOS; on Windows, run it in WSL, or use docker compose up");
    }
    Checkout checkout = new Checkout(root);
    try {
      Files.createDirectories(checkout.state);
      Files.setPosixFilePermissions(checkout.state, PosixFilePermissions.fromString("rwx------"));
    } catch (IOException e) {
      throw new CliException(
          ExitCode.FAILED,
          "cannot write to "
              + checkout.state
              + ": use a checkout of your own, such as a fresh clone");
    }
    return checkout;
  }

  Path root() {
    return root;
  }

  /** Returns a file or folder in {@code .warren}. */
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
      throw new CliException(
          ExitCode.FAILED,
          "Warren is already up from this checkout (launcher: pid %s). Stop it first, or use another checkout"
              .formatted(read("launcher.pid", "unknown")));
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

  /** Returns the first line of a file in {@code .warren}, or a default if there is none. */
  String read(String name, String otherwise) {
    try {
      return Files.readString(file(name)).lines().findFirst().orElse(otherwise);
    } catch (IOException e) {
      return otherwise;
    }
  }

  /** Writes a file in {@code .warren} that only the owner can read. */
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

  /** Returns an empty folder in {@code .warren}. */
  Path emptyFolder(String name) throws IOException {
    delete(file(name));
    return Files.createDirectories(file(name));
  }

  /** Deletes a folder with its content; does not follow links. */
  static void delete(Path folder) throws IOException {
    if (!Files.exists(folder)) {
      return;
    }
    Files.walkFileTree(
        folder,
        new SimpleFileVisitor<>() {
          @Override
          public FileVisitResult visitFile(Path file, BasicFileAttributes attributes)
              throws IOException {
            Files.delete(file);
            return FileVisitResult.CONTINUE;
          }

          @Override
          public FileVisitResult postVisitDirectory(Path visited, @Nullable IOException failure)
              throws IOException {
            Files.delete(visited);
            return FileVisitResult.CONTINUE;
          }
        });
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
