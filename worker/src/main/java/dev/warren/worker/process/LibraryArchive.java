package dev.warren.worker.process;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.warren.Warren;
import dev.warren.WarrenSettings;
import dev.warren.process.JvmCommand;
import dev.warren.process.ProcessOrders;
import dev.warren.worker.WorkerProperties;
import dev.warren.worker.WorkerProperties.ChildProperties;
import java.io.File;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.URISyntaxException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.CodeSource;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.JsonNode;

/**
 * The class archive for the children of a plain class path. A JVM archives no classes from folders,
 * so it has only those of Warren, Jackson and SLF4J, which are most of a child's start. All
 * programs with the same jars share it.
 *
 * <p>Its folder is named after the content of those jars, and has copies of them, which lead a
 * child's class path. A process of its own makes the archive once, and may outlive a short program.
 */
record LibraryArchive(Path folder, List<Path> jars, List<String> classPath) {

  private static final Logger log = LoggerFactory.getLogger(LibraryArchive.class);

  private static final List<Class<?>> LIBRARIES =
      List.of(
          Warren.class,
          ChildMain.class,
          JsonNode.class,
          JsonParser.class,
          JsonProperty.class,
          Logger.class);

  /** The options with which a JVM can use the archive. */
  private static final String FITTING =
      "-(D|ea|da|Xm[xsn]|Xss|XX:\\w*RAMPercentage).*|-XX:\\+UseSerialGC";

  private static final Pattern OF_CHILD = Pattern.compile(FITTING);

  /** A child inherits none of the additional ones. */
  private static final Pattern OF_PARENT =
      Pattern.compile(FITTING + "|-XX:\\+Use\\w+GC|--add-modules=ALL-DEFAULT");

  private static final String ORDERED = "ordered";
  private static final Duration RETRY_AFTER = Duration.ofHours(1);
  private static final int READ_BYTES = 64 * 1024;

  /** Returns null unless the class path has each library as a jar, and all options fit. */
  static @Nullable LibraryArchive of(ChildProperties settings, String classPath) {
    Path cache = settings.cache();
    if (cache == null
        || !settings.jvmArgs().stream().allMatch(OF_CHILD.asMatchPredicate())
        || !ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
            .allMatch(OF_PARENT.asMatchPredicate())) {
      return null;
    }
    try {
      List<String> entries = List.of(classPath.split(File.pathSeparator, -1));
      List<Path> jars = new ArrayList<>();
      for (Class<?> type : LIBRARIES) {
        CodeSource source = type.getProtectionDomain().getCodeSource();
        Path jar = source == null ? null : Path.of(source.getLocation().toURI()).toRealPath();
        if (jar == null
            || !Files.isRegularFile(jar)
            || jars.contains(jar)
            || entries.stream().noneMatch(entry -> isSame(entry, jar))) {
          return null;
        }
        jars.add(jar);
      }
      return new LibraryArchive(cache.toAbsolutePath().resolve(name(jars)), jars, entries);
    } catch (IOException | URISyntaxException | RuntimeException e) { // such as a nested jar
      log.debug("Children get no archive of classes", e);
      return null;
    }
  }

  private static boolean isSame(String entry, Path jar) {
    try {
      return Files.isSameFile(Path.of(entry), jar);
    } catch (IOException missing) {
      return false;
    }
  }

  /** Each start reads the jars. A cold JVM is several times slower with SHA-256 than with CRCs. */
  static String name(List<Path> jars) throws IOException {
    CRC32 first = new CRC32();
    CRC32C second = new CRC32C();
    ByteBuffer buffer = ByteBuffer.allocateDirect(READ_BYTES);
    for (Path jar : jars) {
      try (FileChannel content = FileChannel.open(jar)) {
        while (content.read(buffer.clear()) >= 0) {
          first.update(buffer.flip());
          second.update(buffer.rewind());
        }
      }
    }
    HexFormat hex = HexFormat.of();
    return hex.toHexDigits((int) first.getValue())
        + hex.toHexDigits((int) second.getValue())
        + hex.toHexDigits((System.getProperty("java.home") + Runtime.version()).hashCode());
  }

