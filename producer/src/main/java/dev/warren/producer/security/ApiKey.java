package dev.warren.producer.security;

import dev.warren.schedule.Hash;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.regex.Pattern;

/**
 * The form of an API key: {@code wrn_} and 256 random bits. Nobody can try 2^256 keys, so its hash
 * needs neither a salt nor a slow function. For the same reason, keys that people invent are
 * refused.
 */
final class ApiKey {

  static final String PREFIX = "wrn_";

  private static final int BYTES = 32;
  private static final Pattern FORM = Pattern.compile(PREFIX + "[A-Za-z0-9_-]{43}");

  private ApiKey() {}

  /** Creates a key. */
  static String generate(SecureRandom random) {
    return PREFIX + secret(random);
  }

  /** 256 random bits, as text for a header. */
  static String secret(SecureRandom random) {
    byte[] bits = new byte[BYTES];
    random.nextBytes(bits);
    return Base64.getUrlEncoder().withoutPadding().encodeToString(bits);
  }

  static boolean hasForm(String text) {
    return FORM.matcher(text).matches();
  }

  static byte[] hash(String key) {
    return Hash.sha256().digest(key.getBytes(StandardCharsets.UTF_8));
  }
}
