package dev.warren.cli.installation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The script {@code ./warren} in a new checkout, with programs that only say who they are. */
class LauncherTest {

  @TempDir private Path machine;

  @Test
  void anOlderJavaIsRefusedWithTheRemedyBeforeAnythingIsBuilt() throws Exception {
    assertThat(failureWith("21.0.5", "3.10.3"))
        .contains("is Java 21, which is too old", "Install JDK 25")
        .doesNotContain("building");
  }

  @ParameterizedTest
  @CsvSource({"3.10.3, mvn", "3.11.0, mvn", "3.9.16, mvnw", "3.x, mvnw"})
  void theWrapperBuildsUnlessTheInstalledMavenIsNewEnough(String maven, String builder)
      throws Exception {
    assertThat(failureWith("25.0.3", maven)).contains("this is " + builder + "\n");
  }

  private String failureWith(String java, String maven) throws Exception {
    program("jdk/bin/java");
    program("jdk/bin/javac");
    Files.writeString(machine.resolve("jdk/release"), "JAVA_VERSION=\"" + java + "\"\n");
    program("maven/bin/mvn");
    program("maven/lib/maven-core-" + maven + ".jar");
    program("checkout/mvnw");
    Path script = Files.copy(Path.of("../warren"), machine.resolve("checkout/warren"));
    Path output = machine.resolve("output");
    ProcessBuilder launcher =
        new ProcessBuilder("sh", script.toString(), "up")
            .redirectErrorStream(true)
            .redirectOutput(output.toFile());
    launcher.environment().put("JAVA_HOME", machine.resolve("jdk").toString());
    launcher.environment().put("PATH", machine.resolve("maven/bin") + ":" + System.getenv("PATH"));
    Process process = launcher.start();

    assertThat(process.waitFor(Duration.ofSeconds(60))).isTrue();
    assertThat(process.exitValue()).isOne();
    return Files.readString(output);
  }

  private void program(String name) throws IOException {
    Path file = machine.resolve(name);
    Files.createDirectories(file.getParent());
    Files.writeString(file, "#!/bin/sh\necho this is " + file.getFileName() + "\nexit 1\n");
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
  }
}
