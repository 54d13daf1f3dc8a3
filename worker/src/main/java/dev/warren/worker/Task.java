package dev.warren.worker;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a public method of a Spring bean as a task that callers run by name.
 *
 * <pre>{@code
 * @Component
 * class TextTasks {
 *   @Task("text.word_count")
 *   public int wordCount(String text) { ... }
 * }
 * }</pre>
 *
 * <p>Positional arguments are bound to the parameters in order, keyword arguments by the
 * parameters' names (compile with {@code -parameters}, as Spring Boot's build does). Jackson
 * converts each argument to the parameter's type. A parameter that is {@code Optional} or
 * {@code @Nullable} may be left out; a varargs parameter takes the positional arguments that
 * remain, and a map with {@link Kwargs} the keyword arguments. The return value is sent as JSON.
 * Any exception becomes the caller's {@code TaskFailedException}. A parameter of type {@link
 * TaskContext} takes no argument: the task reports its progress through it.
 *
 * <p>Each slot runs on its own thread, so a bean with tasks must be thread-safe. A task should end
 * soon after its thread is interrupted: this is how a worker that shuts down stops it.
 *
 * <p>A task's interrupt, thread name, priority, context class loader and MDC do not reach the next
 * task; other thread-local values do. In Kotlin, a task may have default values, and value classes
 * with {@code jackson-module-kotlin}. A {@code Result} is its value or its failure.
 *
 * <h2>Spring's AOP</h2>
 *
 * <p>A worker calls a task through its bean, so {@code @Transactional}, {@code @Cacheable} and your
 * own aspects apply. A transaction ends before the result is sent. All of this holds in a thread
 * and in a child alike.
 *
 * <ul>
 *   <li>{@code @Async}: the worker runs the method in its slot, and reports its real outcome. The
 *       application's own calls stay asynchronous.
 *   <li>A bean behind a JDK proxy: the task runs with its advice, also if no interface has its
 *       method.
 *   <li>A {@code final} method of a proxied bean: it runs on the bean itself. If advice applies to
 *       it, the start refuses it.
 *   <li>{@code replaceWith} in a {@code @Transactional} or {@code @Retryable} task: the transaction
 *       commits, nothing is repeated, and then the replacement is sent.
 *   <li>{@code replaceWith} inside another transaction, such as a {@code TransactionTemplate}: that
 *       transaction rolls back, so the task fails and is not replaced.
 *   <li>A method of a generic class: its parameters have the bean's types, as {@code Long} in
 *       {@code Orders extends ById<Long>}.
 *   <li>A {@code Future}, {@code Mono}, {@code Flux} or {@code Flow} as its result: the start
 *       refuses it. Wait for the value inside the task. Only a {@code @Stored} method may return a
 *       future.
 * </ul>
 *
 * <p>A {@code @Bean} method may declare an interface and return a class with tasks. If such a bean
 * is lazy or a prototype, the worker finds it only if that class is in the application's packages.
 * Otherwise declare the class as the return type.
 *
 * <h2>Slots</h2>
 *
 * <ul>
 *   <li>A task with more {@code slots} than its worker has takes all of them. In a thread, {@code
 *       context.slot()} is the lowest number of its slots. They need not be adjacent.
 *   <li>Threads and child processes count apart. In a child, {@code context.slot()} is the child's
 *       number, whatever {@code slots} is. A child keeps its number for life, and its replacement
 *       takes it over. So an initializer can choose a GPU by it.
 * </ul>
 *
 * <h2>Retries</h2>
 *
 * <p>A direct task waits for its retry on the broker, where only a running worker makes it due. A
 * stored task waits in the store. After a direct task's last retry, its dead letter has the reason
 * {@code retries-exhausted}, and the last five errors in the header {@code warren_errors}.
 */
@Documented
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
public @interface Task {

  /**
   * The name under which callers run the task. A method of an interface with {@link
   * dev.warren.TaskApi} has its name from there, and needs this annotation only for its rules.
   * Default: as {@code Mailer.send}
   */
  String value() default "";

  /** Where the task runs. */
  Isolation isolation() default Isolation.DEFAULT;

  /**
   * How long one attempt may run before an interrupt asks it to end, as {@code 30s} or {@code
   * 500ms}. In a chunk, the limit applies to each item. A caller may set another limit. Empty for
   * the worker's default.
   */
  String softTimeLimit() default "";

  /**
   * How long one attempt may run, in the same format and with the same defaults. In a process, the
   * task is then killed. In a thread, the task is interrupted, and its caller gets a failure at
   * most a second later.
   */
  String timeLimit() default "";

  /**
   * How many of this task may run at a time in one worker; 0 for as many as there are slots. The
   * broker briefly holds tasks over the limit, which take no slot meanwhile.
   */
  int maxConcurrent() default 0;

  /**
   * How many of its worker's slots one run takes; all of them, if the worker has fewer. While it
   * waits for them, no later task begins.
   */
  int slots() default 1;

  /**
   * How many of this task may begin in a time in one worker, as {@code 10/s}, {@code 100/min} or
   * {@code 5/2h}. The broker holds tasks over the limit for a few seconds at a time. The limit is
   * meant for few or fast tasks, not for holding back thousands for hours. Empty for no limit.
   */
  String rateLimit() default "";

  /**
   * How often a failed task is retried. The first retry comes after {@link #backoff}, and each
   * further wait is twice as long. Between attempts the task holds no slot. After the last retry it
   * fails, and a direct task goes to the dead-letter queue. Each item of a map has its own retries.
   * If the caller of a stored task asks for retries too, the larger number counts. The default, -1,
   * leaves the number to {@code warren.worker.default-retries}, which is 0.
   */
  int maxRetries() default -1;

  /** The wait before the first retry, as {@code 1s}. */
  String backoff() default "1s";

  /** The longest wait before a retry, without jitter. */
  String maxBackoff() default "10m";

  /**
   * The share by which a wait is randomly longer or shorter, so that retries spread out; 0 to 1.
   */
  double jitter() default 0.2;

  /**
   * The exceptions that are retried. A passed time limit, hard or soft, counts as a {@link
   * java.util.concurrent.TimeoutException}. Arguments that do not fit are never retried. Nor is a
   * task in a thread that still runs after its time limit, because it would run twice at once.
   */
  Class<? extends Throwable>[] retryOn() default {Exception.class};

  /** Exceptions that are not retried, although {@link #retryOn} includes them. */
  Class<? extends Throwable>[] dontRetryOn() default {};

  /**
   * Whether the method's writes to the application's database take effect once, however often the
   * task is delivered. The method runs in a transaction that also stores its result. Another copy
   * of the task waits for that transaction, and returns the stored result. Any exception rolls the
   * transaction back. Effects outside that database may still happen more than once. Needs the
   * dependency {@code warren-jdbc-spring-boot-starter}.
   */
  boolean once() default false;

  /**
   * The name of the parameter whose value is the task's key, such as its tenant. The keys of a
   * queue take turns, and a limit may have a part per key. Empty to leave the key to callers.
   */
  String key() default "";

  /**
   * Up to five limits of the engine, which hold over all workers and for all callers. A worker
   * hands a direct task to the engine first. It refuses one that the engine could not continue: a
   * chunk from a Celery client, a task with followers, or a replacement.
   */
  String[] limits() default {};

  /**
   * The name of a numeric parameter whose value is the task's cost, such as its tokens or pages.
   * The rates of its limits count that value, rounded up and at least 1. It is stored unencrypted.
   * Empty to leave the cost to callers.
   */
  String cost() default "";
}
