package dev.warren.worker.reflect;

import dev.warren.schedule.Hash;
import dev.warren.wire.codec.OneLine;
import dev.warren.wire.codec.ShortText;
import dev.warren.wire.step.CodeVersion;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.CodeSource;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells the builds of an application apart, also if they have one version. All workers of a build
 * have the same id. Thread-safe.
 */
public final class BuildId {
  private static final Logger log = LoggerFactory.getLogger(BuildId.class);

  // all guarded by this
  private final Set<Class<?>> tasks = new HashSet<>();
  private @Nullable String application;
  private @Nullable String version;
  private @Nullable String id;

  /** Sets the application's name and version, as far as it has them. */
  public synchronized void of(@Nullable String name, @Nullable String itsVersion) {
    application = cut(name);
    version = cut(itsVersion);
    id = null;
  }

  private static @Nullable String cut(@Nullable String text) {
    return text == null ? null : ShortText.of(OneLine.of(text), CodeVersion.LONGEST - 1);
  }

  public synchronized void add(Class<?> owner) {
    tasks.add(owner);
    id = null;
  }

  public synchronized @Nullable String application() {
    return application;
  }

  public synchronized CodeVersion code(boolean isDurable) {
    return isDurable
        ? new CodeVersion(id(), application, version, true)
        : new CodeVersion(id(), null, null, false);
  }

  /**
   * The first call reads the jars or folders that have the durable tasks. Of other jars, names and
   * sizes count.
   */
  public synchronized String id() {
    if (id == null) {
      Set<String> parts = new TreeSet<>();
      List<Path> classPath =
          Stream.of(System.getProperty("java.class.path", "").split(File.pathSeparator, -1))
              .map(Path::of)
              .filter(Files::isRegularFile)
              .toList();
      classPath.forEach(jar -> parts.add(jar.getFileName() + " " + jar.toFile().length()));
      tasks.forEach(type -> parts.add(type.getName()));
      // A jar of Spring Boot has the classes inside, and is alone on the class path.
      tasks.stream()
          .map(BuildId::origin)
          .distinct()
          .flatMap(origin -> origin.isPresent() ? origin.stream() : classPath.stream())
          .distinct()
          .forEach(origin -> parts.add(String.valueOf(checksum(origin))));
      id = Hash.of(application + " " + version + " " + parts).hex();
    }
    return id;
  }

  private static Optional<Path> origin(Class<?> type) {
    CodeSource source = type.getProtectionDomain().getCodeSource();
    URL place = source == null ? null : source.getLocation();
    try {
      return place != null && place.getProtocol().equals("file")
          ? Optional.of(Path.of(place.toURI()))
          : Optional.empty();
    } catch (URISyntaxException | IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  private static long checksum(Path origin) {
    try {
      if (!Files.isDirectory(origin)) {
        try (ZipFile jar = new ZipFile(origin.toFile())) {
          return jar.stream().mapToLong(ZipEntry::getCrc).sum();
        }
      }
      CRC32 sum = new CRC32();
      try (Stream<Path> files = Files.walk(origin)) {
        for (Path file : files.filter(one -> one.toString().endsWith(".class")).sorted().toList()) {
          sum.update(Files.readAllBytes(file));
        }
      }
      return sum.getValue();
    } catch (IOException | UncheckedIOException e) {
      log.warn(
          "Cannot read {}, so only the application's version tells its builds apart: {}",
          origin,
          e.toString());
      return 0;
    }
  }
}
