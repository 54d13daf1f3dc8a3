package dev.warren;

import java.util.regex.Pattern;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.type.TypeFactory;

/**
 * The name of a stream that a stored task appends to, and the type of its chunks. The task and its
 * readers share this constant. Immutable.
 *
 * <pre>{@code
 * static final TaskStream<String> ANSWER = TaskStream.of("answer", String.class);
 * }</pre>
 *
 * @see StoredTasks#follow
 */
@SuppressWarnings("UnusedTypeParameter") // ties the reader's chunks to the task's
public final class TaskStream<T> {
  private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9_.-]{0,63}");

  private final String name;
  private final JavaType type;

  private TaskStream(String name, JavaType type) {
    this.name = requireName(name);
    this.type = type;
  }

  /**
   * Returns a stream.
   *
   * @param name 1 to 64 letters, digits, '_', '.' and '-'; it begins with a letter or a digit
   * @throws IllegalArgumentException if it is another name
   */
  public static <T> TaskStream<T> of(String name, Class<T> type) {
    return new TaskStream<>(name, TypeFactory.createDefaultInstance().constructType(type));
  }

  /** As above, for a generic type. */
  public static <T> TaskStream<T> of(String name, TypeReference<T> type) {
    return new TaskStream<>(name, TypeFactory.createDefaultInstance().constructType(type));
  }

  /** Returns whether a stream or a {@link TaskValue} can have this name. */
  public static boolean isName(String name) {
    return NAME.matcher(name).matches();
  }

  static String requireName(String name) {
    if (!isName(name)) {
      throw new IllegalArgumentException(
          "the name of a value or a stream has 1 to 64 letters, digits, '_', '.' and '-', and begins with a letter or a digit: '"
              + name
              + "'");
    }
    return name;
  }

  /** Returns the name, as in {@code GET /api/v1/tasks/{id}/streams/{name}}. */
  public String name() {
    return name;
  }

  /** Returns the type that a chunk is read as. */
  public JavaType type() {
    return type;
  }

  @Override
  public String toString() {
    return name;
  }
}
