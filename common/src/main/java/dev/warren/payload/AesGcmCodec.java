package dev.warren.payload;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.warren.PayloadCodec;
import dev.warren.WarrenException.ConfigurationException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Base64;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.Mac;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * Encrypts values with AES-256-GCM. One key encrypts, and all keys decrypt. Thread-safe.
 *
 * <p>A body is a random salt of 16 bytes, a random nonce of 12, the cipher text, and a tag of 16.
 * Its AES key is HMAC-SHA256 of the byte 1 and the salt, under the key that the header {@code key}
 * names. Each value has its own AES key because GCM allows only 2^32 random nonces for one key,
 * which a busy queue would use up in days.
 */
public final class AesGcmCodec implements PayloadCodec {

  /** The {@link #name()}. */
  public static final String NAME = "aes-gcm";

  private static final String KEY = "key";
  private static final String HMAC = "HmacSHA256";
  private static final Pattern ID = Pattern.compile("[A-Za-z0-9_.-]{1,64}");
  private static final int KEY_BYTES = 32;
  private static final int SALT_BYTES = 16;
  private static final int NONCE_BYTES = 12;
  private static final int HEAD_BYTES = SALT_BYTES + NONCE_BYTES;
  private static final int TAG_BYTES = 16;
  private static final int LARGE_BYTES = 1 << 20;
  private static final byte FOR_CIPHER = 1;
  private static final byte FOR_FINGERPRINT = 2;
  private static final byte FOR_HEAD = 3;

  private final SecureRandom random = new SecureRandom();
  private final String active;
  private final boolean isRepeatable;
  private final SortedMap<String, SecretKeySpec> keys = new TreeMap<>();

  /**
   * Creates a codec.
   *
   * @param active the id of the key that encrypts
   * @param keys by id; each is 32 bytes in Base64, as {@code openssl rand -base64 32} prints them
   * @throws ConfigurationException if an id or a key is invalid; it names the id
   */
  public AesGcmCodec(String active, Map<String, String> keys) {
    keys.forEach((id, text) -> this.keys.put(id, parse(id, text)));
    if (!keys.containsKey(active)) {
      // It is not quoted: a key in the place of its id must not reach a log.
      throw new ConfigurationException(
          "the active key must be the id of a key, one of " + this.keys.keySet(), null);
    }
    this.active = active;
    this.isRepeatable = false;
  }

  private AesGcmCodec(AesGcmCodec random) {
    this.keys.putAll(random.keys);
    this.active = random.active;
    this.isRepeatable = true;
  }

  /**
   * Returns a codec with these keys that gives equal values of one owner equal bytes. Salt and
   * nonce are then an HMAC of owner and value. So a reader can tell that such values are equal.
   */
  public AesGcmCodec repeatable() {
    return new AesGcmCodec(this);
  }

  private static SecretKeySpec parse(String id, String text) {
    if (!ID.matcher(id).matches()) {
      throw new ConfigurationException(
          "the id of a key has 1 to 64 letters, digits, dots, dashes or underscores", null);
    }
    String fault;
    try {
      byte[] key = Base64.getDecoder().decode(text.strip());
      if (key.length == KEY_BYTES) {
        return new SecretKeySpec(key, HMAC);
      }
      fault = "has " + key.length + " bytes";
    } catch (IllegalArgumentException e) { // its message quotes a part of the key
      fault = text.startsWith("${") ? "is a placeholder that has no value" : "is not Base64";
    }
    throw new ConfigurationException(
        "key '%s' %s; it must be 32 bytes in Base64, as from: openssl rand -base64 32"
            .formatted(id, fault),
        null);
  }

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public byte[] encode(byte[] body, Map<String, String> headers, Owner owner) throws IOException {
    try {
      byte[] head = head(body, owner);
      byte[] encoded = Arrays.copyOf(head, HEAD_BYTES + body.length + TAG_BYTES);
      cipher(Cipher.ENCRYPT_MODE, active, head)
          .doFinal(input(body), ByteBuffer.wrap(encoded).position(HEAD_BYTES));
      headers.put(KEY, active);
      if (owner.isStored()) {
        headers.put(FINGERPRINT, active + ":" + fingerprint(body, owner.taskId()));
      }
      return encoded;
    } catch (GeneralSecurityException e) {
      throw new IOException("this JDK cannot encrypt with AES-256-GCM: " + e, e);
    }
  }

  private byte[] head(byte[] body, Owner owner) throws GeneralSecurityException, IOException {
    if (isRepeatable) {
      return Arrays.copyOf(digest(FOR_HEAD, body, owner.taskId()), HEAD_BYTES);
    }
    byte[] head = new byte[HEAD_BYTES];
    random.nextBytes(head);
    return head;
  }

  private byte[] digest(byte purpose, byte[] body, String taskId)
      throws GeneralSecurityException, IOException {
    Mac mac = mac(active, purpose);
    mac.update((taskId + "\n").getBytes(UTF_8));
    return mac.doFinal(body);
  }

  /** Includes the task's id, so that nobody can tell which tasks have equal values. */
  private String fingerprint(byte[] body, String taskId)
      throws GeneralSecurityException, IOException {

    return Base64.getUrlEncoder()
        .withoutPadding()
        .encodeToString(Arrays.copyOf(digest(FOR_FINGERPRINT, body, taskId), TAG_BYTES));
  }

  @Override
  public byte[] decode(byte[] body, Map<String, String> headers) throws IOException {
    String id = headers.getOrDefault(KEY, "");
    if (body.length < HEAD_BYTES + TAG_BYTES) {
      throw new IOException("the value that key '%s' has encrypted is cut off".formatted(id));
    }
    try {
      byte[] decoded = new byte[body.length - HEAD_BYTES - TAG_BYTES];
      cipher(Cipher.DECRYPT_MODE, id, body)
          .doFinal(input(body).position(HEAD_BYTES), ByteBuffer.wrap(decoded));
      return decoded;
    } catch (AEADBadTagException e) {
      throw new IOException(
          "key '%s' does not fit: the sender has another key with this id, or the value was changed"
              .formatted(id),
          e);
    } catch (GeneralSecurityException e) {
      throw new IOException("this JDK cannot decrypt with AES-256-GCM: " + e, e);
    }
  }

  /**
   * The JDK uses the processor's AES instructions only after thousands of calls. It takes a
   * read-only buffer in small slices, and so gets there within the first large value.
   */
  private static ByteBuffer input(byte[] bytes) {
    ByteBuffer buffer = ByteBuffer.wrap(bytes);
    return bytes.length < LARGE_BYTES ? buffer : buffer.asReadOnlyBuffer();
  }

  private Cipher cipher(int mode, String id, byte[] head)
      throws GeneralSecurityException, IOException {
    Mac mac = mac(id, FOR_CIPHER);
    mac.update(head, 0, SALT_BYTES);
    Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
    cipher.init(
        mode,
        new SecretKeySpec(mac.doFinal(), "AES"),
        new GCMParameterSpec(Byte.SIZE * TAG_BYTES, head, SALT_BYTES, NONCE_BYTES));
    return cipher;
  }

  private Mac mac(String id, byte purpose) throws GeneralSecurityException, IOException {
    SecretKeySpec key = keys.get(id);
    if (key == null) {
      throw new IOException(
          "key '%s' is unknown; add it to this process, which has %s".formatted(id, keys.keySet()));
    }
    Mac mac = Mac.getInstance(HMAC);
    mac.init(key);
    mac.update(purpose);
    return mac;
  }
}
