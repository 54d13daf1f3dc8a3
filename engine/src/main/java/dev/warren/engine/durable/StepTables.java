package dev.warren.engine.durable;

import dev.warren.engine.task.Content;
import dev.warren.engine.task.NewRow;
import dev.warren.engine.task.StepState;
import dev.warren.engine.task.StoredTask;
import dev.warren.engine.task.TaskGroup;
import dev.warren.wire.step.StepRecord;
import dev.warren.wire.step.Writing;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The rows that the rules of durable tasks read and write, within one transaction. Not thread-safe.
 * A task's steps and signals change only while its row is locked.
 */
public interface StepTables {
  /**
   * A task whose row is locked.
   *
   * @param isCancelled whether it was cancelled while it ran
   */
  record Held(StoredTask task, boolean isCancelled) {}

  /** Steps in the order of their names, and whether more follow. */
  record StepPage(List<StepRecord> steps, boolean hasMore, List<String> loose) {
    public StepPage(List<StepRecord> steps, boolean hasMore) {
      this(steps, hasMore, List.of());
    }
  }

  /**
   * A signal that no wait has taken.
   *
   * @param reason why a wait has set it aside; null if it still waits
   */
  record Received(String name, String value, @Nullable String reason) {}

  /**
   * The signals that a task has got.
   *
   * @param next the arrival of the next one
   * @param bytes of those that no wait has taken
   * @param hasKey whether one of them has the key that was asked for
   */
  record Inbox(int signals, int next, long bytes, boolean hasKey) {}

  /** Locks the tasks that exist. */
  List<Held> lock(Collection<UUID> tasks);

  /** Writes a task that a run has claimed. The expiry of a durable one no longer applies. */
  void claimed(StoredTask task);

  /**
   * Writes a task that has no run. It is published at its {@link StoredTask#dueAt}, if it has one.
   */
  void released(StoredTask task);

  /** Writes only a task's {@link StoredTask#steps} and its progress. */
  void noted(StoredTask task);

  /** Adds a task with its place in the outbox, unless its id exists. */
  void add(NewRow task);

  /** Cancels tasks, and tells their parents and children. */
  void cancel(Collection<UUID> tasks, Instant now);

  /** The arguments of a task; empty if they are removed. */
  Optional<Content> content(UUID task);

  /** A group with its counts. */
  Optional<TaskGroup> group(UUID id);

  /** The parts of a group from the one that has an item on, with their results. */
  List<StoredTask> parts(UUID group, int from, int limit);

  /** Returns the idempotency keys that lead to a group. */
  List<String> idempotencyKeys(UUID group);

  /** Returns unfinished parts of a group that nobody has cancelled. */
  List<UUID> uncancelledParts(UUID group, int limit);

  /** All steps of a task by their numbers. Each value is left out, or an empty text. */
  List<StepRecord> outline(UUID task);

  /** The steps that exist of these. */
  List<StepRecord> steps(UUID task, Collection<String> names);

  /** The steps after a name; the first ones for an empty name. */
  StepPage page(UUID task, String after);

  /** Adds a step, unless its name exists. */
  void add(UUID task, StepRecord step);

  /** Writes the end of a step that has none. */
  void end(UUID task, StepRecord step);

  /** Removes a step if it is code that has failed, or an undo call. */
  void removeFailed(UUID task, String name);

  /** Notes that another task runs the call of a finished one again. */
  void retried(UUID earlier, UUID later);

  /** The task that has run the call of this one again, or null. */
  @Nullable UUID retriedAs(UUID task);

  /** Lets a failed part of one item succeed with a value, which is JSON text. */
  void repairItem(UUID part, String value);

  /** Makes a locked task the child of a step. */
  void setParent(UUID task, StepState.ParentStep parent);

  /** Gives a task these steps of another. */
  void copy(UUID from, UUID to, Collection<String> names);

  Inbox inbox(UUID task, UUID key);

  /** Adds a signal; one without a value is taken already. */
  void addSignal(UUID task, UUID key, int arrival, String name, @Nullable String value);

  /** Takes the oldest signal with one of the names; null if there is none. */
  @Nullable Received takeSignal(UUID task, Collection<String> names);

  /** The keys of the signals that no wait has taken, the oldest first. */
  List<UUID> untakenKeys(UUID task);

  /** Keeps a signal, and frees its key for another one. */
  void forgetSignalKey(UUID task, UUID key);

  /** Keeps a signal that does not fit its wait, for whoever looks. */
  void setAside(UUID task, Received signal);

  /** Gives a task the signals of another that no wait has taken. */
  void copySignals(UUID from, UUID to);

  /** The tasks that exist of these, without a lock and without their results. */
  List<StoredTask> find(Collection<UUID> tasks);

  /** The id of the task that an id leads to. */
  UUID own(UUID id);

  /** The task that has taken a unique key last. */
  Optional<UUID> holder(String task, String key);

  /** Adds a task, unless another one holds its unique key. Returns the id of the holder. */
  UUID addUnique(NewRow task);

  /** Notes from when on a task needs an operator. That ends when it is claimed or released. */
  void needsRepair(UUID task, Instant since);

  /** Lets the admission look at a task that has finished. */
  void review(StoredTask task);

  /** Removes all steps of a task, and gives it the name and the arguments of another call. */
  void restart(UUID task, NewRow call);

  /** The size of these steps of a task; of all for null. */
  long bytes(UUID task, @Nullable Collection<String> names);

  /** Notes that runs need not ask for these steps. */
  void loosen(UUID task, Collection<String> names);

  /** Removes a step of any kind. */
  void remove(UUID task, String name);

  /** Stores values and chunks of the run that owns a task. */
  Writing.Receipt write(UUID task, UUID run, Writing writing);

  /** Gives a task the values that another has published. */
  void copyValues(UUID from, UUID to);
}
