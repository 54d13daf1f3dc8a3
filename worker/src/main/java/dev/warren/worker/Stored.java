package dev.warren.worker;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Makes each call of a Spring bean's method a stored task. The call returns once the task is
 * stored, and a worker runs the method. In a transaction the task goes through the outbox, so it
 * runs only after the commit.
 *
 * <pre>{@code
 * @Stored
 * @Task(maxRetries = 5, once = true)
 * @TransactionalEventListener
 * void on(OrderPlaced event) { ... }
 * }</pre>
 *
 * <ul>
 *   <li>On an event listener, each event that meets its condition stores a task.
 *   <li>On a method with {@code @Scheduled}, the engine fires the schedule once for all instances,
 *       and Spring does not.
 *   <li>{@code @Async} has no effect on the method. All other advice, such as a transaction,
 *       applies where the task runs.
 * </ul>
 *
 * <p>Add {@link Task} for rules such as retries. The arguments travel as JSON. The method returns
 * nothing, or a {@code Future}, {@code CompletionStage} or {@code CompletableFuture}, which
 * completes with the task. It must not be private, static or final. A call through {@code this}
 * passes no proxy, and runs the method at once. For a task's id or options, use {@link
 * dev.warren.Calls} on the bean's class.
 */
@Documented
@Target({ElementType.METHOD, ElementType.ANNOTATION_TYPE})
@Retention(RetentionPolicy.RUNTIME)
public @interface Stored {

  /**
   * The task's name, unless {@link Task} gives it. Empty: {@code Class.method}, and for a listener
   * with a parameter {@code Class.method.Event}, of the simple names. Stored tasks keep their name,
   * so set it before you rename one of these.
   */
  String value() default "";

  /** Former names, which workers also accept. Their {@code @Scheduled} schedules are paused. */
  String[] aliases() default {};

  /**
   * The task's queue, which the worker consumes unless its settings name queues. It may have
   * placeholders. Empty: the default queue.
   */
  String queue() default "";

  /**
   * A Spring expression over the arguments for the call's {@link dev.warren.TaskCall#key key}, as
   * {@code #event.customer}. Empty, or a value of null: the call names no key.
   */
  String key() default "";

  /** Whether the tasks of a key run one at a time, in the order of their calls. */
  boolean inOrder() default false;
}
