package dev.warren.wire.codec;

import dev.warren.Secret;
import dev.warren.wire.codec.StyledValue.Style;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.cfg.DateTimeFeature;
import tools.jackson.databind.node.NullNode;

/**
 * A user's value that {@link Json} writes with its {@link TypeHints}, and only if it passes the
 * {@link ValueCheck}.
 *
 * @param declared the type that its receiver reads; null if the sender does not know it
 * @param isResult whether it is a task's result, which its worker has checked as far as needed
 */
@NullMarked
public record CheckedValue(Object value, @Nullable JavaType declared, boolean isResult) {
  /** Returns what to write in a value's place: the value itself, if JSON never changes it. */
  public static @Nullable Object of(@Nullable Object value, @Nullable JavaType declared) {
    return of(value, declared, false);
  }

  /** As {@link #of}, for a result. It gets its hints, but no check. */
  public static @Nullable Object ofResult(@Nullable Object value, @Nullable JavaType declared) {
    return of(value, declared, true);
  }

  private static @Nullable Object of(
      @Nullable Object value, @Nullable JavaType declared, boolean isResult) {
    if (value == null) {
      return declared != null && declared.hasRawClass(Optional.class)
          ? HintedJson.wrap(NullNode.getInstance(), TypeHints.NULL_OPTIONAL)
          : null;
    }
    return ValueCheck.isJsonValue(value, declared)
        ? value
        : new CheckedValue(value, declared, isResult);
  }

  /**
   * Returns whether JSON has all of the value but its class, which the receiver may not declare.
   */
  boolean needsOnlyItsClass() {
    return (value instanceof Long || value instanceof Double || value instanceof byte[])
        && (declared == null || declared.isJavaLangObject());
  }

  static final class Writer extends ValueSerializer<CheckedValue> {
    private final Supplier<ValueCheck> check;

    Writer(Supplier<ValueCheck> check) {
      this.check = check;
    }

    @Override
    public void serialize(CheckedValue checked, JsonGenerator json, SerializationContext context) {
      if (context.getAttribute(Style.COMPARED) != null) {
        context.writeValue(json, checked.value);
        return;
      }
      if (checked.value instanceof Secret.Value(Object content) && content != null) {
        // Its hints are a part of the secret.
        context.writeValue(
            json, new Secret.Value(new CheckedValue(content, checked.declared, checked.isResult)));
        return;
      }
      ValueCheck checker = check.get();
      boolean withZones = context.isEnabled(DateTimeFeature.WRITE_DATES_WITH_ZONE_ID);
      // A sorted copy only stands beside a value that has passed.
      boolean isCopy = context.getAttribute(Style.SORTED_SETS) != null;
      String loss =
          checked.isResult || isCopy
              ? null
              : checker.loss(checked.value, checked.declared, withZones);
      if (loss != null) {
        context.reportBadDefinition(checked.value.getClass(), loss);
      }
      HintedJson.write(
          checked.value,
          checker.hints(checked.value, checked.declared, isCopy ? context : null),
          json,
          context);
    }
  }
}
