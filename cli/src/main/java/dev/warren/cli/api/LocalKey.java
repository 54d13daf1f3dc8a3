package dev.warren.cli.api;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The API key that this user's producers and consoles create if no keys are configured. */
public final class LocalKey {
  private LocalKey() {}

  /** Returns the path that the producer's {@code KeyFile} writes. */
  public static Path file(Map<String, String> environment) {
    String state = environment.getOrDefault("XDG_STATE_HOME", "");
    String home = environment.getOrDefault("HOME", System.getProperty("user.home"));
    Path folder = state.startsWith("/") ? Path.of(state) : Path.of(home, ".local", "state");
    return folder.resolve("warren").resolve("api.key");
  }

  /** Returns the key, or null if there is none yet. */
  public static @Nullable String read(Map<String, String> environment) {
    try {
      return Files.readString(file(environment)).strip();
    } catch (IOException e) {
      return null;
    }
  }
}
