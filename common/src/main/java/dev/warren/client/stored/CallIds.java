package dev.warren.client.stored;

import dev.warren.PayloadCodec;
import dev.warren.schedule.Hash;
import dev.warren.wire.ContextHeaders;
import dev.warren.wire.codec.Envelope;
import dev.warren.wire.codec.Secrets;
import dev.warren.wire.codec.ValueIdentity;
import dev.warren.wire.step.PlanFormat;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;

/**
 * Derives the ids of calls that have an idempotency key.
 *
 * <p>A transaction gets its id before any engine has seen the call. So the key alone must not give
 * the id, or a call that is refused later would hold the id of another caller's task. The upper
 * half of the id comes from the key, and the lower half from the call.
 */
public final class CallIds {

  /** The namespace of the ids of keys. Stored tasks depend on it. */
  private static final UUID KEYS = UUID.fromString("8a7d3c52-0f1e-4b6a-9d44-5e2c71b0a9f3");

  private CallIds() {}

  /** Returns the id under which a store knows an idempotency key. */
  public static UUID ofKey(String task, String key) {
    return Hash.uuid(KEYS, task + "\n" + key);
  }

  /**
   * Returns the id of a call with a key. Equal calls get equal ids, unless they have a secret that
   * is not encrypted: a hash would let the readers of an id guess it.
   */
  public static UUID ofCall(UUID keyId, JsonNode entry) {
    StringBuilder text = new StringBuilder();
    append(context(entry), text);
    UUID hash =
        append(arguments(entry), text) ? UUID.randomUUID() : Hash.uuid(keyId, text.toString());
    return new UUID(keyId.getMostSignificantBits(), hash.getLeastSignificantBits());
  }

  private static JsonNode arguments(JsonNode entry) {
    JsonNode args = ValueIdentity.of(entry.path("args")).deepCopy();
    PlanFormat.dropOptions(entry.path("task").asString(""), args);
    return array(List.of(args, ValueIdentity.of(entry.path("kwargs"))));
  }

  private static JsonNode context(JsonNode entry) {
    JsonNode headers = entry.at("/options/headers");
    JsonNode counted = ContextHeaders.counted(headers, ContextHeaders.ignoredBy(headers));
    return array(List.of(counted.isEmpty() ? array(List.of()) : counted, entry.at("/options/key")));
  }

  private static JsonNode array(List<JsonNode> parts) {
    return JsonNodeFactory.instance.arrayNode().addAll(parts);
  }

  /** Writes a value with sorted members. Returns whether it has a secret in clear text. */
  private static boolean append(JsonNode value, StringBuilder text) {
    Envelope envelope = Envelope.read(value);
    String fingerprint = envelope == null ? "" : fingerprint(envelope);
    if (!fingerprint.isEmpty() || !value.isContainer()) {
      text.append(fingerprint.isEmpty() ? value.toString() : fingerprint).append(',');
      return false;
    }
    boolean hasSecret = Secrets.isMark(value);
    text.append(value.isArray() ? '[' : '{');
    if (value.isArray()) {
      for (JsonNode element : value) {
        hasSecret |= append(element, text);
      }
    } else {
      TreeMap<String, JsonNode> members = new TreeMap<>();
      value.forEachEntry(members::put);
      for (var member : members.entrySet()) {
        text.append(member.getKey().length()).append(':').append(member.getKey());
        hasSecret |= append(member.getValue(), text);
      }
    }
    text.append(']');
    return hasSecret;
  }

  /** Equal values may have different envelopes. */
  private static String fingerprint(Envelope envelope) {
    return envelope.layers().stream()
        .map(layer -> layer.headers().get(PayloadCodec.FINGERPRINT))
        .filter(Objects::nonNull)
        .findFirst()
        .orElse("");
  }
}
