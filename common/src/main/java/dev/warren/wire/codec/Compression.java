package dev.warren.wire.codec;

import dev.warren.wire.codec.Decoded.Reason;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Set;
import java.util.zip.Inflater;
import java.util.zip.InflaterInputStream;
import org.jspecify.annotations.Nullable;

/**
 * Expands bodies that kombu compressed. Kombu uses the name gzip for zlib's format (RFC 1950).
 *
 * @see <a href="https://github.com/celery/kombu/blob/main/kombu/compression.py">compression.py</a>
 */
final class Compression {

  private static final Set<String> ZLIB = Set.of("application/x-gzip", "gzip", "zlib");
  private static final int BUFFER = 8 * 1024;

  private Compression() {}

  /**
   * Returns the expanded body.
   *
   * @param header the message's header {@code compression}; null if the body is not compressed
   * @param maxBytes the largest expanded body; expansion stops as soon as the body exceeds this
   *     size
   */
  static byte[] expand(byte[] body, @Nullable Object header, int maxBytes) {
    if (header == null) {
      return body;
    }
    if (!ZLIB.contains(header.toString())) {
      throw new MalformedException(
          Reason.UNSUPPORTED_ENCODING,
          "bodies compressed as '%s' are not supported: use zlib".formatted(header));
    }
    try (Inflater inflater = new Inflater();
        InputStream in =
            new InflaterInputStream(new ByteArrayInputStream(body), inflater, BUFFER)) {
      byte[] expanded = in.readNBytes(maxBytes);
      if (in.read() >= 0) {
        throw new MalformedException(
            Reason.TOO_LARGE,
            "the body has more bytes when expanded than warren.max-message-bytes allows (%d)"
                .formatted(maxBytes));
      }
      if (!inflater.finished()) { // it needs a dictionary
        throw broken();
      }
      return expanded;
    } catch (IOException e) { // it is truncated or corrupt
      throw broken();
    }
  }

  private static MalformedException broken() {
    return new MalformedException(
        Reason.UNSUPPORTED_ENCODING, "the body is not compressed as its header says");
  }
}
