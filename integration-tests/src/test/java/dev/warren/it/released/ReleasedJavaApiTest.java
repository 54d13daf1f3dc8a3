package dev.warren.it.released;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.warren.it.kit.Ci;
import dev.warren.it.kit.ProjectFiles;
import japicmp.cmp.JApiCmpArchive;
import japicmp.cmp.JarArchiveComparator;
import japicmp.cmp.JarArchiveComparatorOptions;
import japicmp.config.Options;
import japicmp.model.JApiClass;
import japicmp.model.JApiCompatibilityChangeType;
import japicmp.model.JApiSemanticVersionLevel;
import japicmp.output.stdout.StdoutOutputGenerator;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A program that was written against a release compiles and links today, as japicmp judges it. The
 * release's side is compiled from Git's history.
 */
@Tag(Ci.SLOW)
class ReleasedJavaApiTest {

  /** The packages that programs may use, without those below them. All others are internal. */
  private static final List<String> API_PACKAGES =
      List.of(
          "dev.warren",
          "dev.warren.jdbc",
          "dev.warren.payload",
          "dev.warren.telemetry",
          "dev.warren.test",
          "dev.warren.worker",
          "dev.warren.worker.plain");

  /** The engine has no API, but the test kit's sources name its classes. */
  private static final List<String> MODULES =
      List.of("common", "worker", "jdbc", "engine", "testkit");

  private static final String CLASS_PATH = System.getProperty("java.class.path");

  @TempDir private Path folder;

  @ParameterizedTest
  @MethodSource("dev.warren.it.released.Release#all")
  void nothingOfItsApiIsGoneOrHasChanged(Release release) throws Exception {
    Path released = jar("released", List.of(compile(sourcesOf(release))));
    Path today =
        jar(
            "today",
            MODULES.stream()
                .map(module -> ProjectFiles.module(module + "/target/classes"))
                .toList());

    List<JApiClass> types = compare(released, today);

    types.removeIf(type -> type.getOldClass().isEmpty());
    assertThat(types).hasSizeGreaterThan(30);
    types.removeIf(type -> type.isBinaryCompatible() && type.isSourceCompatible());
    types.removeIf(ReleasedJavaApiTest::onlyGainsElementsWithDefaults);
    assertThat(types.isEmpty()).withFailMessage(() -> describe(release, types)).isTrue();
  }

  /** japicmp takes such an element of an annotation for an abstract method. */
  private static boolean onlyGainsElementsWithDefaults(JApiClass type) {
    return type.isBinaryCompatible()
        && type.getCompatibilityChanges().stream().allMatch(change -> change.isSourceCompatible())
        && type.getMethods().stream()
            .filter(method -> !method.isSourceCompatible())
            .allMatch(
                method ->
                    method.getOldMethod().isEmpty()
                        && method
                                .getNewMethod()
                                .orElseThrow()
                                .getMethodInfo2()
                                .getAttribute("AnnotationDefault")
                            != null)
        && type.getNewClass().orElseThrow().isAnnotation();
  }

  private static List<JApiClass> compare(Path released, Path today) {
    JarArchiveComparatorOptions options = new JarArchiveComparatorOptions();
    options.setClassPathMode(JarArchiveComparatorOptions.ClassPathMode.TWO_SEPARATE_CLASSPATHS);
    // A default body leaves every caller and every implementation as it is.
    options.addOverrideCompatibilityChange(
        new JarArchiveComparatorOptions.OverrideCompatibilityChange(
            JApiCompatibilityChangeType.METHOD_ABSTRACT_NOW_DEFAULT,
            true,
            true,
            JApiSemanticVersionLevel.MINOR));
    options.setOldClassPath(classPathAfter(released));
    options.setNewClassPath(classPathAfter(today));
    return new ArrayList<>(
        new JarArchiveComparator(options)
            .compare(
                new JApiCmpArchive(released.toFile(), "released"),
                new JApiCmpArchive(today.toFile(), "today")));
  }

