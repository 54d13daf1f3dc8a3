package dev.warren.wire.codec;

import dev.warren.Droppable;
import dev.warren.Shared;
import dev.warren.TaskId;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.math.BigDecimal;
import java.net.URL;
import java.nio.file.Path;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Calendar;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.Date;
import java.util.EventObject;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Properties;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.type.TypeBindings;

/**
 * Compares one value with the copy that JSON gives, field by field. A user's {@code equals} may
 * compare only an id, so it decides only about transient fields, and those that cannot be read. Not
 * thread-safe.
 */
@NullMarked
final class ValueComparison {
  private static final String KEEP_OR_DROP =
      "give the field @JsonProperty, or mark it @Droppable if no receiver needs it"
          + ValueCheck.OR_A_RECORD;

  /** Whether a class has state that no field of {@link #FIELDS} shows. */
  private static final ClassValue<Boolean> HAS_HIDDEN_STATE =
      new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
          // An event's source is transient, and the start of a listener has ruled on it.
          return Stream.<Class<?>>iterate(
                  type, one -> one != null && one != EventObject.class, Class::getSuperclass)
              .flatMap(one -> Stream.of(one.getDeclaredFields()))
              .filter(field -> !Modifier.isStatic(field.getModifiers()))
              .anyMatch(field -> !field.getName().contains("$") && !fields(type).contains(field));
        }
      };

  private static final ClassValue<Boolean> HAS_EQUALS =
      new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
          return Stream.of(type.getMethods())
              .anyMatch(
                  one -> one.getName().equals("equals") && one.getDeclaringClass() != Object.class);
        }
      };

  private static final ClassValue<List<Field>> FIELDS =
      new ClassValue<>() {
        @Override
        protected List<Field> computeValue(Class<?> type) {
          // Compilers and bytecode enhancers put a dollar sign in the names of their own fields.
          return Stream.<Class<?>>iterate(
                  type, one -> one != null && !ValueCheck.isJdk(one), Class::getSuperclass)
              .flatMap(one -> Stream.of(one.getDeclaredFields()))
              .filter(field -> !Modifier.isStatic(field.getModifiers()))
              .filter(field -> !field.getName().contains("$") && field.trySetAccessible())
              .toList();
        }
      };

  private final ValueCheck check;
  private final JsonMapper mapper;
  private final ValueCheck.Mode mode;
  private final Set<Object> entered = Collections.newSetFromMap(new IdentityHashMap<>(4));
  private @Nullable Field place; // the innermost field that is being compared

  ValueComparison(ValueCheck check, JsonMapper mapper, ValueCheck.Mode mode) {
    this.mode = mode;
    this.check = check;
    this.mapper = mapper;
  }

  /** Returns the fields that hold an object's state, without those of the JDK. */
  static List<Field> fields(Class<?> type) {
    return FIELDS.get(type);
  }

  /** Returns the first difference, with its remedy; null if there is none. */
  @Nullable String difference(@Nullable Object sent, @Nullable Object copy, JavaType type) {
    if (sent == null) {
      return isNull(copy) ? null : changed("is null, and would arrive with a value", KEEP_OR_DROP);
    }
    if (copy instanceof JsonNode) {
      return type.isJavaLangObject() && !mode.isResult() && !(sent instanceof JsonNode)
          ? otherClass(sent, copy, type)
          : check.loss(sent, null, mode);
    }
    if (copy == null) {
      if (isEmpty(sent)) {
        return changed(
            "is empty, and would arrive as null",
            "give the field @JsonInclude(ALWAYS), or mark it @Droppable if no receiver needs it"
                + ValueCheck.OR_A_RECORD);
      }
      return isNull(sent) ? null : changed("would arrive as null", KEEP_OR_DROP);
    }
    if (Secrets.isIdentical(sent, copy)
        || sent instanceof JsonNode
        || sent instanceof Shared<?>
        || sent instanceof QueueJson.Addressable) {
      return null;
    }
    Object entity = withoutProxy(sent);
    if (!Secrets.isIdentical(entity, sent)) {
      return difference(entity, copy, type);
    }
    if (sent instanceof Number one
        && copy instanceof Number other
        && ValueCheck.isJdk(one.getClass())) {
      return one.getClass() == other.getClass()
          ? valueIf(one.equals(other) || isSameNumber(one, other))
          : otherClass(sent, copy, type);
    }
    if (sent instanceof Map<?, ?> one && copy instanceof Map<?, ?> other) {
      return or(inMaps(one, other, type), () -> inExtension(sent, copy, type));
    }
    if (sent instanceof Collection<?> one && copy instanceof Collection<?> other) {
      return or(inCollections(one, other, type), () -> inExtension(sent, copy, type));
    }
    if (sent instanceof Object[] one && copy instanceof Object[] other) {
      return inOrder(Arrays.asList(one), Arrays.asList(other), content(type));
    }
    if (sent instanceof Optional<?> one && copy instanceof Optional<?> other) {
      return difference(one.orElse(null), other.orElse(null), content(type));
    }
    if (sent instanceof AtomicReference<?> one && copy instanceof AtomicReference<?> other) {
      return difference(one.get(), other.get(), content(type));
    }
    if (ValueCheck.isJdk(sent.getClass()) || sent instanceof Enum<?> || sent instanceof TaskId<?>) {
      return inScalars(sent, copy, type);
    }
    if (!isSameClass(sent.getClass(), copy.getClass())) {
      return otherClass(sent, copy, type);
    }
    if (HAS_HIDDEN_STATE.get(copy.getClass())
        && !(sent instanceof Throwable
            ? sent.toString().equals(copy.toString())
            : sent.equals(copy))) {
      return opaque(sent);
    }
    String found = inFields(sent, copy, type);
    if (found != null && HAS_EQUALS.get(copy.getClass()) && sent.hashCode() == copy.hashCode()) {
      found = inFields(sent, copy, type); // now both have cached their hash, if they do that
    }
    // A class with its own serializer says itself what its state is.
    return found != null && check.writtenProperties(copy.getClass()) < 0 && sent.equals(copy)
        ? null
        : found;
  }

  private static @Nullable String or(@Nullable String first, Supplier<@Nullable String> next) {
    return first != null ? first : next.get();
  }

  /** Returns the entity behind a lazy proxy of Hibernate, whose own fields are empty. */
  static Object withoutProxy(Object value) {
    if (!value.getClass().getName().contains("$HibernateProxy")) {
      return value;
    }
    try {
      Method loader = value.getClass().getMethod("getHibernateLazyInitializer");
      Object its = loader.invoke(value);
      return its == null
          ? value
          : loader.getReturnType().getMethod("getImplementation").invoke(its);
    } catch (ReflectiveOperationException e) { // the proxy then differs from its copy
      return value;
    }
  }

  private static boolean isNull(@Nullable Object value) {
    return value == null
        || (value instanceof JsonNode node && (node.isNull() || node.isMissingNode()));
  }

  private static boolean isEmpty(Object value) {
    return "".equals(value)
        || (value instanceof Optional<?> optional && optional.isEmpty())
        || (value instanceof Collection<?> all && all.isEmpty())
        || (value instanceof Map<?, ?> map && map.isEmpty());
  }

  private JavaType content(JavaType type) {
    return Objects.requireNonNullElseGet(
        type.getContentType(), () -> mapper.constructType(Object.class));
  }

  private static boolean isSameNumber(Number one, Number other) {
    return (Double.isFinite(one.doubleValue()) && Double.isFinite(other.doubleValue()))
        ? new BigDecimal(one.toString()).compareTo(new BigDecimal(other.toString())) == 0
        : one.toString().equals(other.toString());
  }

  private @Nullable String inScalars(Object sent, Object copy, JavaType type) {
    if (sent instanceof Date one && copy instanceof Date other) {
      return isSameDate(one, other)
          ? null
          : changed("would arrive as another time", "declare an Instant or a LocalDateTime");
    }
    if (sent instanceof Path && copy instanceof Path && !sent.equals(copy)) {
      return changed(
          "would arrive as another, absolute path",
          "pass it as a String, or call toAbsolutePath()");
    }
    if (sent instanceof Calendar one && copy instanceof Calendar other) {
      return valueIf(
          one.compareTo(other) == 0 && one.getTimeZone().hasSameRules(other.getTimeZone()));
    }
    if (sent instanceof ZonedDateTime one && copy instanceof ZonedDateTime other) {
      return one.equals(other) || !one.isEqual(other)
          ? valueIf(one.equals(other))
          : changed("would arrive without its zone", "pass the ZoneId beside an Instant");
    }
    if (sent instanceof Pattern one && copy instanceof Pattern other) {
      return one.flags() == other.flags() && one.pattern().equals(other.pattern())
          ? null
          : changed("would arrive without its flags", "write them into the pattern, as in (?i)");
    }
    // The text of these has their whole state. A URL's equals would ask the DNS.
    if (sent instanceof CharSequence
        || sent instanceof AtomicBoolean
        || sent instanceof URL
        || sent instanceof Throwable
        || sent instanceof DateTimeFormatter) {
      return sent.getClass() == copy.getClass() || !type.isJavaLangObject()
          ? valueIf(sent.toString().equals(copy.toString()))
          : otherClass(sent, copy, type);
    }
    if (Objects.deepEquals(sent, copy)) {
      return null;
    }
    if (sent instanceof Enum<?> constant && copy instanceof Enum<?>) {
      return "%s.%s would arrive as another constant; give each one its own @JsonValue or @JsonProperty, or pass its name()"
          .formatted(constant.getDeclaringClass().getName(), constant.name());
    }
    if (sent.getClass() != copy.getClass()) {
      return otherClass(sent, copy, type);
    }
    if (sent.getClass().isArray() || HAS_EQUALS.get(sent.getClass())) {
      return valueIf(false);
    }
    boolean isLock =
        sent.getClass() == Object.class || sent instanceof Lock || sent instanceof ReadWriteLock;
    return isLock ? null : opaque(sent);
  }

  private String opaque(Object sent) {
    return changed(
        "is a %s, which Warren cannot look into, and whose copy is not equal"
            .formatted(sent.getClass().getName()),
        "mark its field @Droppable if no receiver needs it" + ValueCheck.OR_A_RECORD);
  }

  /** The text of a java.sql.Date has only its day, and that of a Timestamp has its nanoseconds. */
  @SuppressWarnings("JavaUtilDate") // the class of a user's value
  private static boolean isSameDate(Date one, Date other) {
    boolean isSql = one.getClass() == other.getClass() && one.getClass() != Date.class;
    return isSql ? one.toString().equals(other.toString()) : one.getTime() == other.getTime();
  }

  /** An anonymous class that only fills the fields of its superclass counts as that class. */
  static boolean isSameClass(Class<?> sent, Class<?> copy) {
    return sent == copy
        || (sent.isAnonymousClass()
            && sent.getSuperclass() == copy
            && Stream.<Member[]>of(sent.getDeclaredFields(), sent.getDeclaredMethods())
                .flatMap(Stream::of)
                .allMatch(Member::isSynthetic));
  }

  private @Nullable String inFields(Object sent, Object copy, JavaType type) {
    if (!entered.add(sent)) {
      return null; // a cycle
    }
    Field outer = place;
    JavaType own =
        type.isTypeOrSuperTypeOf(copy.getClass())
            ? mapper.getTypeFactory().constructSpecializedType(type, copy.getClass(), true)
            : mapper.constructType(copy.getClass());
    try {
      for (Field field : fields(copy.getClass())) {
        place = field;
        String found =
            field.isAnnotationPresent(Droppable.class)
                ? null
                : difference(field.get(sent), field.get(copy), typeOf(field, own));
        if (found != null
            && !isOutsideOfEquals(field, sent, copy)
            && !isDerivedDefault(field, sent, copy, own)) {
          return found;
        }
      }
      return null;
    } catch (IllegalAccessException e) {
      throw new IllegalStateException(e);
    } finally {
      place = outer;
      entered.remove(sent);
    }
  }

  /**
   * Returns whether a field is unset, and the copy only holds the default that its getter derives.
   * A class's own {@code equals} has the last word on whether that is the same.
   */
  private boolean isDerivedDefault(Field field, Object sent, Object copy, JavaType owner)
      throws IllegalAccessException {
    Object unset = Array.get(Array.newInstance(field.getType(), 1), 0);
    if (!Objects.equals(unset, field.get(sent))
        || (HAS_EQUALS.get(copy.getClass()) && !sent.equals(copy))) {
      return false;
    }
    String name = field.getName();
    for (Method getter : copy.getClass().getMethods()) {
      if (getter.getParameterCount() == 0
          && Stream.of("get" + name, "is" + name, name).anyMatch(getter.getName()::equalsIgnoreCase)
          && getter.trySetAccessible()) {
        try {
          return difference(getter.invoke(sent), field.get(copy), typeOf(field, owner)) == null;
        } catch (InvocationTargetException e) {
          return false;
        }
      }
    }
    return false;
  }

  /** Returns whether a field is transient, and the class's own {@code equals} does without it. */
  private static boolean isOutsideOfEquals(Field field, Object sent, Object copy) {
    // The equals of a collection says nothing about the fields that a subclass adds.
    return Modifier.isTransient(field.getModifiers())
        && !(sent instanceof Collection<?> || sent instanceof Map<?, ?>)
        && sent.equals(copy);
  }

  private JavaType typeOf(Field field, JavaType owner) {
    JavaType declaring = owner.findSuperType(field.getDeclaringClass());
    return mapper
        .getTypeFactory()
        .resolveMemberType(
            field.getGenericType(),
            declaring == null ? TypeBindings.emptyBindings() : declaring.getBindings());
  }

  /** Compares the fields that a user's class adds to one of the JDK's collections. */
  private @Nullable String inExtension(Object sent, Object copy, JavaType type) {
    Class<?> base = sent.getClass();
    while (!ValueCheck.isJdk(base)) {
      base = base.getSuperclass();
    }
    if (base == Object.class
        || Modifier.isAbstract(base.getModifiers())
        || fields(sent.getClass()).isEmpty()) {
      return null;
    }
    return sent.getClass() == copy.getClass()
        ? inFields(sent, copy, type)
        : otherClass(sent, copy, type);
  }

  private @Nullable String inCollections(Collection<?> sent, Collection<?> copy, JavaType type) {
    String lost = lostLookup(sent, copy);
    if (lost != null) {
      return lost;
    }
    JavaType content =
        type.hasRawClass(Iterable.class) ? type.containedTypeOrUnknown(0) : content(type);
    return sent instanceof List<?>
        ? inOrder(sent, copy, content)
        : inAnyOrder(sent, copy, one -> one, (one, other) -> difference(one, other, content));
  }

  private @Nullable String inMaps(Map<?, ?> sent, Map<?, ?> copy, JavaType type) {
    String lost = lostLookup(sent, copy);
    if (lost != null) {
      return lost;
    }
    JavaType keys =
        Objects.requireNonNullElseGet(type.getKeyType(), () -> mapper.constructType(Object.class));
    return this.<Map.Entry<?, ?>>inAnyOrder(
        sent.entrySet(),
        copy.entrySet(),
        Map.Entry::getKey,
        (one, other) ->
            or(
                difference(one.getKey(), other.getKey(), keys),
                () -> difference(one.getValue(), other.getValue(), content(type))));
  }

  private @Nullable String lostLookup(Object sent, Object copy) {
    boolean isSorted =
        copy instanceof SortedSet<?>
            || copy instanceof SortedMap<?, ?>
            || copy instanceof PriorityQueue<?>;
    if (isSorted && (comparator(sent) == null) != (comparator(copy) == null)) {
      return changed(
          "would arrive without its comparator",
          "pass and declare a List, a Set or a Map, which keep their order");
    }
    if (sent instanceof Map<?, ?> one
        && copy instanceof Map<?, ?> other
        && Lookups.ignoresCase(one) != Lookups.ignoresCase(other)) {
      return changed("would arrive as a map that minds the case of its keys", "declare a Map");
    }
    String lost =
        sent.getClass() == copy.getClass() && !(sent instanceof Properties)
            ? null
            : Lookups.loss(sent);
    return lost == null || place == null ? lost : "in %s, %s".formatted(name(place), lost);
  }

  private static @Nullable Comparator<?> comparator(Object container) {
    return switch (container) {
      case SortedSet<?> set -> set.comparator();
      case SortedMap<?, ?> map -> map.comparator();
      case PriorityQueue<?> queue -> queue.comparator();
      default -> null;
    };
  }

  private @Nullable String inOrder(Collection<?> sent, Collection<?> copy, JavaType content) {
    String found = valueIf(sent.size() == copy.size());
    Iterator<?> others = copy.iterator();
    for (Iterator<?> all = sent.iterator(); found == null && all.hasNext(); ) {
      found = difference(all.next(), others.next(), content);
    }
    return found;
  }

  /** Tries the element with an equal key, or else that in the same place, and then all others. */
  private <T extends @Nullable Object> @Nullable String inAnyOrder(
      Collection<? extends T> sent,
      Collection<? extends T> copy,
      Function<T, @Nullable Object> key,
      BiFunction<T, T, @Nullable String> compare) {
    if (sent.size() != copy.size()) {
      return valueIf(false);
    }
    List<T> others = new ArrayList<>(copy);
    Map<@Nullable Object, Integer> places = new HashMap<>();
    for (int i = 0; i < others.size(); i++) {
      places.put(key.apply(others.get(i)), i);
    }
    int next = 0;
    for (T one : sent) {
      String found = compare.apply(one, others.get(places.getOrDefault(key.apply(one), next++)));
      if (found != null && others.stream().allMatch(other -> compare.apply(one, other) != null)) {
        return found;
      }
    }
    return null;
  }

  private String otherClass(Object sent, Object copy, JavaType type) {
    String as =
        switch (copy) {
          case JsonNode tree -> tree.isObject() ? "Map" : tree.isArray() ? "List" : "value";
          case Map<?, ?> _ -> "Map";
          case List<?> _ -> "List";
          default -> copy.getClass().getName();
        };
    return "%sa %s would arrive as a plain %s; %s"
        .formatted(
            place == null ? "" : "in " + name(place) + ", ",
            sent.getClass().getName(),
            as,
            type.isJavaLangObject()
                ? "declare its class instead of Object, as in a record, or declare a JsonNode"
                : "declare its own class, or a sealed interface, or a type with @JsonTypeInfo and @JsonSubTypes"
                    + ValueCheck.OR_A_RECORD);
  }

  private @Nullable String valueIf(boolean isSame) {
    return isSame ? null : changed("would arrive with another value", KEEP_OR_DROP);
  }

  private String changed(String how, String remedy) {
    return "%s %s; %s".formatted(place == null ? "a value" : name(place), how, remedy);
  }

  private static String name(Field field) {
    return field.getDeclaringClass().getSimpleName() + "." + field.getName();
  }
}
