package dev.warren;

import java.io.IOException;
import java.time.Instant;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Changes arguments and results on their way, for instance to encrypt or compress them. Callers and
 * workers need the same codecs; the broker, the engine and the store need none.
 *
 * <p>A codec gets each argument and each result by itself, as JSON in UTF-8. It never gets null.
 * Codecs encode in their order, and decode in reverse. Implementations must be thread-safe, and may
 * block.
 */
public interface PayloadCodec {

  /**
   * The header with which a store tells a repeated call from another call with the same id. Its
   * value is {@code method:digest}, and equal bodies of one task have equal digests by one method.
   * Without it, an encoded argument counts as the same.
   */
  String FINGERPRINT = "fingerprint";

  /**
   * The task that a value belongs to.
   *
   * @param isStored whether a store keeps the task, and the value with it
   * @param due the task's earliest start; null for now
   */
  record Owner(String taskId, boolean isStored, @Nullable Instant due) {}

  /** A service that a codec needs does not answer. A task that meets this waits in its queue. */
  final class UnavailableException extends IOException {
    private static final long serialVersionUID = 1L;

    /** Creates an exception that names the service. */
    public UnavailableException(String message, @Nullable Throwable cause) {
      super(message, cause);
    }
  }

  /** Returns the name that travels with each encoded value. It must never change. */
  String name();

  /**
   * Encodes a value. An exception fails the submission, or the task whose result this is.
   *
   * @param headers empty; what the codec puts here travels in clear text, and reaches {@link
   *     #decode}
   * @return {@code body} itself to leave the value as it is; then {@link #decode} is not called
   */
  byte[] encode(byte[] body, Map<String, String> headers, Owner owner) throws IOException;

  /**
   * Restores what {@link #encode} was given. After any exception but {@link UnavailableException},
   * a task fails. The exception's message is logged and shown.
   */
  byte[] decode(byte[] body, Map<String, String> headers) throws IOException;
}
