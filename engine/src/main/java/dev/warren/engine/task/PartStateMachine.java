package dev.warren.engine.task;

import dev.warren.wire.TaskError;
import dev.warren.wire.TaskStatus;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.function.DoubleSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Applies the replies to a part of a group; {@link TaskStateMachine} has the common rules. Pure
 * functions.
 *
 * <ol>
 *   <li><b>I1</b> Items get their outcomes in order, each once: {@link GroupPart#done} of them have
 *       one, and {@link ItemOutcomes} has as many.
 *   <li><b>I2</b> After an item has failed, the remaining items are sent as a new generation. So a
 *       reply always belongs to the items that were sent.
 *   <li><b>I3</b> Retries count for the item that fails, not for the part.
 *   <li><b>I4</b> After an abnormal end, the remaining items are sent one by one. The ordinary
 *       rules of tasks then find the one at fault.
 * </ol>
 *
 * One item is sent as the plain task, whose reply is the item's value. Several are sent as a chunk,
 * whose reply is a list.
 */
public final class PartStateMachine {

  private static final String RESULT_LOST = "ResultLost";
  private static final String ITEMS_FAILED = "ItemsFailed";
  private static final int LONGEST_TRACE = 4000;

  private PartStateMachine() {}

  static StoredTask succeeded(
      StoredTask task, GroupPart part, TaskUpdate update, Instant now, boolean mayRunAgain) {
    List<String> values = allValues(part, update);
    TaskBuilder draft =
        TaskStateMachine.heard(task, update, TaskStateMachine.attempt(task, update));
    if (values != null && values.size() == part.sent()) {
      draft.result = ItemOutcomes.withValues(task.result(), values);
      draft.part = part.withOutcomes(values.size(), 0);
    } else {
      TaskError lost =
          new TaskError(
              RESULT_LOST,
              "a chunk of %d items came back with %s values"
                  .formatted(part.sent(), values == null ? "no" : values.size()),
              null);
      fail(draft, part, lost, part.sent());
    }
    goOn(draft, now, mayRunAgain);
    return draft.done();
  }

  static StoredTask failed(
      StoredTask task,
      GroupPart part,
      TaskUpdate update,
      Instant now,
      DoubleSupplier jitter,
      boolean mayRunAgain) {
    List<String> before = valuesBefore(part, update);
    boolean moved = before != null && !before.isEmpty();
    TaskBuilder draft =
        TaskStateMachine.heard(task, update, TaskStateMachine.attempt(task, update));
    GroupPart reached = part;
    if (before != null && moved) {
      draft.result = ItemOutcomes.withValues(task.result(), before);
      reached = part.withOutcomes(before.size(), 0);
      draft.part = reached;
    }
    boolean isAbnormal = part.sent() > 1 && isAbnormal(update, before != null);
    if (isAbnormal || (moved && TaskStateMachine.has(update, TaskError.CHUNK_FULL))) {
      draft.part = isAbnormal ? reached.apart() : reached; // I4
      goOn(draft, now, mayRunAgain);
      return draft.done();
    }
    int retries = moved ? 0 : task.retries(); // I3
    if (mayRunAgain && TaskStateMachine.isRetried(task, update, retries)) {
      if (moved) {
        sendAgain(draft, reached);
        draft.attempts = 1; // that of the item that has failed
      }
      TaskStateMachine.retry(draft, update, retries, now, jitter);
      return draft.done();
    }
    int items = before == null ? reached.sent() : 1;
    fail(draft, reached, brief(update.error(), items), items);
    goOn(draft, now, mayRunAgain);
    return draft.done();
  }

  /** Returns whether a chunk has ended so that the item at fault is not known. */
  private static boolean isAbnormal(TaskUpdate update, boolean hasValues) {
    TaskError error = update.error();
    return TaskStateMachine.has(update, TaskError.CHUNK_APART)
        || TaskStateMachine.has(update, TaskError.WORKER_LOST)
        || (!hasValues && error != null && error.exceedsTimeLimit());
  }

  /** Adds the values of the items that a revoked chunk has finished. */
  static StoredTask withFinishedItems(StoredTask task, TaskUpdate update) {
    GroupPart part = task.part();
    List<String> values = part == null ? null : valuesBefore(part, update);
    return part == null || values == null ? task : withValues(task, part, values);
  }

  private static StoredTask withValues(StoredTask task, GroupPart part, List<String> values) {
    TaskBuilder draft = new TaskBuilder(task);
    draft.result = ItemOutcomes.withValues(task.result(), values);
    draft.part = part.withOutcomes(values.size(), 0);
    return draft.done();
  }

  /**
   * Adds the values of a part that ran while the store revoked it as not started. Returns null if
   * the reply adds none.
   */
  public static @Nullable StoredTask withLateItems(StoredTask task, TaskUpdate update) {
    GroupPart part = task.part();
    if (part == null
        || !TaskStateMachine.CANCELLED.equals(task.error()) // an erasure removes this error
        || task.steps().isClaimed()
        || (task.result() == null && part.done() > 0)
        || update.generation() != (part.generation() & TaskStateMachine.GENERATIONS)) {
      return null;
    }
    List<String> values =
        update.status() == TaskStatus.SUCCESS
            ? allValues(part, update)
            : valuesBefore(part, update);
    if (values == null || values.isEmpty() || values.size() > part.sent()) {
      return null;
    }
    return withValues(task, part.sentAgain(), values); // so that a copy of the reply adds nothing
  }

  /** Adds values, by their places, that waited behind an item at which the part has ended. */
  public static StoredTask withSavedItems(StoredTask task, SortedMap<Integer, String> values) {
    TaskBuilder draft = new TaskBuilder(task);
    GroupPart part = Objects.requireNonNull(task.part());
    TaskError why = Objects.requireNonNullElse(task.error(), TaskStateMachine.CANCELLED);
    for (var value : values.entrySet()) {
      int gap = value.getKey() - part.done();
      draft.result =
          ItemOutcomes.withValues(
              ItemOutcomes.withErrors(draft.result, why, gap), List.of(value.getValue()));
      part = part.withOutcomes(gap + 1, gap);
    }
    draft.part = part;
    return draft.done();
  }

  private static @Nullable List<String> allValues(GroupPart part, TaskUpdate success) {
    String result = success.result() == null ? "null" : success.result();
    return part.sent() == 1 ? List.of(result) : ItemOutcomes.elements(result);
  }

  /** The values of the items before the failed one; null if the reply does not have them. */
  private static @Nullable List<String> valuesBefore(GroupPart part, TaskUpdate update) {
    List<String> values = part.sent() == 1 ? null : ItemOutcomes.elements(update.result());
    return values == null || values.size() >= part.sent() ? null : values;
  }

  private static void fail(TaskBuilder draft, GroupPart part, TaskError error, int items) {
    draft.result = ItemOutcomes.withErrors(draft.result, error, items);
    draft.part = part.withOutcomes(items, items);
    draft.error = error;
  }

  /** Sends the remaining items, or finishes the part. */
  private static void goOn(TaskBuilder draft, Instant now, boolean mayRunAgain) {
    GroupPart part = draft.part;
    if (part == null) {
      return;
    }
    if (part.left() > 0 && mayRunAgain) {
      sendAgain(draft, part);
      draft.state = TaskState.QUEUED;
      if (draft.steps.isClaimed()) {
        draft.steps = draft.steps.next(null);
      }
      draft.retries = 0;
      draft.dueAt = now;
      draft.startedAt = null;
      draft.error = null;
    } else if (part.left() > 0) {
      TaskStateMachine.finish(draft, TaskState.REVOKED, now);
      draft.error = TaskStateMachine.CANCELLED;
    } else if (part.failed() > 0) {
      TaskStateMachine.finish(draft, TaskState.FAILED, now);
      if (part.items() > 1) {
        draft.error = new TaskError(ITEMS_FAILED, summary(part, draft.result), null);
      }
    } else {
      TaskStateMachine.finish(draft, TaskState.SUCCEEDED, now);
    }
  }

  /** Counts the items of each error, so that a list of chunks adds up to that error's figure. */
  private static String summary(GroupPart part, @Nullable String outcomes) {
    StringBuilder text =
        new StringBuilder("%d of %d items failed".formatted(part.failed(), part.items()));
    for (ItemError error : ItemError.in(outcomes)) {
      text.append(
          "; %d × %s: %s".formatted(error.items(), error.fingerprint().type(), error.message()));
    }
    return TaskStateMachine.shortened(text.toString(), TaskStateMachine.LONGEST_NOTE);
  }

  /** The next message has other items, and its attempts start at 1 again (I2). */
  private static void sendAgain(TaskBuilder draft, GroupPart part) {
    draft.part = part.sentAgain();
    draft.attempts = 0;
  }

  private static TaskError brief(@Nullable TaskError error, int items) {
    TaskError whole = TaskStateMachine.whole(error);
    if (whole == null) {
      return new TaskError("Unknown", "the worker sent no reason", null);
    }
    String remedy =
        items > 1 && whole.type().equals("ResultNotEncodable")
            ? "; the results of %d items share one message, so try a smaller chunk size"
                .formatted(items)
            : "";
    String trace = whole.trace();
    return new TaskError(
        whole.type(),
        TaskStateMachine.shortened(whole.message(), TaskStateMachine.LONGEST_NOTE) + remedy,
        trace == null ? null : TaskStateMachine.shortened(trace, LONGEST_TRACE));
  }
}
