package dev.warren.wire.celery;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A task's place among other tasks, and the tasks that follow. This is Celery's canvas, which
 * travels in the headers and the third part of a message's body.
 *
 * @param rootId the first task of a sequence of tasks; null for the task itself
 * @param parentId the task that this task follows, or null
 * @param group the group that contains the task, or null
 * @param groupIndex the task's index in the group, or null
 * @param callbacks called with the task's value after a success
 * @param errbacks called with the task's id after a failure
 * @param chain the remaining steps of the task's chain; the next step is last, as in Celery
 * @param chord the callback of the chord whose header contains the task, or null
 * @see <a href="https://docs.celeryq.dev/en/stable/userguide/canvas.html">Celery's canvas</a>
 */
public record Canvas(
    @Nullable String rootId,
    @Nullable String parentId,
    @Nullable String group,
    @Nullable Integer groupIndex,
    List<Signature> callbacks,
    List<Signature> errbacks,
    List<Signature> chain,
    @Nullable Signature chord) {

  /** A single task without followers. */
  public static final Canvas NONE =
      new Canvas(null, null, null, null, List.of(), List.of(), List.of());

  /** Creates the canvas of a task that is not in a chord's header. */
  public Canvas(
      @Nullable String rootId,
      @Nullable String parentId,
      @Nullable String group,
      @Nullable Integer groupIndex,
      List<Signature> callbacks,
      List<Signature> errbacks,
      List<Signature> chain) {
    this(rootId, parentId, group, groupIndex, callbacks, errbacks, chain, null);
  }

  /** Returns the canvas of a task that the steps of a chain follow. */
  public static Canvas chain(List<Signature> chain) {
    return new Canvas(null, null, null, null, List.of(), List.of(), chain);
  }

  /** Returns this canvas with other errbacks. */
  public Canvas withErrbacks(List<Signature> others) {
    return new Canvas(rootId, parentId, group, groupIndex, callbacks, others, chain, chord);
  }

  /** Returns the task's place without its followers. */
  public Canvas withoutFollowers() {
    return new Canvas(rootId, parentId, group, groupIndex, List.of(), List.of(), List.of());
  }

  /** Returns whether other tasks follow this one. */
  public boolean isFollowed() {
    return !(callbacks.isEmpty() && errbacks.isEmpty() && chain.isEmpty() && chord == null);
  }
}
