package dev.warren.process;

import dev.warren.WarrenException.ConfigurationException;
import java.io.File;
import java.io.IOException;
import java.io.StringWriter;
import java.lang.management.ManagementFactory;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;
import org.jspecify.annotations.Nullable;

/**
 * A program that runs as {@code java Foo.java}. Its classes exist only in this JVM's memory, so
 * they are compiled once more for its children, into a folder that ends with this JVM. Thread-safe.
 */
final class SourceProgram {

  /** The system property in which the JDK's launcher names the source file. */
  static final String FILE = "jdk.launcher.sourcefile";

  private static final Pattern PACKAGE = Pattern.compile("(?m)^\\s*package\\s+([^\\s;]+)\\s*;");
  private static final Pattern COMPILER_OPTION =
      Pattern.compile("--(enable-preview|(module-path|add-exports|add-modules)=(?!ALL-DEFAULT).*)");

  private static @Nullable String compiled; // guarded by the class

  private SourceProgram() {}

  /**
   * Returns the class path of the program's own classes and resources.
   *
   * @throws ConfigurationException if its source is no longer what this JVM runs
   */
  static synchronized String classPath() {
    if (compiled == null) {
      Path file = Path.of(System.getProperty(FILE)).toAbsolutePath();
      try {
        compiled = compile(file);
      } catch (IOException e) {
        throw new ConfigurationException(
            "%s cannot be compiled for child processes: %s; start the program again, or compile it with javac"
                .formatted(file, e.getMessage()),
            e);
      }
    }
    return compiled;
  }

  private static String compile(Path file) throws IOException {
    long changed = Files.getLastModifiedTime(file).toMillis();
    if (changed > ManagementFactory.getRuntimeMXBean().getStartTime()
        && changed <= System.currentTimeMillis()) { // a later time is another machine's clock
      throw new IOException("it has changed since the program started");
    }
    String source =
        new String(Files.readAllBytes(file), Charset.defaultCharset()).replaceFirst("^#!.*", "");
    Path root = root(file, source);
    Path classes = Files.createTempDirectory("warren-classes-");
    classes.toFile().deleteOnExit();

    List<String> options = new ArrayList<>(List.of("-proc:none", "-d", classes.toString()));
    options.addAll(List.of("-cp", System.getProperty("java.class.path")));
    options.addAll(List.of("-sourcepath", root.toString(), "-Xprefer:source"));
    options.addAll(List.of("--source", String.valueOf(Runtime.version().feature())));
    options.addAll(
        Inheritance.jvmOptions().stream().filter(COMPILER_OPTION.asMatchPredicate()).toList());
    JavaFileObject unit =
        new SimpleJavaFileObject(file.toUri(), JavaFileObject.Kind.SOURCE) {
          @Override
          public CharSequence getCharContent(boolean ignoreEncodingErrors) {
            return source;
          }

          // The launcher takes a file of any name.
          @Override
          public boolean isNameCompatible(String simpleName, Kind kind) {
            return !simpleName.endsWith("-info");
          }
        };
    StringWriter errors = new StringWriter();
    boolean isCompiled =
        ToolProvider.getSystemJavaCompiler()
            .getTask(errors, null, null, options, null, List.of(unit))
            .call();
    try (Stream<Path> all = Files.walk(classes)) {
      all.forEach(path -> path.toFile().deleteOnExit());
    }
    if (!isCompiled) {
      throw new IOException(errors.toString().strip());
    }
    return classes + File.pathSeparator + root;
  }

  /** Returns the folder in which the launcher looks for the program's other files. */
  private static Path root(Path file, String source) {
    Path folder = file.resolveSibling(".").normalize();
    Matcher declared = PACKAGE.matcher(source);
    if (!declared.find()) {
      return folder;
    }
    Path packages = Path.of(declared.group(1).replace('.', '/'));
    return folder.endsWith(packages)
        ? folder.resolve("../".repeat(packages.getNameCount())).normalize()
        : folder;
  }
}
