package dev.warren.wire.codec;

import dev.warren.PayloadCodec;
import dev.warren.wire.codec.StyledValue.Style;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.cfg.JsonNodeFeature;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Defines when two values, and so two calls, are the same: only if they would arrive the same. The
 * identity of a value is a tree that is equal for such values, whoever has sent them.
 *
 * <ul>
 *   <li>The subtype of a sealed type, a time's zone and an enum constant's name count.
 *   <li>The class of a number, a time, an id or a container counts where the sender knows that the
 *       declared type leaves it open. A call by name cannot know that of its parameters, so its
 *       {@code 7L} is the {@code 7} of a REST caller.
 *   <li>The order of a set and of a map does not count.
 * </ul>
 *
 * <p>Stored keys are digests of this form, or of the older {@link HintedJson#compared}, which has
 * no hints. For most values the two are equal. No method changes a tree that it is given.
 */
@NullMarked
public final class ValueIdentity {

  /** The header in which an engine's envelope has the fingerprint of its value's identity. */
  public static final String HEADER = "identity";

  private static final String CLASS = "@class";

  /** Which hints of classes count. */
  private enum Classes {
    /** Those of a bean's properties, whose declared types every sender knows. */
    IN_BEANS,
    ALL
  }

  private ValueIdentity() {}

  /** Returns the identity of a value as it travels, or of a tree of such values. */
  public static JsonNode of(JsonNode value) {
    return of(value, Classes.IN_BEANS);
  }

  /** Returns the identity of a user's object, which may be a {@link CheckedValue}. */
  public static JsonNode ofObject(@Nullable Object value, JsonMapper mapper) {
    Object hinted = value instanceof CheckedValue ? value : CheckedValue.ofResult(value, null);
    Object sorted = StyledValue.of(StyledValue.of(hinted, Style.SORTED_SETS), Style.SORTED_MAPS);
    return ofSorted(mapper.readTree(mapper.writeValueAsBytes(sorted)), hinted);
  }

  /**
   * @param sorted the JSON of an argument, written with {@link Style#SORTED_SETS}
   */
  static JsonNode ofSorted(JsonNode sorted, @Nullable Object argument) {
    Object bare = argument instanceof StyledValue styled ? styled.value() : argument;
    boolean isDeclared = bare instanceof CheckedValue checked && checked.declared() != null;
    return of(sorted, isDeclared ? Classes.ALL : Classes.IN_BEANS);
  }

  /**
   * Returns an identity in which every hint counts. It is for one value that stands in for others,
   * as in a batch, where telling equal values apart does no harm.
   */
  public static JsonNode strict(JsonNode value) {
    return of(sent(value), Classes.ALL);
  }

  /**
   * Returns whether a value may repeat a stored one, as far as that can be told without codecs. One
   * of them may be from a release that gave its copies no identity.
   */
  public static boolean mayBeSame(JsonNode one, JsonNode other) {
    if (!isMissingIn(one) && !isMissingIn(other) && Envelope.mayBeEqual(of(one), of(other))) {
      return true;
    }
    if (!Envelope.mayBeEqual(HintedJson.compared(one), HintedJson.compared(other))) {
      return false;
    }
    boolean isOld = isMissingIn(one) || isMissingIn(other);
    if (Envelope.isIn(one) || Envelope.isIn(other)) {
      return isOld || hasHeader(one) != hasHeader(other);
    }
    // Without an identity nothing tells sets from lists, and the copies have settled the order.
    return (isOld || hasIdentity(one) != hasIdentity(other))
        && unordered(strict(Secrets.reveal(one))).equals(unordered(strict(Secrets.reveal(other))));
  }

  /** Returns whether a part of a value has a compared copy, but no identity. */
  public static boolean isMissingIn(JsonNode value) {
    return HintedJson.isWrapper(value)
        ? value.has(HintedJson.COMPARED) && !value.has(HintedJson.IDENTITY)
        : value.valueStream().anyMatch(ValueIdentity::isMissingIn);
  }

  private static boolean hasIdentity(JsonNode value) {
    return HintedJson.isWrapper(value)
        ? value.has(HintedJson.IDENTITY)
        : value.valueStream().anyMatch(ValueIdentity::hasIdentity);
  }

  private static boolean hasHeader(JsonNode value) {
    return value.at("/" + Envelope.MARK + "/0/headers").has(HEADER)
        || value.valueStream().anyMatch(ValueIdentity::hasHeader);
  }

  private static JsonNode sent(JsonNode value) {
    JsonNode own = HintedJson.uncompared(value);
    return HintedJson.isWrapper(own) ? own : Secrets.inside(own, ValueIdentity::sent);
  }

  private static JsonNode unordered(JsonNode value) {
    JsonNode parts =
        Json.mapParts(value, (_, part) -> unordered(part), (_, part) -> unordered(part));
    return parts.isArray()
        ? JsonLimits.NODES
            .arrayNode()
            .addAll(parts.valueStream().sorted(Comparator.comparing(ValueIdentity::text)).toList())
        : parts;
  }

  /** Returns a text that is equal for equal identities. */
  public static String text(JsonNode identity) {
    return Json.forTrees()
        .writer()
        .with(JsonNodeFeature.WRITE_PROPERTIES_SORTED)
        .writeValueAsString(identity);
  }

  private static JsonNode of(JsonNode value, Classes classes) {
    if (HintedJson.isWrapper(value)) {
      if (value.hasNonNull(HintedJson.IDENTITY)) {
        return value.get(HintedJson.IDENTITY);
      }
      return value.has(HintedJson.COMPARED)
          ? value.get(HintedJson.COMPARED)
          : with(of(value.get(HintedJson.MARK), classes), HintedJson.hints(value), classes);
    }
    if (Secrets.isMark(value)) {
      JsonNode content = Secrets.reveal(value);
      return Secrets.isMark(content) ? value : marked(value, content, of(content, classes));
    }
    Envelope envelope = Envelope.read(value);
    return envelope == null
        ? Secrets.inside(value, part -> of(part, classes))
        : byIdentity(envelope, value);
  }

  private static JsonNode marked(JsonNode mark, JsonNode content, JsonNode changed) {
    return changed.equals(content) ? mark : Secrets.mark(changed);
  }

  private static JsonNode byIdentity(Envelope envelope, JsonNode value) {
    if (envelope.layers().size() != 1 || !hasHeader(value)) {
      return value;
    }
    Envelope.Layer layer = envelope.layers().getFirst();
    Map<String, String> headers = new LinkedHashMap<>(layer.headers());
    headers.put(PayloadCodec.FINGERPRINT, headers.getOrDefault(HEADER, ""));
    return new Envelope(List.of(new Envelope.Layer(layer.name(), headers)), envelope.data()).json();
  }

  private static JsonNode with(JsonNode plain, TypeHints hints, Classes classes) {
    if (hints.isEmpty() || Envelope.read(plain) != null) {
      return plain;
    }
    if (Secrets.isMark(plain)) {
      JsonNode content = Secrets.reveal(plain);
      return Secrets.isMark(content)
          ? plain
          : marked(plain, content, with(content, hints, classes));
    }
    boolean isBean = TypeHints.OBJECT.equals(hints.type()) && plain.isObject();
    Classes inner = isBean ? Classes.ALL : classes;
    JsonNode value =
        Json.mapParts(
            plain,
            (index, part) -> with(part, hints.item(index), inner),
            (name, part) -> with(part, hints.field(name), inner));
    String subtype = hints.subtype();
    String detail = PlainTypes.named(hints.type()) == null ? null : hints.detail();
    if (subtype != null) {
      value = SubtypeNames.named(subtype, value);
    } else if (detail != null) { // a typed call has written its zone in this very way
      String text = value.isString() ? value.stringValue() : value.toString();
      String suffix = "[" + detail + "]";
      value = JsonLimits.NODES.stringNode(text.endsWith(suffix) ? text : text + suffix);
    }
    String type = classes == Classes.ALL && detail == null ? classOf(hints) : "";
    if (type.isEmpty()) {
      return value;
    }
    ObjectNode typed = JsonLimits.NODES.objectNode().put(CLASS, type);
    return typed.set(SealedSubtypes.CONTENT, value);
  }

  private static String classOf(TypeHints hints) {
    String type = hints.type();
    // These hints choose no class for the reader.
    boolean isSilent =
        type == null
            || List.of(TypeHints.OBJECT, TypeHints.WRAPPED, TypeHints.FOREIGN).contains(type);
    return (hints.isOptional() ? "optional " : "")
        + (isSilent ? "" : type)
        + (hints.keys() == null ? "" : " by " + hints.keys());
  }
}
