package dev.warren.wire.codec;

import dev.warren.wire.codec.StyledValue.Style;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.SerializationConfig;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.cfg.JsonNodeFeature;
import tools.jackson.databind.ser.ValueSerializerModifier;
import tools.jackson.databind.ser.std.DelegatingSerializer;
import tools.jackson.databind.type.CollectionType;
import tools.jackson.databind.type.MapType;
import tools.jackson.databind.util.ClassUtil;

/**
 * Writes equal sets and equal maps alike, for a {@link StyledValue} that asks for it. Jackson sorts
 * no sets, and only maps with comparable keys.
 */
final class SortedContainers extends ValueSerializerModifier {

  private static final long serialVersionUID = 1L;

  @Override
  public ValueSerializer<?> modifyCollectionSerializer(
      SerializationConfig config,
      CollectionType type,
      BeanDescription.Supplier bean,
      ValueSerializer<?> plain) {
    return type.isTypeOrSubTypeOf(Set.class) && ClassUtil.isJacksonStdImpl(plain)
        ? new Sorting(plain, Style.SORTED_SETS)
        : plain;
  }

  @Override
  public ValueSerializer<?> modifyMapSerializer(
      SerializationConfig config,
      MapType type,
      BeanDescription.Supplier bean,
      ValueSerializer<?> plain) {
    return ClassUtil.isJacksonStdImpl(plain) ? new Sorting(plain, Style.SORTED_MAPS) : plain;
  }

  private static final class Sorting extends DelegatingSerializer {
    private final Style style;

    Sorting(ValueSerializer<?> plain, Style style) {
      super(plain);
      this.style = style;
    }

    @Override
    protected ValueSerializer<Object> newDelegatingInstance(ValueSerializer<?> plain) {
      return new Sorting(plain, style);
    }

    @Override
    public void serialize(Object value, JsonGenerator json, SerializationContext context) {
      super.serialize(
          context.getAttribute(style) == null ? value : sorted(value, context), json, context);
    }
  }

  private static Object sorted(Object container, SerializationContext context) {
    if (container instanceof Map<?, ?> map) {
      Map<@Nullable Object, @Nullable Object> sorted = new LinkedHashMap<>();
      inOrder(map.keySet(), String::valueOf).forEach(key -> sorted.put(key, map.get(key)));
      return sorted;
    }
    return container instanceof EnumSet<?>
        ? container
        : new LinkedHashSet<>(inOrder((Set<?>) container, element -> text(element, context)));
  }

  /**
   * Returns the elements of a set in the order in which they are written.
   *
   * @param tieBreak orders the elements that have equal JSON
   */
  static List<?> elements(
      Set<?> set, SerializationContext context, Function<@Nullable Object, String> tieBreak) {
    return inOrder(set, element -> text(element, context) + '\0' + tieBreak.apply(element));
  }

  /** Numbers, strings and enums keep their natural order, which a sorted set has already. */
  @SuppressWarnings("unchecked") // all are of one comparable class
  private static List<?> inOrder(Collection<?> values, Function<@Nullable Object, String> text) {
    record Keyed(String text, @Nullable Object value) {}
    List<Keyed> all = new ArrayList<>();
    values.forEach(value -> all.add(new Keyed(text.apply(value), value)));
    Comparator<Keyed> order = Comparator.comparing(Keyed::text);
    List<Class<?>> kinds =
        values.stream().<Class<?>>map(SortedContainers::kind).distinct().toList();
    if (kinds.size() == 1 && Comparable.class.isAssignableFrom(kinds.get(0))) {
      Comparator<Keyed> natural = Comparator.comparing(one -> (Comparable<Object>) one.value);
      order = natural.thenComparing(order);
    }
    return all.stream().sorted(order).map(Keyed::value).toList();
  }

  private static Class<?> kind(@Nullable Object value) {
    if (value instanceof Enum<?> constant) {
      return constant.getDeclaringClass();
    }
    return value instanceof Number || value instanceof String ? value.getClass() : Object.class;
  }

  /** The order of the maps inside an element must not decide its place. */
  private static String text(@Nullable Object element, SerializationContext context) {
    StringWriter text = new StringWriter();
    try (JsonGenerator json = context.createGenerator(text)) {
      context.writeValue(json, element);
    }
    return Json.forTrees()
        .writer()
        .with(JsonNodeFeature.WRITE_PROPERTIES_SORTED)
        .writeValueAsString(Json.forTrees().readTree(text.toString()));
  }
}
