package dev.warren.engine.submit;

import dev.warren.WarrenException.BrokerUnavailableException;
import dev.warren.WarrenException.OutcomeUnknownException;
import dev.warren.concurrent.Gathering;
import dev.warren.concurrent.Threads;
import dev.warren.engine.FailPoint;
import dev.warren.engine.accept.NewTask;
import dev.warren.engine.accept.Submissions;
import dev.warren.engine.accept.Submitted;
import dev.warren.engine.accept.TaskInserts;
import dev.warren.engine.accept.TaskInserts.Earlier;
import dev.warren.engine.db.DatabaseTime;
import dev.warren.engine.db.GroupCommit;
import dev.warren.engine.db.StoreUnavailableException;
import dev.warren.engine.dispatch.OutboxRelay;
import dev.warren.engine.dispatch.TaskPublisher;
import dev.warren.engine.search.QueryStore;
import dev.warren.engine.task.Flow;
import dev.warren.engine.task.Idempotency;
import dev.warren.engine.task.NewRow;
import dev.warren.engine.task.NotAcceptedException;
import dev.warren.engine.task.NotAcceptedException.Reason;
import dev.warren.engine.task.StoreIds;
import dev.warren.engine.task.StoredTask;
import dev.warren.engine.task.TaskCapacity;
import dev.warren.transport.Queues;
import dev.warren.wire.codec.Causes;
import dev.warren.wire.codec.WireMessage;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/**
 * The door from REST to the {@link Acceptor}. Concurrent callers share a transaction, and a caller
 * learns whether the broker has room for its task.
 *
 * <ol>
 *   <li><b>I1</b> A task is committed, with its place in the outbox, before it is published (G1).
 *   <li><b>I2</b> A caller learns "not accepted" only after the removal of the task is committed,
 *       and only if nobody but {@link FirstPublish} has published it (G2).
 *   <li><b>I3</b> A task that the broker has neither confirmed nor refused stays, and the {@link
 *       OutboxRelay} publishes it again.
 *   <li><b>I4</b> A task of a paused queue, or with flow control, is stored and not published:
 *       neither the broker nor the queue's bound has a say.
 *   <li><b>I5</b> A caller waits no longer than the limits of the database and of {@link
 *       FirstPublish}.
 * </ol>
 */
public final class StoredSubmissions implements Submissions, AutoCloseable {

  private static final int BATCH = 500;
  private static final long REPEATED_NANOS = FirstPublish.TIMEOUT.toNanos() / 2;
  private static final Executor LATER =
      Threads.perJobAfter("warren-repeated-submission", Duration.ofMillis(50));

  /**
   * The store as this door needs it.
   *
   * @param blockingExecutor runs what blocks for the database
   */
  public record Store(
      Acceptor acceptor,
      TaskInserts inserts,
      QueryStore queries,
      TaskCapacity capacity,
      QueueBounds bounds,
      ExecutorService blockingExecutor) {}

  /**
   * The way from the store to the workers.
   *
   * @param isKept whether the tasks of a queue stay in the store for now
   * @param sendsMessages false if workers claim their tasks from the store
   */
  public record Route(
      Supplier<Queues.State> broker, Predicate<String> isKept, boolean sendsMessages) {}

  private final Route route;
  private final TaskPublisher publisher;
  private final FirstPublish firstPublish;
  private final Store store;
  private final GroupCommit<Arrival, Verdict> adding;
  private final JsonMapper json;
  private final Clock clock;
  private final Supplier<@Nullable String> trace;
  private volatile boolean draining;

  /**
   * @param trace the header {@code traceparent} of the calling thread
   */
  public StoredSubmissions(
      Route route,
      TaskPublisher publisher,
      FirstPublish firstPublish,
      Store store,
      JsonMapper json,
      Clock clock,
      Supplier<@Nullable String> trace) {
    this.route = route;
    this.publisher = publisher;
    this.firstPublish = firstPublish;
    this.store = store;
    this.adding =
        new GroupCommit<>(
            "warren-store-add",
            BATCH,
            call -> (long) call.row().args().length() + call.row().kwargs().length(),
            new Gathering(Gathering.FOR_CALLERS, new ProcessorLoad()::waitFactor),
            calls -> store.acceptor.accept(calls));
    this.json = json;
    this.clock = clock;
    this.trace = trace;
  }