  private static Path archive(Path folder) {
    return folder.resolve("classes.aot");
  }

  private static List<Path> copies(Path folder) {
    return IntStream.range(0, LIBRARIES.size()).mapToObj(i -> folder.resolve(i + ".jar")).toList();
  }

  private static String joined(Stream<?> entries) {
    return String.join(File.pathSeparator, entries.map(Object::toString).toList());
  }

  /** Returns the code of children: with the archive if it exists, else as it is. */
  ChildClassPath code() {
    try {
      if (Files.isRegularFile(archive(folder))) {
        CachedCode.use(folder);
        Stream<String> others =
            classPath.stream().filter(entry -> jars.stream().noneMatch(jar -> isSame(entry, jar)));
        return new ChildClassPath(
            joined(Stream.concat(copies(folder).stream(), others)), archive(folder));
      }
    } catch (IOException e) {
      log.debug("Children cannot use {}", folder, e);
    }
    return new ChildClassPath(joined(classPath.stream()), null);
  }

  /** Starts the process that makes the archive, unless that is done or under way. */
  void order() {
    Path mark = folder.resolve(ORDERED);
    try {
      if (Files.exists(archive(folder))
          || (Files.exists(mark)
              && Files.getLastModifiedTime(mark)
                  .toInstant()
                  .isAfter(Instant.now().minus(RETRY_AFTER)))) {
        return;
      }
      Files.createDirectories(folder);
      Files.deleteIfExists(mark);
      Files.createFile(mark);
      Path setsid = ChildLauncher.program("setsid");
      List<String> command =
          new ArrayList<>(setsid == null ? List.of() : List.of(setsid.toString(), "-f"));
      command.addAll(List.of(JvmCommand.java(), "-XX:+UseSerialGC", "-XX:-UsePerfData"));
      command.add("-Djava.io.tmpdir=" + folder.getParent());
      command.addAll(List.of("-cp", joined(jars.stream()), LibraryArchive.class.getName()));
      command.add(folder.toString());
      ProcessBuilder builder = new ProcessBuilder(command).directory(folder.toFile());
      builder.environment().clear(); // the archive must hold nothing of this program
      builder.redirectErrorStream(true).redirectOutput(mark.toFile());
      builder.start().getOutputStream().close();
    } catch (IOException e) {
      log.debug("Failed to order an archive of classes in {}", folder, e);
    }
  }

  /** Makes the archive in a folder, from the jars of its own class path. */
  static void main(String[] args) throws IOException {
    Path folder = Path.of(args[0]);
    String[] originals = System.getProperty("java.class.path").split(File.pathSeparator, -1);
    List<Path> copies = copies(folder);
    for (int i = 0; i < originals.length; i++) {
      Files.copy(Path.of(originals[i]), copies.get(i), StandardCopyOption.REPLACE_EXISTING);
    }
    if (!folder.endsWith(name(copies))) { // a build has replaced a jar meanwhile
      Deletion.of(folder);
      return;
    }
    CachedCode.use(folder);
    CachedCode.removeOld(folder.resolveSibling(""));
    WorkerProperties worker =
        WorkerProperties.defaults()
            .withChild(ChildProperties.defaults().withJvmArgs(List.of("-Xmx512m")));
    int maxBytes = WarrenSettings.defaults().maxMessageBytes();
    ProcessOrders orders =
        new PlainChild(List.of(), List.of(), List.of(), List.of(), Map.of())
            .orders(worker, maxBytes, Map.of());
    try (ChildLauncher launcher =
        new ChildLauncher(
            ChildSettings.of(worker, List.of(), maxBytes),
            () -> orders,
            new ChildClassPath(joined(copies.stream()), archive(folder)))) {
      launcher.makeArchive();
    }
  }
}
