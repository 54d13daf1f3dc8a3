package dev.warren.wire.codec;

import com.fasterxml.jackson.annotation.JsonFormat;
import dev.warren.Secret;
import dev.warren.Shared;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.annotation.JsonSerialize;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.ser.AnyGetterWriter;
import tools.jackson.databind.ser.BeanPropertyWriter;
import tools.jackson.databind.ser.bean.BeanSerializerBase;
import tools.jackson.databind.util.ClassUtil;

/**
 * Finds the {@link TypeHints} of a value: the class of each part that its declared type does not
 * tell. It follows Jackson's usual layout. With another layout a hint may miss its place, which the
 * {@link ValueCheck} then finds. Thread-safe.
 */
@NullMarked
final class HintFinder {
  private final JsonMapper mapper;
  private final JavaType unknown;

  /** For each type of bean, the properties whose values may need hints. */
  private final Map<JavaType, List<BeanPropertyWriter>> openProperties = new ConcurrentHashMap<>();

  HintFinder(JsonMapper mapper) {
    this.mapper = mapper;
    this.unknown = mapper.constructType(Object.class);
  }

  /**
   * Returns the hints of a value.
   *
   * @param declared null if the sender does not know it
   */
  TypeHints of(Object value, @Nullable JavaType declared) {
    return ofSorted(value, declared, null);
  }

  /**
   * As above, for JSON with sorted sets.
   *
   * @param sorting the context that writes the value; null if it does not sort
   */
  TypeHints ofSorted(
      Object value, @Nullable JavaType declared, @Nullable SerializationContext sorting) {
    return of(value, declared == null ? unknown : declared, new Ancestors(sorting));
  }

  /** The beans from the root to the current value, which break cycles. Most values need none. */
  private static final class Ancestors {
    final @Nullable SerializationContext sorting;
    private @Nullable Set<Object> beans;

    Ancestors(@Nullable SerializationContext sorting) {
      this.sorting = sorting;
    }

    Set<Object> beans() {
      if (beans == null) {
        beans = Collections.newSetFromMap(new IdentityHashMap<>(4));
      }
      return beans;
    }
  }

  private TypeHints of(@Nullable Object value, JavaType declared, Ancestors path) {
    if (value == null) {
      return declared.hasRawClass(Optional.class) ? TypeHints.NULL_OPTIONAL : TypeHints.NONE;
    }
    if (value instanceof String || value instanceof Integer || value instanceof Boolean) {
      return TypeHints.NONE;
    }
    TypeHints plain = PlainTypes.hintOf(value);
    if (plain != null) {
      String detail = PlainTypes.detail(value);
      return detail != null
          ? plain.as(plain.type(), detail)
          : declared.isPrimitive() || declared.hasRawClass(PlainTypes.named(plain.type()))
              ? TypeHints.NONE
              : plain;
    }
    boolean isOpen = declared.isJavaLangObject();
    return switch (value) {
      case JsonNode _, Shared<?> _ -> TypeHints.NONE;
      case Secret.Value secret -> of(secret.value(), declared, path);
      case Map<?, ?> map -> ofMap(map, declared, path);
      case Collection<?> all -> {
        TypeHints parts = ofElements(asWritten(all, declared, path), declared, path);
        if (all instanceof Set<?> && !declared.isTypeOrSubTypeOf(Set.class)) {
          yield parts.as(TypeHints.SET, null);
        }
        yield !isOpen || all instanceof List<?> ? parts : parts.as(TypeHints.OBJECT, null);
      }
      case Object[] all -> {
        TypeHints parts = ofElements(Arrays.asList(all), declared, path);
        yield isOpen
            ? parts.as(all.getClass() == Object[].class ? TypeHints.ARRAY : TypeHints.OBJECT, null)
            : parts;
      }
      case Optional<?> one -> {
        TypeHints content =
            one.isEmpty() ? TypeHints.NONE : of(one.get(), contentOf(declared), path);
        yield isOpen ? content.inOptional() : content;
      }
      case AtomicReference<?> one -> {
        TypeHints content = of(one.get(), contentOf(declared), path);
        yield isOpen ? content.as(TypeHints.OBJECT, null) : content;
      }
      default -> ofBean(value, declared, path);
    };
  }

  private Collection<?> asWritten(Collection<?> all, JavaType declared, Ancestors path) {
    return path.sorting != null && all instanceof Set<?> set
        ? SortedContainers.elements(
            set, path.sorting, one -> ValueIdentity.text(of(one, contentOf(declared), path).json()))
        : all;
  }

  private JavaType contentOf(JavaType container) {
    return container.hasRawClass(Iterable.class)
        ? container.containedTypeOrUnknown(0)
        : Objects.requireNonNullElse(container.getContentType(), unknown);
  }