  @Override
  public CompletableFuture<Submitted> submit(
      NewTask task, @Nullable Idempotency idempotency, Consumer<UUID> created) {
    try {
      FailPoint.S1_RECEIVED.hit();
      requireOpen();
      Instant now = DatabaseTime.micros(clock.instant());
      NewRow row =
          task.withOptions(task.options().tracedBy(trace.get()))
              .row(StoreIds.next(now.toEpochMilli()), now, json);
      NewRow keyed = row.keyedBy(idempotency);
      return isForQueue(row) && store.bounds.applyTo(task.queue())
          ? CompletableFuture.runAsync(
                  () -> requireRoom(task.queue(), idempotency), store.blockingExecutor)
              .thenCompose(room -> begin(keyed, created))
          : begin(keyed, created);
    } catch (RuntimeException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  @Override
  public CompletableFuture<Boolean> knows(Idempotency request) {
    return CompletableFuture.supplyAsync(
        () -> store.inserts.knows(request), store.blockingExecutor);
  }

  /** From now on no task is accepted. */
  public void drain() {
    draining = true;
  }

  /** Completes what has begun: first the store, whose tasks are then still published. */
  @Override
  public void close() {
    draining = true;
    adding.close();
    firstPublish.close();
  }

  private void requireOpen() {
    if (draining) {
      throw new NotAcceptedException(Reason.DRAINING, "this producer is shutting down");
    }
    store.capacity.require(1);
  }

  private static boolean isForQueue(NewRow row) {
    return row.isReady() && row.task().options().flow().equals(Flow.NONE);
  }

  /** A repeated request gets its first answer. */
  private void requireRoom(String queue, @Nullable Idempotency request) {
    if (!store.bounds.takeRoom(queue) && (request == null || !store.inserts.knows(request))) {
      throw new NotAcceptedException(
          Reason.QUEUE_FULL, "queue '" + queue + "' is at its max-length");
    }
  }

  private CompletableFuture<Submitted> begin(NewRow due, Consumer<UUID> created) {
    StoredTask task = due.task();
    boolean isNow = isForQueue(due) && !route.isKept.test(task.queue());
    if (isNow) {
      requireBroker();
    }
    NewRow leased = due.leasedUntil(publisher.leaseEnd(), false);
    // Before the task is stored, because its message may be too large.
    WireMessage message = route.sendsMessages ? publisher.message(leased.claim()) : null;
    NewRow row = isNow ? leased : due;
    created.accept(task.id());
    return add(row, System.nanoTime() + REPEATED_NANOS)
        .thenCompose(earlier -> {
          if (earlier.isPresent()) {
            return CompletableFuture.completedFuture(earlier.get().answer(row));
          }
          return isNow && message != null
              ? firstPublish.publish(row.claim(), message)
              : CompletableFuture.completedFuture(new Submitted(task, false));
        });
  }

  private void requireBroker() {
    switch (route.broker.get()) {
      case UP -> {}
      case DOWN ->
          throw new BrokerUnavailableException("the broker is not connected", (Throwable) null);
      case BLOCKED ->
          throw new BrokerUnavailableException("the broker is short of memory or disk", true);
    }
  }

  // --- repeated requests -------------------------------------------------------------------------

  /** While the outcome of the first request is open, a repeated one tries again. */
  private CompletableFuture<Optional<Earlier>> add(NewRow row, long deadline) {
    return adding
        .add(Arrival.of(row))
        .exceptionallyCompose(failure -> settled(row.task().id(), failure))
        .thenApply(StoredSubmissions::earlier)
        .thenCompose(earlier ->
            earlier.filter(first -> isOpen(first, row)).isEmpty()
                    || System.nanoTime() - deadline >= 0
                ? CompletableFuture.completedFuture(earlier)
                : CompletableFuture.runAsync(() -> {}, LATER)
                    .thenCompose(ignored -> add(row, deadline)));
  }

  private static Optional<Earlier> earlier(Verdict verdict) {
    if (verdict.refusal() != null) {
      throw new IllegalStateException(verdict.refusal());
    }
    return Optional.ofNullable(verdict.earlier());
  }

  /** After a commit without an answer the task is in the store, or its outcome is unknown. */
  private CompletableFuture<Verdict> settled(UUID id, Throwable failure) {
    if (Causes.unwrap(failure) instanceof StoreUnavailableException unavailable
        && !unavailable.isCertain()) {
      return CompletableFuture.supplyAsync(
          () -> {
            if (isStored(id)) {
              return Verdict.ADDED;
            }
            throw new OutcomeUnknownException(id.toString(), unavailable);
          },
          store.blockingExecutor);
    }
    return CompletableFuture.failedFuture(failure);
  }

  private boolean isStored(UUID id) {
    try {
      return store.queries.content(id).isPresent();
    } catch (StoreUnavailableException e) {
      return false;
    }
  }

  private static boolean isOpen(Earlier first, NewRow row) {
    return !first.accepted() && first.isSame(row);
  }
}
