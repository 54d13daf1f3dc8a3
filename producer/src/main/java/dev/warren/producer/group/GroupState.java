package dev.warren.producer.group;

import dev.warren.engine.task.TaskGroup;
import dev.warren.engine.task.TaskState;

/** The state of a group. Only RUNNING ever changes. */
enum GroupState {
  /** Some of its items have no outcome yet. */
  RUNNING,
  /** All items have a result. */
  SUCCEEDED,
  /** All items are done, and some have failed or expired. */
  FAILED,
  /** It was cancelled before all items were done. */
  REVOKED;

  static GroupState of(TaskGroup group) {
    if (!group.isFinished()) {
      return RUNNING;
    }
    if (group.parts().containsKey(TaskState.REVOKED)) {
      return REVOKED;
    }
    return group.failed() > 0 ? FAILED : SUCCEEDED;
  }
}
