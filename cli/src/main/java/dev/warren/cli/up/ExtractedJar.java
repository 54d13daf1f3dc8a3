package dev.warren.cli.up;

import dev.warren.cli.up.StackProcess.Launch;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;

/**
 * An executable jar of Spring Boot in the form that starts fastest: extracted, and with an archive
 * of its classes (class-data sharing). It is a copy, so a later build does not change what runs.
 *
 * @param jar the application's jar, beside the libraries that its manifest names
 * @param archive the archive for this JVM; it exists after {@link #archiveClasses}
 */
public record ExtractedJar(Path jar, Path archive) {

  private static final int LIMIT_SECONDS = 300;

  /**
   * Extracts a jar, unless the folder holds the same jar already. Blocks for about a second. Only
   * one caller at a time may use a folder.
   *
   * @param folder belongs to this application; another version in it is deleted
   * @throws IOException if the jar cannot be extracted
   */
  public static ExtractedJar of(Path packaged, Path folder)
      throws IOException, InterruptedException {
    Path complete = folder.resolve("extracted-" + checksum(packaged));
    if (!Files.exists(complete)) {
      Checkout.delete(folder);
      java("-Djarmode=tools", "-jar", packaged, "extract", "--destination", folder);
      Files.createFile(complete);
    }
    return new ExtractedJar(
        folder.resolve(packaged.getFileName()),
        folder.resolve("classes-" + Runtime.version() + ".jsa"));
  }

  /**
   * Makes the archive in a trial start, which reaches no broker and no database of the user's.
   * Blocks for some seconds.
   *
   * @return false if the archive exists already
   * @throws IOException if this JVM makes no archive; the application still starts, but slower
   */
  public boolean archiveClasses() throws IOException, InterruptedException {
    if (Files.exists(archive)) {
      return false;
    }
    Path trial = jar.resolveSibling("trial");
    Checkout.delete(trial);
    Path fresh = Files.createDirectory(trial).resolve("classes.jsa");
    java(
        "-XX:ArchiveClassesAtExit=" + fresh,
        "-Xlog:cds*=error",
        "-Dspring.context.exit=onRefresh",
        "-jar",
        jar,
        "--spring.config.location=optional:classpath:/",
        "--spring.rabbitmq.addresses=amqp://127.0.0.1:1",
        "--warren.producer.data=" + trial,
        "--logging.threshold.console=error");
    Files.move(fresh, archive, StandardCopyOption.ATOMIC_MOVE);
    Checkout.delete(trial);
    return true;
  }

  /** Returns the options with which a JVM uses the archive; none while there is no archive. */
  public List<String> jvmOptions() {
    return Files.exists(archive)
        ? List.of("-XX:SharedArchiveFile=" + archive, "-Xlog:cds*=off")
        : List.of();
  }

  private static String checksum(Path file) throws IOException {
    CRC32 sum = new CRC32();
    try (InputStream in = new CheckedInputStream(Files.newInputStream(file), sum)) {
      in.transferTo(OutputStream.nullOutputStream());
    }
    return Long.toHexString(sum.getValue());
  }

  /** Runs a JVM to its end, without the settings in this process's environment. */
  private static void java(Object... words) throws IOException, InterruptedException {
    List<String> command =
        new ArrayList<>(List.of(Machine.java(), "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"));
    for (Object word : words) {
      command.add(word.toString());
    }
    Map<String, String> environment = new HashMap<>(System.getenv());
    environment.keySet().removeIf(name -> !name.matches("PATH|LANG|LC_.*"));
    StringBuffer output = new StringBuffer();
    StackProcess process =
        StackProcess.start(
            "java",
            new Launch(command, environment, false),
            line -> output.append('\n').append(line));
    try {
      if (!process.await(LIMIT_SECONDS) || process.exitStatus() != 0) {
        throw new IOException(String.join(" ", command) + " failed:" + output);
      }
    } finally {
      process.kill();
    }
  }
}
