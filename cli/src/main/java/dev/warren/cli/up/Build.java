package dev.warren.cli.up;

import dev.warren.cli.exit.CliException;
import dev.warren.cli.installation.Installation;
import dev.warren.cli.output.StatusLine;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Builds the applications with Maven if a source is newer than they are. */
record Build(Installation code, Log log) {

  /** The command; {@code ./warren} names the wrapper if Maven is missing or too old. */
  private static final String MAVEN = System.getProperty("warren.maven", "mvn");

  private static final List<String> MODULES =
      List.of(
          "common",
          "worker",
          "engine",
          "jdbc",
          "starters/worker",
          "producer",
          "examples/demo-worker");

  private static final Pattern MODULE = Pattern.compile("Building (.+) \\S+ +\\[(\\d+)/(\\d+)]");
  private static final int SHOWN_ERRORS = 20;

  /**
   * Builds what is missing or old. The jars' own times say nothing, because the build is
   * reproducible: a stamp notes when the last build began.
   *
   * @throws CliException if there is no JDK, or if the build fails
   */
  void ifStale() throws IOException, InterruptedException {
    if (!code.isCheckout()) {
      return;
    }
    Path stamp = code.root().resolve(".warren/built");
    if (haveJars() && Files.exists(stamp) && !hasNewerSource(Files.getLastModifiedTime(stamp))) {
      return;
    }
    requireJdk();
    log.say("building producer and worker with Maven (the first time it fetches what they need)");
    FileTime began = FileTime.fromMillis(System.currentTimeMillis());
    Path output = code.root().resolve(".warren/log/build.log");
    Files.createDirectories(output.getParent());
    Process maven =
        new ProcessBuilder(
                MAVEN,
                "-B",
                "-pl",
                "producer,examples/demo-worker",
                "-am",
                "package",
                "-DskipTests")
            .directory(code.root().toFile())
            .redirectInput(new File("/dev/null"))
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    Runnable end = log.phase(() -> progressIn(output));
    try {
      if (maven.waitFor() != 0 || !haveJars()) {
        linesOf(output)
            .filter(line -> !line.startsWith("[INFO]") && !line.startsWith("[WARNING]"))
            .limit(SHOWN_ERRORS)
            .forEach(line -> log.line("maven", line));
        throw CliException.failure("the build failed; its log is " + output);
      }
    } finally {
      end.run();
      maven.destroy();
    }
    Files.writeString(stamp, "");

    Files.setLastModifiedTime(stamp, began);
    log.say("built in %d s", (System.currentTimeMillis() - began.toMillis()) / 1000);
  }

  private static String progressIn(Path output) {
    List<String> lines = linesOf(output).toList();
    long fetched = lines.stream().filter(line -> line.startsWith("[INFO] Downloaded from")).count();
    return lines.stream()
            .map(MODULE::matcher)
            .filter(Matcher::find)
            .reduce((first, second) -> second)
            .map(module ->
                StatusLine.bar(Long.parseLong(module.group(2)) - 1, Long.parseLong(module.group(3)))
                    + "  building "
                    + module.group(1))
            .orElse("starting Maven")
        + (fetched == 0 ? "" : ", " + fetched + " files fetched");
  }

  /** Some builds of Maven write colour codes even in batch mode. */
  private static Stream<String> linesOf(Path output) {
    try {
      return new String(Files.readAllBytes(output), StandardCharsets.UTF_8)
          .replaceAll("\\e\\[[0-9;]*m", "")
          .lines();
    } catch (IOException e) {
      return Stream.of("cannot read " + output + ": " + e);
    }
  }

  private boolean haveJars() {
    return Files.exists(code.producer()) && Files.exists(code.worker());
  }

  /** Folders count as well as files, which shows what was deleted. */
  private boolean hasNewerSource(FileTime stamp) throws IOException {
    Path root = code.root();
    if (isNewer(root.resolve("pom.xml"), stamp)) {
      return true;
    }
    for (String module : MODULES) {
      Path sources = root.resolve(module).resolve("src/main");
      if (isNewer(root.resolve(module).resolve("pom.xml"), stamp)) {
        return true;
      }
      if (Files.exists(sources)) {
        try (Stream<Path> all = Files.walk(sources)) {
          if (all.anyMatch(file -> isNewer(file, stamp))) {
            return true;
          }
        }
      }
    }
    return false;
  }

  private static boolean isNewer(Path file, FileTime stamp) {
    try {
      return Files.exists(file) && Files.getLastModifiedTime(file).compareTo(stamp) > 0;
    } catch (IOException e) {
      return true;
    }
  }

  private static void requireJdk() {
    if (!Files.isExecutable(Path.of(System.getProperty("java.home"), "bin", "javac"))) {
      throw CliException.failure(
          "the build needs a JDK, and this Java has no javac. "
              + Machine.howToInstall("JDK 25", "openjdk-25-jdk-headless", "openjdk"));
    }
  }
}
