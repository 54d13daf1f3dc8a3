package dev.warren.producer.security;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermission;
import java.security.SecureRandom;
import org.springframework.core.env.Environment;

/**
 * The file with the API key that is valid where no keys are configured. All processes of a user
 * share it, and the command line's {@code LocalKey} reads it.
 */
record KeyFile(Path path) {

  static KeyFile of(Environment environment) {
    String state = environment.getProperty("XDG_STATE_HOME", "");
    String home = environment.getProperty("HOME", System.getProperty("user.home"));
    Path folder = state.startsWith("/") ? Path.of(state) : Path.of(home, ".local", "state");
    return new KeyFile(folder.resolve("warren").resolve("api.key"));
  }

  /**
   * Returns the key, and creates it if the file is missing.
   *
   * @throws IOException if the file cannot be written, has no key, or is open to other users
   */
  String readOrCreate() throws IOException {
    if (!Files.exists(path)) {
      create();
    }
    PosixFileAttributeView view = Files.getFileAttributeView(path, PosixFileAttributeView.class);
    if (view != null
        && view.readAttributes().permissions().stream().anyMatch(KeyFile::isForOthers)) {
      throw new IOException("other users may read or write it; delete it to get a new key");
    }
    String key = Files.readString(path).strip();
    if (!ApiKey.hasForm(key)) {
      throw new IOException("it has no API key; delete it to get a new one");
    }
    return key;
  }

  /** A link never replaces a file, so processes that start together agree on one whole key. */
  private void create() throws IOException {
    Path folder = Files.createDirectories(path.resolveSibling(".").normalize());
    Path draft = Files.createTempFile(folder, "api", ".tmp"); // only for its owner
    try {
      Files.writeString(draft, ApiKey.generate(new SecureRandom()) + "\n");
      Files.createLink(path, draft);
    } catch (FileAlreadyExistsException e) {
      // another process was faster
    } finally {
      Files.delete(draft);
    }
  }

  private static boolean isForOthers(PosixFilePermission permission) {
    return !permission.name().startsWith("OWNER");
  }
}
