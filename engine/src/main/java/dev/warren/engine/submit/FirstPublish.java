package dev.warren.engine.submit;

import dev.warren.WarrenException;
import dev.warren.WarrenException.BrokerUnavailableException;
import dev.warren.WarrenException.EncodingException;
import dev.warren.WarrenException.OutcomeUnknownException;
import dev.warren.concurrent.Threads;
import dev.warren.engine.FailPoint;
import dev.warren.engine.accept.Submitted;
import dev.warren.engine.accept.TaskInserts;
import dev.warren.engine.db.GroupCommit;
import dev.warren.engine.dispatch.OutboxRelay;
import dev.warren.engine.dispatch.PublishedMarker;
import dev.warren.engine.dispatch.TaskPublisher;
import dev.warren.engine.history.TaskCounts;
import dev.warren.engine.task.Claim;
import dev.warren.engine.task.CountedTask;
import dev.warren.engine.task.NotAcceptedException;
import dev.warren.engine.task.NotAcceptedException.Reason;
import dev.warren.engine.task.StoredTask;
import dev.warren.engine.task.TaskOutcome;
import dev.warren.rabbit.publish.PublishOutcome;
import dev.warren.wire.codec.WireMessage;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Publishes a task right after it was stored, and decides what its caller learns.
 *
 * <ol>
 *   <li><b>P1</b> The broker confirms: the task is accepted.
 *   <li><b>P2</b> The broker certainly does not have the message: the task is withdrawn, and the
 *       caller learns why. If another producer has published it meanwhile, it is accepted.
 *   <li><b>P3</b> Anything else, or no answer within {@link #TIMEOUT}: the task is accepted,
 *       because it is stored. The {@link OutboxRelay} publishes it again.
 * </ol>
 *
 * Thread-safe; {@link #publish} does not block.
 */
public final class FirstPublish implements AutoCloseable {

  /** How long a caller waits for the broker's confirm. */
  static final Duration TIMEOUT = Duration.ofSeconds(2);

  private static final int BATCH = 500;

  private final TaskPublisher publisher;
  private final PublishedMarker marker;
  private final GroupCommit<UUID, Boolean> withdrawing;
  private final GroupCommit<UUID, Boolean> accepting;
  private final Consumer<String> missingQueue;
  private final TaskCounts counts;
  private final ScheduledExecutorService timeouts = Threads.scheduler("warren-accept-limit");

  /**
   * @param missingQueue declares a queue again, in the background
   */
  public FirstPublish(
      TaskPublisher publisher,
      PublishedMarker marker,
      TaskInserts store,
      Consumer<String> missingQueue,
      TaskCounts counts) {
    this.publisher = publisher;
    this.marker = marker;
    this.withdrawing =
        new GroupCommit<>(
            "warren-store-withdraw",
            BATCH,
            ids -> ids.stream().map(store.withdraw(ids)::contains).toList());
    this.accepting =
        new GroupCommit<>("warren-store-accept", BATCH, GroupCommit.forAll(store::accept));
    this.missingQueue = missingQueue;
    this.counts = counts;
  }

  /** Publishes a stored task whose lease is held, and returns the answer to its caller. */
  CompletableFuture<Submitted> publish(Claim claim, WireMessage message) {
    StoredTask task = claim.task();
    Caller caller = new Caller(new CompletableFuture<>(), new AtomicBoolean(), counts);
    if (publisher.isEnding(claim.lease())) { // the database was slow: the relay takes over
      accept(task, caller);
      return caller.answer;
    }
    Future<?> timeout =
        timeouts.schedule(() -> accept(task, caller), TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    publisher
        .publish(claim.lease(), task.queue(), message)
        .whenComplete((answer, impossible) -> {
          timeout.cancel(false);
          try {
            settle(task, answer, caller);
          } catch (Throwable e) { // the caller must not wait forever; the relay takes over
            caller.fail(new OutcomeUnknownException(task.id().toString(), e));
          }
        });
    return caller.answer;
  }

  @Override
  public void close() {
    withdrawing.close();
    accepting.close();
    timeouts.shutdownNow();
  }

  /**
   * The caller who waits for an answer.
   *
   * @param decided whether the task is being accepted or withdrawn: never both
   */
  private record Caller(
      CompletableFuture<Submitted> answer, AtomicBoolean decided, TaskCounts counts) {

    boolean decide() {
      return decided.compareAndSet(false, true);
    }

    void accepted(StoredTask task) {
      if (answer.complete(new Submitted(task, false))) {
        counts.add(CountedTask.of(task, TaskOutcome.SUBMITTED));
      }
    }

    void fail(Throwable why) {
      answer.completeExceptionally(why);
    }
  }

  private void settle(StoredTask task, TaskPublisher.Answer answer, Caller caller) {
    if (answer.outcome() == PublishOutcome.ACCEPTED) {
      FailPoint.S4_CONFIRMED.hit();
      marker.sent(answer.lease());
      caller.accepted(task);
    } else if (answer.outcome() == PublishOutcome.UNKNOWN) {
      accept(task, caller);
    } else {
      withdraw(task, notTaken(task, answer), caller);
    }
  }

  private WarrenException notTaken(StoredTask task, TaskPublisher.Answer answer) {
    if (answer.outcome() == PublishOutcome.FULL) {
      return new NotAcceptedException(
          Reason.QUEUE_FULL, "queue '" + task.queue() + "' is at its max-length");
    }
    if (answer.outcome() == PublishOutcome.UNROUTABLE) {
      missingQueue.accept(task.queue());
      return new NotAcceptedException(
          Reason.NO_SUCH_QUEUE, "queue '" + task.queue() + "' is missing on the broker");
    }
    return notWritten(answer.failure());
  }

  private static WarrenException notWritten(@Nullable Throwable failure) {
    return failure instanceof BrokerUnavailableException || failure instanceof EncodingException
        ? (WarrenException) failure
        : new BrokerUnavailableException("the task was not published", failure);
  }

  /** Does nothing if the task is being accepted: its lease ends, and the relay tries again. */
  private void withdraw(StoredTask task, WarrenException why, Caller caller) {
    if (!caller.decide()) {
      return;
    }
    withdrawing
        .add(task.id())
        .whenComplete((removed, failure) -> {
          if (failure != null) {
            caller.fail(new OutcomeUnknownException(task.id().toString(), failure));
          } else if (removed) {
            caller.fail(why);
          } else {
            caller.accepted(task);
          }
        });
  }

  /** If the database does not take the mark, the relay accepts the task when it finds it. */
  private void accept(StoredTask task, Caller caller) {
    if (caller.decide()) {
      accepting.add(task.id()).whenComplete((done, failure) -> caller.accepted(task));
    }
  }
}
