package dev.warren.cli.input;

import dev.warren.cli.exit.CliException;
import java.io.BufferedReader;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PushbackInputStream;
import java.nio.charset.Charset;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/**
 * The lines of a file, a pipe or standard input, however an editor has saved them. A byte order
 * mark, UTF-16 and UTF-32 are recognised. All else is UTF-8, unless the user names the encoding:
 * code pages cannot be told apart. Not thread-safe.
 */
public final class TextInput implements AutoCloseable {

  /** Stands for undecodable bytes: half of a surrogate pair is in no valid text. */
  private static final int UNDECODABLE = 0xDC00;

  private static final String MARK = "\uFEFF";

  /** What the copy command of Windows appends to a text. */
  private static final String END_OF_FILE = "\u001a";

  private final String name;
  private final Charset charset;
  private final String remedy;
  private final BufferedReader lines;
  private int number;

  private TextInput(String name, InputStream source, @Nullable Charset chosen, String remedy)
      throws IOException {
    PushbackInputStream bytes = new PushbackInputStream(source, 4);
    byte[] head = new byte[4];
    int length = bytes.readNBytes(head, 0, head.length);
    bytes.unread(head, 0, length);
    this.name = name;
    this.remedy = remedy;
    this.charset = charsetOf(HexFormat.of().formatHex(head, 0, length), chosen);
    this.lines =
        new BufferedReader(
            new InputStreamReader(
                bytes,
                charset
                    .newDecoder()
                    .onMalformedInput(CodingErrorAction.REPLACE)
                    .onUnmappableCharacter(CodingErrorAction.REPLACE)
                    .replaceWith(Character.toString(UNDECODABLE))));
  }

  /**
   * Opens what a command's argument names.
   *
   * @param file {@code -} is standard input
   * @param encoding the value of {@code --encoding}, or null
   * @throws CliException if it cannot be read
   */
  public static TextInput open(Path file, @Nullable Charset encoding) {
    return open(
        file, encoding, "Name its encoding, as --encoding windows-1252, or save it as UTF-8");
  }

  private static TextInput open(Path file, @Nullable Charset encoding, String remedy) {
    boolean isStandard = file.toString().equals("-");
    String name = isStandard ? "standard input" : file.toString();
    try {
      // A channel would seek, which a pipe refuses.
      return new TextInput(
          name, isStandard ? System.in : new FileInputStream(file.toFile()), encoding, remedy);
    } catch (IOException e) {
      throw CliException.usage("cannot read " + e.getMessage());
    }
  }

  /** Returns the text of a file of settings, for which no option names an encoding. */
  public static String ofSettings(Path file) {
    try (TextInput input = open(file, null, "Save it as UTF-8")) {
      return input.rest();
    }
  }

  /** Without a mark, the zero bytes of a first character from ASCII show the encoding. */
  private static Charset charsetOf(String head, @Nullable Charset chosen) {
    if (head.startsWith("efbbbf")) {
      return StandardCharsets.UTF_8;
    }
    if (head.matches("fffe0000|..000000")) {
      return Charset.forName("UTF-32LE");
    }
    if (head.matches("0000feff|000000..")) {
      return Charset.forName("UTF-32BE");
    }
    if (head.matches("(fffe|..00).*")) {
      return StandardCharsets.UTF_16LE;
    }
    if (head.matches("(feff|00).*")) {
      return StandardCharsets.UTF_16BE;
    }
    return chosen == null ? StandardCharsets.UTF_8 : chosen;
  }

  /**
   * Returns the next line, or null at the end. Blocks.
   *
   * @throws CliException if the line is not in the encoding
   */
  public @Nullable String line() {
    String line;
    try {
      line = lines.readLine();
    } catch (IOException e) {
      throw CliException.usage("cannot read " + name + ": " + e.getMessage());
    }
    if (line == null) {
      return null;
    }
    number++;
    if (line.equals(END_OF_FILE)) {
      return "";
    }
    if (line.codePoints().anyMatch(c -> c == UNDECODABLE)) {
      throw CliException.usage(
          "line %d of %s is not %s. %s".formatted(number, name, charset, remedy));
    }
    // Files that were joined have a mark at the beginning of each.
    return line.startsWith(MARK) ? line.substring(1) : line;
  }

  /** Returns all further lines, each with a line feed. Blocks. */
  public String rest() {
    StringBuilder text = new StringBuilder();
    for (String line = line(); line != null; line = line()) {
      text.append(line).append('\n');
    }
    return text.toString();
  }

  /** Returns the number of the last line that was read, from 1. */
  public int number() {
    return number;
  }

  @Override
  public void close() {
    try {
      lines.close();
    } catch (IOException e) {
      // all that was read is valid
    }
  }
}
