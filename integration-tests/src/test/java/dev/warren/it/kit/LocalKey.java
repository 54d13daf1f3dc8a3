package dev.warren.it.kit;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The key that producers without configured keys accept. */
public final class LocalKey {
  private static @Nullable String key;

  private LocalKey() {}

  /** Returns what {@code warren token} prints. */
  public static synchronized String read() {
    if (key == null) {
      key =
          CommandLine.output(
                  List.of(AppProcess.JAVA, "-jar", AppJar.CLI.file().toString(), "token"), Map.of())
              .strip();
    }
    return key;
  }

  /** Returns the header that shows the key. */
  public static Map<String, String> header() {
    return Map.of("Authorization", "Bearer " + read());
  }
}
