package dev.warren.cli.up;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs real JVMs, because the wording of their log is no contract. */
class ArchiveWarningTest {

  @TempDir private static Path folder;
  private static ExtractedJar code;

  @BeforeAll
  static void makeArchive() throws Exception {
    code = new ExtractedJar(folder.resolve("app.jar"), folder.resolve("classes.jsa"));
    java(List.of("-XX:ArchiveClassesAtExit=" + code.archive()));
    assertThat(code.archive()).exists();
  }

  @Test
  void aRefusedArchiveIsReportedOnceWithCauseAndRemedy() throws Exception {
    assertThat(reports("-XX:+UseCompactObjectHeaders"))
        .singleElement()
        .asString()
        .startsWith("producer starts slower, because its JVM refuses the class archive: The ")
        .contains("UseCompactObjectHeaders")
        .endsWith("delete " + code.archive());
  }

  @Test
  void anArchiveThatIsUsedIsNotReported() throws Exception {
    assertThat(reports("-XX:+UseSerialGC")).isEmpty();
    assertThat(reports("--add-modules=java.sql")).isEmpty();
  }

  private static List<String> reports(String option) throws Exception {
    List<String> options = new ArrayList<>(code.jvmOptions());
    options.addAll(List.of(ArchiveWarning.JVM_OPTION, option));
    List<String> reports = new ArrayList<>();
    java(options).forEach(new ArchiveWarning("producer", code.archive(), reports::add));
    return reports;
  }

  private static List<String> java(List<String> options) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of(Machine.java(), "-Xmx64m"));
    command.addAll(options);
    command.add("-version");
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    List<String> lines = process.inputReader().readAllLines();
    assertThat(process.waitFor()).as("%s", lines).isZero();
    return lines;
  }
}
