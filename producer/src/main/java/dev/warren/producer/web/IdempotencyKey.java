package dev.warren.producer.web;

import dev.warren.engine.task.Idempotency;
import dev.warren.schedule.Hash;
import jakarta.servlet.http.HttpServletRequest;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.Principal;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.http.ResponseEntity;

/**
 * Identifies a repeated request by its {@code Idempotency-Key}, its caller, and a digest of method,
 * path and body.
 *
 * @param key a digest of the caller's name, and the header's value
 * @see <a
 *     href="https://datatracker.ietf.org/doc/html/draft-ietf-httpapi-idempotency-key-header-07">The
 *     Idempotency-Key HTTP Header Field</a>
 */
public record IdempotencyKey(String key) {

  static final String HEADER = "Idempotency-Key";

  /** The header of an answer that repeats the answer of an earlier request. */
  public static final String REPLAYED = "Idempotent-Replayed";

  private static final Pattern VISIBLE = Pattern.compile("[\\x21-\\x7E]{1,255}");

  /** Up to 255 characters in quotes; a quote or a backslash among them is escaped. */
  private static final Pattern QUOTED = Pattern.compile("\"((?:[^\"\\\\]|\\\\[\"\\\\]){0,255}+)\"");

  /**
   * The key of a request; null without the header.
   *
   * @throws ProblemException {@code invalid-parameter} if it is not 1 to 255 visible ASCII
   *     characters, with or without quotes, or there are several
   */
  public static @Nullable IdempotencyKey of(HttpServletRequest request) {
    List<String> headers = Collections.list(request.getHeaders(HEADER));
    if (headers.isEmpty()) {
      return null;
    }
    String key = headers.size() == 1 ? unquoted(headers.get(0).strip()) : "";
    if (!VISIBLE.matcher(key).matches()) {
      throw new ProblemException(
              Problem.INVALID_PARAMETER,
              "the header Idempotency-Key must occur once, with 1 to 255 visible ASCII"
                  + " characters, in double quotes or without any")
          .with("parameter", HEADER);
    }
    Principal caller = request.getUserPrincipal();
    return new IdempotencyKey(
        hex(Hash.sha256(), caller == null ? "" : caller.getName()) + " " + key);
  }

  /** The key and fingerprint of a request whose body has been read. */
  public static @Nullable Idempotency of(HttpServletRequest request, byte[] body) {
    IdempotencyKey key = of(request);
    return key == null ? null : key.of(digest(request), body);
  }

  /** Begins the answer 202, with the path of what was accepted. */
  public static ResponseEntity.BodyBuilder accepted(String path, boolean isReplayed) {
    ResponseEntity.BodyBuilder answer = ResponseEntity.accepted().location(URI.create(path));
    return isReplayed ? answer.header(REPLAYED, "true") : answer;
  }

  /** A digest of method and path, to which the caller adds the body. */
  public static MessageDigest digest(HttpServletRequest request) {
    MessageDigest digest = Hash.sha256();
    String path = request.getRequestURI().substring(BasePath.of(request).length());
    String line = request.getMethod() + " " + path + "\n"; // without the prefix of a proxy
    digest.update(line.getBytes(StandardCharsets.UTF_8));
    return digest;
  }

  /**
   * Combines this key with the digest of the request.
   *
   * @param rest bytes of the body that are not yet in the digest
   */
  public Idempotency of(MessageDigest digest, byte[] rest) {
    return new Idempotency(key, HexFormat.of().formatHex(digest.digest(rest)));
  }

  /** The text of a string in Structured Fields (RFC 9651); empty if it is malformed. */
  private static String unquoted(String text) {
    if (!text.startsWith("\"")) {
      return text;
    }
    Matcher quoted = QUOTED.matcher(text);
    return quoted.matches() ? quoted.group(1).replaceAll("\\\\(.)", "$1") : "";
  }

  /** Hashes a name, which may have any length and any characters. */
  private static String hex(MessageDigest digest, String text) {
    return HexFormat.of().formatHex(digest.digest(text.getBytes(StandardCharsets.UTF_8)));
  }
}
