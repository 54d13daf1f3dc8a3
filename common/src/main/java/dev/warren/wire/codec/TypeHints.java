package dev.warren.wire.codec;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * What a Java reader must know about a value beside its JSON, in the shape of that JSON. {@link
 * HintFinder} finds the hints, {@link HintedJson} carries them, and {@link HintedReading} applies
 * them. Never changed once it is built.
 *
 * @param type a name of {@link PlainTypes}, or a constant of this class
 * @param detail a time's zone, the name of a sealed type's subtype, or the {@link Superclasses}
 * @param keys the type of a map's keys, unless they are strings
 * @param fields the hints of an object's members
 * @param items the hints of an array's elements. Each holds from its index up to the next one, so a
 *     list of one class has one entry
 * @param isOptional whether the value that these hints describe is inside an {@code Optional}
 */
@NullMarked
public record TypeHints(
    @Nullable String type,
    @Nullable String detail,
    @Nullable String keys,
    Map<String, TypeHints> fields,
    NavigableMap<Integer, TypeHints> items,
    boolean isOptional) {

  static final String SET = "set";
  static final String ARRAY = "array";
  static final String CASELESS_MAP = "caseless-map";

  /** A class outside the closed list, which only a reader that declares it can restore. */
  static final String OBJECT = "object";

  /** Says only that a wrapper stood here, whose hints are all about its parts. */
  static final String WRAPPED = "value";

  /** JSON that Celery has written, of which Java may read only a part. */
  static final String FOREIGN = "foreign";

  static final NavigableMap<Integer, TypeHints> NO_ITEMS = Collections.emptyNavigableMap();

  /** The hints of a value whose JSON says all. */
  public static final TypeHints NONE = new TypeHints(null, null, null, Map.of(), NO_ITEMS, false);

  /** The hints of a null that stands where an {@code Optional} is declared. */
  static final TypeHints NULL_OPTIONAL = ofType("null", null);

  /** Stands for hints with a member that only a later release knows. */
  private static final TypeHints UNKNOWN = ofType("unknown", null);

  private static final Set<String> MEMBERS =
      Set.of("type", "detail", "keys", "optional", "fields", "items");
  private static final Set<String> OWN_TYPES =
      Set.of(SET, ARRAY, CASELESS_MAP, OBJECT, WRAPPED, FOREIGN, "null");

  static TypeHints ofType(String type, @Nullable String detail) {
    return new TypeHints(type, detail, null, Map.of(), NO_ITEMS, false);
  }

  static TypeHints ofParts(Map<String, TypeHints> fields, NavigableMap<Integer, TypeHints> items) {
    return fields.isEmpty() && items.isEmpty()
        ? NONE
        : new TypeHints(null, null, null, fields, items, false);
  }

  /** Adds the hints of an array's next element. */
  static void append(NavigableMap<Integer, TypeHints> items, int index, TypeHints hints) {
    if (!hints.equals(items.isEmpty() ? NONE : items.lastEntry().getValue())) {
      items.put(index, hints);
    }
  }

  TypeHints as(@Nullable String newType, @Nullable String newDetail) {
    return new TypeHints(newType, newDetail, keys, fields, items, isOptional);
  }

  TypeHints inOptional() {
    return new TypeHints(type, detail, keys, fields, items, true);
  }

  public boolean isEmpty() {
    return type == null && hasOnlyType();
  }

  private boolean hasOnlyType() {
    return keys == null && fields.isEmpty() && items.isEmpty() && !isOptional;
  }

  TypeHints field(@Nullable String name) {
    return name == null ? NONE : fields.getOrDefault(name, NONE);
  }

  TypeHints item(int index) {
    Map.Entry<Integer, TypeHints> run = items.floorEntry(index);
    return run == null ? NONE : run.getValue();
  }

  /** Returns the name of the value's subtype of a sealed type; null if it needs none. */
  @Nullable String subtype() {
    return OBJECT.equals(type) && !Superclasses.areNamedBy(this) ? detail : null;
  }

  boolean hasSubtype() {
    return !isEmpty()
        && (subtype() != null
            || fields.values().stream().anyMatch(TypeHints::hasSubtype)
            || items.values().stream().anyMatch(TypeHints::hasSubtype));
  }

  boolean hasForeignPart() {
    return FOREIGN.equals(type)
        || fields.values().stream().anyMatch(TypeHints::hasForeignPart)
        || items.values().stream().anyMatch(TypeHints::hasForeignPart);
  }

  /** Returns whether this release can apply all of these hints. */
  boolean areKnown() {
    return (type == null || PlainTypes.named(type) != null || OWN_TYPES.contains(type))
        && (fields.isEmpty() || fields.values().stream().allMatch(TypeHints::areKnown))
        && (items.isEmpty() || items.values().stream().allMatch(TypeHints::areKnown));
  }

  /** Returns the form that travels: only the type's name if there is no more to say. */
  public JsonNode json() {
    if (type != null && detail == null && hasOnlyType()) {
      return JsonLimits.NODES.stringNode(type);
    }
    ObjectNode json = JsonLimits.NODES.objectNode();
    json.put("type", type).put("detail", detail).put("keys", keys).removeNulls();
    if (isOptional) {
      json.put("optional", true);
    }
    fields.forEach((name, part) -> json.withObjectProperty("fields").set(name, part.json()));
    items.forEach(
        (index, part) -> json.withObjectProperty("items").set(index.toString(), part.json()));
    return json;
  }

  /** Reads {@link #json}. Hints of a later release are kept as not {@link #areKnown known}. */
  public static TypeHints of(JsonNode json) {
    if (json.isString()) {
      return ofType(json.stringValue(), null);
    }
    if (!MEMBERS.containsAll(json.propertyNames())) {
      return UNKNOWN;
    }
    Map<String, TypeHints> fields = new LinkedHashMap<>();
    json.path("fields").forEachEntry((name, part) -> fields.put(name, of(part)));
    NavigableMap<Integer, TypeHints> items = new TreeMap<>();
    json.path("items")
        .forEachEntry((index, part) -> {
          if (!index.isEmpty()
              && index.length() < 10
              && index.chars().allMatch(Character::isDigit)) {
            items.put(Integer.valueOf(index), of(part));
          }
        });
    return new TypeHints(
        json.path("type").stringValue(null),
        json.path("detail").stringValue(null),
        json.path("keys").stringValue(null),
        fields,
        items,
        json.has("optional"));
  }
}
