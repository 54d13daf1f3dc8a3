package dev.warren.worker;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Repeatable;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Runs a {@link Task} method by the clock. The producers of the virtual host take the schedule over
 * from the workers. They submit the task at each of its ticks, once for all workers.
 *
 * <pre>{@code
 * @Task("report.daily")
 * @Schedule(cron = "0 2 * * *", zone = "Europe/Berlin", args = "[\"${tick}\"]")
 * public void report(Instant tick) { ... }
 * }</pre>
 *
 * <p>Set either {@link #cron} or {@link #every}. A wrong attribute stops the start of the worker. A
 * change over the REST API wins over the code, unless {@link #override} is true. The newest build
 * of the code counts. A schedule whose annotation is gone is paused once a newer build of its
 * application runs, and goes on if the annotation returns.
 *
 * <ul>
 *   <li>Without {@code queue}, the schedule submits to the engine's default queue if its workers
 *       consume that. Otherwise it picks one of their queues, and stays with it while they consume
 *       it or its tasks succeed there.
 *   <li>If two stores share a virtual host, each takes the schedules of the workers that have its
 *       {@code warren.intake}.
 *   <li>A build's time is that of Spring Boot's {@code build-info}, else that of the jar. Builds
 *       belong together by {@code spring.application.name}, or else by the application's package.
 *   <li>The processes of a pool never declare schedules.
 * </ul>
 */
@Documented
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@Repeatable(Schedule.List.class)
public @interface Schedule {

  /** Which of the ticks fire that passed while no producer was running. */
  enum CatchUp {
    /** None of them. */
    NONE,
    /** The last one. */
    LAST,
    /** All, oldest first; one after the other, unless they may overlap. */
    ALL
  }

  /** What happens to a tick while a task of the schedule is unfinished. */
  enum Overlap {
    /** The tick is skipped. */
    SKIP,
    /** The tick waits for the end of the task; one at most. */
    QUEUE_ONE,
    /** The tick waits for the end of the task; 100 at most. */
    QUEUE_ALL,
    /** The task is cancelled. */
    CANCEL_RUNNING,
    /** Both run. */
    ALLOW
  }

  /** Whose rules a cron expression follows, where the rules differ. */
  enum Dialect {
    /** Quartz for seven fields, else Spring. The start fails if another dialect has other days. */
    DEFAULT,
    /** Monday is 1, and begins a step of weekdays. Day and weekday must both match. */
    SPRING,
    /** Sunday is 0, and begins a step. Day or weekday must match, unless one begins with *. */
    CRONTAB,
    /** Sunday is 1, and Saturday 7. */
    QUARTZ
  }

  /** Several schedules of a method. */
  @Documented
  @Target(ElementType.METHOD)
  @Retention(RetentionPolicy.RUNTIME)
  @interface List {
    Schedule[] value();
  }

  /**
   * Identifies the schedule among all of a producer. Empty: the task's name in lower case, with a
   * dash for each character that an id cannot have.
   */
  String id() default "";

  /**
   * A cron expression with five fields (minute to weekday), six with seconds first, or seven with a
   * year last. {@code -} switches the schedule off. Placeholders such as {@code ${report.cron}} are
   * resolved.
   */
  String cron() default "";

  /** The dialect of {@link #cron} and {@link #exceptCron}. */
  Dialect dialect() default Dialect.DEFAULT;

  /** An interval, as {@code 30s}, {@code 15m} or {@code 24h}. Placeholders are resolved. */
  String every() default "";

  /** The time zone of {@link #cron}, as {@code Europe/Berlin}. Empty: the producer's default. */
  String zone() default "";

  /** No tick is earlier than this timestamp with an offset. Empty: no bound. */
  String start() default "";

  /** No tick is later than this timestamp with an offset. Empty: no bound. */
  String end() default "";

  /** Dates without ticks, as {@code 2026-12-25}. */
  String[] exceptDates() default {};

  /** Cron expressions for times without ticks: {@code * * * * SAT,SUN} excludes weekends. */
  String[] exceptCron() default {};

  /** Each tick fires up to this much later, so that schedules spread out. */
  String jitter() default "";

  /** How many ticks fire; 0 for no limit. */
  int limit() default 0;

  /** Which missed ticks fire. */
  CatchUp catchUp() default CatchUp.LAST;

  /** How late a missed tick may fire. */
  String catchUpWindow() default "366d";

  /** What happens to a tick while a task of the schedule is unfinished. */
  Overlap overlap() default Overlap.SKIP;

  /** How many failures in a row pause the schedule; 0 for never. */
  int pauseAfterFailures() default 0;

  /**
   * Positional arguments, a JSON array. In its strings, <code>${tick}</code>, <code>${previousTick}
   * </code> and <code>${scheduleId}</code> are replaced.
   */
  String args() default "[]";

  /** Keyword arguments, a JSON object, with the same replacements. */
  String kwargs() default "{}";

  /**
   * The queue of the task. Empty: a queue that this worker consumes, if possible the producer's
   * default queue. Placeholders are resolved.
   */
  String queue() default "";

  /** Options as in the REST API, a JSON object: {@code {"maxRetries": 3}}. */
  String options() default "{}";

  /** Whether callers of the REST API must not replace this definition. */
  boolean override() default false;
}
