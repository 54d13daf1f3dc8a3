package dev.warren;

import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.type.TypeFactory;

/**
 * The name and the type of a value that a stored task publishes while it runs. The task and its
 * readers share this constant. Immutable.
 *
 * <pre>{@code
 * static final TaskValue<URI> PAY_AT = TaskValue.of("pay-at", URI.class);
 * }</pre>
 *
 * @see StoredTasks#value
 */
@SuppressWarnings("UnusedTypeParameter") // ties the reader's value to the task's
public final class TaskValue<T> {
  private final String name;
  private final JavaType type;

  private TaskValue(String name, JavaType type) {
    this.name = TaskStream.requireName(name);
    this.type = type;
  }

  /**
   * Returns a value with a name like that of a {@link TaskStream#of stream}.
   *
   * @throws IllegalArgumentException if it is another name
   */
  public static <T> TaskValue<T> of(String name, Class<T> type) {
    return new TaskValue<>(name, TypeFactory.createDefaultInstance().constructType(type));
  }

  /** As above, for a generic type. */
  public static <T> TaskValue<T> of(String name, TypeReference<T> type) {
    return new TaskValue<>(name, TypeFactory.createDefaultInstance().constructType(type));
  }

  /** Returns the name, as {@code GET /api/v1/tasks/{id}/output} shows it. */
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
