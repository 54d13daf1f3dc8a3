package dev.warren.worker;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * An amount of memory in a worker's settings. Unlike Spring's type for sizes, it needs no Spring.
 */
public record MemorySize(long bytes) {

  private static final List<String> UNITS = List.of("B", "KB", "MB", "GB", "TB");
  private static final Pattern SIZE = Pattern.compile("([0-9]+) *([KMGT]?B)?");

  /**
   * Parses a size such as {@code 512MB}. A {@code KB} is 1,024 bytes, and a bare number counts
   * bytes.
   *
   * @return null for a blank text
   * @throws IllegalArgumentException if the text is no such size
   */
  public static @Nullable MemorySize valueOf(String text) {
    if (text.isBlank()) {
      return null;
    }
    Matcher size = SIZE.matcher(text.strip());
    if (!size.matches()) {
      throw new IllegalArgumentException(
          "'%s' is no size; write a whole number with one of the units %s".formatted(text, UNITS));
    }
    long unit = size.group(2) == null ? 1 : 1L << (10 * UNITS.indexOf(size.group(2)));
    return new MemorySize(Math.multiplyExact(Long.parseLong(size.group(1)), unit));
  }

  /** Returns so many bytes. Spring calls it for a number in YAML. */
  public static MemorySize valueOf(Integer bytes) {
    return new MemorySize(bytes);
  }

  /** Returns so many bytes. Spring calls it for a large number in YAML. */
  public static MemorySize valueOf(Long bytes) {
    return new MemorySize(bytes);
  }
}
