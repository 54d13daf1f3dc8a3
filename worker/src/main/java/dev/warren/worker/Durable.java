package dev.warren.worker;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a public method as a durable task: it has {@link Steps}, and ends only when its code or an
 * operator says so.
 *
 * <pre>{@code
 * @Durable("order.fulfil")
 * public Receipt fulfil(long order, TaskContext c) { ... }
 * }</pre>
 *
 * <p>The task fails, and is undone, by {@link DoNotRetry}, by an exception of {@link #failOn}, or
 * by a child that has failed so. After any other exception it is <em>held</em>, once the retries
 * are used. A held task keeps all that it has, and goes on when another build is deployed or an
 * operator resumes it; if it needs a {@link dev.warren.RepairChoice}, only then. A held task keeps
 * its ordered key, but no permit. If a child's failure holds it, the builds that have held it must
 * first leave its queue. The engine learns of builds only if {@code warren.producer.observe} is not
 * {@code off}.
 *
 * <p>Add {@link Task} for further rules, such as isolation or a time limit. Its retries are those
 * of exceptions outside steps. A durable task must be a stored one, and its method must not be
 * {@code @Transactional}.
 *
 * <p>It is also held if its arguments or a recorded value cannot be read, if a recorded step has
 * another kind, if it throws a {@code LinkageError}, or if no worker knows its name for {@code
 * warren.worker.unknown-task-ttl}. Its schedule treats a held task as one that still runs.
 *
 * <p>A held task is resumed when a worker of its queue has a build that has not held it yet. If a
 * child's failure holds it, the builds that have held it must also have left the queue, because
 * they could run that child again. Builds differ by their classes, their libraries, or the
 * application's version. The engine learns of them from heartbeats, so this needs {@code
 * warren.producer.observe} other than {@code off}.
 */
@Documented
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
public @interface Durable {
  /**
   * The task's name, unless {@link Task} or an interface with {@link dev.warren.TaskApi} gives it.
   */
  String value() default "";

  /** How often a step without its own {@link Retry} is tried in all. At least 1. */
  int tries() default 3;

  /** The wait before the second try of such a step. Each further wait is twice as long. */
  String backoff() default "1s";

  /**
   * Exceptions that mean "no": a step that throws one is not tried again, and the task fails if one
   * leaves it. A child's exception counts by its simple name.
   */
  Class<? extends Throwable>[] failOn() default {};
}
