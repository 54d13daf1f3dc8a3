package dev.warren.producer.deadletter;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import com.fasterxml.jackson.annotation.JsonProperty;
import dev.warren.producer.security.Scope;
import dev.warren.rabbit.connection.AmqpMessages;
import dev.warren.transport.DeadLetter;
import dev.warren.wire.SecretCalls;
import dev.warren.wire.WireFormat;
import dev.warren.wire.codec.Secrets;
import dev.warren.wire.codec.WireMessage;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.StandardCharsets;
import java.security.Principal;
import java.util.Base64;
import java.util.Date;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A dead letter as callers see it. Fields that the message does not have are null.
 *
 * @param key identifies the message in paths, as long as it is here
 * @param reason a code for the reason; the broker's own if the broker dead-lettered it
 * @param detail describes the reason for people
 * @param worker the worker that dead-lettered it
 * @param time when it was dead-lettered
 * @param task the name of its task
 * @param id the task's id
 * @param size the size of the body in bytes
 * @param truncated whether the body is truncated here
 * @param body the body, if it is UTF-8
 * @param bodyBase64 the body otherwise
 * @param headers its headers, if a single message is shown
 */
public record DeadLetterView(
    String key,
    @Nullable String reason,
    @Nullable String detail,
    @Nullable String worker,
    @Nullable String time,
    @Nullable String task,
    @Nullable String id,
    @Nullable String contentType,
    @Nullable String replyTo,
    int size,
    boolean truncated,
    @JsonInclude(Include.NON_NULL) @Nullable String body,
    @JsonInclude(Include.NON_NULL) @Nullable String bodyBase64,
    @JsonInclude(Include.NON_NULL) @Nullable Map<String, @Nullable Object> headers) {

  /** The view in a list. */
  static DeadLetterView brief(DeadLetter letter, SecretCalls secrets) {
    return of(letter, null, secrets);
  }

  /** The view of a single message. */
  static DeadLetterView whole(DeadLetter letter, SecretCalls secrets) {
    return of(letter, letter.message().headers(), secrets);
  }

  /**
   * The view for a caller. Headers and body need the scope {@code read-args}, or {@code admin},
   * which alone gave access to dead letters at first.
   */
  DeadLetterView shownTo(Principal caller) {
    return Scope.READ_ARGS.isGrantedTo(caller) || Scope.ADMIN.isGrantedTo(caller)
        ? this
        : new DeadLetterView(
            key,
            reason,
            detail,
            worker,
            time,
            task,
            id,
            contentType,
            replyTo,
            size,
            truncated,
            null,
            null,
            null);
  }

  /** True if the caller may not see headers and body, else null. */
  @JsonProperty("redacted")
  @JsonInclude(Include.NON_NULL)
  public @Nullable Boolean redacted() {
    return body == null && bodyBase64 == null ? true : null;
  }

  static @Nullable String task(WireMessage message) {
    return text(message, "task");
  }

  static @Nullable String reason(WireMessage message) {
    String reason = text(message, "x-warren-reason");
    return reason == null ? text(message, "x-first-death-reason") : reason;
  }

  private static DeadLetterView of(
      DeadLetter letter, @Nullable Map<String, @Nullable Object> headers, SecretCalls calls) {
    WireMessage message = letter.message();
    LetterSecrets secrets = new LetterSecrets(calls, task(message));
    String plain = text(message.body(), letter.isCut());
    String text =
        plain != null ? secrets.body(plain) : secrets.mayBeInBytes() ? Secrets.HIDDEN : null;
    String time = text(message, "x-warren-time");
    return new DeadLetterView(
        letter.key(),
        reason(message),
        text(message, "x-warren-detail"),
        text(message, "x-warren-worker"),
        time == null ? deathTime(message) : time,
        task(message),
        WireFormat.taskId(message),
        message.contentType(),
        message.replyTo(),
        letter.size(),
        letter.isCut(),
        text,
        text == null ? Base64.getEncoder().encodeToString(message.body()) : null,
        headers == null ? null : secrets.headers(headers));
  }

  private static @Nullable String text(WireMessage message, String header) {
    return message.headers().get(header) instanceof String text ? text : null;
  }

  /** The reason that the broker records in a message that it dead-letters. */
  private static @Nullable String deathTime(WireMessage message) {
    Map<?, ?> death = AmqpMessages.lastDeath(message);
    return death != null && death.get("time") instanceof Date time
        ? time.toInstant().toString()
        : null;
  }

  /**
   * The body as text, or null if it is not UTF-8. The last character of a truncated body may be
   * missing.
   */
  private static @Nullable String text(byte[] body, boolean isCut) {
    CharsetDecoder decoder = StandardCharsets.UTF_8.newDecoder(); // reports what it cannot decode
    CharBuffer text = CharBuffer.allocate(body.length);
    boolean isText = !decoder.decode(ByteBuffer.wrap(body), text, !isCut).isError();
    return isText ? text.flip().toString() : null;
  }
}
