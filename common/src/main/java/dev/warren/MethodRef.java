package dev.warren;

import java.io.Serializable;

/**
 * A method reference, such as {@code this::square} or {@code Math::sqrt}, that names a task. Only
 * the name travels: the method never runs in its caller, and nothing is serialized.
 *
 * <ul>
 *   <li>A pool's own children run any method that their parent names. They create their own object
 *       for it, so that object may have no fields but constants and a {@link Warren} that its
 *       constructor takes.
 *   <li>A child initializes static fields anew, as with Python's {@code spawn}. A call is refused,
 *       or fails in the child, if the method reads a static field of its own class that has another
 *       value in the parent. The fields of other classes are not checked, nor is the inner state of
 *       a library's object.
 *   <li>Any other worker runs the method only if it has registered it as a task, and on the object
 *       that it has registered. So an object with fields is refused, unless it equals the one that
 *       a worker in this JVM has registered, or is the only Spring bean of its class.
 *   <li>{@code @Task} on the method sets its name, retries and limits.
 *   <li>A lambda, a constructor and a generic method are refused with an {@link
 *       IllegalArgumentException}.
 * </ul>
 *
 * <p>Each form with a result extends the one without, so that the compiler prefers it.
 */
public interface MethodRef extends Serializable {

  /** A void method with no parameter. */
  @FunctionalInterface
  interface Void0 extends MethodRef {
    void run() throws Exception;
  }

  /** A method with no parameter and a result. */
  @FunctionalInterface
  interface Of0<R> extends Void0 {
    R call() throws Exception;

    @Override
    default void run() throws Exception {
      call();
    }
  }

  /** A void method with one parameter. */
  @FunctionalInterface
  interface Void1<A> extends MethodRef {
    void run(A a) throws Exception;
  }

  /** A method with one parameter and a result. */
  @FunctionalInterface
  interface Of1<A, R> extends Void1<A> {
    R call(A a) throws Exception;

    @Override
    default void run(A a) throws Exception {
      call(a);
    }
  }

  /** A void method with two parameters. */
  @FunctionalInterface
  interface Void2<A, B> extends MethodRef {
    void run(A a, B b) throws Exception;
  }

  /** A method with two parameters and a result. */
  @FunctionalInterface
  interface Of2<A, B, R> extends Void2<A, B> {
    R call(A a, B b) throws Exception;

    @Override
    default void run(A a, B b) throws Exception {
      call(a, b);
    }
  }

  /** A void method with three parameters. */
  @FunctionalInterface
  interface Void3<A, B, C> extends MethodRef {
    void run(A a, B b, C c) throws Exception;
  }

  /** A method with three parameters and a result. */
  @FunctionalInterface
  interface Of3<A, B, C, R> extends Void3<A, B, C> {
    R call(A a, B b, C c) throws Exception;

    @Override
    default void run(A a, B b, C c) throws Exception {
      call(a, b, c);
    }
  }
}
