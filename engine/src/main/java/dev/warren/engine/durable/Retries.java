package dev.warren.engine.durable;

import dev.warren.engine.accept.CallerTrace;
import dev.warren.engine.accept.ChangedRetry;
import dev.warren.engine.accept.Resubmission;
import dev.warren.engine.accept.Submitted;
import dev.warren.engine.accept.TaskInserts;
import dev.warren.engine.accept.TaskInserts.Earlier;
import dev.warren.engine.db.Database;
import dev.warren.engine.db.DatabaseTime;
import dev.warren.engine.search.QueryStore;
import dev.warren.engine.task.Ancestors;
import dev.warren.engine.task.Content;
import dev.warren.engine.task.Idempotency;
import dev.warren.engine.task.Identity;
import dev.warren.engine.task.NewRow;
import dev.warren.engine.task.NotAcceptedException;
import dev.warren.engine.task.StoreIds;
import dev.warren.engine.task.StoredTask;
import dev.warren.engine.task.TaskCapacity;
import dev.warren.engine.task.TaskState;
import dev.warren.wire.RefusalException;
import dev.warren.wire.RefusalException.Refusal;
import dev.warren.wire.codec.Json;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import tools.jackson.databind.JsonNode;

/**
 * Runs one finished task again, as a new task, for REST, Java and dead letters. Thread-safe; blocks
 * for the database. A {@link RefusalException} says why a task does not run again.
 */
@NullMarked
public record Retries(
    Database database,
    QueryStore store,
    StepStore steps,
    Repairs repairs,
    ChangedRetry changes,
    TaskCapacity capacity,
    ObjectProvider<CallerTrace> trace,
    Clock clock) {

  /**
   * How a task is to run again.
   *
   * @param id of the new task, so that a request that arrives twice adds one; null for any
   * @param change the members that replace those of the call, as {@link ChangedRetry} reads them
   * @param from the first step that runs again; null keeps those that a plain retry keeps
   * @param unlessRetried whether to refuse a task that has run again, alone or with its parent
   */
  public record Request(
      @Nullable UUID id,
      @Nullable JsonNode change,
      @Nullable String from,
      @Nullable Idempotency key,
      boolean unlessRetried) {}

  /** Throws if a task cannot run again. A changed call is judged when it is read. */
  private void requireRetryable(StoredTask earlier, Request request) {
    Repairs.Obstacle obstacle = repairs.againstRetry(earlier, request.from != null);
    if (obstacle == null) {
      return;
    }
    if (!obstacle.reason().equals(Repairs.Obstacle.REFUSED)) {
      throw earlier.part() != null
          ? new RefusalException(Refusal.PART_OF_GROUP, obstacle.detail())
              .with("group", earlier.part().group())
          : new RefusalException(Refusal.NOT_TERMINAL, obstacle.detail())
              .with("state", earlier.state());
    }
    if (request.change == null) {
      throw new RefusalException(Refusal.INVALID_TASK, obstacle.detail());
    }
  }

  /**
   * Stores the retry, which the outbox publishes.
   *
   * @throws NotAcceptedException if the store is full, another task holds the unique key, or the
   *     idempotency key is another request's
   */
  public Submitted store(StoredTask earlier, Request request) {
    requireRetryable(earlier, request);
    NewRow row = row(earlier, request);
    capacity.require(1);
    Earlier first = database.<@Nullable Earlier>write(() -> insert(earlier, row, request));
    return first == null ? new Submitted(row.task(), false) : first.answer(row);
  }

  /** Returns the new task, without storing it. */
  public NewRow row(StoredTask earlier, Request request) {
    Instant now = DatabaseTime.micros(clock.instant());
    UUID id = Objects.requireNonNullElseGet(request.id, () -> StoreIds.next(now.toEpochMilli()));
    NewRow row;
    if (request.change == null) {
      Content content =
          store
              .content(earlier.id())
              .orElseThrow(() -> Resubmission.argumentsRemoved(earlier.id()));
      row = Resubmission.row(id, earlier, content, now);
    } else {
      row = changes.read(earlier, request.change).row(id, now, Json.forTrees());
    }
    String parent = trace.getIfAvailable(() -> () -> null).get();
    return row.with(row.task().options().tracedBy(parent)).keyedBy(request.key);
  }

  /** Of two requests, the second waits for the lock, and then finds the retry of the first. */
  private @Nullable Earlier insert(StoredTask earlier, NewRow row, Request request) {
    database
        .sql("select id from task where id = ? for update")
        .param(earlier.id())
        .query(UUID.class)
        .list();
    StoredTask stored = request.id == null ? null : store.find(request.id).orElse(null);
    if (stored != null) {
      return new Earlier("", stored.id(), stored, true);
    }
    TaskInserts inserts = steps.inserts();
    if (request.unlessRetried && (request.key == null || !inserts.knows(request.key))) {
      requireNotRetried(earlier);
    }
    Earlier first = inserts.addNow(List.of(row)).get(0);
    if (first == null && request.from != null) {
      steps.keepStepsBefore(earlier, row, request.from);
    }
    return first;
  }

  private void requireNotRetried(StoredTask earlier) {
    Ancestors ancestors = new Ancestors(database);
    for (StoredTask task = earlier;
        task != null;
        task = task.state() == TaskState.SUCCEEDED ? null : ancestors.above(task)) {
      List<UUID> retries = new Identity(database).successors(task.id());
      if (!retries.isEmpty()) {
        // Whoever reads that a retry has failed must not miss a later one that has succeeded.
        UUID latest = retries.get(retries.size() - 1);
        Optional<StoredTask> next = store.find(latest);
        boolean isAlone =
            task.id().equals(earlier.id()) && next.map(one -> one.steps().parent()).isEmpty();
        throw new RefusalException(
                Refusal.ALREADY_RETRIED,
                "it has run again already, %sas task %s, which is %s"
                    .formatted(
                        isAlone ? "" : "with its parent, ",
                        latest,
                        next.map(one -> one.state().name()).orElse("deleted")))
            .with("retriedAs", retries.get(0));
      }
    }
  }
}
