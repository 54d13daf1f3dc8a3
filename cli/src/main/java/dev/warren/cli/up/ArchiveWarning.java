package dev.warren.cli.up;

import java.nio.file.Path;
import java.util.function.Consumer;

/**
 * Reads the output of one JVM, and reports once if that JVM refuses its class archive. Not
 * thread-safe.
 */
final class ArchiveWarning implements Consumer<String> {

  /** Makes a JVM log why it refuses an archive, with each message on one line. */
  static final String JVM_OPTION = "-Xlog:cds*=warning:stderr:level,tags:foldmultilines=true";

  /** The first warning names the cause. Errors also appear when only the module graph is unused. */
  private static final String PREFIX = "[warning][cds";

  private final String name;
  private final Path archive;
  private final Consumer<String> report;
  private boolean isReported;

  ArchiveWarning(String name, Path archive, Consumer<String> report) {
    this.name = name;
    this.archive = archive;
    this.report = report;
  }

  @Override
  public void accept(String line) {
    if (isReported || !line.startsWith(PREFIX)) {
      return;
    }
    isReported = true;
    String cause = line.replaceFirst("^(\\[[^]]*])+ (.*\\\\n)?", "").replaceFirst("\\.$", "");
    report.accept(
        ("%s starts slower, because its JVM refuses the class archive: %s. Remove the JVM option"
                + " that causes this, or if you gave none, delete %s")
            .formatted(name, cause, archive));
  }
}