  private TypeHints ofElements(Collection<?> elements, JavaType declared, Ancestors path) {
    JavaType content = contentOf(declared);
    NavigableMap<Integer, TypeHints> items = new TreeMap<>();
    TypeHints previous = TypeHints.NONE;
    int index = 0;
    for (Object element : elements) {
      TypeHints hints = of(element, content, path);
      if (!Secrets.isIdentical(hints, previous)) {
        TypeHints.append(items, index, hints);
        previous = hints;
      }
      index++;
    }
    return TypeHints.ofParts(Map.of(), items);
  }

  private TypeHints ofMap(Map<?, ?> map, JavaType declared, Ancestors path) {
    JavaType content = contentOf(declared);
    Map<String, TypeHints> fields = new LinkedHashMap<>();
    String keys = null;
    for (Map.Entry<?, ?> entry : map.entrySet()) {
      Object key = entry.getKey();
      TypeHints plain = key == null ? null : PlainTypes.hintOf(key);
      String type = plain == null ? TypeHints.OBJECT : plain.type();
      keys = keys == null || keys.equals(type) ? type : TypeHints.OBJECT;
      TypeHints hints = of(entry.getValue(), content, path);
      if (!hints.isEmpty()) {
        fields.put(nameOf(key), hints);
      }
    }
    boolean areKeysKnown =
        "string".equals(keys)
            || !Objects.requireNonNullElse(declared.getKeyType(), unknown).isJavaLangObject();
    return new TypeHints(
        Lookups.ignoresCase(map) ? TypeHints.CASELESS_MAP : null,
        null,
        areKeysKnown ? null : keys,
        fields,
        TypeHints.NO_ITEMS,
        false);
  }

  private String nameOf(@Nullable Object key) {
    if (key instanceof String || key instanceof Integer || key instanceof Long) {
      return key.toString();
    }
    JsonNode written = mapper.valueToTree(Collections.singletonMap(key, 0));
    return written.propertyNames().iterator().next();
  }

  private TypeHints ofBean(Object bean, JavaType declared, Ancestors path) {
    Class<?> own =
        bean instanceof Enum<?> constant ? constant.getDeclaringClass() : bean.getClass();
    boolean isExact = declared.hasRawClass(own);
    List<BeanPropertyWriter> open =
        openProperties.computeIfAbsent(
            isExact ? declared : mapper.constructType(own), this::findOpenProperties);
    TypeHints parts = TypeHints.NONE;
    if (!open.isEmpty() && path.beans().add(bean)) {
      Map<String, TypeHints> fields = new LinkedHashMap<>();
      open.forEach(property -> addProperty(bean, property, fields, path));
      path.beans().remove(bean);
      parts = TypeHints.ofParts(fields, TypeHints.NO_ITEMS);
    }
    String subtype = isExact ? null : SealedSubtypes.nameOf(own);
    if (subtype != null) {
      return parts.as(TypeHints.OBJECT, subtype);
    }
    return declared.isJavaLangObject() ? parts.as(TypeHints.OBJECT, Superclasses.of(own)) : parts;
  }

  private void addProperty(
      Object bean, BeanPropertyWriter property, Map<String, TypeHints> fields, Ancestors path) {
    Object value = property.getMember().getValue(bean);
    // Only the property's own reader knows its format.
    if (property.getAnnotation(JsonFormat.class) != null
        && value != null
        && PlainTypes.hintOf(value) != null
        && PlainTypes.detail(value) == null) {
      return;
    }
    TypeHints hints = of(value, property.getMember().getType(), path);
    if (property.isUnwrapping() || property instanceof AnyGetterWriter) {
      fields.putAll(hints.fields());
    } else if (!hints.isEmpty()) {
      fields.put(property.getName(), hints);
    }
  }

  private List<BeanPropertyWriter> findOpenProperties(JavaType type) {
    ValueSerializer<?> writer = mapper._serializationContext().findValueSerializer(type);
    List<BeanPropertyWriter> open = new ArrayList<>();
    if (writer instanceof BeanSerializerBase
        || writer.getDelegatee() instanceof BeanSerializerBase) {
      writer
          .properties()
          .forEachRemaining(one -> {
            if (one instanceof BeanPropertyWriter property && isOpen(property)) {
              open.add(property);
            }
          });
    }
    return List.copyOf(open);
  }

  private static boolean isOpen(BeanPropertyWriter property) {
    if (property.isVirtual()) {
      return false;
    }
    JsonSerialize custom = property.getAnnotation(JsonSerialize.class);
    JavaType type = property.getMember().getType();
    Class<?> raw = type.getRawClass();
    return (custom == null || custom.using() == ValueSerializer.None.class)
        && !type.isPrimitive()
        && !type.isEnumType()
        && (raw == ZonedDateTime.class
            || raw.isArray()
            || !type.isFinal()
            || type.hasGenericTypes()
            || !ClassUtil.isJDKClass(raw));
  }
}
