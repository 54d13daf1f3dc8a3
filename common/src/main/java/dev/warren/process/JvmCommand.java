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
import java.util.Map;
import java.util.Set;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The command that starts another JVM with the {@code java}, the code and the {@linkplain
 * Inheritance options} of this JVM. Immutable.
 */
public final class JvmCommand {

  /**
   * Variables that configure a JVM. A process must not get them: it inherits their options like all
   * others, without those that it cannot share.
   */
  public static final Set<String> VARIABLES =
      Set.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS");

  private static final String BOOT_LOADER = "org.springframework.boot.loader.";
  private static final String BOOT_LAUNCHER = BOOT_LOADER + "launch.PropertiesLauncher";

  /** The options that name an archive of classes, and keep the JVM quiet if it cannot use it. */
  private static final Pattern CLASS_ARCHIVE =
      Pattern.compile("-XX:(AOTCache|SharedArchiveFile)=.*|-Xlog:(aot|cds).*=off");

  /** All options that a JVM may refuse beside these. */
  private static final Pattern SHARES_CLASSES =
      Pattern.compile("-XX:(AOT|SharedArchive|ArchiveClasses).*|-Xshare:.*");

  private final String java = java();
  private final List<String> inherited;
  private final List<String> jvmArgs;
  private final List<String> main;

  private JvmCommand(List<String> inherited, List<String> jvmArgs, List<String> main) {
    this.inherited = List.copyOf(inherited);
    this.jvmArgs = List.copyOf(jvmArgs);
    this.main = List.copyOf(main);
  }

  /**
   * The command that runs a class.
   *
   * @param main the class's name
   * @param jvmArgs options that take precedence over the inherited ones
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
    if (System.getProperty(SourceProgram.FILE) != null) {
      return SourceProgram.classPath() + (own.isEmpty() ? "" : File.pathSeparator + own);
    }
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
    List<String> inherited = Inheritance.jvmOptions();
    if (classPath.equals(System.getProperty("java.class.path"))) {
      inherited.addAll(
          classArchive(ManagementFactory.getRuntimeMXBean().getInputArguments(), jvmArgs));
    }
    String mainModule = System.getProperty("jdk.module.main");
    if (mainModule != null && ModuleLayer.boot().findModule(mainModule).isPresent()) {
      inherited.add("--add-modules=" + mainModule);
    }
    if (!classPath.isEmpty()) {
      inherited.addAll(List.of("-cp", classPath));
    }
    return new JvmCommand(inherited, jvmArgs, main(main, classPath));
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
    if (classPath.isEmpty()) { // without -m, the working directory would become the class path
      String itsPackage = main.substring(0, Math.max(0, main.lastIndexOf('.')));
      for (Module module : ModuleLayer.boot().modules()) {
        if (module.getPackages().contains(itsPackage)) {
          return List.of("-m", module.getName() + "/" + main);
        }
      }
    }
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

  /**
   * Returns the words of the command for one process; a caller may put others before them. What the
   * process inherits goes into a file, because it may hold secrets, or be too long for a command.
   *
   * @param argumentFile a path that only this user can read. The caller deletes the file once the
   *     process has started
   */
  public List<String> words(Path argumentFile) throws IOException {
    String text = inherited.stream().map(JvmCommand::quoted).collect(Collectors.joining("\n"));
    Files.write(argumentFile, text.getBytes(launcherCharset()));
    List<String> words = new ArrayList<>(List.of(java, "@" + argumentFile));
    words.addAll(jvmArgs);
    words.addAll(main);
    return words;
  }

  private static String quoted(String word) {
    return '"'
        + word.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n").replace("\r", "\\r")
        + '"';
  }

  /** Returns the orders with the system properties that this JVM has now. */
  public ProcessOrders inherit(ProcessOrders orders) {
    Map<String, String> all = Inheritance.systemProperties(jvmArgs);
    all.putAll(orders.systemProperties());
    return new ProcessOrders(orders.properties(), all, orders.sources(), orders.defaults());
  }

  /** The launcher reads the file in the charset of file names, which on Windows is not UTF-8. */
  private static Charset launcherCharset() {
    String name = System.getProperty("sun.jnu.encoding");
    return name != null && Charset.isSupported(name)
        ? Charset.forName(name)
        : Charset.defaultCharset();
  }
}
