package dev.warren.worker.execute;

import com.fasterxml.jackson.annotation.JsonFormat;
import dev.warren.wire.codec.SecretModule;
import dev.warren.wire.codec.WrittenValue;
import dev.warren.worker.CeleryProperties.Results;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.temporal.TemporalAccessor;
import java.util.Date;
import java.util.Locale;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.Base64Variant;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.util.JsonGeneratorDelegate;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.BeanProperty;
import tools.jackson.databind.ObjectWriter;
import tools.jackson.databind.SerializationConfig;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.ser.ValueSerializerModifier;

/**
 * Writes results for Celery's callers, as {@code warren.worker.celery.results} says. Thread-safe.
 *
 * @see <a href="https://github.com/celery/kombu/blob/main/kombu/utils/json.py">json.py</a>
 */
final class PythonValues {

  private static final Set<Class<?>> PLAIN =
      Set.of(String.class, Integer.class, Long.class, Boolean.class, Double.class);
  private static final Set<Class<?>> TYPED =
      Set.of(
          Instant.class,
          OffsetDateTime.class,
          ZonedDateTime.class,
          LocalDateTime.class,
          LocalDate.class,
          LocalTime.class,
          Date.class,
          UUID.class);

  // Before Python 3.11, fromisoformat takes neither Z nor more than six digits.
  private static final DateTimeFormatter TIME = pattern("HH:mm:ss.SSSSSS");
  private static final DateTimeFormatter LOCAL = pattern("uuuu-MM-dd'T'HH:mm:ss.SSSSSS");
  private static final DateTimeFormatter OFFSET = pattern("uuuu-MM-dd'T'HH:mm:ss.SSSSSSxxxxx");

  private final Results results;
  private final ObjectWriter writer;

  PythonValues(JsonMapper mapper, Results results) {
    this.results = results;
    this.writer =
        SecretModule.withoutMarks(
            results == Results.TYPED
                ? mapper
                    .rebuild()
                    .addModule(new SimpleModule("warren-typed").setSerializerModifier(new Types()))
                    .build()
                    .writer()
                : mapper.writer());
  }

  private static DateTimeFormatter pattern(String pattern) {
    return DateTimeFormatter.ofPattern(pattern, Locale.ROOT);
  }

  /** The result of a task, in a form that any mapper writes as the caller wants it. */
  @Nullable Object of(@Nullable Object value) {
    return value == null || PLAIN.contains(value.getClass())
        ? value
        : new WrittenValue(value, json -> writer.writeValue(new Scalars(json), value));
  }

  private static JsonGenerator begin(JsonGenerator json, String type) {
    return json.writeStartObject().writeStringProperty("__type__", type).writeName("__value__");
  }

  private static JsonGenerator typed(JsonGenerator json, String type, String value) {
    return begin(json, type).writeString(value).writeEndObject();
  }

  /** Decimals and bytes, which are seen here also if they come from a tree of JSON. */
  private final class Scalars extends JsonGeneratorDelegate {
    Scalars(JsonGenerator json) {
      super(json, false);
    }

    @Override
    public JsonGenerator writeNumber(BigDecimal number) {
      switch (results) {
        case TYPED -> typed(delegate, "decimal", number.toString());
        case TEXT -> delegate.writeString(number.toString());
        case JSON -> {
          if (losesDigits(number)) {
            typed(delegate, "decimal", number.toString());
          } else {
            delegate.writeNumber(number);
          }
        }
      }
      return this;
    }

    @Override
    public JsonGenerator writeBinary(Base64Variant variant, byte[] bytes, int from, int length) {
      if (results != Results.TYPED) {
        return super.writeBinary(variant, bytes, from, length);
      }
      begin(delegate, "base64").writeBinary(bytes, from, length).writeEndObject();
      return this;
    }
  }

  /** Python reads a number without fraction and exponent as an integer of any length. */
  private static boolean losesDigits(BigDecimal number) {
    double rounded = number.doubleValue();
    return number.scale() != 0
        && (Double.isInfinite(rounded) || BigDecimal.valueOf(rounded).compareTo(number) != 0);
  }

  private static final class Types extends ValueSerializerModifier {
    private static final long serialVersionUID = 1L;

    @Override
    public ValueSerializer<?> modifySerializer(
        SerializationConfig config, BeanDescription.Supplier bean, ValueSerializer<?> plain) {
      return TYPED.contains(bean.getBeanClass()) ? new Typed(plain) : plain;
    }
  }

  private static final class Typed extends ValueSerializer<Object> {
    private final ValueSerializer<?> plain;

    Typed(ValueSerializer<?> plain) {
      this.plain = plain;
    }

    /** A property with a format of its own keeps it. */
    @Override
    public ValueSerializer<?> createContextual(
        SerializationContext context, @Nullable BeanProperty property) {
      return property != null && property.getAnnotation(JsonFormat.class) != null
          ? plain.createContextual(context, property)
          : this;
    }

    @Override
    public void serialize(Object value, JsonGenerator json, SerializationContext context) {
      switch (value) {
        case UUID id ->
            begin(json, "uuid")
                .writeStartObject()
                .writeStringProperty("hex", id.toString().replace("-", ""))
                .writeEndObject()
                .writeEndObject();
        case LocalDate date -> typed(json, "date", date.toString());
        case LocalTime time -> typed(json, "time", TIME.format(time));
        case LocalDateTime time -> typed(json, "datetime", LOCAL.format(time));
        case Date date -> serialize(date.toInstant(), json, context);
        case Instant at -> serialize(at.atOffset(ZoneOffset.UTC), json, context);
        default -> typed(json, "datetime", OFFSET.format((TemporalAccessor) value));
      }
    }
  }
}
