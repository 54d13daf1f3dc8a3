package dev.warren.producer.web;

import dev.warren.WarrenSettings;
import dev.warren.wire.StrictJson;
import jakarta.servlet.http.HttpServletRequest;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.IllegalCharsetNameException;
import java.nio.charset.StandardCharsets;
import java.nio.charset.UnsupportedCharsetException;
import java.util.Objects;
import org.springframework.http.HttpHeaders;
import org.springframework.http.InvalidMediaTypeException;
import org.springframework.http.MediaType;
import org.springframework.stereotype.Component;

/**
 * Reads the body of a request. The size is limited to {@code warren.max-message-bytes}, whether or
 * not the length was announced, and so is the time. Blocks while it arrives.
 */
@Component
public final class RequestBody {

  private static final int CHUNK = 8 * 1024;

  private final LimitedBody.Limit limit;

  RequestBody(WarrenSettings settings) {
    this.limit =
        new LimitedBody.Limit(
            settings.maxMessageBytes(),
            "(warren.max-message-bytes); send less, or raise it in all processes");
  }

  /**
   * The whole body, in a form of Unicode.
   *
   * @param memory grows with the bytes that are read
   * @throws ProblemException if it is too large, late, encoded or incomplete
   */
  public byte[] read(HttpServletRequest request, InflightBytes.Share memory) {
    Charset declared = requirePlain(request);
    try {
      byte[] sent = bytes(request, memory);
      byte[] text =
          StrictJson.isUnicode(declared)
              ? sent
              : declared
                  .newDecoder()
                  .decode(ByteBuffer.wrap(sent))
                  .toString()
                  .getBytes(StandardCharsets.UTF_8);
      limit.require(text.length);
      if (text.length > sent.length) {
        memory.grow(text.length - sent.length);
      }
      return text;
    } catch (CharacterCodingException e) {
      throw new ProblemException(Problem.MALFORMED_JSON, StrictJson.UNDECODABLE);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private byte[] bytes(HttpServletRequest request, InflightBytes.Share memory) throws IOException {
    limit.require(request.getContentLengthLong());
    ByteArrayOutputStream body = new ByteArrayOutputStream(CHUNK);
    byte[] chunk = new byte[CHUNK];
    InputStream in = new LimitedBody(request.getInputStream(), limit, System::nanoTime);
    for (int read = in.read(chunk); read >= 0; read = in.read(chunk)) {
      memory.grow(read);
      body.write(chunk, 0, read);
    }
    return body.toByteArray();
  }

  /**
   * Refuses a body that is compressed, or in an unknown charset. Returns the charset it names, or
   * UTF-8.
   */
  public static Charset requirePlain(HttpServletRequest request) {
    String encoding = request.getHeader(HttpHeaders.CONTENT_ENCODING);
    if (encoding != null && !encoding.equalsIgnoreCase("identity")) {
      throw new ProblemException(
          Problem.UNSUPPORTED_MEDIA_TYPE,
          "Content-Encoding is not supported; send the body uncompressed");
    }
    try {
      MediaType type = MediaType.parseMediaType(String.valueOf(request.getContentType()));
      return Objects.requireNonNullElse(type.getCharset(), StandardCharsets.UTF_8);
    } catch (InvalidMediaTypeException
        | IllegalCharsetNameException
        | UnsupportedCharsetException e) {
      throw new ProblemException(
          Problem.UNSUPPORTED_MEDIA_TYPE,
          "Content-Type is invalid, or names an unknown charset; send UTF-8");
    }
  }
}
