package dev.warren.wire.codec;

import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.deser.DeserializationProblemHandler;
import tools.jackson.databind.introspect.BeanPropertyDefinition;

/**
 * Notices a field for which a class has no place. Tells the listener of its thread, which may
 * refuse the value. Without a listener it logs once, because REST and Celery may send more than a
 * task needs. Thread-safe.
 */
public final class DroppedFields extends DeserializationProblemHandler {

  private static final Logger log = LoggerFactory.getLogger(DroppedFields.class);

  /** A sender chooses the names, so their number needs a bound. */
  private static final int MOST = 1000;

  private static final ThreadLocal<@Nullable Consumer<Dropped>> LISTENER = new ThreadLocal<>();

  /**
   * A field for which a class has no place.
   *
   * @param known the fields that the class reads
   */
  public record Dropped(String type, String field, List<String> known) {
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

    public String message() {
      return "%s has no field '%s', so its value would be dropped; use @JsonAlias or @JsonIgnoreProperties"
          .formatted(type, OneLine.of(field));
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
    Consumer<Dropped> listener = LISTENER.get();
    if (listener != null && !isComputed(context, owner, name)) {
      List<String> known =
          properties(context, owner)
              .filter(BeanPropertyDefinition::couldDeserialize)
              .map(BeanPropertyDefinition::getName)
              .toList();
      listener.accept(new Dropped(type, name, known));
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
