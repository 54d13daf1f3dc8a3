package dev.warren.cli.installation;

import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/**
 * The place that the command line runs from: a checkout, or an unpacked archive.
 *
 * @param root the checkout, or the folder with {@code bin} and {@code lib}
 * @param isCheckout whether the applications are built from sources here
 */
public record Installation(Path root, boolean isCheckout) {

  /** The variable that names the folder of the data. */
  public static final String DATA = "WARREN_DATA_DIR";

  private static final String PRODUCER = "warren-producer-app.jar";

  /** Returns the installation of this program; nothing if its jar has been copied out of one. */
  public static Optional<Installation> find() {
    String checkout = System.getProperty("warren.checkout");
    if (checkout != null) {
      return Optional.of(new Installation(Path.of(checkout), true));
    }
    Path jar;
    try {
      jar = Path.of(Installation.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    } catch (URISyntaxException e) {
      return Optional.empty();
    }
    if (Files.exists(jar.resolveSibling("../lib/" + PRODUCER))) {
      return Optional.of(new Installation(jar.resolveSibling("..").normalize(), false));
    }
    return jar.endsWith("cli/target/warren-cli.jar")
        ? Optional.of(new Installation(jar.resolveSibling("../..").normalize(), true))
        : Optional.empty();
  }

  /** Returns what the user types to start this program, for commands that messages suggest. */
  public static String command() {
    boolean isUnpacked = find().filter(found -> !found.isCheckout).isPresent();
    return ShellWord.of(System.getProperty("warren.command", isUnpacked ? "warren" : "./warren"));
  }

  /** Returns the producer's executable jar. */
  public Path producer() {
    return root.resolve(isCheckout ? "producer/target" : "lib").resolve(PRODUCER);
  }

  /** Returns the demo worker's executable jar. */
  public Path worker() {
    return root.resolve(isCheckout ? "examples/demo-worker/target" : "lib")
        .resolve("warren-demo-worker.jar");
  }

  /**
   * Returns the folder of the data. That of an archive is the user's, so it outlives an upgrade.
   */
  public Path data(Map<String, String> environment) {
    String chosen = environment.getOrDefault(DATA, "");
    if (!chosen.isBlank()) {
      return Path.of(chosen).toAbsolutePath().normalize();
    }
    if (isCheckout) {
      return root.resolve(".warren");
    }
    String shared = environment.getOrDefault("XDG_DATA_HOME", "");
    String home = environment.getOrDefault("HOME", System.getProperty("user.home"));
    return (shared.startsWith("/") ? Path.of(shared) : Path.of(home, ".local/share"))
        .resolve("warren");
  }
}
