package dev.warren.wire.codec;

import dev.warren.WarrenException.EncodingException;
import java.time.temporal.Temporal;
import java.time.temporal.TemporalAmount;
import java.util.Calendar;
import java.util.Date;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.exc.InputCoercionException;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.exc.InvalidDefinitionException;
import tools.jackson.databind.exc.InvalidTypeIdException;
import tools.jackson.databind.exc.MismatchedInputException;
import tools.jackson.databind.exc.ValueInstantiationException;
import tools.jackson.databind.json.JsonMapper;

/**
 * Binds a user's value to its declared type, with its {@link TypeHints}. Every argument, result,
 * step, signal and item passes here, after its codecs.
 */
@NullMarked
public final class ValueReader {
  private ValueReader() {}

  /**
   * A value does not fit its type. The message says where and why, but never quotes the value,
   * because those who may see errors may not see arguments. So it has no cause either.
   */
  public static final class MisfitException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    MisfitException(String why) {
      super(why);
    }
  }

  /** A refusal by one of Warren's own deserializers, whose message has no value. */
  static final class Explained extends MismatchedInputException {
    private static final long serialVersionUID = 1L;

    Explained(JsonParser parser, String why) {
      super(parser, why);
    }
  }

  /**
   * Reads a value of which no field may be dropped, unless Celery has written it.
   *
   * @throws MisfitException if it does not fit, or the type has no place for a part of it
   */
  public static @Nullable Object readInFull(JsonMapper mapper, JsonNode json, JavaType type) {
    return DroppedFields.refusing(MisfitException::new, () -> read(mapper.readerFor(type), json));
  }

  /**
   * Reads a value. {@link DroppedFields} hears of the parts that the type has no place for.
   *
   * @throws MisfitException if it does not fit
   * @throws EncodingException if a shared value in it cannot be fetched
   */
  public static @Nullable Object read(ObjectReader reader, JsonNode json) {
    JsonNode plain = HintedJson.plain(json);
    TypeHints hints = Secrets.isIdentical(plain, json) ? TypeHints.NONE : HintedJson.hints(json);
    if (!hints.areKnown()) {
      throw new MisfitException(
          "a later release of Warren has written it, and this process would misread it; upgrade this process");
    }
    Object value;
    try {
      value =
          !hints.isEmpty() && hints.hasForeignPart()
              ? DroppedFields.tolerating(() -> bind(reader, plain, hints, false))
              : bind(reader, plain, hints, false);
    } catch (EncodingException e) {
      throw e;
    } catch (RuntimeException e) { // a type's own code may throw anything
      throw e.getCause() instanceof EncodingException nested
          ? nested
          : new MisfitException(describe(e));
    }
    Superclasses.requireNone(value, hints, reader.getConfig());
    return value;
  }

  static @Nullable Object bind(
      ObjectReader reader, JsonNode plain, TypeHints hints, boolean isCheck) {
    if (hints.isEmpty()) {
      return reader.readValue(plain);
    }
    try (JsonParser parser = reader.treeAsTokens(plain)) {
      var source = new HintedReading.Source(hints, parser.streamReadContext(), isCheck);
      return reader.withAttribute(HintedReading.Source.class, source).readValue(parser);
    }
  }

  /** Says why a value does not fit. Jackson's own messages quote it. */
  static String describe(RuntimeException failure) {
    if (!(failure instanceof JacksonException e)) {
      return thrown(failure);
    }
    String why =
        switch (e) {
          case Explained own -> own.getOriginalMessage();
          case InvalidTypeIdException id ->
              "it names no known subtype of " + id.getBaseType().getRawClass().getSimpleName();
          case MismatchedInputException other when other.getTargetType() != null ->
              expected(other.getTargetType());
          case InputCoercionException _ -> "the number is out of range";
          case InvalidDefinitionException bad when bad.getType() != null ->
              "Jackson cannot create a %s; declare a record, or a class with a @JsonCreator"
                  .formatted(bad.getType().getRawClass().getName());

          case ValueInstantiationException made
              when made.getCause() != null && isOwnWords(made.getCause()) ->
              "%s has refused it: %s"
                  .formatted(
                      made.getType().getRawClass().getSimpleName(),
                      OneLine.of(made.getCause().toString()));
          default -> e.getCause() == null ? "it has another form" : thrown(e.getCause());
        };
    StringBuilder path = new StringBuilder();
    for (JacksonException.Reference step : e.getPath()) {
      if (step.getPropertyName() == null) {
        path.append('[').append(Math.max(0, step.getIndex())).append(']');
      } else { // the keys of a map are data
        path.append(path.isEmpty() ? "" : ".")
            .append(step.from() instanceof Map<?, ?> ? "*" : step.getPropertyName());
      }
    }
    return path.isEmpty() ? why : "at %s, %s".formatted(OneLine.of(path.toString()), why);
  }

  /** Kotlin's module calls the constructor of a value class itself, and so not through Jackson. */
  private static String thrown(Throwable thrown) {
    StackTraceElement[] frames = thrown.getStackTrace();
    return frames.length > 0 && frames[0].getMethodName().equals("constructor-impl")
        ? "its class has refused it: " + OneLine.of(thrown.toString())
        : "its reader has thrown " + thrown.getClass().getSimpleName();
  }

  /**
   * Returns whether the application has chosen a message, as it does for a task's exception. One of
   * the JDK, as from {@code Enum.valueOf}, quotes the value.
   */
  private static boolean isOwnWords(Throwable thrown) {
    StackTraceElement[] frames = thrown.getStackTrace();
    return frames.length > 0
        && (!frames[0].getClassName().startsWith("java.")
            || frames[0].getClassName().equals(Objects.class.getName()));
  }

  private static String expected(Class<?> type) {
    if (type.isEnum()) {
      return "expected one of "
          + OneLine.of(
              Stream.of(type.getEnumConstants())
                  .map(constant -> Json.forTrees().writeValueAsString(constant))
                  .toList()
                  .toString());
    }
    boolean isTime =
        Stream.of(Temporal.class, TemporalAmount.class, Date.class, Calendar.class)
            .anyMatch(time -> time.isAssignableFrom(type));
    return "expected %s%s"
        .formatted(
            Map.class.isAssignableFrom(type) ? "a JSON object" : "a valid " + type.getSimpleName(),
            isTime ? " as ISO-8601 text, and no number" : "");
  }
}
