package dev.warren.engine.submit;

import dev.warren.PayloadCodec;
import dev.warren.engine.flow.UniqueKeys;
import dev.warren.engine.task.ExactJson;
import dev.warren.engine.task.NewRow;
import dev.warren.payload.BlobCodec;
import dev.warren.schedule.Hash;
import dev.warren.wire.codec.Envelope;
import dev.warren.wire.codec.HintedJson;
import dev.warren.wire.codec.Secrets;
import dev.warren.wire.codec.ValueIdentity;
import java.util.Set;
import java.util.TreeSet;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.StringNode;

/**
 * Stands for the arguments of a call whose task does not keep them, because it is a duplicate, is
 * debounced, or continues as another call. An encoded value counts by its fingerprint. A hash
 * begins with the methods of those fingerprints, since two keys for encryption give different ones.
 * It goes on with the arguments without their hints. Unless it is from an older release, it ends
 * with their {@link ValueIdentity}.
 */
final class ArgumentsHash {

  /** The length of a hash without its identity. */
  private static final int OLDER_LENGTH = 53;

  private final Set<String> methods = new TreeSet<>();
  private boolean isComparable = true;

  private ArgumentsHash() {}

  /** Returns at most 64 characters; none if a codec leaves no fingerprint. */
  static String of(NewRow call) {
    ArgumentsHash hash = new ArgumentsHash();
    String task = call.task().task();
    JsonNode revealed = Secrets.reveal(call.content().compared(task));
    JsonNode compared = HintedJson.compared(hash.withoutEnvelopes(revealed));
    if (!hash.isComparable) {
      return "";
    }
    String older =
        Hash.of(hash.methods.toString()).hex() + ":" + UniqueKeys.ofArguments(task, compared);
    if (ValueIdentity.isMissingIn(ExactJson.read("[" + call.args() + "," + call.kwargs() + "]"))) {
      return older;
    }
    JsonNode identity = hash.withoutEnvelopes(Secrets.reveal(call.content().identity(task)));
    return older + ":" + Hash.of(ExactJson.canonical(identity)).hex().substring(0, 10);
  }

  /** Returns whether two hashes certainly stand for different arguments. */
  static boolean differ(String one, String other) {
    int method = one.indexOf(':') + 1;
    if (method == 0 || !other.startsWith(one.substring(0, method))) {
      return false;
    }
    return Math.min(one.length(), other.length()) > OLDER_LENGTH
        ? !one.substring(OLDER_LENGTH).equals(other.substring(OLDER_LENGTH))
        : !one.regionMatches(0, other, 0, OLDER_LENGTH);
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
