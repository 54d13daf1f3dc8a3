package dev.warren;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.UUID;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.type.TypeFactory;

/**
 * The id of a stored task, with the type of its result. {@link #toString} gives its text for a
 * column or a URL, and {@link #of} reads that text. As JSON it is that text. Immutable; ids with
 * the same text are equal.
 *
 * @param <R> the result's type
 */
public final class TaskId<R> {

  private static final Pattern UUID_TEXT =
      Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

  private final UUID uuid;
  private final JavaType resultType;

  private TaskId(UUID uuid, JavaType resultType) {
    this.uuid = uuid;
    this.resultType = resultType;
  }

  /**
   * Returns the id with this text, for a call of a task.
   *
   * @throws IllegalArgumentException if the text is no UUID
   */
  public static <R> TaskId<R> of(String text, TaskRef<R> task) {
    return new TaskId<>(parse(text), task.resultType());
  }

  /** Like {@link #of(String, TaskRef)}, for a result of plain maps, lists, texts and numbers. */
  public static TaskId<Object> of(String text) {
    return new TaskId<>(parse(text), TypeFactory.unknownType());
  }

  /** Like {@link #of(String, TaskRef)}, for a result of a type. */
  public static TaskId<Object> of(String text, JavaType resultType) {
    return new TaskId<>(parse(text), resultType);
  }

  static boolean isUuid(String text) {
    return UUID_TEXT.matcher(text).matches();
  }

  static UUID parse(String text) {
    if (!isUuid(text)) {
      throw new IllegalArgumentException(
          "the id of a task is a UUID: '" + text + "'; for a name of your own, use idempotencyKey");
    }
    return UUID.fromString(text);
  }

  /** Returns the id of another task with the same type of result. */
  public TaskId<R> withUuid(UUID other) {
    return new TaskId<>(other, resultType);
  }

  /** Returns the id as a UUID. */
  public UUID uuid() {
    return uuid;
  }

  /** Returns the result's type. */
  public JavaType resultType() {
    return resultType;
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof TaskId<?> id && uuid.equals(id.uuid);
  }

  @Override
  public int hashCode() {
    return uuid.hashCode();
  }

  @Override
  @JsonValue
  public String toString() {
    return uuid.toString();
  }
}
