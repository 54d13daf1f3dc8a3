package dev.warren.engine.problem;

import java.util.Locale;

/** The kinds of problems with their remedies, the worst first. A constant's name is its code. */
public enum Cause {
  BROKER_UNAVAILABLE(Level.FAIL, "broker", "Start it, or check the way to it"),
  BROKER_BLOCKED(Level.FAIL, "broker", "Give it memory or disk, or drain its longest queues"),
  DATABASE_REFUSES(Level.FAIL, "database", "Read the database's words in the engine's log"),
  DATABASE_UNREAD(Level.FAIL, "database", "Check the database, and read the engine's log"),
  DELAYS_EXPIRE(
      Level.FAIL, "broker", "Let its pattern spare warren.*; rabbitmqctl list_policies names it"),
  INTAKE_UNREAD(Level.FAIL, "intake", "The engine's log says why it does not consume this queue"),
  QUEUE_IN_REVIEW(
      Level.FAIL,
      "queue",
      "Cancel the tasks that must not run again, then resume the queue",
      "task list --search state:unfinished --queue %s"),
  WORKERS_ABSENT(Level.FAIL, "worker", "Start a worker"),
  NO_WORKER(Level.FAIL, "queue", "Start a worker with this queue in warren.worker.queue"),
  QUEUE_STALLED(
      Level.FAIL,
      "queue",
      "Read the logs of its workers, and the stacks of their running tasks",
      "worker list"),
  TASK_UNKNOWN(
      Level.FAIL,
      "task",
      "Start a worker that has this task, or cancel them",
      "task list --search state:unfinished --task %s"),
  TASKS_FAILING(Level.FAIL, "task", "Read their errors", "task list --state failed --task %s"),
  MANY_FAILING(Level.FAIL, "task", "Read their errors", "task list --state failed"),
  LIMIT_PAUSED(Level.FAIL, "limit", "Resume or raise it", "limit resume %s"),
  LIMIT_CLOSED(Level.FAIL, "limit", "Check the service that its tasks call", "limit get %s"),
  KEY_PAUSED(Level.FAIL, "key", "Raise or delete the key's own limit", "limit key %l %s"),
  KEY_CLOSED(Level.FAIL, "key", "Check why the service refuses its tasks", "limit get %l"),
  KEY_STOPPED(Level.FAIL, "key", "Retry or skip that task", "limit keys --stopped"),
  TASKS_HELD(
      Level.FAIL,
      "held",
      "Deploy a fix, or resume or fail them",
      "task list --search held:true --task %s"),
  UNDO_FAILED(
      Level.FAIL,
      "undo",
      "Retry each of them",
      "task list --task warren.undo --state failed --search=-is:retried"),
  UNDO_LATE(
      Level.FAIL,
      "undo",
      "End what they wait for",
      "task list --task warren.undo --state scheduled"),
  SCHEDULE_BROKEN(Level.FAIL, "schedule", "Correct its @Schedule"),
  SCHEDULE_LATE(
      Level.FAIL,
      "schedule",
      "Read the engines' logs; one of them needs warren.producer.schedules.enabled=true"),
  QUEUE_PAUSED(Level.WARN, "queue", "Resume it", "queue resume %s"),
  QUEUE_FULL(Level.WARN, "queue", "Start more workers", "queue load %s"),
  TASKS_RETRYING(Level.WARN, "task", "Read their errors", "task list --state retrying --task %s"),
  TASKS_SNOOZING(
      Level.WARN,
      "task",
      "Check what they wait for, or cancel them",
      "task list --state retrying --task %s"),
  LONG_WAIT(Level.WARN, "queue", "Start more workers", "queue load %s"),
  LONG_TURN(
      Level.WARN, "queue", "Raise the limit, or end the task that holds the key", "limit keys"),
  QUEUE_UNSERVED(Level.WARN, "queue", "Start a worker with this queue before they are due"),
  UPGRADE_UNFINISHED(Level.WARN, "producer", "Stop the engines of the earlier release"),
  OUTBOX_LAG(Level.WARN, "outbox", "Look for a full queue", "queue list"),
  INTAKE_BACKLOG(Level.WARN, "intake", "Check the speed of the database"),
  JOB_STALLED(
      Level.WARN,
      "job",
      "Read the log of that engine or worker, and check its broker, database and blob store"),
  SCHEDULE_TASK_UNKNOWN(
      Level.WARN,
      "schedule",
      "Correct the name, or start a worker that has this task",
      "schedule get %s"),
  SCHEDULE_FAILING(Level.WARN, "schedule", "Read the error of that task", "schedule runs %s"),
  SCHEDULE_MISSED(Level.WARN, "schedule", "Backfill what is still needed", "schedule runs %s"),
  SCHEDULE_PAUSED(Level.WARN, "schedule", "Resume it", "schedule resume %s"),
  SCHEDULE_ORPHANED(Level.WARN, "schedule", "Delete it, or start a worker that has its annotation"),
  DEAD_LETTERS(Level.WARN, "queue", "Requeue or drop them", "dead-letter list %s"),
  WORKER_SILENT(Level.WARN, "worker", "Look at its log, and at its connection to the broker"),
  WORKER_CLOCK(Level.WARN, "worker", "Synchronize its machine's time"),
  EVENTS_DROPPED(Level.WARN, "worker", "Check its connection to the broker"),
  WORKER_VERSIONS(Level.WARN, "worker", "Update all of them", "worker list"),
  PRODUCER_VERSIONS(Level.WARN, "producer", "Update all of them");

  /** How bad a problem is. */
  public enum Level {
    /** Some tasks do not run, or do not succeed. */
    FAIL,
    /** Tasks still run, but an operator should check. */
    WARN;

    public String code() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  private final Level level;
  private final String kind;
  private final String remedy;
  private final String command;

  Cause(Level level, String kind, String remedy) {
    this(level, kind, remedy, "");
  }

  Cause(Level level, String kind, String remedy, String command) {
    this.level = level;
    this.kind = kind;
    this.remedy = remedy;
    this.command = command;
  }

  /** Callers and alerts decide by it, so it never changes. */
  public String code() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  public Level level() {
    return level;
  }

  /** What a problem's name is the name of. */
  public String kind() {
    return kind;
  }

  /** One sentence for people. */
  public String remedy() {
    return remedy;
  }

  /**
   * The arguments of the command line that help, with {@code %s} for the name and {@code %l} for
   * its limit; or empty.
   */
  String command() {
    return command;
  }
}
