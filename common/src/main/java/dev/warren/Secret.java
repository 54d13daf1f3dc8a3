package dev.warren;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Hides a task's parameter, a record's component or a field. The console, the REST API, events and
 * the views of dead letters show {@code [secret]} in its place. So do the task's error and its
 * captured log, where they quote the value.
 *
 * <p>This is no encryption: whoever reads the broker or the database can read the value. Add a
 * {@link PayloadCodec} for that.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.PARAMETER, ElementType.RECORD_COMPONENT, ElementType.FIELD})
public @interface Secret {

  /**
   * An argument that is hidden, as in {@code CHARGE.with(new Secret.Value(card))}. The task gets
   * the value itself. {@link Calls} wraps the arguments of secret parameters in this.
   */
  record Value(@Nullable Object value) {
    @Override
    public boolean equals(@Nullable Object other) {
      return other instanceof Value secret && Objects.deepEquals(value, secret.value);
    }

    @Override
    public int hashCode() {
      return Arrays.deepHashCode(new @Nullable Object[] {value});
    }

    @Override
    public String toString() {
      return "[secret]";
    }
  }
}
