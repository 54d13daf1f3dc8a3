package dev.warren.engine.result;

import dev.warren.engine.FailPoint;
import dev.warren.engine.store.ResultStore;
import dev.warren.engine.store.ResultStore.Applied;
import dev.warren.engine.store.StoreIds;
import dev.warren.engine.store.StoreUnavailableException;
import dev.warren.engine.store.StoredTask;
import dev.warren.engine.store.TaskState;
import dev.warren.engine.store.TaskUpdate;
import dev.warren.rabbit.connection.OncePerMinute;
import dev.warren.rabbit.reply.ReplyBatches;
import dev.warren.wire.LogLine;
import dev.warren.wire.ReplyMessage;
import dev.warren.wire.TaskError;
import dev.warren.wire.TaskStatus;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.json.JsonMapper;

/**
 * Records the replies of workers, many in one transaction, and notifies waiting callers.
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

  /** Characters that a text column cannot hold: half of a surrogate pair, and NUL. */
  private static final Pattern UNFIT = Pattern.compile("[\\x{D800}-\\x{DFFF}\\x00]");

  private static final Pattern LONE_SURROGATE = Pattern.compile("[\\x{D800}-\\x{DFFF}]");

  private final ResultStore store;
  private final TaskWatch taskWatch;
  private final TaskRevoker revocations;
  private final JsonMapper json;
  private final Clock clock;
  private final Counter late;
  private final Counter unknown;
  private final OncePerMinute logLimit = new OncePerMinute();

  public ReplyRecorder(
      ResultStore store,
      TaskWatch taskWatch,
      TaskRevoker revocations,
      JsonMapper json,
      Clock clock,
      MeterRegistry metrics) {
    this.store = store;
    this.taskWatch = taskWatch;
    this.revocations = revocations;
    this.json = json;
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
      TaskUpdate update = update(reply);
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
    for (StoredTask task : applied.tasks()) {
      taskWatch.changed(task);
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
            .filter(
                reply -> {
                  UUID id = id(reply.taskId());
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
    return new TaskUpdate(
        update.id(),
        update.generation(),
        TaskStatus.FAILURE,
        null,
        error,
        null,
        update.attempt(),
        null,
        null,
        TaskUpdate.Extras.NONE);
  }

  /** A worker that missed the cancellation has started a revoked task, or is still running it. */
  private void stopRevoked(List<TaskUpdate> updates, List<StoredTask> late) {
    Set<UUID> running =
        updates.stream()
            .filter(
                update ->
                    update.status() == TaskStatus.STARTED || update.status() == TaskStatus.PROGRESS)
            .map(TaskUpdate::id)
            .collect(Collectors.toSet());
    revocations.revokeAll(
        late.stream()
            .filter(task -> task.state() == TaskState.REVOKED && running.contains(task.id()))
            .toList());
  }

  private @Nullable TaskUpdate update(ReplyMessage reply) {
    UUID id = id(reply.taskId());
    if (id == null) {
      log.debug("Ignored a reply whose task id is not a UUID");
      return null;
    }
    return new TaskUpdate(
        StoreIds.inStore(id),
        StoreIds.generation(id),
        reply.status(),
        result(reply),
        error(reply.error()),
        fit(reply.worker()),
        reply.attempt(),
        reply.startedAt(),
        reply.doneAt(),
        new TaskUpdate.Extras(reply.dueAt(), log(reply), reply.extras().isDecided()));
  }

  /**
   * The result as JSON: "null" for a task that returned nothing, and null if the reply has no
   * result.
   */
  private @Nullable String result(ReplyMessage reply) {
    return reply.result() == null && reply.status() != TaskStatus.SUCCESS
        ? null
        : escaped(json.writeValueAsString(reply.result()));
  }

  private @Nullable String log(ReplyMessage reply) {
    List<LogLine> lines = reply.extras().log();
    return lines.isEmpty() ? null : escaped(json.writeValueAsString(lines));
  }

  /**
   * Escapes halves of surrogate pairs, which Python sends and UTF-8 cannot express. In JSON they
   * only occur inside strings.
   */
  private static String escaped(String json) {
    return LONE_SURROGATE
        .matcher(json)
        .replaceAll(half -> "\\\\u%04x".formatted((int) half.group().charAt(0)));
  }

  private static @Nullable TaskError error(@Nullable TaskError error) {
    return error == null
        ? null
        : new TaskError(
            String.valueOf(fit(error.type())),
            String.valueOf(fit(error.message())),
            fit(error.trace()),
            error.python());
  }

  private static @Nullable String fit(@Nullable String text) {
    return text == null ? null : UNFIT.matcher(text).replaceAll("\uFFFD");
  }

  private static @Nullable UUID id(String text) {
    try {
      return UUID.fromString(text);
    } catch (IllegalArgumentException e) {
      return null;
    }
  }
}
