package dev.warren.wire.codec;

import dev.warren.Shared;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.BeanProperty;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ValueDeserializer;

/** Reads a {@link Shared}, with the {@link Source} in the reader's attribute of that class. */
@NullMarked
public final class SharedJson extends ValueDeserializer<Shared<?>> {
  /** Knows the values of references. */
  public interface Source {
    /** Returns null if the JSON is no reference. */
    @Nullable Shared<?> read(JsonNode reference, JavaType type);
  }

  private final @Nullable JavaType type; // null until Jackson knows what is declared

  SharedJson(@Nullable JavaType type) {
    this.type = type;
  }

  @Override
  public ValueDeserializer<?> createContextual(
      DeserializationContext context, @Nullable BeanProperty property) {
    return new SharedJson(context.getContextualType().containedTypeOrUnknown(0));
  }

  @Override
  public Shared<?> deserialize(JsonParser parser, DeserializationContext context) {
    JsonNode reference = context.readTree(parser);
    Shared<?> shared =
        context.getAttribute(Source.class) instanceof Source source
            ? source.read(reference, Objects.requireNonNull(type))
            : null;
    if (shared == null) {
      throw new ValueReader.Explained(
          parser, "a Shared must be what share() has returned, in an argument");
    }
    return shared;
  }
}
