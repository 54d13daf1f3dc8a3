package dev.warren;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks an interface whose methods are tasks. Callers and workers share it: a worker's bean
 * implements it, and a caller records calls of it with {@link Calls}.
 *
 * <p>Each abstract method is a task, also an inherited one. Its name is {@code Interface.method},
 * unless it has a {@link TaskName}. A default method runs in its caller.
 */
@Documented
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
public @interface TaskApi {

  /**
   * The queue of these tasks. A worker with such a bean consumes it, unless its settings name
   * queues. Default: the queue of the pool, or the default queue.
   */
  String queue() default "";
}
