package dev.warren.wire;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/** The task that the search for lost tasks sends, to see how far workers have processed a queue. */
@NullMarked
public final class ProbeMessage {

  /** A task that returns its arguments, and that Celery's workers know as well. */
  public static final String TASK = "celery.accumulate";

  private ProbeMessage() {}

  /** Creates a probe with this task id. */
  public static TaskMessage of(String id) {
    return TaskMessage.of(id, TASK, List.of(), Map.of());
  }

  /** Returns whether a task is a probe. Celery's own uses of {@link #TASK} have arguments. */
  public static boolean is(TaskMessage task) {
    return task.task().equals(TASK) && task.args().isEmpty() && task.kwargs().isEmpty();
  }
}
