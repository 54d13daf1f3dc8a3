package dev.warren.wire;

import dev.warren.PayloadCodec;
import dev.warren.PayloadCodec.Owner;
import dev.warren.Signal;
import dev.warren.WarrenException.EncodingException;
import dev.warren.Workflows;
import dev.warren.wire.codec.Envelope;
import dev.warren.wire.codec.HintedJson;
import dev.warren.wire.codec.Json;
import dev.warren.wire.codec.Secrets;
import dev.warren.wire.codec.TypedJson;
import dev.warren.wire.codec.ValueIdentity;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Encrypts the values that reach an engine in clear text, as a caller with the key would have. An
 * envelope stays as it is, and the same value of the same owner gives the same envelope. So a call
 * may pass twice, and can be compared with its repetition. It uses no other codec, and so never
 * blocks. Immutable; never changes a tree that it is given.
 */
public final class ArrivalCipher {
  /** The tasks that an engine runs itself. It reads their arguments. */
  private static final Set<String> PLANS = Set.of(Workflows.TASK, Signal.TASK, "warren.undo");

  private final @Nullable Payloads key;
  private final Owner owner;
  private final Predicate<JsonNode> isTemplate;

  ArrivalCipher(@Nullable Payloads key, Owner owner, Predicate<JsonNode> isTemplate) {
    this.key = key;
    this.owner = owner;
    this.isTemplate = isTemplate;
  }

  /** Returns a cipher that leaves some texts clear, because the engine fills them in later. */
  public ArrivalCipher sparing(Predicate<JsonNode> templates) {
    return new ArrivalCipher(key, owner, templates);
  }

  /** Returns whether a value is, or has, a text that this cipher spares. */
  public boolean spares(JsonNode value) {
    return isTemplate.test(value) || value.valueStream().anyMatch(this::spares);
  }

  /**
   * Returns the body of a task with encrypted arguments, also in its follow-up, its stages and its
   * items. What an engine or a worker reads to route it stays, and so does what is malformed.
   */
  public JsonNode call(JsonNode body) {
    if (key == null || !body.isObject()) {
      return body;
    }
    String task = body.path("task").asString("");
    JsonNode call = at(body, "options", options -> at(options, "onFailure", this::call));
    if (ChunkMessage.is(task)) {
      UnaryOperator<JsonNode> items =
          all -> each(all, one -> item(one, task.equals("celery.starmap")));
      call = at(call, "kwargs", kwargs -> at(kwargs, "it", items));
      return at(
          call,
          "args",
          args ->
              args instanceof ArrayNode two && two.size() > 1
                  ? two.deepCopy().set(1, items.apply(two.get(1)))
                  : args);
    }
    if (PLANS.contains(task)) {
      return at(call, "args", this::stages);
    }
    return task.startsWith("celery.")
        ? call
        : at(at(call, "args", this::values), "kwargs", this::values);
  }

  /** Returns the stages of a workflow with encrypted arguments. */
  public JsonNode stages(JsonNode plan) {
    return each(
        plan,
        stage -> at(at(stage, "call", this::call), "calls", calls -> each(calls, this::call)));
  }

  /**
   * Returns an encrypted item of a chunk.
   *
   * @param star whether it is a list of arguments
   */
  public JsonNode item(JsonNode item, boolean star) {
    return star ? values(item) : value(item);
  }

  private JsonNode values(JsonNode container) {
    return each(container, this::value);
  }

  /**
   * Returns an encrypted value. Of one with envelopes or templates, it encrypts the other parts.
   */
  public JsonNode value(JsonNode value) {
    if (key == null || value.isNull() || Envelope.read(value) != null) {
      return value;
    }
    if (Envelope.isIn(value) || spares(value)) {
      return HintedJson.isWrapper(value)
          ? HintedJson.withContent(value, this::value)
          : values(value);
    }
    JsonNode compared = HintedJson.compared(value);
    ObjectNode envelope = seal(value, key);
    if (!Secrets.isIdentical(compared, value)) { // repeats are found by the fingerprint
      String headers = "/" + Envelope.MARK + "/0/headers";
      envelope.withObject(headers).setAll(seal(compared, key).withObject(headers));
      if (!ValueIdentity.isMissingIn(value)) {
        JsonNode fingerprint =
            seal(ValueIdentity.of(value), key).at(headers).path(PayloadCodec.FINGERPRINT);
        envelope.withObject(headers).set(ValueIdentity.HEADER, fingerprint);
      }
    }
    return envelope;
  }

  private ObjectNode seal(JsonNode value, Payloads codecs) {
    // A worker reads kombu's types only outside of envelopes.
    return (ObjectNode) Objects.requireNonNull(codecs.encode(TypedJson.plainCopy(value), owner));
  }

  /** Returns a value without the envelopes that the key opens. Secrets keep their marks. */
  public JsonNode open(JsonNode value) {
    if (key == null || Envelope.read(value) == null) {
      return key == null ? value : Secrets.inside(value, this::open);
    }
    try {
      return key.unwrap(value);
    } catch (EncodingException e) { // another codec or key, which a worker may have
      return value;
    }
  }

  private static JsonNode at(JsonNode node, String name, UnaryOperator<JsonNode> change) {
    if (!(node instanceof ObjectNode object) || !object.has(name)) {
      return node;
    }
    return object.objectNode().setAll(object).set(name, change.apply(object.get(name)));
  }

  private JsonNode each(JsonNode node, UnaryOperator<JsonNode> change) {
    return key == null || Envelope.read(node) != null
        ? node
        : Json.mapParts(node, (_, part) -> change.apply(part), (_, part) -> change.apply(part));
  }
}
