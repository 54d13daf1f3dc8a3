package dev.warren.engine.durable;

import dev.warren.engine.accept.CallerTrace;
import dev.warren.engine.accept.ChangedRetry;
import dev.warren.engine.accept.Resubmission;
import dev.warren.engine.accept.Submitted;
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

  private static RefusalException refusal(StoredTask earlier, Repairs.Obstacle obstacle) {
    if (obstacle.reason().equals(RetryRows.WITHOUT_ARGUMENTS)) {
      return Resubmission.argumentsRemoved(earlier.id());
    }
    if (obstacle.reason().equals(Repairs.Obstacle.REFUSED)) {
      return new RefusalException(Refusal.INVALID_TASK, obstacle.detail());
    }
    return earlier.part() != null
        ? new RefusalException(Refusal.PART_OF_GROUP, obstacle.detail())
            .with("group", earlier.part().group())
        : new RefusalException(Refusal.NOT_TERMINAL, obstacle.detail())
            .with("state", earlier.state());
  }

  /**
   * Stores the retry, which the outbox publishes.
   *
   * @throws NotAcceptedException if the store is full, another task holds the unique key, or the
   *     idempotency key is another request's
   */
  public Submitted store(StoredTask earlier, Request request) {
    capacity.require(1);
    RetryRows.Outcome outcome = database.write(() -> insert(earlier, request));
    NewRow row = Objects.requireNonNull(outcome.row());
    return outcome.first() == null ? new Submitted(row.task(), false) : outcome.first().answer(row);
  }

  /** Returns the new task, without storing it. Only a changed call can do without the arguments. */
  public NewRow row(StoredTask earlier, Optional<Content> content, Request request) {
    Instant now = DatabaseTime.micros(clock.instant());
    UUID id = Objects.requireNonNullElseGet(request.id, () -> StoreIds.next(now.toEpochMilli()));
    NewRow row =
        request.change == null
            ? Resubmission.row(id, earlier, content.orElseThrow(), now)
            : changes.read(earlier, request.change).row(id, now, Json.forTrees());
    String parent = trace.getIfAvailable(() -> () -> null).get();
    return row.with(row.task().options().tracedBy(parent)).keyedBy(request.key);
  }

  private RetryRows.Outcome insert(StoredTask earlier, Request request) {
    RetryRows rows = new RetryRows(database, steps.inserts(), repairs, store::content);
    RetryRows.Rules rules = new RetryRows.Rules(null, request.from != null, request.change != null);
    RetryRows.Outcome outcome =
        rows.add(
                List.of(earlier),
                rules,
                (task, content) -> {
                  // This runs under the task's lock.
                  if (request.unlessRetried && !isRepeated(request)) {
                    requireNotRetried(task);
                  }
                  return row(task, content, request);
                })
            .get(0);
    if (outcome.obstacle() != null) {
      throw refusal(earlier, outcome.obstacle());
    }
    if (outcome.first() == null && request.from != null) {
      steps.keepStepsBefore(earlier, Objects.requireNonNull(outcome.row()), request.from);
    }
    return outcome;
  }

  private boolean isRepeated(Request request) {
    return (request.id != null && store.find(request.id).isPresent())
        || (request.key != null && steps.inserts().knows(request.key));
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
