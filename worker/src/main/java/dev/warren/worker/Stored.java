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
 * passes no proxy, so the start fails if it finds one. For a task's id or options, use {@link
 * dev.warren.Calls} on the bean's class.
 *
 * <p>In a read-only transaction, or in none, the task is stored at once; that of a transactional
 * listener, after the commit. An instance with {@code warren.worker.enabled=false} stores its
 * calls, and other instances run them. Whoever may submit tasks can run the method by its name.
 *
 * <p>Cancelling the future does not cancel the task. {@code get} and {@code join} throw inside the
 * transaction, and the future fails after a rollback. If the transaction's thread blocks on it
 * through {@code allOf} for over a minute, it fails, and the transaction cannot commit.
 *
 * <h2>Listeners</h2>
 *
 * <p>A listener's task is named {@code Class.method.Event}. Spring matches the event's type and the
 * {@code condition} when the event is published.
 *
 * <ul>
 *   <li>{@code @TransactionalEventListener}: runs after the commit. As in Spring, it gets no event
 *       from outside a transaction unless it has {@code fallbackExecution = true}. Warren logs a
 *       warning for such an event.
 *   <li>{@code @EventListener}: runs after the commit if the publisher has a transaction. Its
 *       exception no longer reaches the publisher.
 *   <li>Modulith's {@code @ApplicationModuleListener}: as a {@code @TransactionalEventListener}.
 *       Modulith's registry no longer records its events, so complete its open publications before
 *       you add {@code @Stored}.
 *   <li>With {@code once = true}, the listener's {@code REQUIRES_NEW} is the transaction of {@code
 *       once}.
 *   <li>A listener for a supertype needs type information on it. Without that, an abstract type
 *       stops the start, and a subclass of a concrete one makes the publisher throw.
 * </ul>
 *
 * <h2>Schedules</h2>
 *
 * <ul>
 *   <li>{@code cron}, {@code zone}: as in Spring, by default in the worker's time zone. A tick is
 *       skipped while the last task is unfinished.
 *   <li>{@code fixedRate}: in whole seconds. One tick waits while the last task is unfinished.
 *   <li>{@code fixedDelay}: in whole seconds, from the end of the last task and its retries.
 *   <li>{@code initialDelay}: counts from the first deployment of the schedule. A restart causes no
 *       run, and moves none.
 *   <li>{@code "-"}: pauses the schedule, for all instances.
 *   <li>Several annotations: the cron expressions share one schedule, and each interval has its
 *       own.
 *   <li>{@code scheduler}: has no effect.
 *   <li>The schedule's id is the task's name in lower case. Further schedules of the method end in
 *       {@code .2}, {@code .3} and so on.
 *   <li>After an outage, the last missed tick fires.
 * </ul>
 *
 * <p>An alias also pauses the schedule of that former name.
 *
 * <h2>What stops the start, and the remedy</h2>
 *
 * <ul>
 *   <li>A private, static or final method, or a final class: remove the modifier; in Kotlin, use
 *       the Spring plugin.
 *   <li>A bean that a post-processor needs, and that so gets no proxy: inject it there with
 *       {@code @Lazy}.
 *   <li>A bean with a scoped proxy: move the method to a singleton.
 *   <li>Two tasks with one name, as with overloads or two beans of a class: give one a name, or
 *       keep one bean.
 *   <li>A result that is no future, or any result of a listener: return {@code void}, and publish
 *       further events in the method.
 *   <li>An argument that JSON cannot carry: an {@code Object}, a stream, an {@code
 *       ApplicationEvent} with its source: pass a record or an id.
 *   <li>A call through {@code this} in its own class: move the method to another bean, or inject
 *       the bean into itself with {@code @Lazy}.
 *   <li>A phase other than {@code AFTER_COMMIT}: leave that listener unmarked.
 *   <li>A transactional listener without an outbox: add {@code warren-jdbc-spring-boot-starter}.
 *   <li>{@code @Retryable} with {@code once}: use {@code maxRetries}.
 *   <li>An interval with a fraction of a second, or only an {@code initialDelay}: leave that method
 *       unmarked.
 * </ul>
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
