package dev.warren.client.submit;

import dev.warren.TaskCall;
import dev.warren.TaskRef;
import dev.warren.WarrenException.EncodingException;
import dev.warren.wire.WireFormat;
import dev.warren.wire.codec.CheckedValue;
import dev.warren.wire.codec.ImmutableTypes;
import java.lang.reflect.Array;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.util.RawValue;

/**
 * Copies the arguments that another thread sends later, so that their caller may change them. An
 * immutable value needs no copy, an array of primitives is cloned, and any other value is written
 * as JSON at once. Thread-safe.
 */
@NullMarked
public final class Snapshots {
  /** An argument that is written already, with its hints and after its check. */
  record Written(RawValue json) {}

  /** Repeats the failure of a value when it is sent, so that only its own call fails. */
  private static final class Unwritable extends RawValue {
    private final EncodingException failure;

    Unwritable(EncodingException failure) {
      super("null");
      this.failure = failure;
    }

    @Override
    public void serialize(JsonGenerator json, SerializationContext context) {
      throw failure.getCause() instanceof RuntimeException cause ? cause : failure;
    }
  }

  private final WireFormat wire;

  Snapshots(WireFormat wire) {
    this.wire = wire;
  }

  /** Copies the arguments of a call whose turn is now, and starts its countdown. */
  public <R> TaskCall<R> ofSubmitted(TaskCall<R> call) {
    Instant eta = wire.clock().eta(call);
    return of(eta == null ? call : call.notBefore(eta));
  }

  /** Copies the arguments of a call and of its follow-up. */
  <R> TaskCall<R> of(TaskCall<R> call) {
    Map<String, @Nullable Object> kwargs = new LinkedHashMap<>(call.kwargs());
    kwargs.replaceAll(
        (name, value) -> needsJson(value) ? write(CheckedValue.of(value, null)) : cloned(value));
    TaskCall<R> copy = call.withArguments(arguments(call.task(), call.args()), kwargs);
    TaskCall<?> followUp = call.followUp();
    return followUp == null ? copy : copy.onFailure(of(followUp));
  }

  /**
   * Copies an item of a map.
   *
   * @param star whether the item is the list of a call's arguments
   */
  public @Nullable Object ofItem(TaskRef<?> task, boolean star, @Nullable Object item) {
    return star && item instanceof List<?> all ? arguments(task, all) : argument(task, 0, item);
  }

  private List<@Nullable Object> arguments(TaskRef<?> task, List<?> values) {
    List<@Nullable Object> copies = new ArrayList<>(values.size());
    values.forEach(value -> copies.add(argument(task, copies.size(), value)));
    return copies;
  }

  private @Nullable Object argument(TaskRef<?> task, int index, @Nullable Object value) {
    return needsJson(value) ? write(Messages.argument(task, index, value)) : cloned(value);
  }

  private static boolean needsJson(@Nullable Object value) {
    return value != null
        && !(value instanceof Written)
        && !ImmutableTypes.contains(value.getClass())
        && !(value.getClass().isArray() && value.getClass().componentType().isPrimitive());
  }

  private static @Nullable Object cloned(@Nullable Object value) {
    if (value == null || !value.getClass().isArray()) {
      return value;
    }
    int length = Array.getLength(value);
    Object copy = Array.newInstance(value.getClass().componentType(), length);
    System.arraycopy(value, 0, copy, 0, length);
    return copy;
  }

  private Written write(@Nullable Object checked) {
    try {
      byte[] json = wire.payloads().write(checked, "an argument");
      return new Written(new RawValue(new String(json, StandardCharsets.UTF_8)));
    } catch (EncodingException e) {
      return new Written(new Unwritable(e));
    }
  }
}
