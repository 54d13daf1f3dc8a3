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
 *
 * <ul>
 *   <li>Warren replaces a secret in a task's exception and captured log, on any thread. That covers
 *       the secrets in its arguments, and the latest 1,000 secret texts in the values of its steps,
 *       children and signals. One or two characters inside a longer word or number are taken for
 *       chance, and stay.
 *   <li>A call may leave a secret unmarked, as a REST caller does. The engine hides it once it has
 *       heard from a worker that has the task. With {@code warren.producer.observe=off}, it hears
 *       from none.
 *   <li>If a secret parameter is the task's key, a call that marks the secret must name a key
 *       itself. Any other call gets a digest of the secret as its key, and so does a {@code key} of
 *       {@code @Stored} that reads a secret. A short secret can be guessed from its digest.
 *   <li>An edited retry keeps each secret whose {@code [secret]} you leave in its place.
 *   <li>Java and Celery callers get the secrets in a result; REST and the console do not.
 * </ul>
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
