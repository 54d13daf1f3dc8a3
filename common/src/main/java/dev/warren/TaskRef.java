package dev.warren;

import java.util.Arrays;
import java.util.Collections;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.type.TypeFactory;

/**
 * A task's name and the type of its result. Define one constant, and share it between the caller
 * and the worker.
 *
 * <pre>{@code
 * static final TaskRef<Integer> WORD_COUNT = TaskRef.of("text.word_count", Integer.class);
 * }</pre>
 *
 * An immutable value: two with the same name and type are equal.
 *
 * @param <R> the result's type; Jackson binds the reply's JSON to it
 */
public final class TaskRef<R> {

  private final String name;
  private final JavaType resultType;
  private final boolean isTyped;

  private TaskRef(String name, JavaType resultType) {
    this(name, resultType, false);
  }

  private TaskRef(String name, JavaType resultType, boolean isTyped) {
    if (Objects.requireNonNull(name, "name").isBlank()) {
      throw new IllegalArgumentException("a task needs a name");
    }
    this.name = name;
    this.resultType = resultType;
    this.isTyped = isTyped;
  }

  /**
   * Returns a task with a result of a plain class.
   *
   * @throws IllegalArgumentException if the name is blank
   */
  public static <R> TaskRef<R> of(String name, Class<R> resultType) {
    return new TaskRef<>(name, TypeFactory.createDefaultInstance().constructType(resultType));
  }

  /**
   * Returns a task with a result of a generic type, as in {@code new TypeReference<List<String>>()
   * {}}.
   *
   * @throws IllegalArgumentException if the name is blank
   */
  public static <R> TaskRef<R> of(String name, TypeReference<R> resultType) {
    return new TaskRef<>(name, TypeFactory.createDefaultInstance().constructType(resultType));
  }

  static <R> TaskRef<R> of(String name, JavaType resultType) {
    return new TaskRef<>(name, resultType);
  }

  /**
   * Returns a call of this task with positional arguments. Add options to the call, or submit it.
   */
  public TaskCall<R> with(@Nullable Object... args) {
    return TaskCall.of(this, Collections.unmodifiableList(Arrays.asList(args.clone())));
  }

  /** Returns the name under which workers register the task. */
  public String name() {
    return name;
  }

  /** Returns this task as one of a {@link TaskApi}. */
  TaskRef<R> typed() {
    return new TaskRef<>(name, resultType, true);
  }

  /** Returns whether this task comes from a {@link TaskApi}, so that a Java worker runs it. */
  public boolean isTyped() {
    return isTyped;
  }

  /** Returns the result's type. */
  public JavaType resultType() {
    return resultType;
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof TaskRef<?> task
        && name.equals(task.name)
        && resultType.equals(task.resultType);
  }

  @Override
  public int hashCode() {
    return name.hashCode();
  }

  @Override
  public String toString() {
    return name;
  }
}
