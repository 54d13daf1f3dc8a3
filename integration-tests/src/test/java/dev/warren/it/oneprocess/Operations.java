package dev.warren.it.oneprocess;

import java.util.List;

/**
 * The engine's operations, as a caller reaches them in one of its ways. A refused one throws {@link
 * Refused}.
 */
interface Operations {

  /** The engine has refused an operation. */
  final class Refused extends RuntimeException {
    private static final long serialVersionUID = 1L;

    Refused(String reason) {
      super(reason);
    }
  }

  String submit(String task, String tag, String idempotencyKey);

  /** Returns the state, or HELD. */
  String state(String id);

  /** Returns whether the task was unfinished. */
  boolean cancel(String id);

  /** Returns the new task; null if the task has run again already. */
  String retryUnlessRetried(String id);

  void signal(String id, Object value);

  /** Returns the task that carries the signal. */
  String signalOrStart(String task, String tag, String value);

  boolean resume(String id);

  boolean fail(String id);

  /** Returns the name and the state of each step. */
  List<String> steps(String id);

  List<String> search(String text);

  void retryAll(String search);

  void pauseQueue(String queue);

  void resumeQueue(String queue);

  void putLimit(String name, int concurrent);

  /** Returns the number of the limit; null without that limit. */
  Integer limit(String name);

  boolean deleteLimit(String name);

  void putSchedule(String id, String task, String tag);

  String runSchedule(String id);

  void deleteSchedule(String id);
}
