package dev.warren.wire.codec;

import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueSerializer;

/**
 * A user's value that {@link Json} writes only if it passes the {@link ValueCheck}.
 *
 * @param declared the type that its receiver reads; null if the sender does not know it
 */
@NullMarked
public record CheckedValue(Object value, @Nullable JavaType declared) {
  /** Returns what to write in a value's place: the value itself, if JSON never changes it. */
  public static @Nullable Object of(@Nullable Object value, @Nullable JavaType declared) {
    return value == null || ValueCheck.isJsonValue(value, declared)
        ? value
        : new CheckedValue(value, declared);
  }

  static final class Writer extends ValueSerializer<CheckedValue> {
    private final Supplier<ValueCheck> check;

    Writer(Supplier<ValueCheck> check) {
      this.check = check;
    }

    @Override
    public void serialize(CheckedValue checked, JsonGenerator json, SerializationContext context) {
      String loss = check.get().loss(checked.value, checked.declared);
      if (loss != null) {
        context.reportBadDefinition(checked.value.getClass(), loss);
      }
      context.writeValue(json, checked.value);
    }
  }
}
