package dev.warren.cli.up;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** What this machine has installed, and how to install what it lacks. */
final class Machine {

  /** Where administrators' commands are, which the path of a user may lack. */
  private static final String MORE_PATH =
      "/usr/local/sbin:/usr/sbin:/sbin:/usr/local/bin:/usr/bin:/bin:/usr/lib/erlang/bin";

  private Machine() {}

  /** Returns the search path, with the folders for administrators' commands. */
  static String path() {
    String path = System.getenv("PATH");
    return path == null ? MORE_PATH : path + File.pathSeparator + MORE_PATH;
  }

  /** Returns the file that a command starts, if the machine has it. */
  static Optional<Path> find(String command) {
    return Stream.of(path().split(File.pathSeparator))
        .filter(folder -> !folder.isEmpty())
        .map(folder -> Path.of(folder, command))
        .filter(Files::isExecutable)
        .findFirst();
  }

  /** Returns the command of the JVM that runs this program. */
  static String java() {
    return Path.of(System.getProperty("java.home"), "bin", "java").toString();
  }

  /** Runs a short command. Returns its output, or nothing if it fails or takes over 20 s. */
  static Optional<String> output(String... command) {
    try {
      Process process =
          new ProcessBuilder(command)
              .redirectInput(ProcessBuilder.Redirect.from(new File("/dev/null")))
              .redirectError(ProcessBuilder.Redirect.DISCARD)
              .start();
      process
          .onExit()
          .completeOnTimeout(process, 20, TimeUnit.SECONDS)
          .thenRun(process::destroyForcibly);
      String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      boolean done = process.waitFor(20, TimeUnit.SECONDS);
      process.destroyForcibly();
      return done && process.exitValue() == 0 ? Optional.of(output.strip()) : Optional.empty();
    } catch (IOException e) {
      return Optional.empty();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return Optional.empty();
    }
  }

  /** Whether packages come from {@code apt-get}, as on Debian and Ubuntu. */
  static boolean isDebian() {
    return Files.exists(Path.of("/etc/debian_version")) && find("apt-get").isPresent();
  }

  static boolean isRoot() {
    return output("id", "-u").filter("0"::equals).isPresent();
  }

  /** Returns a sentence that says how to install a program. */
  static String howToInstall(String name, String debianPackage, String brewPackage) {
    if (isDebian()) {
      return "Install it with: apt-get install " + debianPackage;
    }
    if (find("brew").isPresent()) {
      return "Install it with: brew install " + brewPackage;
    }
    return String.format(Locale.ROOT, "Install %s from the packages of your system", name);
  }

  /** Returns the program that listens on a port of this machine, as far as this user may know. */
  static String listenerOn(int port) {
    Optional<String> ss = output("ss", "-Hltnp", "sport = :" + port);
    Optional<String> found =
        ss.flatMap(line -> match(line, "users:\\(\\(\"([^\"]*)\",pid=(\\d+)"))
            .or(() ->
                output("lsof", "-nP", "-iTCP:" + port, "-sTCP:LISTEN")
                    .flatMap(lines -> match(lines, "\\n(\\S+)\\s+(\\d+)\\s")));
    return found.orElse("another process, of another user");
  }

  private static Optional<String> match(String text, String pattern) {
    return java.util.regex.Pattern.compile(pattern)
        .matcher(text)
        .results()
        .findFirst()
        .map(found -> found.group(1) + " (pid " + found.group(2) + ")");
  }
}
