package dev.warren;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** The root of all exceptions that Warren throws. The specific exceptions are nested classes. */
public class WarrenException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  /** Creates an exception with a message that names the cause and the remedy. */
  public WarrenException(String message) {
    super(message);
  }

  /** Creates an exception with a message and a cause. */
  public WarrenException(String message, @Nullable Throwable cause) {
    super(message, cause);
  }

  /** The queue has reached its bound. The broker did not accept the task or item. */
  public static final class QueueFullException extends WarrenException {
    private static final long serialVersionUID = 1L;
    private final String queue;

    /** Creates an exception for a named queue. */
    public QueueFullException(String queue) {
      super(
          "queue '%s' is full: nothing was added; try again later, take from it faster (add workers) or raise its bound"
              .formatted(queue));
      this.queue = queue;
    }

    /** Returns the name of the full queue. */
    public String queue() {
      return queue;
    }
  }

  /** The broker cannot be reached or accepts no messages. The task or item was not accepted. */
  public static final class BrokerUnavailableException extends WarrenException {
    private static final long serialVersionUID = 1L;
    private final boolean blocked;

    /** The broker cannot be reached. */
    public BrokerUnavailableException(String message, @Nullable Throwable cause) {
      super(message, cause);
      this.blocked = false;
    }

    /**
     * The broker is reachable, but accepts no messages because it is short of memory or disk space.
     */
    public BrokerUnavailableException(String message, boolean blocked) {
      super(message);
      this.blocked = blocked;
    }

    /**
     * Returns whether the broker itself reported that it accepts no messages (memory or disk
     * alarm).
     */
    public boolean isBlocked() {
      return blocked;
    }
  }

  /** The queue does not exist. The task or item was not accepted. */
  public static final class NoSuchQueueException extends WarrenException {
    private static final long serialVersionUID = 1L;

    /** Creates an exception for a named queue. */
    public NoSuchQueueException(String queue) {
      super(
          "queue '%s' does not exist: nothing was added; a worker or a client that knows it declares it, and the queue of a pool ends with the pool"
              .formatted(queue));
    }
  }

  /** The publisher confirm was lost. The broker may or may not have accepted the task or item. */
  public static final class OutcomeUnknownException extends WarrenException {
    private static final long serialVersionUID = 1L;

    private final @Nullable String taskId;

    /** Creates an exception for a queue, after attempts for {@code tried}. */
    public OutcomeUnknownException(String queue, Duration tried) {
      super(
          "the broker did not report within %s whether it took the message for queue '%s': it may be there or not"
              .formatted(tried, queue));
      this.taskId = null;
    }

    /** Creates an exception for a task that may be stored or not. */
    public OutcomeUnknownException(String taskId, Throwable cause) {
      this(
          "task %s may be stored or not; enqueue the call again with withId(\"%s\"), which stores it at most once"
              .formatted(taskId, taskId),
          taskId,
          cause);
    }

    /** Creates an exception for a task that may be stored or not, with another remedy. */
    public OutcomeUnknownException(String message, String taskId, Throwable cause) {
      super(message, cause);

      this.taskId = taskId;
    }

    /** Returns the id of the task that may be stored; null if this is not about a stored task. */
    public @Nullable String taskId() {
      return taskId;
    }
  }

  /** There was no result within {@link WarrenSettings#callTimeout}. The task continues. */
  public static final class CallTimeoutException extends WarrenException {
    private static final long serialVersionUID = 1L;

    /** Creates an exception with the task's last known state. */
    public CallTimeoutException(String message) {
      super(message);
    }
  }

  /** The task ran and failed. The type, message and stack trace come from the worker as text. */
  public static final class TaskFailedException extends WarrenException {
    private static final long serialVersionUID = 1L;
    private final String taskId;
    private final String remoteType;
    private final String remoteMessage;
    private final String remoteTrace;

    /**
     * Creates an exception from the worker's reply. The trace, if any, becomes the cause, so that
     * logs show it.
     */
    public TaskFailedException(
        String taskId, String remoteType, String remoteMessage, @Nullable String remoteTrace) {
      super(
          "task %s failed: %s: %s".formatted(taskId, remoteType, remoteMessage),
          remoteTrace == null || remoteTrace.isBlank() ? null : new RemoteTrace(remoteTrace));
      this.taskId = taskId;
      this.remoteType = remoteType;
      this.remoteMessage = remoteMessage;
      this.remoteTrace = remoteTrace == null ? "" : remoteTrace;
    }

    /** Returns the same failure for an item of a map, such as {@code item 7 of images.scale}. */
    public TaskFailedException(String item, TaskFailedException failure) {
      super(
          "%s failed: %s: %s".formatted(item, failure.remoteType, failure.remoteMessage),
          failure.getCause());
      this.taskId = failure.taskId;
      this.remoteType = failure.remoteType;
      this.remoteMessage = failure.remoteMessage;
      this.remoteTrace = failure.remoteTrace;
    }

    /** Returns the id of the failed task. */
    public String taskId() {
      return taskId;
    }

    /**
     * Returns the name of the remote exception, for instance {@code IllegalStateException} or
     * {@code ValueError}.
     */
    public String remoteType() {
      return remoteType;
    }

    /** Returns the message of the remote exception; may be empty. */
    public String remoteMessage() {
      return remoteMessage;
    }

    /** Returns the remote stack trace as text; may be empty. */
    public String remoteTrace() {
      return remoteTrace;
    }
  }

  /**
   * The stack trace of a task on its worker, as text. As the cause of the local exception, the
   * trace appears in every printed stack trace. The equivalent of Python's {@code RemoteTraceback}.
   */
  public static final class RemoteTrace extends Exception {
    private static final long serialVersionUID = 1L;

    RemoteTrace(String trace) {
      super("on the worker:\n" + trace.stripTrailing(), null, false, false);
    }
  }

  /**
   * The worker died while it ran the task, and so did the workers that retried the task. The task
   * itself is the likely cause.
   */
  public static final class WorkerLostException extends WarrenException {
    private static final long serialVersionUID = 1L;

    /** Creates an exception with the known details of the losses. */
    public WorkerLostException(String taskId, String message) {
      super("task %s: %s".formatted(taskId, message));
    }

    /** Returns the same failure for an item of a map, such as {@code item 7 of images.scale}. */
    public WorkerLostException(String item, WorkerLostException failure) {
      super(item + ", " + failure.getMessage());
    }
  }

  /**
   * The broker had accepted the task, but no queue and no worker holds the task any more. For
   * instance, the queue was deleted or purged.
   */
  public static final class TaskLostException extends WarrenException {
    private static final long serialVersionUID = 1L;

    /** Creates an exception that names where Warren searched for the task. */
    public TaskLostException(String message) {
      super(message);
    }
  }

  /** The task was cancelled, or expired before it started. */
  public static final class TaskRevokedException extends WarrenException {
    private static final long serialVersionUID = 1L;

    /** Creates an exception with the worker's reason. */
    public TaskRevokedException(String taskId, String reason) {
      super("task %s was revoked: %s".formatted(taskId, reason));
    }
  }

  /** The reply queue was deleted or expired, together with any results in it. */
  public static final class ResultLostException extends WarrenException {
    private static final long serialVersionUID = 1L;

    /** Creates an exception for one task. */
    public ResultLostException(String message) {
      super(message);
    }
  }

  /**
   * The pool or its connection was closed. Handles that were not ready fail with this exception.
   */
  public static final class PoolClosedException extends WarrenException {
    private static final long serialVersionUID = 1L;

    /** Creates an exception that names the rejected or abandoned operation. */
    public PoolClosedException(String message) {
      super(message);
    }
  }

  /** The pool was terminated. Handles that were not ready fail with this exception. */
  public static final class PoolTerminatedException extends WarrenException {
    private static final long serialVersionUID = 1L;

    /** Creates an exception that names the abandoned task. */
    public PoolTerminatedException(String message) {
      super(message);
    }
  }

  /** The pool cannot start its own worker processes. Its handles fail with this exception. */
  public static final class PoolBrokenException extends WarrenException {
    private static final long serialVersionUID = 1L;

    /** Creates an exception with the last output of the process that did not start. */
    public PoolBrokenException(String message) {
      super(message);
    }
  }

  /** This process's handle of a {@code BoundedQueue} was closed. */
  public static final class QueueClosedException extends WarrenException {
    private static final long serialVersionUID = 1L;

    /** Creates an exception for a named queue. */
    public QueueClosedException(String queue) {
      super("queue '%s' is closed".formatted(queue));
    }
  }

  /** Arguments, a result or an item cannot be converted to or from JSON, or are too large. */
  public static final class EncodingException extends WarrenException {
    private static final long serialVersionUID = 1L;

    /** Creates an exception that names the value and the reason. */
    public EncodingException(String message, @Nullable Throwable cause) {
      super(message, cause);
    }
  }

  /** A queue exists with other arguments than the configured ones. */
  public static final class TopologyMismatchException extends WarrenException {
    private static final long serialVersionUID = 1L;

    /** Creates an exception that names the queue, the argument and both values. */
    public TopologyMismatchException(String message) {
      super(message);
    }
  }

  /** The user, password, virtual host or permissions are wrong. */
  public static final class AccessRefusedException extends WarrenException {
    private static final long serialVersionUID = 1L;

    /** Creates an exception that names the refused operation, but never a password. */
    public AccessRefusedException(String message, @Nullable Throwable cause) {
      super(message, cause);
    }
  }

  /** The application is configured incorrectly and does not start. The message gives the remedy. */
  public static final class ConfigurationException extends WarrenException {
    private static final long serialVersionUID = 1L;

    /** Creates an exception that names the cause and the remedy. */
    public ConfigurationException(String message, @Nullable Throwable cause) {
      super(message, cause);
    }
  }

  /** No engine has answered, or its database has not. Stored tasks are not affected. */
  public static final class EngineUnavailableException extends WarrenException {
    private static final long serialVersionUID = 1L;

    /** Creates an exception that names the cause and the remedy. */
    public EngineUnavailableException(String message) {
      super(message);
    }
  }

  /** The store, or the queue before it, has as many tasks as it may have. Nothing was added. */
  public static final class StoreFullException extends WarrenException {
    private static final long serialVersionUID = 1L;

    /** Creates an exception that names the bound. */
    public StoreFullException(String message) {
      super(message);
    }
  }

  /**
   * The engine refuses a call, for a reason for which the REST API would. The task does not run.
   */
  public static final class TaskRefusedException extends WarrenException {
    private static final long serialVersionUID = 1L;

    private final String reason;

    /** Creates an exception with the engine's reason. */
    public TaskRefusedException(String taskId, String reason) {
      super("task %s was refused: %s".formatted(taskId, reason));
      this.reason = reason;
    }

    /** Returns why the task was refused. */
    public String reason() {
      return reason;
    }
  }

  /** An engine refuses a search or a change: it is wrong, or not allowed. Nothing has changed. */
  public static final class RequestRefusedException extends WarrenException {
    private static final long serialVersionUID = 1L;

    /** Creates an exception with the engine's reason. */
    public RequestRefusedException(String reason) {
      super(reason);
    }
  }

  /** The store has no task with an id. */
  public static final class NoSuchTaskException extends WarrenException {
    private static final long serialVersionUID = 1L;

    /** Creates an exception for an id. */
    public NoSuchTaskException(String taskId) {
      super(
          "no stored task has the id %s, or it finished too long ago; it may be of another store, or of a transaction that rolled back"
              .formatted(taskId));
    }
  }
}
