package dev.warren;

import java.util.Arrays;
import java.util.Collections;
import java.util.List;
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
@SuppressWarnings("overloads") // the form of a MethodRef with a result is the more specific one
public final class TaskRef<R> {

  private final String name;
  private final JavaType resultType;
  private final @Nullable List<JavaType> parameterTypes; // null unless it is typed
  private final @Nullable ReferencedMethod method;

  private TaskRef(String name, JavaType resultType) {
    this(name, resultType, null, null);
  }

  private TaskRef(
      String name,
      JavaType resultType,
      @Nullable List<JavaType> parameterTypes,
      @Nullable ReferencedMethod method) {
    if (Objects.requireNonNull(name, "name").isBlank()) {
      throw new IllegalArgumentException("a task needs a name");
    }
    this.name = name;
    this.resultType = resultType;
    this.parameterTypes = parameterTypes;
    this.method = method;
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

  /**
   * Returns the task of a method, as in {@code TaskRef.of(this::square)}. The compiler does not
   * check the arguments of its calls.
   *
   * @throws IllegalArgumentException if that is no {@link MethodRef reference} to a method
   */
  public static <R> TaskRef<R> of(MethodRef.Of0<R> method) {
    return ReferencedMethod.of(method).task();
  }

  /** As above, for a void method with no parameter. */
  public static TaskRef<Void> of(MethodRef.Void0 method) {
    return ReferencedMethod.of(method).task();
  }

  /** As above, for a method with one parameter. */
  public static <A, R> TaskRef<R> of(MethodRef.Of1<A, R> method) {
    return ReferencedMethod.of(method).task();
  }

  /** As above, for a void method with one parameter. */
  public static <A> TaskRef<Void> of(MethodRef.Void1<A> method) {
    return ReferencedMethod.of(method).task();
  }

  /** As above, for a method with two parameters. */
  public static <A, B, R> TaskRef<R> of(MethodRef.Of2<A, B, R> method) {
    return ReferencedMethod.of(method).task();
  }

  /** As above, for a void method with two parameters. */
  public static <A, B> TaskRef<Void> of(MethodRef.Void2<A, B> method) {
    return ReferencedMethod.of(method).task();
  }

  /** As above, for a method with three parameters. */
  public static <A, B, C, R> TaskRef<R> of(MethodRef.Of3<A, B, C, R> method) {
    return ReferencedMethod.of(method).task();
  }

  /** As above, for a void method with three parameters. */
  public static <A, B, C> TaskRef<Void> of(MethodRef.Void3<A, B, C> method) {
    return ReferencedMethod.of(method).task();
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
    return typed(List.of());
  }

  /** As above, with the types of its arguments. The last one stands for all further arguments. */
  TaskRef<R> typed(List<JavaType> parameters) {
    return new TaskRef<>(name, resultType, parameters, method);
  }

  TaskRef<R> referring(ReferencedMethod to) {
    return new TaskRef<>(name, resultType, parameterTypes, to);
  }

  /** Returns the method whose reference has made this task; else null. Internal. */
  public @Nullable ReferencedMethod method() {
    return method;
  }

  /** Returns the type that a worker reads a positional argument as; null if that is not known. */
  public @Nullable JavaType parameterType(int index) {
    return parameterTypes == null || parameterTypes.isEmpty()
        ? null
        : parameterTypes.get(Math.min(index, parameterTypes.size() - 1));
  }

  /** Returns whether this task comes from a {@link TaskApi}, so that a Java worker runs it. */
  public boolean isTyped() {
    return parameterTypes != null;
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
