package dev.warren.engine.task;

import dev.warren.schedule.Hash;
import dev.warren.wire.ContextHeaders;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Identifies a repeated request.
 *
 * @param key the caller's {@code Idempotency-Key} after a prefix that identifies the caller; at
 *     most 512 characters
 * @param fingerprint SHA-256 of the request, hexadecimal: the same key with another request is an
 *     error
 * @param context a hash of what else a repeat must share, such as its {@link CallerContext}. Null
 *     matches any
 * @param fullContext the same hash without ignored entries left out, as a key has it that was
 *     stored before they were named
 */
public record Idempotency(
    String key, String fingerprint, @Nullable String context, @Nullable String fullContext) {

  private static final String ANY_ITEMS = Hash.of("").hex();

  public Idempotency(String key, String fingerprint) {
    this(key, fingerprint, null, null);
  }

  /** Returns the name of the key of a call whose caller has chosen its id, or that of its key. */
  public static String nameOfCall(UUID id) {
    return "call " + id;
  }

  /**
   * Returns the key of such a call.
   *
   * @param arguments their hash; empty if they cannot be compared by one
   */
  public static Idempotency ofCall(UUID id, String arguments, CallerContext caller) {
    return new Idempotency(
        nameOfCall(id), arguments, Hash.of(caller.text()).hex(), Hash.of(caller.fullText()).hex());
  }

  /** Returns the key of a stored map, which matches any items and any context. */
  public static Idempotency ofMap(String key) {
    return new Idempotency("map " + Hash.of(key).hex(), ANY_ITEMS);
  }

  /**
   * As above, with a client's fingerprints of the items and of the call's arguments. An empty text
   * matches any.
   */
  public static Idempotency ofMap(
      String key, String items, String arguments, CallerContext caller) {
    String context = arguments + caller.text();
    return new Idempotency(
        ofMap(key).key(),
        Hash.of(items).hex(),
        context.isEmpty() ? null : Hash.of(context).hex(),
        Hash.of(arguments + caller.fullText()).hex());
  }

  /**
   * Returns this key of a map with a client's fingerprints of the identities of its items and
   * arguments. The fingerprints above leave hints out. An empty text matches any.
   */
  public Idempotency withIdentities(String items, String arguments) {
    String all = String.join(":", fingerprint, Hash.of(items).hex(), Hash.of(arguments).hex());
    return new Idempotency(key, all, context, fullContext);
  }

  /**
   * Returns this key of a posted task. If the task ignores entries of its context, the key also
   * matches a request that differs only in those.
   */
  public Idempotency ignoring(TaskOptions options, JsonNode body) {
    String ignored = ContextHeaders.ignoredBy(CallerContext.of(options).headers());
    if (ignored.isEmpty()) {
      return this;
    }
    JsonNode rest = body.deepCopy();
    rest.withObject("/options")
        .set("headers", ContextHeaders.counted(body.at("/options/headers"), ignored));
    return new Idempotency(key, fingerprint, Hash.of(ExactJson.canonical(rest)).hex(), null);
  }

  /** Whether this key of a map was sent with other items than a stored fingerprint stands for. */
  public boolean hasOtherItems(String stored) {
    return differsIn(0, stored) || differsIn(1, stored);
  }

  /** As above, for the identity of the map's arguments. */
  public boolean hasOtherArguments(String stored) {
    return differsIn(2, stored);
  }

  /** The fingerprint of an older release has only the first part. */
  private boolean differsIn(int part, String stored) {
    String[] own = fingerprint.split(":", -1);
    String[] other = stored.split(":", -1);
    return part < Math.min(own.length, other.length)
        && !own[part].equals(other[part])
        && !own[part].equals(ANY_ITEMS)
        && !other[part].equals(ANY_ITEMS);
  }

  /** Whether this key was sent in another context than a stored one. */
  public boolean hasOtherContext(@Nullable String stored) {
    return context != null
        && stored != null
        && !context.equals(stored)
        && !stored.equals(fullContext);
  }
}
