package dev.warren.cli.input;

import dev.warren.cli.exit.CliException;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The arguments of the process, whatever the locale. Java decodes them by the locale, and puts a
 * replacement character where that fails.
 */
public final class TypedArguments {

  private static final char REPLACEMENT = 0xFFFD;

  private TypedArguments() {}

  /**
   * Returns the arguments as they were typed.
   *
   * @throws CliException if one is neither in the locale's encoding nor in UTF-8
   */
  public static String[] of(String[] decoded) {
    if (Arrays.stream(decoded).allMatch(word -> word.indexOf(REPLACEMENT) < 0)) {
      return decoded;
    }
    try {
      return restored(decoded, Files.readAllBytes(Path.of("/proc/self/cmdline")));
    } catch (IOException e) {
      return restored(decoded, new byte[0]);
    }
  }

  /** {@code commandLine} has the bytes of all words of the process, with a zero after each. */
  static String[] restored(String[] decoded, byte[] commandLine) {
    String[] raw = new String(commandLine, StandardCharsets.ISO_8859_1).split("\0", -1);
    int first = raw.length - 1 - decoded.length;
    String[] words = decoded.clone();
    for (int i = 0; i < words.length; i++) {
      if (words[i].indexOf(REPLACEMENT) >= 0) {
        String word = first < 0 ? null : utf8(raw[first + i]);
        if (word == null) {
          throw CliException.usage(
              "the argument '%s' is not UTF-8. Set the terminal to UTF-8, or convert it with iconv"
                  .formatted(words[i]));
        }
        words[i] = word;
      }
    }
    return words;
  }

  private static @Nullable String utf8(String bytes) {
    try {
      return StandardCharsets.UTF_8
          .newDecoder()
          .decode(StandardCharsets.ISO_8859_1.encode(bytes))
          .toString();
    } catch (CharacterCodingException e) {
      return null;
    }
  }
}
