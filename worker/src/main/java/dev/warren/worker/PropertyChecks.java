package dev.warren.worker;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Checks values of settings. Each method throws an error that names the property. */
final class PropertyChecks {

  private PropertyChecks() {}

  static void atLeast(String property, int least, @Nullable Integer value) {
    if (value != null && value < least) {
      throw new IllegalArgumentException(
          "%s must be at least %d: %d".formatted(property, least, value));
    }
  }

  static @Nullable Duration positive(String property, @Nullable Duration value) {
    if (value != null && (value.isNegative() || value.isZero())) {
      throw new IllegalArgumentException(property + " must be longer than 0: " + value);
    }
    return value;
  }

  static Duration notNegative(String property, @Nullable Duration value, Duration otherwise) {
    if (value != null && value.isNegative()) {
      throw new IllegalArgumentException(property + " must not be negative: " + value);
    }
    return value == null ? otherwise : value;
  }

  static double share(String property, double value) {
    if (!(value >= 0 && value < 1)) {
      throw new IllegalArgumentException(property + " must be at least 0 and below 1: " + value);
    }
    return value;
  }
}
