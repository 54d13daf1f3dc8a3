package dev.warren.producer.web;

import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PushbackInputStream;
import java.io.Reader;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;

/**
 * Decodes a body, however an editor has saved it. A byte order mark decides; then the zero bytes
 * that the first character of JSON has in UTF-16 and UTF-32; then the charset of {@code
 * Content-Type}. Code pages cannot be told apart, so none is guessed.
 */
public final class BodyText {

  /** What to do about a body that cannot be decoded. */
  public static final String UNDECODABLE =
      "not UTF-8, nor in the charset that Content-Type names (as in application/json;charset=windows-1252)";

  private static final int HEAD = 4;
  private static final int MARK = 0xFEFF;

  private BodyText() {}

  /**
   * Returns the text of a stream, without a mark. Blocks for its first bytes. The reader throws
   * {@link CharacterCodingException} at bytes that are not in the encoding.
   */
  public static Reader reader(InputStream body, Charset declared) throws IOException {
    PushbackInputStream bytes = new PushbackInputStream(body, HEAD);
    byte[] head = bytes.readNBytes(HEAD);
    Charset charset = charsetOf(head, declared);
    int mark = markLength(head, charset);
    bytes.unread(head, mark, head.length - mark);
    return new InputStreamReader(bytes, charset.newDecoder());
  }

  /** Returns a body in UTF-8 without a mark; the same array if it is meant to be that already. */
  static byte[] utf8(byte[] body, Charset declared) throws CharacterCodingException {
    Charset charset = charsetOf(body, declared);
    int mark = markLength(body, charset);
    if (charset.equals(StandardCharsets.UTF_8)) {
      return mark == 0 ? body : Arrays.copyOfRange(body, mark, body.length);
    }
    return charset
        .newDecoder()
        .decode(ByteBuffer.wrap(body, mark, body.length - mark))
        .toString()
        .getBytes(StandardCharsets.UTF_8);
  }

  private static Charset charsetOf(byte[] body, Charset declared) {
    if (body.length < 2 || (body[0] > 0 && body[1] != 0)) {
      return declared;
    }
    String head = HexFormat.of().formatHex(body, 0, Math.min(HEAD, body.length));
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
    return head.matches("(feff|00).*") ? StandardCharsets.UTF_16BE : declared;
  }

  private static int markLength(byte[] body, Charset charset) {
    if (body.length == 0 || body[0] > 0 || !charset.name().startsWith("UTF-")) {
      return 0;
    }
    byte[] mark = Character.toString(MARK).getBytes(charset);
    return body.length >= mark.length && Arrays.equals(body, 0, mark.length, mark, 0, mark.length)
        ? mark.length
        : 0;
  }
}
