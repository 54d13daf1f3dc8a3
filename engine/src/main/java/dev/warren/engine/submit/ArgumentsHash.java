package dev.warren.engine.submit;

import dev.warren.PayloadCodec;
import dev.warren.engine.flow.UniqueKeys;
import dev.warren.engine.task.Content;
import dev.warren.engine.task.ExactJson;
import dev.warren.engine.task.NewRow;
import dev.warren.payload.BlobCodec;
import dev.warren.schedule.Hash;
import dev.warren.wire.codec.Envelope;
import dev.warren.wire.codec.HintedJson;
import dev.warren.wire.codec.Secrets;
import java.util.Set;
import java.util.TreeSet;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.StringNode;

/**
 * Stands for the arguments of a call whose task does not keep them, because it is a duplicate, is
 * debounced, or continues as another call. An encoded value counts by its fingerprint. A hash
 * begins with the methods of those fingerprints, since two keys for encryption give different ones.
 */
final class ArgumentsHash {

  private final Set<String> methods = new TreeSet<>();
  private boolean isComparable = true;

  private ArgumentsHash() {}

  /** Returns at most 64 characters; none if a codec leaves no fingerprint. */
  static String of(NewRow call) {
    ArgumentsHash hash = new ArgumentsHash();
    Content content = new Content(hash.plain(call.args()), hash.plain(call.kwargs()));
    return hash.isComparable
        ? Hash.of(hash.methods.toString()).hex()
            + ":"
            + UniqueKeys.ofArguments(call.task().task(), content)
        : "";
  }

  /** Returns whether two hashes certainly stand for different arguments. */
  static boolean differ(String one, String other) {
    int method = one.indexOf(':') + 1;
    return method > 0 && other.startsWith(one.substring(0, method)) && !one.equals(other);
  }

  private String plain(String json) {
    return json.contains(Envelope.MARK) || json.contains(Secrets.MARK)
        ? ExactJson.write(
            withoutEnvelopes(Secrets.reveal(HintedJson.compared(ExactJson.read(json)))))
        : json;
  }

  private JsonNode withoutEnvelopes(JsonNode value) {
    Envelope envelope = Envelope.read(value);
    if (envelope == null) {
      return Secrets.inside(value, this::withoutEnvelopes);
    }
    if (envelope.layers().isEmpty()) {
      return value;
    }
    Envelope.Layer first = envelope.layers().getFirst(); // only it has seen the value itself
    String fingerprint = first.headers().getOrDefault(PayloadCodec.FINGERPRINT, "");
    isComparable &= !fingerprint.isEmpty();
    if (!first.name().equals(BlobCodec.NAME)) { // a value in a blob differs from any that is small
      methods.add(fingerprint.substring(0, fingerprint.indexOf(':') + 1));
    }
    return StringNode.valueOf(fingerprint);
  }
}
