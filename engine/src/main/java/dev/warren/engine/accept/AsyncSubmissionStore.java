package dev.warren.engine.accept;

import dev.warren.WarrenException.OutcomeUnknownException;
import dev.warren.engine.FailPoint;
import dev.warren.engine.accept.TaskInserts.Earlier;
import dev.warren.engine.db.GroupCommit;
import dev.warren.engine.db.StoreUnavailableException;
import dev.warren.engine.search.QueryStore;
import dev.warren.engine.task.Idempotency;
import dev.warren.engine.task.NewRow;
import dev.warren.engine.task.TaskCapacity;
import dev.warren.rabbit.connection.Gathering;
import dev.warren.wire.codec.Causes;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/**
 * {@link TaskInserts} for callers that must not block. Writes of many callers share a transaction.
 * Thread-safe. Futures complete on threads that must not be blocked.
 */
public final class AsyncSubmissionStore implements AutoCloseable {

  private static final int BATCH = 500;

  private final TaskInserts store;
  private final QueryStore queries;
  private final TaskCapacity capacity;
  private final Executor blocking;
  private final GroupCommit<NewRow, Optional<Earlier>> adding;
  private final GroupCommit<UUID, Boolean> withdrawing;
  private final GroupCommit<UUID, Boolean> accepting;

  /**
   * @param blocking runs what blocks for the database
   */
  public AsyncSubmissionStore(
      TaskInserts store, QueryStore queries, TaskCapacity capacity, Executor blocking) {
    this.store = store;
    this.queries = queries;
    this.capacity = capacity;
    this.blocking = blocking;
    this.adding =
        new GroupCommit<>(
            "warren-store-add",
            BATCH,
            row -> (long) row.args().length() + row.kwargs().length(),
            Gathering.FOR_CALLERS,
            this::addAll);
    this.withdrawing = new GroupCommit<>("warren-store-withdraw", BATCH, this::withdrawAll);
    this.accepting = new GroupCommit<>("warren-store-accept", BATCH, this::acceptAll);
  }

  /** Refuses a task if the database has as many as it may have. */
  void requireRoom() {
    capacity.require(1);
  }

  /**
   * Adds a task.
   *
   * @return the earlier request with its idempotency key, or empty if the task was added. Fails
   *     with {@link OutcomeUnknownException} if a commit may have failed and the database does not
   *     say
   */
  CompletableFuture<Optional<Earlier>> add(NewRow row) {
    return adding.add(row).exceptionallyCompose(failure -> settled(row.task().id(), failure));
  }

  CompletableFuture<Boolean> knows(Idempotency request) {
    return CompletableFuture.supplyAsync(() -> store.knows(request), blocking);
  }

  /**
   * Removes a task that the broker refused.
   *
   * @return false if another producer has published it meanwhile, so that it stays
   */
  CompletableFuture<Boolean> withdraw(UUID task) {
    return withdrawing.add(task);
  }

  /** Marks a task as accepted, although the broker's answer is missing. */
  CompletableFuture<Boolean> accept(UUID task) {
    return accepting.add(task);
  }

  @Override
  public void close() {
    adding.close();
    withdrawing.close();
    accepting.close();
  }

  private List<Optional<Earlier>> addAll(List<NewRow> rows) {
    List<Optional<Earlier>> outcomes = store.add(rows).stream().map(Optional::ofNullable).toList();
    FailPoint.S2_COMMITTED.hit();

    return outcomes;
  }

  private List<Boolean> withdrawAll(List<UUID> ids) {
    Set<UUID> removed = store.withdraw(ids);

    return ids.stream().map(removed::contains).toList();
  }

  private List<Boolean> acceptAll(List<UUID> ids) {
    store.accept(ids);
    return ids.stream().map(id -> true).toList();
  }

  /** After a commit without an answer the task is in the store, or its outcome is unknown. */
  private CompletableFuture<Optional<Earlier>> settled(UUID id, Throwable failure) {
    if (Causes.unwrap(failure) instanceof StoreUnavailableException unavailable
        && !unavailable.isCertain()) {
      return CompletableFuture.supplyAsync(
          () -> {
            if (isStored(id)) {
              return Optional.empty();
            }
            throw new OutcomeUnknownException(id.toString(), unavailable);
          },
          blocking);
    }
    return CompletableFuture.failedFuture(failure);
  }

  private boolean isStored(UUID id) {
    try {
      return queries.content(id).isPresent();
    } catch (StoreUnavailableException e) {
      return false;
    }
  }
}
