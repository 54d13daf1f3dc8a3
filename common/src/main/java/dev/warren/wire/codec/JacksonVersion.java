package dev.warren.wire.codec;

import dev.warren.WarrenException.ConfigurationException;
import org.jspecify.annotations.NullMarked;

/** Refuses a Jackson with which Warren would start, and then fail at each call. */
@NullMarked
final class JacksonVersion {

  private JacksonVersion() {}

  /** Looks for a class of each oldest version, because a shaded jar has no version numbers. */
  static void require(ClassLoader loader) {
    try {
      Class.forName("tools.jackson.databind.ser.std.DelegatingSerializer", false, loader);
      Class.forName("com.fasterxml.jackson.annotation.JsonSerializeAs", false, loader);
    } catch (ClassNotFoundException e) {
      throw new ConfigurationException(
          "Warren needs jackson-databind 3.1 and jackson-annotations 2.21, or later ones; set these versions in your build",
          e);
    }
  }
}
