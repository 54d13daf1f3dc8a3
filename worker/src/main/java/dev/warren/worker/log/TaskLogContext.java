package dev.warren.worker.log;

import dev.warren.wire.ChunkMessage;
import dev.warren.wire.TaskMessage;
import java.util.List;
import org.slf4j.MDC;

/** The fields of each line that a thread logs for a task, in SLF4J's {@link MDC}. */
public final class TaskLogContext {

  static final String ID = "task";
  private static final String NAME = "taskName";
  private static final String ATTEMPT = "attempt";
  private static final String QUEUE = "queue";
  private static final String ROOT = "root";
  private static final List<String> ALL = List.of(ID, NAME, ATTEMPT, QUEUE, ROOT);

  private TaskLogContext() {}

  /** Begins with the id of a task that has not begun. */
  public static void put(String id) {
    MDC.put(ID, id);
  }

  /** Adds what is known of a task that begins to run. */
  public static void put(TaskMessage task, String queue) {
    String root = task.canvas().rootId();
    MDC.put(ID, task.id());
    MDC.put(NAME, ChunkMessage.called(task));
    MDC.put(ATTEMPT, String.valueOf(task.attempt()));
    MDC.put(QUEUE, queue);
    MDC.put(ROOT, root == null ? task.id() : root);
  }

  /** Goes on with another plain call of the same task. */
  public static void next(String id) {
    MDC.put(ID, id);
    MDC.put(ROOT, id);
  }

  /** Removes everything. */
  public static void clear() {
    ALL.forEach(MDC::remove);
  }
}
