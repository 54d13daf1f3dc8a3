package dev.warren.process;

import dev.warren.WarrenException.ConfigurationException;
import java.io.File;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The command that starts another JVM with the {@code java} and class path of this JVM. Both
 * processes then have the same classes. Immutable.
 */
public final class JvmCommand {

  /**
   * Variables that configure a JVM. A child has its own JVM, and a debugger's port can be used only
   * once.
   */
  public static final Set<String> VARIABLES =
      Set.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS");

  private static final String BOOT_LOADER = "org.springframework.boot.loader.";
  private static final String BOOT_LAUNCHER = BOOT_LOADER + "launch.PropertiesLauncher";

  /**
   * Longer class paths go into a file. One argument has at most 128 KiB on Linux, and all arguments
   * together have at most 32 KiB on Windows.
   */
  private static final int LONGEST_CLASS_PATH = 16 * 1024;

  /** The options that name an archive of classes, and keep the JVM quiet if it cannot use it. */
  private static final Pattern CLASS_ARCHIVE =
      Pattern.compile("-XX:(AOTCache|SharedArchiveFile)=.*|-Xlog:(aot|cds).*=off");

  /** All options that a JVM may refuse beside these. */
  private static final Pattern SHARES_CLASSES =
      Pattern.compile("-XX:(AOT|SharedArchive|ArchiveClasses).*|-Xshare:.*");

  private final List<String> words;
  private final @Nullable Path argumentFile;

  private JvmCommand(List<String> words, @Nullable Path argumentFile) {
    this.words = List.copyOf(words);
    this.argumentFile = argumentFile;
  }

  /**
   * The command that runs a class.
   *
   * @param main the class's name
   * @throws ConfigurationException if this JVM's own {@code java} is not there
   */
  public static JvmCommand of(String main, List<String> jvmArgs) {
    return of(main, jvmArgs, classPath());
  }

  /**
   * The class path of the application. A launcher such as {@code mvn exec:java} has it in a class
   * loader, and not in the JVM's.
   */
  public static String classPath() {
    String own = System.getProperty("java.class.path");
    if (!(JvmCommand.class.getClassLoader() instanceof URLClassLoader loader)
        || loader.getClass().getName().startsWith(BOOT_LOADER)) {
      return own;
    }
    List<String> entries = new ArrayList<>();
    for (URL url : loader.getURLs()) {
      try {
        entries.add(new File(url.toURI()).getPath());
      } catch (URISyntaxException | IllegalArgumentException noFile) {
        return own;
      }
    }
    entries.add(own);
    return String.join(File.pathSeparator, entries);
  }

  /** As {@link #of(String, List)}, with another class path. */
  public static JvmCommand of(String main, List<String> jvmArgs, String classPath) {
    List<String> words = new ArrayList<>();
    words.add(java());
    if (classPath.equals(System.getProperty("java.class.path"))) {
      words.addAll(classArchive(ManagementFactory.getRuntimeMXBean().getInputArguments(), jvmArgs));
    }
    words.addAll(jvmArgs);
    Path argumentFile = classPath.length() > LONGEST_CLASS_PATH ? write(classPath) : null;
    words.addAll(argumentFile == null ? List.of("-cp", classPath) : List.of("@" + argumentFile));
    words.addAll(main(main, classPath));
    return new JvmCommand(words, argumentFile);
  }

  /**
   * The options with which a JVM reads its classes from an archive. Another JVM with the same class
   * path starts faster with them, too.
   *
   * @param own all options of that JVM
   * @param others the options of the other JVM; none are added if they choose an archive themselves
   */
  static List<String> classArchive(List<String> own, List<String> others) {
    return others.stream().anyMatch(SHARES_CLASSES.asMatchPredicate())
        ? List.of()
        : own.stream().filter(CLASS_ARCHIVE.asMatchPredicate()).toList();
  }

  /**
   * The path of this JVM's own {@code java}.
   *
   * @throws ConfigurationException if it is not there
   */
  public static String java() {
    Path folder = Path.of(System.getProperty("java.home"), "bin");
    for (String name : List.of("java", "java.exe")) {
      Path java = folder.resolve(name);
      if (Files.isExecutable(java)) {
        return java.toString();
      }
    }
    throw new ConfigurationException(
        "there is no java in " + folder + " to start processes with", null);
  }

  /**
   * The main class and its options. In an executable jar of Spring Boot, only Boot's own launcher
   * finds the classes.
   */
  private static List<String> main(String main, String classPath) {
    if (!isBootJar(classPath)) {
      return List.of(main);
    }
    List<String> words = new ArrayList<>(List.of("-Dloader.main=" + main));
    String more = System.getProperty("loader.path");
    if (more != null) {
      words.add("-Dloader.path=" + more);
    }
    words.add(BOOT_LAUNCHER);
    return words;
  }

  /** Whether a class path is one executable jar of Spring Boot's. */
  public static boolean isBootJar(String classPath) {
    if (!classPath.endsWith(".jar") || classPath.contains(File.pathSeparator)) {
      return false;
    }
    try (JarFile jar = new JarFile(classPath)) {
      Manifest manifest = jar.getManifest();
      String main = manifest == null ? null : manifest.getMainAttributes().getValue("Main-Class");
      return main != null && main.startsWith(BOOT_LOADER);
    } catch (IOException e) {
      return false;
    }
  }

  private static Path write(String classPath) {
    try {
      Path file = Files.createTempFile("warren-process-", ".args");
      String quoted = classPath.replace("\\", "\\\\").replace("\"", "\\\"");
      return Files.writeString(file, "-cp \"" + quoted + "\"\n", launcherCharset());
    } catch (IOException e) {
      throw new ConfigurationException(
          "the class path of a process cannot be written to a file: " + e, e);
    }
  }

  /** The words of the command; a caller may put others before them. */
  public List<String> words() {
    return words;
  }

  /** Deletes the file with the class path. Call it after the last process was started. */
  public void discard() {
    if (argumentFile != null) {
      try {
        Files.deleteIfExists(argumentFile);
      } catch (IOException e) { // deleted when this JVM ends
        argumentFile.toFile().deleteOnExit();
      }
    }
  }

  /** The launcher reads the file in the charset of file names, which on Windows is not UTF-8. */
  private static Charset launcherCharset() {
    String name = System.getProperty("sun.jnu.encoding");
    return name != null && Charset.isSupported(name)
        ? Charset.forName(name)
        : Charset.defaultCharset();
  }
}
