package dev.warren.engine.request;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import dev.warren.schedule.DurationText;
import dev.warren.wire.codec.CommonSpellings;
import dev.warren.wire.codec.Timestamps;
import jakarta.validation.Constraint;
import jakarta.validation.ConstraintViolation;
import jakarta.validation.Validator;
import jakarta.validation.constraints.NotNull;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanUtils;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.stereotype.Component;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.cfg.CoercionAction;
import tools.jackson.databind.cfg.CoercionInputShape;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.type.LogicalType;

/**
 * Binds a JSON object to a request record. Jackson converts each component separately and Bean
 * Validation checks it, so one answer names all errors. Thread-safe.
 *
 * <ul>
 *   <li>A missing or wrong component is null in the record, or false.
 *   <li>An unknown member is an error. So is {@code null}, except with {@code @JsonSetter(nulls =
 *       SKIP)}.
 *   <li>A {@link JsonNode} component receives the parsed value unchanged. So do the elements of a
 *       list or a map, which must be declared as {@code JsonNode}.
 * </ul>
 */
@Component
public record RequestBinder(Validator validator) {

  public static final String TIMESTAMP_RULE =
      "must be a timestamp with an offset, such as 2026-01-31T12:00:00Z";

  private static final String OBJECT = "must be an object";

  /** The error texts of components without {@link ErrorDetail}. */
  private static final Map<Class<?>, String> EXPECTED =
      Map.of(
          String.class, "must be a string",
          boolean.class, "must be true or false",
          List.class, "must be an array",
          OffsetDateTime.class, TIMESTAMP_RULE);

  private static final JsonMapper STRICT =
      JsonMapper.builder()
          .disable(MapperFeature.ALLOW_COERCION_OF_SCALARS)
          .disable(DeserializationFeature.ACCEPT_FLOAT_AS_INT)
          .addModule(new CommonSpellings())
          .withCoercionConfig(
              LogicalType.Textual,
              text ->
                  text.setCoercion(CoercionInputShape.Integer, CoercionAction.Fail)
                      .setCoercion(CoercionInputShape.Float, CoercionAction.Fail)
                      .setCoercion(CoercionInputShape.Boolean, CoercionAction.Fail))
          .addModule(
              new SimpleModule()
                  .addDeserializer(OffsetDateTime.class, new FromText<>(Timestamps::withOffset))
                  .addDeserializer(Duration.class, new FromText<>(DurationText::parse)))
          .build();

  private static final ClassValue<Shape> SHAPES =
      new ClassValue<>() {
        @Override
        protected Shape computeValue(Class<?> type) {
          List<Member> members = Arrays.stream(type.getRecordComponents()).map(Member::of).toList();
          return new Shape(
              BeanUtils.getResolvableConstructor(type),
              members,
              members.stream().map(Member::name).collect(Collectors.toUnmodifiableSet()));
        }
      };

  /** The names of the members that a request record accepts. */
  public static Set<String> names(Class<? extends Record> type) {
    return SHAPES.get(type).names();
  }

  /**
   * Binds a body.
   *
   * @param errors receives the errors, in the order of the components
   */
  public <R extends Record> R bind(JsonNode body, Class<R> type, FieldErrors errors) {
    return bind(body, type, "", errors);
  }

  /** Binds the object at a JSON pointer of a body. */
  public <R extends Record> R bind(
      JsonNode object, Class<R> type, String pointer, FieldErrors errors) {
    Shape shape = SHAPES.get(type);
    if (!object.isObject()) {
      errors.add(pointer, OBJECT);
    }
    errors.requireKnown(object, pointer, shape.names());
    @Nullable Object[] values = new Object[shape.members().size()];
    for (int i = 0; i < values.length; i++) {
      Member member = shape.members().get(i);
      JsonNode node = object.path(member.name());
      String at = pointer + "/" + member.name();
      if (!node.isMissingNode() && !(node.isNull() && member.skipsNull())) {
        errors.reserve(at);
        values[i] = value(node, member, at, errors);
      } else if (member.isRequired()) {
        isValid(null, member, at, errors);
      }
    }
    return type.cast(BeanUtils.instantiateClass(shape.constructor(), values));
  }

  private @Nullable Object value(JsonNode node, Member member, String pointer, FieldErrors errors) {
    if (member.type().isRecord()) {
      return bind(node, member.type().asSubclass(Record.class), pointer, errors);
    }
    Object value = convert(node, member.type());
    if (value == null) {
      errors.add(pointer, member.expected());
      return null;
    }
    return !member.isConstrained() || isValid(value, member, pointer, errors) ? value : null;
  }

  /** Returns null if the node has another type. */
  private static @Nullable Object convert(JsonNode node, Class<?> type) {
    if (type == JsonNode.class) {
      return node;
    }
    if (type == List.class) {
      return node.isArray() ? List.copyOf(node.values()) : null;
    }
    if (type == Map.class) {
      Map<String, JsonNode> members = new LinkedHashMap<>();
      node.forEachEntry(members::put);
      return node.isObject() ? members : null;
    }
    try {
      Object value = STRICT.treeToValue(node, type);
      // Jackson also finds a constant by its index, or with spaces around its name.
      return type.isEnum() && !node.equals(STRICT.valueToTree(value)) ? null : value;
    } catch (JacksonException | DateTimeException e) {
      return null;
    }
  }

  private boolean isValid(
      @Nullable Object value, Member member, String pointer, FieldErrors errors) {
    for (ConstraintViolation<?> violation :
        validator.validateValue(member.owner(), member.name(), value)) {
      boolean hasDefaultMessage = violation.getMessageTemplate().startsWith("{");
      errors.add(pointer, hasDefaultMessage ? member.expected() : violation.getMessage());
      return false;
    }
    return true;
  }

  private record Shape(Constructor<?> constructor, List<Member> members, Set<String> names) {}

  /**
   * @param isConstrained whether a value that is present has to be validated
   */
  private record Member(
      Class<?> owner,
      String name,
      Class<?> type,
      String expected,
      boolean isRequired,
      boolean isConstrained,
      boolean skipsNull) {

    static Member of(RecordComponent component) {
      Method accessor = component.getAccessor();
      ErrorDetail expected = component.getAnnotation(ErrorDetail.class);
      JsonSetter setter = accessor.getAnnotation(JsonSetter.class);
      return new Member(
          component.getDeclaringRecord(),
          component.getName(),
          component.getType(),
          expected == null ? EXPECTED.getOrDefault(component.getType(), OBJECT) : expected.value(),
          accessor.isAnnotationPresent(NotNull.class),
          MergedAnnotations.from(accessor).stream(Constraint.class)
              .anyMatch(constraint -> constraint.getRoot().getType() != NotNull.class),
          setter != null && setter.nulls() == Nulls.SKIP);
    }
  }

  /** Jackson's own deserializers of times also accept numbers, and spaces around the text. */
  private static final class FromText<T> extends ValueDeserializer<T> {

    private final Function<String, @Nullable T> parse;

    FromText(Function<String, @Nullable T> parse) {
      this.parse = parse;
    }

    @Override
    public @Nullable T deserialize(JsonParser parser, DeserializationContext context) {
      return parse.apply(parser.getString());
    }
  }
}
