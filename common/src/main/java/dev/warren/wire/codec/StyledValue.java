package dev.warren.wire.codec;

import java.util.Arrays;
import java.util.EnumSet;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.util.JsonGeneratorDelegate;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectWriter;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.cfg.DateTimeFeature;
import tools.jackson.databind.cfg.EnumFeature;
import tools.jackson.databind.json.JsonMapper;

/** A value that {@link Json} writes in other styles than its default. */
public record StyledValue(Object value, Set<Style> styles) {

  /** A way to write a value that only some of its readers need. */
  public enum Style {
    /** A {@code ZonedDateTime} ends with its zone, which only Java reads. */
    ZONES,
    /** NaN and the infinities are strings, which strict JSON allows and a {@code double} reads. */
    STRICT_NUMBERS,
    /**
     * The copy that older keys depend on: equal sets have one order, an enum is its {@code
     * toString}, and there are no hints.
     */
    COMPARED,
    /** Equal sets have one order, and so have the hints of their elements. */
    SORTED_SETS,
    /** Equal maps have one order. */
    SORTED_MAPS
  }

  /** Returns a value with one more style; the value itself if no style can change it. */
  public static @Nullable Object of(@Nullable Object value, Style style) {
    if (value == null
        || value instanceof String
        || (value instanceof Number number && Double.isFinite(number.doubleValue()))
        || value instanceof Boolean
        || (style == Style.ZONES
            && value.getClass().isArray()
            && value.getClass().componentType().isPrimitive())
        || value instanceof JsonNode) {
      return value;
    }
    Set<Style> styles = EnumSet.of(style);
    if (value instanceof StyledValue styled) {
      styles.addAll(styled.styles);
      return new StyledValue(styled.value, styles);
    }
    return new StyledValue(value, styles);
  }

  static final class Writer extends ValueSerializer<StyledValue> {
    private final Supplier<JsonMapper> mapper;

    /**
     * @param mapper the one that this writer is a part of
     */
    Writer(Supplier<JsonMapper> mapper) {
      this.mapper = mapper;
    }

    @Override
    public void serialize(StyledValue styled, JsonGenerator json, SerializationContext context) {
      ObjectWriter writer =
          mapper.get().writer().without(SerializationFeature.FLUSH_AFTER_WRITE_VALUE);
      for (Style style : styled.styles) {
        writer =
            switch (style) {
              case ZONES -> writer.with(DateTimeFeature.WRITE_DATES_WITH_ZONE_ID);
              case STRICT_NUMBERS -> writer;
              case COMPARED ->
                  writer
                      .withAttribute(style, true)
                      .withAttribute(Style.SORTED_SETS, true)
                      .with(EnumFeature.WRITE_ENUMS_USING_TO_STRING);
              case SORTED_SETS, SORTED_MAPS -> writer.withAttribute(style, true);
            };
      }
      writer.writeValue(
          styled.styles.contains(Style.STRICT_NUMBERS) ? new Strict(json) : json, styled.value);
    }
  }

  private static final class Strict extends JsonGeneratorDelegate {
    Strict(JsonGenerator json) {
      super(json, false);
    }

    @Override
    public JsonGenerator writeNumber(double number) {
      return Double.isFinite(number)
          ? super.writeNumber(number)
          : writeString(String.valueOf(number));
    }

    @Override
    public JsonGenerator writeNumber(float number) {
      return Float.isFinite(number)
          ? super.writeNumber(number)
          : writeString(String.valueOf(number));
    }

    @Override
    public JsonGenerator writeArray(double[] numbers, int from, int length) {
      writeStartArray();
      Arrays.stream(numbers, from, from + length).forEach(this::writeNumber);
      return writeEndArray();
    }
  }
}
