package dev.warren;

import java.util.Objects;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.type.TypeFactory;

/**
 * The name of a signal and the type of its value. The task that waits and the code that sends share
 * this constant. Immutable.
 *
 * <pre>{@code
 * static final Signal<Approval> APPROVED = Signal.of("approved", Approval.class);
 * }</pre>
 *
 * @see StoredTasks#signal
 */
@SuppressWarnings("UnusedTypeParameter") // ties the sender's value to the waiting task's
public final class Signal<T> {
  private final String name;
  private final JavaType type;

  private Signal(String name, JavaType type) {
    if (Objects.requireNonNull(name, "name").isBlank()) {
      throw new IllegalArgumentException("a signal needs a name");
    }
    this.name = name;
    this.type = type;
  }

  /** Returns a signal with a name of up to 200 characters. */
  public static <T> Signal<T> of(String name, Class<T> type) {
    return new Signal<>(name, TypeFactory.createDefaultInstance().constructType(type));
  }

  /** As above, for a generic type. */
  public static <T> Signal<T> of(String name, TypeReference<T> type) {
    return new Signal<>(name, TypeFactory.createDefaultInstance().constructType(type));
  }

  /** Returns the name, as in {@code POST /api/v1/tasks/{id}/signals/{name}}. */
  public String name() {
    return name;
  }

  /** Returns the type that the value is read as. */
  public JavaType type() {
    return type;
  }

  @Override
  public String toString() {
    return name;
  }
}
