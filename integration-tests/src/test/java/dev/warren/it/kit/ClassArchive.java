package dev.warren.it.kit;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Class-data sharing for a program that tests start many times and end with {@code kill -9}. The
 * first start lists the classes that it loads, and later starts use an archive of them once that is
 * written. No start waits for it.
 */
final class ClassArchive {

  private final String libraries;
  private final Path classList = LoggedProcess.folder().resolve(TestBroker.uniqueName("classes"));
  private final Path archive = Path.of(classList + ".jsa");
  private boolean hasStarted;
  private LoggedProcess dump;

  ClassArchive(List<String> jars) {
    libraries = String.join(File.pathSeparator, jars);
    archive.toFile().deleteOnExit();
  }

  /** Returns the options of the next start, with the jars and then this folder as class path. */
  synchronized List<String> jvmOptions(Path classes) throws IOException {
    String classPath = libraries + File.pathSeparator + classes;
    if (!hasStarted) { // two JVMs would mix their lines
      hasStarted = true;
      return List.of("-XX:DumpLoadedClassList=" + classList, "-cp", classPath);
    }
    if (!Files.exists(classList)) {
      return List.of("-cp", classPath);
    }
    if (dump == null) {
      dump = startDump();
    }
    if (dump.isAlive()) {
      return List.of("-cp", classPath);
    }
    if (dump.awaitExit(Deadline.APP_STOP) != 0) {
      throw new AssertionError("the class archive could not be written\n" + dump.logTail());
    }
    return List.of("-XX:SharedArchiveFile=" + archive, "-cp", classPath);
  }

  private LoggedProcess startDump() throws IOException {
    String listed = Files.readString(classList);
    Path wholeLines =
        Files.writeString(
            Path.of(classList + ".whole"), listed.substring(0, listed.lastIndexOf('\n') + 1));
    return LoggedProcess.start(
        "class-archive",
        new ProcessBuilder(
            AppProcess.JAVA,
            "-Xshare:dump",
            "-XX:SharedClassListFile=" + wholeLines,
            "-XX:SharedArchiveFile=" + archive,
            "-cp",
            libraries));
  }
}
