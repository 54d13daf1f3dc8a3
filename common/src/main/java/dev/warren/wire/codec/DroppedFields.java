package dev.warren.wire.codec;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.deser.DeserializationProblemHandler;
import tools.jackson.databind.introspect.BeanPropertyDefinition;
import tools.jackson.databind.jsontype.TypeIdResolver;

/**
 * Notices a field, an enum constant or a subtype for which this build has no place. Tells the
 * listener of its thread, which may refuse the value. Without a listener it logs once, because REST
 * and Celery may send more than a task needs. Thread-safe.
 */
public final class DroppedFields extends DeserializationProblemHandler {

  private static final Logger log = LoggerFactory.getLogger(DroppedFields.class);

  /** A sender chooses the names, so their number needs a bound. */
  private static final int MOST = 1000;

  private static final ThreadLocal<@Nullable Consumer<Dropped>> LISTENER = new ThreadLocal<>();

  /**
   * What this build has no place for.
   *
   * @param field the name of the field, constant or subtype
   * @param known the fields that the class reads
   * @param message the cause and the remedy
   */
  public record Dropped(String field, List<String> known, String message) {
    /**
     * Returns whether the objects with this field lack a known one. An extra field alone is no
     * rename.
     */
    public boolean isRenamedIn(List<JsonNode> values) {
      List<JsonNode> owners =
          values.stream().flatMap(value -> value.findParents(field).stream()).toList();
      return !owners.isEmpty()
          && owners.stream().noneMatch(one -> known.stream().allMatch(one::has));
    }
  }

  private final Set<String> logged = ConcurrentHashMap.newKeySet();

  DroppedFields() {}

  /** Runs work, and tells a listener of each value that this thread drops meanwhile. */
  public static <T extends @Nullable Object> T during(
      Consumer<Dropped> listener, Supplier<T> work) {
    Consumer<Dropped> outer = LISTENER.get();
    LISTENER.set(outer == null ? listener : outer.andThen(listener));
    try {
      return work.get();
    } finally {
      LISTENER.set(outer);
    }
  }

  /**
   * Runs work that reads values, and throws if it has met one without a place. That may also be why
   * the work fails, so it comes before the work's own exception.
   *
   * @param refusal gets the cause and the remedy
   */
  public static <T extends @Nullable Object, E extends Throwable> T refusing(
      Function<String, E> refusal, Supplier<T> work) throws E {
    List<Dropped> dropped = new ArrayList<>();
    try {
      T value = during(dropped::add, work);
      if (dropped.isEmpty()) {
        return value;
      }
    } catch (RuntimeException e) {
      if (dropped.isEmpty()) {
        throw e;
      }
    }
    throw refusal.apply(dropped.get(0).message());
  }

  /** Runs work that reads what Celery has written, of which no listener hears. */
  static <T extends @Nullable Object> T tolerating(Supplier<T> work) {
    Consumer<Dropped> outer = LISTENER.get();
    LISTENER.set(null);
    try {
      return work.get();
    } finally {
      LISTENER.set(outer);
    }
  }

  @Override
  public Object handleWeirdStringValue(
      DeserializationContext context, Class<?> type, String text, String failure) {
    if (type.isEnum()) {
      // The text may be any value of a caller, so the message leaves it out.
      tell(
          text,
          type.getName()
              + " has no constant of that name; keep it, or give its successor @JsonAlias");
    }
    return NOT_HANDLED;
  }

  @Override
  public Object handleWeirdKey(
      DeserializationContext context, Class<?> type, String key, String failure) {
    return handleWeirdStringValue(context, type, key, failure);
  }

  @Override
  public @Nullable JavaType handleUnknownTypeId(
      DeserializationContext context,
      JavaType base,
      String id,
      TypeIdResolver ids,
      String failure) {
    unknownSubtype(base.getRawClass(), id);
    return null;
  }

  static void unknownSubtype(Class<?> base, String name) {
    tell(
        name,
        "%s has no subtype '%s'; keep its id with @JsonTypeName"
            .formatted(base.getName(), OneLine.of(name)));
  }

  private static void tell(String name, String message) {
    Consumer<Dropped> listener = LISTENER.get();
    if (listener != null) {
      listener.accept(new Dropped(name, List.of(), message));
    }
  }

  @Override
  public boolean handleUnknownProperty(
      DeserializationContext context,
      JsonParser parser,
      ValueDeserializer<?> reader,
      Object beanOrClass,
      String name) {
    Class<?> owner = beanOrClass instanceof Class<?> given ? given : beanOrClass.getClass();
    String type = owner.getName();
    String field = OneLine.of(name);
    // Warren's own messages may come from a newer release.
    if (type.startsWith("dev.warren.wire.step.") || parser.hasToken(JsonToken.VALUE_NULL)) {
      return false;
    }
    // A view of a call by name shows the subtype also where the task declares that very class.
    if (name.equals(SealedSubtypes.MEMBER)
        && parser.hasToken(JsonToken.VALUE_STRING)
        && parser.getString().equals(SealedSubtypes.nameOf(owner))) {
      return false;
    }
    Consumer<Dropped> listener = LISTENER.get();
    if (listener != null && !isComputed(context, owner, name)) {
      List<String> known =
          properties(context, owner)
              .filter(BeanPropertyDefinition::couldDeserialize)
              .map(BeanPropertyDefinition::getName)
              .toList();
      listener.accept(
          new Dropped(
              name,
              known,
              "%s has no field '%s', so its value would be dropped; use @JsonAlias or @JsonIgnoreProperties"
                  .formatted(type, field)));
    }
    if (listener == null
        && logged.size() < MOST
        && logged.add(type + " " + field)
        && !isComputed(context, owner, name)) {
      log.warn(
          "{} has no field '{}', so its value is dropped. If the field was renamed, give it"
              + " @JsonAlias; if it is obsolete, name it in @JsonIgnoreProperties. This is logged once",
          type,
          field);
    }
    return false;
  }

  /**
   * Returns whether the class itself writes the value but never reads it, like an entity's isNew.
   */
  private static boolean isComputed(DeserializationContext context, Class<?> owner, String name) {
    return properties(context, owner)
        .anyMatch(one -> one.getName().equals(name) && one.couldSerialize());
  }

  private static Stream<BeanPropertyDefinition> properties(
      DeserializationContext context, Class<?> owner) {
    return context
        .introspectBeanDescription(context.constructType(owner))
        .findProperties()
        .stream();
  }
}