  private static List<String> classPathAfter(Path jar) {
    return List.of((jar + File.pathSeparator + CLASS_PATH).split(File.pathSeparator));
  }

  private static String describe(Release release, List<JApiClass> broken) {
    Options options = Options.newDefault();
    options.setOutputOnlyModifications(true);
    return "! and * mark what breaks programs of %s; add and deprecate instead%n%s"
        .formatted(release.commit(), new StdoutOutputGenerator(options, broken).generate());
  }

  /** Returns a folder with the main sources of all modules. */
  private Path sourcesOf(Release release) throws IOException, InterruptedException {
    Path sources = folder.resolve("sources");
    Path zip = folder.resolve("sources.zip");
    if (!git("archive", "-0", "--output=" + zip, release.commit(), ":(glob)*/src/main/java/**")) {
      String message =
          "NO HISTORY: the Java API was not compared; it needs git and a full clone with "
              + release.commit();
      System.err.println(message);
      assumeTrue("true".equals(System.getenv("CI")), message);
      throw new IllegalStateException(message);
    }
    try (FileSystem archive = FileSystems.newFileSystem(zip)) {
      for (String module : MODULES) {
        Path root = archive.getPath(module, "src/main/java");
        if (Files.exists(root)) { // an early release lacks the later modules
          copy(root, sources);
        }
      }
    }
    return sources;
  }

  private static void copy(Path root, Path target) throws IOException {
    try (Stream<Path> files = Files.walk(root)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        if (Files.readString(file).contains("import kotlin.")) {
          continue; // internal, and these tests have no Kotlin; today's class stands in for it
        }
        Path copy = target.resolve(root.relativize(file).toString());
        Files.createDirectories(copy.getParent());
        Files.copy(file, copy);
      }
    }
  }

  private static boolean git(String... arguments) throws InterruptedException {
    List<String> command =
        new ArrayList<>(List.of("git", "-C", ProjectFiles.module("").toString()));
    command.addAll(List.of(arguments));
    try {
      Process git = new ProcessBuilder(command).redirectErrorStream(true).start();
      git.getInputStream().transferTo(System.err);
      return git.waitFor() == 0;
    } catch (IOException noGit) {
      return false;
    }
  }

  /** Compiles the API only. Of the internal classes that it names, javac reads the sources. */
  private Path compile(Path sources) throws IOException {
    Path classes = folder.resolve("classes");
    List<String> arguments =
        new ArrayList<>(
            List.of(
                "-proc:none",
                "-implicit:none",
                "-Xprefer:source",
                "-encoding",
                "UTF-8",
                "--release",
                "17",
                "-cp",
                CLASS_PATH,
                "-sourcepath",
                sources.toString(),
                "-d",
                classes.toString()));
    apiFiles(sources).forEach(file -> arguments.add(file.toString()));
    run("javac", arguments);
    return classes;
  }

  private Path jar(String name, List<Path> roots) throws IOException {
    Path jar = folder.resolve(name + ".jar");
    List<String> arguments = new ArrayList<>(List.of("--create", "--file=" + jar));
    for (Path root : roots) {
      for (Path file : apiFiles(root)) {
        arguments.addAll(List.of("-C", root.toString(), root.relativize(file).toString()));
      }
    }
    run("jar", arguments);
    return jar;
  }

  private static List<Path> apiFiles(Path root) throws IOException {
    List<Path> packages =
        API_PACKAGES.stream().map(name -> root.resolve(name.replace('.', '/'))).toList();
    try (Stream<Path> files = Files.walk(root)) {
      return files
          .filter(file -> Files.isRegularFile(file) && packages.contains(file.getParent()))
          .toList();
    }
  }

  private static void run(String tool, List<String> arguments) {
    StringWriter output = new StringWriter();
    PrintWriter writer = new PrintWriter(output, true);
    int status =
        ToolProvider.findFirst(tool)
            .orElseThrow()
            .run(writer, writer, arguments.toArray(String[]::new));
    assertThat(status).as("%s: %s", tool, output).isZero();
  }
}
