package dev.warren.it.kit;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Options for a JVM that lives for seconds, and shares its processors with many others. The
 * tutorials and the compose stack run without them.
 */
public final class ShortLivedJvm {

  private static final Path HUGE_PAGES = Path.of("/sys/kernel/mm/transparent_hugepage/enabled");

  private ShortLivedJvm() {}

  /** The options, and then those of the caller. */
  public static String[] options(String... more) {
    List<String> options =
        new ArrayList<>(
            List.of(
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-XX:CompileThresholdScaling=4",
                "-XX:-UseDynamicNumberOfCompilerThreads", // reads the free memory again and again
                "-XX:-UsePerfData",
                "-XX:InitialRAMPercentage=0.2",
                "-Djavax.net.ssl.trustStore=NONE", // Spring AMQP reads it even without TLS
                "-XX:+UnlockDiagnosticVMOptions",
                "-XX:-BytecodeVerificationRemote",
                "-Dspring.backgroundpreinitializer.ignore=true"));
    if (Files.exists(HUGE_PAGES)) {
      options.add("-XX:+UseTransparentHugePages"); // page faults are slow in virtual machines
    }
    options.addAll(List.of(more));
    return options.toArray(String[]::new);
  }
}
