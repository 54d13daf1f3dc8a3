package dev.warren.wire;

/**
 * The searches and changes that a client may ask an engine for, with the members of each request.
 */
public enum ClientAction {
  /** The {@code tasks} of a {@code filter}, up to a {@code limit} and {@code after} a cursor. */
  SEARCH(Permission.SEARCH),
  /** How many tasks match a {@code filter}. */
  COUNT(Permission.SEARCH),
  /** The {@code steps} of the task {@code id}, {@code after} a number. */
  STEPS(Permission.SEARCH),
  /**
   * Begins the {@code bulk} operation {@code id} on the tasks of a {@code filter}, unless it
   * exists.
   */
  BULK(Permission.BULK),
  /** Pauses a {@code queue} for a {@code reason}. */
  PAUSE_QUEUE(Permission.QUEUES),
  /** Resumes a {@code queue}. */
  RESUME_QUEUE(Permission.QUEUES),
  /**
   * The {@code schedules} with a {@code text}, {@code after} an id; or the one with a {@code name}.
   */
  FIND_SCHEDULES(Permission.SCHEDULES),
  /** Runs the schedule {@code name} now, once for each {@code id}. */
  RUN_SCHEDULE(Permission.SCHEDULES),
  /** All {@code limits}; or the {@code own} one of a {@code name} and a {@code key}. */
  FIND_LIMITS(Permission.LIMITS),
  /** Stores the {@code limit} of a {@code name}, or of its {@code key}. */
  PUT_LIMIT(Permission.LIMITS),
  /** Deletes the limit of a {@code name}, or of its {@code key}: whether it {@code existed}. */
  DELETE_LIMIT(Permission.LIMITS);

  /** What an engine can allow the clients on its broker. */
  public enum Permission {
    /** Search and count all tasks, and list their steps. */
    SEARCH,
    /** Cancel, retry, delete or resume all tasks of a search. */
    BULK,
    /** Pause and resume queues. */
    QUEUES,
    /** Read and change schedules. */
    SCHEDULES,
    /** Read and change limits. */
    LIMITS
  }

  private final Permission permission;

  ClientAction(Permission permission) {
    this.permission = permission;
  }

  /** What a client needs for this action. */
  public Permission permission() {
    return permission;
  }
}
