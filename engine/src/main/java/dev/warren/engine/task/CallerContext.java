package dev.warren.engine.task;

import dev.warren.wire.ContextHeaders;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Tells callers apart, so that nobody gets another's work. One rule holds for ids, idempotency
 * keys, unique keys and debounce keys: calls merge only if their contexts agree. Otherwise a key
 * that the caller has named is refused.
 *
 * @param headers of which {@link ContextHeaders} says which count
 * @param key the call's key, which may name a tenant too; empty if it has none
 */
@NullMarked
public record CallerContext(JsonNode headers, String key) {

  public static CallerContext of(TaskOptions options) {
    return of(options.headers(), options.flow().key());
  }

  /** As above, for the headers in the row of a task. */
  public static CallerContext of(@Nullable String headers, String key) {
    return new CallerContext(ExactJson.read(headers == null ? "{}" : headers), key);
  }

  /** As above, for the options of a call as its client has sent them. */
  public static CallerContext of(JsonNode options) {
    return new CallerContext(options.path("headers"), options.path("key").asString(""));
  }

  /** Returns the reason for refusing a call, such as for its "unique key". */
  public static String refusal(String kindOfKey) {
    return "its %s is that of a call from another context, with other headers or another key. All callers share these keys, so put the tenant into it. Name the entries that do not count, such as a request id, in warren.context.ignore-in-keys"
        .formatted(kindOfKey);
  }

  /** Returns a text that is equal for two calls of one caller. Stored hashes depend on it. */
  public String text() {
    return text(ContextHeaders.ignoredBy(headers));
  }

  /** Returns the text that this call had before any entry was ignored. */
  String fullText() {
    return text("");
  }

  /** Returns whether this call may merge into an earlier one. */
  public boolean agreesWith(CallerContext earlier) {
    return text().equals(earlier.text(ContextHeaders.ignoredBy(headers)));
  }

  private String text(String ignored) {
    JsonNode counted = ContextHeaders.counted(headers, ignored);
    return (counted.isEmpty() ? "" : ExactJson.canonical(counted))
        + (key.isEmpty() ? "" : "\n" + key);
  }
}
