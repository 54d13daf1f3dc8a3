package dev.warren.worker;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Lets a {@link Task} method run many single calls at once, in one slot. Callers do not know of it:
 * each sends its own arguments, and keeps its own id, result, error and retries.
 *
 * <pre>{@code
 * @Task("text.embed")
 * @Batch(size = 64, maxWait = "20ms")
 * public List<float[]> embed(String model, List<String> texts) { ... }
 *
 * pool.applyAsync(EMBED, "small", "one text"); // gets one vector
 * }</pre>
 *
 * <p>A parameter of type {@code List} has one argument of each call, and is unmodifiable. Any other
 * parameter splits batches: calls run together only if they have the same value for it. The method
 * returns one result for each call, in their order, or nothing.
 *
 * <p>If it throws, it is called again with each half of the calls, until the one that fails is
 * alone. So a batch that fails should leave no effect. {@link RetryLater}, {@link Snooze} and
 * {@link DoNotRetry} hold for all its calls, and {@link BatchContext#fail} for one.
 */
@Documented
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
public @interface Batch {

  /** The most calls in a batch: 1 to 500. */
  int size() default 64;

  /** How long the first call waits for others, as {@code 20ms}; at most a minute. */
  String maxWait() default "20ms";

  /** The most bytes that the messages of a batch have together. A larger call runs alone. */
  int maxBytes() default 4_000_000;

  /**
   * An interface with {@link dev.warren.TaskApi} whose method of the same name declares the single
   * call. The task has its name and queue from there, and the start checks that the types fit.
   */
  Class<?> api() default void.class;
}
