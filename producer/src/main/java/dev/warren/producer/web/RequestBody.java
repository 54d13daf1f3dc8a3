package dev.warren.producer.web;

import dev.warren.WarrenSettings;
import dev.warren.wire.StrictJson;
import jakarta.servlet.http.HttpServletRequest;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.IllegalCharsetNameException;
import java.nio.charset.StandardCharsets;
import java.nio.charset.UnsupportedCharsetException;
import java.time.Duration;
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

  private static final Duration DEADLINE = Duration.ofSeconds(30);
  private static final int CHUNK = 8 * 1024;

  private final int maxBytes;

  RequestBody(WarrenSettings settings) {
    this.maxBytes = settings.maxMessageBytes();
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
      if (text.length > maxBytes) {
        throw tooLarge();
      }
      if (text.length > sent.length) {
        memory.grow(text.length - sent.length);
      }
      return text;
    } catch (CharacterCodingException e) {
      throw new ProblemException(Problem.MALFORMED_JSON, StrictJson.UNDECODABLE);
    } catch (SocketTimeoutException e) {
      throw late();
    } catch (IOException e) {
      throw broken();
    }
  }

  private byte[] bytes(HttpServletRequest request, InflightBytes.Share memory) throws IOException {
    long announced = request.getContentLengthLong();
    if (announced > maxBytes) {
      throw tooLarge();
    }
    long deadline = System.nanoTime() + DEADLINE.toNanos();
    ByteArrayOutputStream body = new ByteArrayOutputStream(CHUNK);
    byte[] chunk = new byte[CHUNK];
    InputStream in = request.getInputStream();
    for (int read = in.read(chunk); read >= 0; read = in.read(chunk)) {
      memory.grow(read);
      body.write(chunk, 0, read);
      if (body.size() > maxBytes) {
        throw tooLarge();
      }
      if (System.nanoTime() - deadline > 0) {
        throw late();
      }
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

  public static ProblemException broken() {
    return new ProblemException(
            Problem.BAD_REQUEST, "the body ends early, or has invalid HTTP framing")
        .closingConnection();
  }

  private static ProblemException late() {
    return new ProblemException(
            Problem.REQUEST_TIMEOUT,
            "the body did not arrive within %d s, or stopped".formatted(DEADLINE.toSeconds()))
        .closingConnection();
  }

  private ProblemException tooLarge() {
    return new ProblemException(
            Problem.PAYLOAD_TOO_LARGE,
            "the body has more than %d bytes (warren.max-message-bytes); send less, or raise it in all processes"
                .formatted(maxBytes))
        .with("maxBytes", maxBytes)
        .closingConnection();
  }
}
