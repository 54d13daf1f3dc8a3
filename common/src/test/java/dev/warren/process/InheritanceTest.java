package dev.warren.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class InheritanceTest {

  /** Changes its defaults, and starts a child. Both print what they see. */
  private static final String PROGRAM =
      """
      package app;
      import dev.warren.process.*;
      import java.nio.file.Path;
      import java.util.*;
      public class Main {
        public static void main(String[] args) throws Exception {
          if (args.length == 0) {
            TimeZone.setDefault(TimeZone.getTimeZone("Pacific/Auckland"));
            Locale.setDefault(Locale.Category.FORMAT, Locale.GERMANY);
            System.setProperty("rate", "19");
            var command = JvmCommand.of("app.Main", List.of("-Down=child"));
            var words = command.words(Path.of("arguments"));
            var orders = command.inherit(new ProcessOrders(Map.of(), Map.of(), List.of()));
            orders.systemProperties().forEach((name, value) -> words.add(name + "=" + value));
            new ProcessBuilder(words).inheritIO().start().waitFor();
          } else {
            Map<String, String> system = new HashMap<>();
            Arrays.stream(args).forEach(one -> system.put(one.split("=")[0], one.split("=", 2)[1]));
            new ProcessOrders(Map.of(), system, List.of()).setSystemProperties();
          }
          System.out.printf("%s %s %.1f %s %s %s %s %s%n",
              java.nio.charset.Charset.defaultCharset(), TimeZone.getDefault().getID(), 1.5,
              System.getProperty("rate"), System.getProperty("text"),
              Main.class.desiredAssertionStatus(),
              String.class.getModule().isOpen("java.lang", Main.class.getModule()),
              System.getProperty("own"));
        }
      }
      """;

  @Test
  void aChildGetsEveryOptionButThoseThatItCannotShare() {
    List<String> shared =
        List.of(
            "--enable-preview",
            "--add-opens=java.base/java.lang=ALL-UNNAMED",
            "-ea:app...",
            "-Xss8m",
            "-Dfile.encoding=ISO-8859-1",
            "-XX:+UseCompactObjectHeaders",
            "-XX:ActiveProcessorCount=2");
    Stream<String> own =
        Stream.of(
            "-javaagent:a.jar",
            "-agentlib:jdwp=address=5005",
            "-Xrunjdwp:address=5005",
            "-Dcom.sun.management.jmxremote.port=9010",
            "-Xmx8g",
            "-XX:MaxRAMPercentage=75",
            "-XX:+UseZGC",
            "-Xlog:gc:gc.log",
            "-XX:StartFlightRecording",
            "-XX:+HeapDumpOnOutOfMemoryError",
            "-XX:ArchiveClassesAtExit=a.jsa",
            "-XX:Flags=flags",
            "-UsePerfData",
            "-Dspring.rabbitmq.password=secret",
            "-Ddev.warren.slot=3");

    assertThat(Inheritance.jvmOptions(Stream.concat(own, shared.stream()).toList()))
        .isEqualTo(shared);
  }

  @Tag("slow")
  @ParameterizedTest
  @ValueSource(strings = {"jar", "module", "source file"})
  void aChildIsTheSameProgramHoweverItsParentWasStarted(String how, @TempDir Path folder)
      throws Exception {
    Path source =
        Files.writeString(
            Files.createDirectory(folder.resolve("app")).resolve("Main.java"), PROGRAM);
    Path warren =
        Path.of(JvmCommand.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    Path classes = folder.resolve("classes");
    String quick = "-XX:TieredStopAtLevel=1";
    List<String> command =
        new ArrayList<>(
            List.of(
                JvmCommand.java(),
                quick,
                "-ea",
                "-Dfile.encoding=ISO-8859-1",
                "-Dtext=\"#a\\ b\"",
                "-Down=parent"));
    switch (how) {
      case "jar" -> {
        compile("-cp", warren, "-d", classes, source);
        Manifest manifest = new Manifest();
        Attributes main = manifest.getMainAttributes();
        main.putValue("Manifest-Version", "1.0");
        main.putValue("Main-Class", "app.Main");
        main.putValue("Add-Opens", "java.base/java.lang");
        main.putValue(
            "Class-Path",
            Stream.of(classes, warren)
                .map(path -> path.toUri().toString())
                .collect(Collectors.joining(" ")));
        new JarOutputStream(Files.newOutputStream(folder.resolve("app.jar")), manifest).close();
        command.addAll(List.of("-jar", "app.jar"));
      }
      case "module" -> {
        Path module =
            Files.writeString(
                folder.resolve("module-info.java"), "module app { requires java.management; }");
        compile("-cp", warren, "--add-reads=app=ALL-UNNAMED", "-d", classes, module, source);
        command.addAll(
            List.of(
                "--add-opens=java.base/java.lang=app",
                "--patch-module=app=" + warren,
                "-p",
                "classes",
                "-m",
                "app/app.Main"));
      }
      default ->
          command.addAll(
              List.of(
                  "--add-opens=java.base/java.lang=ALL-UNNAMED",
                  "-cp",
                  warren.toString(),
                  "app/Main.java"));
    }

    Path output = folder.resolve("output");
    Process parent =
        new ProcessBuilder(command)
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    try {
      assertThat(parent.waitFor(2, TimeUnit.MINUTES)).isTrue();
    } finally {
      parent.destroyForcibly();
    }

    String same = "ISO-8859-1 Pacific/Auckland 1,5 19 \"#a\\ b\" true true ";
    assertThat(Files.readAllLines(output)).endsWith(same + "child", same + "parent");
  }

  private static void compile(Object... options) {
    String[] words =
        Stream.concat(Stream.of("-proc:none", "-nowarn"), Stream.of(options).map(String::valueOf))
            .toArray(String[]::new);
    assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, words)).isZero();
  }
}
