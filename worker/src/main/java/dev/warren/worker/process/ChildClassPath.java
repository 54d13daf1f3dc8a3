package dev.warren.worker.process;

import dev.warren.process.JvmCommand;
import dev.warren.schedule.Hash;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The code of children, in a form from which a JVM starts fast. An executable Spring Boot jar is
 * unpacked once, because a JVM cannot share classes from nested jars. The classes of a child are
 * then kept in an archive: an AOT cache (JEP 514).
 *
 * <p>Both are in a folder that outlives the worker, named after the jar and the JVM. For a plain
 * class path, see {@link LibraryArchive}. Without such a folder, children start from the same class
 * path as the worker.
 *
 * @param classPath the class path
 * @param archive the path of the class archive, which may not exist yet; null if there cannot be an
 *     archive
 */
record ChildClassPath(String classPath, @Nullable Path archive) {

  private static final Logger log = LoggerFactory.getLogger(ChildClassPath.class);
  private static final Duration LONGEST = Duration.ofSeconds(60);
  private static final int NAME_BYTES = 12;

  /**
   * Options that keep the archive at its original address. Otherwise a JVM relocates the archive,
   * and writes to nearly all of its pages. Without relocation, children can share 26 of the 45 MB
   * in each child. An archive is created with the same options. A JVM that does not know them
   * creates no archive, and its children start without archive and options.
   */
  private static final List<String> WHERE_IT_WAS_MADE_FOR =
      List.of("-XX:+UnlockDiagnosticVMOptions", "-XX:ArchiveRelocationMode=0");

  /**
   * Options that keep machine code out of the archive. Its folder may be in an image or on a shared
   * disk, and another processor may lack the instructions of this one (JDK-8388703).
   */
  private static final List<String> WITHOUT_MACHINE_CODE =
      List.of("-XX:-AOTAdapterCaching", "-XX:-AOTStubCaching");

  /**
   * The code of this JVM's application.
   *
   * @param cache the folder that outlives the worker; null for none
   */
  static ChildClassPath of(@Nullable Path cache) {
    String classPath = JvmCommand.classPath();
    boolean isPlain = !JvmCommand.isBootJar(classPath);
    if (isPlain || cache == null || System.getProperty("loader.path") != null) {
      return new ChildClassPath(classPath, null);
    }
    try {
      Path jar = Path.of(classPath).toRealPath();
      Path folder = cache.resolve(name(jar));
      if (!Files.isDirectory(folder)) {
        extract(jar, folder);
      }
      CachedCode.use(folder);
      CachedCode.removeOld(cache);
      Path archive = folder.resolve("classes-" + Runtime.version() + ".aot");
      return new ChildClassPath(folder.resolve(jar.getFileName()).toString(), archive);
    } catch (IOException | InterruptedException e) {
      log.warn(
          "children start more slowly, because their jar cannot be extracted: {}", e.toString());
      return new ChildClassPath(classPath, null);
    }
  }

  /**
   * Names the folder after the jar's content. Builds can give different jars the same size and
   * time, and Java 25.0.3 takes classes from an archive even if their jar has changed.
   */
  static String name(Path jar) throws IOException {
    MessageDigest hash = Hash.sha256();
    hash.update(jar.getFileName().toString().getBytes(StandardCharsets.UTF_8));
    try (InputStream content = new DigestInputStream(Files.newInputStream(jar), hash)) {
      content.transferTo(OutputStream.nullOutputStream());
    }
    return HexFormat.of().formatHex(hash.digest(), 0, NAME_BYTES);
  }

  /** Unpacks a jar. Several workers may do so at a time; the folder of the first one stays. */
  private static void extract(Path jar, Path folder) throws IOException, InterruptedException {
    Files.createDirectories(folder.getParent());
    Path fresh = Files.createTempDirectory(folder.getParent(), "new-");
    Process extraction =
        new ProcessBuilder(
                JvmCommand.java(),
                "-Djarmode=tools",
                "-jar",
                jar.toString(),
                "extract",
                "--force",
                "--destination",
                fresh.toString())
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .start();
    if (!extraction.waitFor(LONGEST.toMillis(), TimeUnit.MILLISECONDS)
        || extraction.exitValue() != 0) {
      extraction.destroyForcibly();
      Deletion.of(fresh);
      throw new IOException("the extraction of " + jar + " did not end well");
    }
    try {
      Files.move(fresh, folder, StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException e) {
      Deletion.of(fresh);
      if (!Files.isDirectory(folder)) {
        throw e;
      }
    }
  }

  /** The JVM options to use the archive; empty while there is none. */
  List<String> sharing() {
    return archive != null && Files.isRegularFile(archive)
        ? with("-XX:AOTCache=" + archive)
        : List.of();
  }

  /** The JVM options to create an archive at the end, without a log line for each omitted class. */
  static List<String> making(Path fresh) {
    return with("-XX:AOTCacheOutput=" + fresh, "-Xlog:all=error:stdout");
  }

  private static List<String> with(String... options) {
    return Stream.of(WHERE_IT_WAS_MADE_FOR, WITHOUT_MACHINE_CODE, List.of(options))
        .flatMap(List::stream)
        .toList();
  }
}
