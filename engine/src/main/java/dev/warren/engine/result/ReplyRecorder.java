package dev.warren.engine.result;

import dev.warren.engine.FailPoint;
import dev.warren.engine.db.StoreUnavailableException;
import dev.warren.engine.result.ResultUpdates.Applied;
import dev.warren.engine.task.StoreIds;
import dev.warren.engine.task.StoredTask;
import dev.warren.engine.task.TaskState;
import dev.warren.engine.task.TaskUpdate;
import dev.warren.logging.OncePerMinute;
import dev.warren.rabbit.reply.ReplyBatches;
import dev.warren.wire.ReplyMessage;
import dev.warren.wire.TaskError;
import dev.warren.wire.TaskStatus;
import dev.warren.wire.WireFormat;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records the replies of workers, many in one transaction.
 *
 * <ol>
 *   <li><b>I1</b> Replies are acknowledged after their transaction has committed. A crash in
 *       between redelivers them, and they change nothing.
 *   <li><b>I2</b> While the database is unavailable, replies wait on the broker.
 *   <li><b>I3</b> A reply that the database refuses, or whose row is locked, does not delay the
 *       others.
 * </ol>
 *
 * One thread; blocks for the database.
 */
public final class ReplyRecorder implements ReplyBatches.Handler {

  private static final Logger log = LoggerFactory.getLogger(ReplyRecorder.class);

  private final ResultUpdates store;

  private final TaskRevoker revocations;
  private final UpdateReader updateReader;
  private final Clock clock;
  private final Counter late;
  private final Counter unknown;
  private final OncePerMinute logLimit = new OncePerMinute();

  public ReplyRecorder(
      ResultUpdates store,
      TaskRevoker revocations,
      WireFormat wire,
      Clock clock,
      MeterRegistry metrics) {
    this.store = store;

    this.revocations = revocations;
    this.updateReader = new UpdateReader(wire.mapper());
    this.clock = clock;
    this.late = metrics.counter("warren.results.late");
    this.unknown = metrics.counter("warren.results.unknown");
  }

  @Override
  public void onReplies(List<ReplyMessage> replies) {
    FailPoint.S11_RECEIVED.hit();
    Instant now = clock.instant();
    List<TaskUpdate> updates = new ArrayList<>(replies.size());
    for (ReplyMessage reply : replies) {
      TaskUpdate update = updateReader.read(reply);
      if (update != null) {
        updates.add(update);
      } else {
        unknown.increment();
      }
    }
    Applied applied = apply(updates, now);
    FailPoint.S12_COMMITTED.hit();
    unknown.increment(applied.unknown());
    late.increment(applied.late().size());
    if (!applied.late().isEmpty()) {
      stopRevoked(updates, applied.late());
    }

    if (!applied.locked().isEmpty()) {
      postpone(replies, applied.locked());
    }
  }

  private void postpone(List<ReplyMessage> replies, Set<UUID> locked) {
    if (logLimit.tryAcquire("locked")) {
      log.warn(
          "Another transaction has locked {} tasks, such as {}; their replies wait for it",
          locked.size(),
          locked.iterator().next());
    }
    throw new ReplyBatches.PostponedException(
        replies.stream()
            .filter(reply -> reply.status() != TaskStatus.PROGRESS) // they would fill the prefetch
            .filter(reply -> {
              UUID id = UpdateReader.id(reply.taskId());
              return id != null && locked.contains(StoreIds.inStore(id));
            })
            .toList());
  }

  private Applied apply(List<TaskUpdate> updates, Instant now) {
    try {
      return store.apply(updates, now);
    } catch (StoreUnavailableException e) {
      throw e;
    } catch (RuntimeException e) {
      log.error("Failed to record a batch of replies; recording them one by one", e);
      return oneByOne(updates, now);
    }
  }

  private Applied oneByOne(List<TaskUpdate> updates, Instant now) {
    List<StoredTask> tasks = new ArrayList<>();
    List<StoredTask> ignored = new ArrayList<>();
    Set<UUID> locked = new HashSet<>();
    int unknowns = 0;
    for (TaskUpdate update : updates) {
      try {
        Applied applied = store.apply(List.of(update), now);
        tasks.addAll(applied.tasks());
        ignored.addAll(applied.late());
        unknowns += applied.unknown();
        locked.addAll(applied.locked());
      } catch (StoreUnavailableException e) {
        throw e;
      } catch (RuntimeException e) {
        log.error("Failed to record the reply of task {}; the task fails", update.id(), e);
        Applied failed = store.apply(List.of(unrecordable(update)), now);
        tasks.addAll(failed.tasks());
        locked.addAll(failed.locked());
      }
    }
    return new Applied(tasks, ignored, unknowns, locked);
  }

  private static TaskUpdate unrecordable(TaskUpdate update) {
    TaskError error = new TaskError("UnreadableReply", "the reply cannot be stored", null);
    return TaskUpdate.ofError(
        update.id(), update.generation(), TaskStatus.FAILURE, error, update.attempt(), null);
  }

  /** A worker that missed the cancellation has started a revoked task, or is still running it. */
  private void stopRevoked(List<TaskUpdate> updates, List<StoredTask> late) {
    Set<UUID> running =
        updates.stream()
            .filter(update ->
                update.status() == TaskStatus.STARTED || update.status() == TaskStatus.PROGRESS)
            .map(TaskUpdate::id)
            .collect(Collectors.toSet());
    revocations.revokeAll(
        late.stream()
            .filter(task -> task.state() == TaskState.REVOKED && running.contains(task.id()))
            .toList());
  }
}
