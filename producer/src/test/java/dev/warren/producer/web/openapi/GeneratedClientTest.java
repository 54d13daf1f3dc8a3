package dev.warren.producer.web.openapi;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.producer.web.ApiTest;
import dev.warren.producer.web.Http;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.core.io.ClassPathResource;

/** A client that is generated from the API's document compiles, and understands the answers. */
@ApiTest
class GeneratedClientTest {

  /** Maven puts it there. */
  private static final Path GENERATOR = Path.of("target/tools/openapi-generator-cli.jar");

  private static final String OPTIONS =
      "library=native,openApiNullable=false,useJakartaEe=true,hideGenerationTimestamp=true";

  private final Http http;
  private final int port;
  @TempDir private Path folder;

  @Autowired
  GeneratedClientTest(@LocalServerPort int port) {
    this.port = port;
    this.http = new Http(port);
  }

  @Test
  @Timeout(400)
  void itSubmitsTasksAndReadsThemAndTheirProblems() throws Exception {
    assertThat(GENERATOR).as("made by mvn process-test-classes").exists();
    Path document = folder.resolve("openapi.json");
    Files.writeString(document, http.get("/api/v1/openapi").json().toString());
    generate(document);
    Path classes = compile();

    URL[] path = {classes.toUri().toURL()};
    try (URLClassLoader loader = new URLClassLoader(path, getClass().getClassLoader())) {
      loader
          .loadClass("Caller")
          .getMethod("main", String[].class)
          .invoke(null, (Object) new String[] {"http://127.0.0.1:" + port});
    }
  }

  private void generate(Path document) throws IOException, InterruptedException {
    Path log = folder.resolve("generator.log");
    Process generator =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-jar",
                GENERATOR.toString(),
                "generate",
                "--generator-name=java",
                "--input-spec=" + document,
                "--output=" + folder.resolve("client"),
                "--additional-properties=" + OPTIONS,
                "--global-property=apis,models,supportingFiles")
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    try {
      assertThat(generator.waitFor(300, TimeUnit.SECONDS)).isTrue();
      assertThat(generator.exitValue()).as(() -> read(log)).isZero();
    } finally {
      generator.destroyForcibly();
    }
  }

  private static String read(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      return e.toString();
    }
  }

  private Path compile() throws IOException {
    Path classes = Files.createDirectory(folder.resolve("classes"));
    List<String> arguments =
        new ArrayList<>(
            List.of("-nowarn", "-proc:none", "-d", classes.toString(), "-cp", classPath()));
    arguments.add(new ClassPathResource("client/Caller.java").getFile().toString());
    try (Stream<Path> files = Files.walk(folder.resolve("client/src/main"))) {
      files.map(Path::toString).filter(file -> file.endsWith(".java")).forEach(arguments::add);
    }
    JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    assertThat(compiler.run(null, null, null, arguments.toArray(new String[0]))).isZero();
    return classes;
  }

  /** Surefire's own class path has a single jar, which names the others. */
  private static String classPath() {
    return System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"));
  }
}
