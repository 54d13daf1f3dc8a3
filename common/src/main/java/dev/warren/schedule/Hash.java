package dev.warren.schedule;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.UUID;

/**
 * Numbers and ids that all producers and workers derive alike from a text.
 *
 * @param number the first eight bytes of the text's SHA-256
 */
public record Hash(long number) {

  private static final UUID TICKS = UUID.fromString("4508d06b-41e6-4cef-b0be-f284fc6511ee");

  public static Hash of(String text) {
    return new Hash(ByteBuffer.wrap(sha256().digest(bytes(text))).getLong());
  }

  /** The number as 16 hexadecimal digits. */
  public String hex() {
    return HexFormat.of().toHexDigits(number);
  }

  /** A number from 0 to {@code bound - 1}. */
  public long below(long bound) {
    return Long.remainderUnsigned(number, bound);
  }

  /** The UUID of version 5 (RFC 9562) of a name among the ticks of schedules. */
  public static UUID uuid(String name) {
    return uuid(TICKS, name);
  }

  /** The UUID of version 5 (RFC 9562) of a name in a namespace. */
  public static UUID uuid(UUID namespace, String name) {
    MessageDigest digest = digest("SHA-1");
    digest.update(
        ByteBuffer.allocate(16)
            .putLong(namespace.getMostSignificantBits())
            .putLong(namespace.getLeastSignificantBits())
            .flip());
    ByteBuffer hash = ByteBuffer.wrap(digest.digest(bytes(name)));
    long high = hash.getLong();
    long low = hash.getLong();
    return new UUID(
        high & 0xFFFFFFFFFFFF0FFFL | 0x5000L, low & 0x3FFFFFFFFFFFFFFFL | 0x8000000000000000L);
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  /** Returns a new SHA-256 digest. */
  public static MessageDigest sha256() {
    return digest("SHA-256");
  }

  private static MessageDigest digest(String algorithm) {
    try {
      return MessageDigest.getInstance(algorithm);
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java has " + algorithm, e);
    }
  }
}
