package dev.warren.worker.settle;

import dev.warren.WarrenException.BrokerUnavailableException;
import dev.warren.rabbit.connection.QueueState;
import dev.warren.rabbit.publish.PublishOutcome;
import dev.warren.rabbit.reply.ReplyCoalescer;
import dev.warren.time.Backoff;
import dev.warren.time.Deadline;
import dev.warren.wire.codec.Causes;
import dev.warren.wire.codec.OneLine;
import dev.warren.wire.codec.WireMessage;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends one reply to its queue or, if that queue is unavailable, to {@link DeferredReplies}. The
 * delivery that it belongs to is acknowledged in either case. Never blocks; one attempt at a time.
 *
 * <ul>
 *   <li>R1: A reply is done when the broker has confirmed it in one of the two places, or when its
 *       queue does not exist. If both places reject the reply for {@link #LONGEST_REFUSED}, the
 *       worker drops the reply and logs a warning.
 *   <li>R2: While the broker is unavailable, the reply and its delivery wait. Once the delivery's
 *       channel has closed, the broker redelivers the task. The worker still retries the reply for
 *       {@link #AFTER_LOSS}, so that the caller may get it.
 * </ul>
 */
final class ReplySending {

  /** The delivery that is held unacknowledged until the reply is sent. */
  interface Holder {
    /** Whether this worker can still settle it. */
    boolean isOpen();

    /** Abandons the delivery, because it cannot be settled any more. The broker redelivers it. */
    default void abandon() {}
  }

  /**
   * One reply and its queue.
   *
   * @param taskId the id of the task
   * @param until when the reply expires; null if it was never deferred
   * @param withOthers whether the receiver understands several replies in one message
   */
  record Reply(
      String queue,
      WireMessage message,
      String taskId,
      @Nullable Instant until,
      boolean withOthers) {

    Reply until(Instant timestamp) {
      return new Reply(queue, message, taskId, timestamp, withOthers);
    }
  }

  /** The collaborators that all replies of a worker share. */
  record Collaborators(
      ReplyCoalescer coalescer,
      UnavailableReplyQueues unavailable,
      ReplyQueueChecks checks,
      DeferredReplies deferred,
      ScheduledExecutorService timer) {}

  static final Duration LONGEST_REFUSED = Duration.ofSeconds(30);

  private static final Logger log = LoggerFactory.getLogger(ReplySending.class);
  private static final Duration FIRST_PAUSE = Duration.ofMillis(50);
  private static final Duration LONGEST_PAUSE = Duration.ofSeconds(2);
  private static final Duration AFTER_LOSS = Duration.ofSeconds(60);

  private final Holder holder;
  private Reply reply; // one attempt at a time; gets its deadline when it is first deferred
  private final Collaborators parts;
  private final CompletableFuture<Void> finished = new CompletableFuture<>();

  // One attempt at a time writes these; they are null for a reply that is accepted at once.
  private @Nullable Backoff backoff;
  private @Nullable Deadline lost; // begins when the holder is first seen closed
  private @Nullable Deadline notAccepted; // begins when the reply's queue first rejects it
  private @Nullable Deadline rejected; // begins when both places first reject it

  private ReplySending(Holder holder, Reply reply, Collaborators parts) {
    this.holder = holder;
    this.reply = reply;
    this.parts = parts;
  }

  /**
   * Sends a reply.
   *
   * @return completes when the reply is done; exceptionally if it can never be encoded; never if
   *     the worker stops first
   */
  static CompletableFuture<Void> start(Holder holder, Reply reply, Collaborators parts) {
    ReplySending sending = new ReplySending(holder, reply, parts);
    sending.attempt();
    return sending.finished;
  }

  private void attempt() {
    lost = holder.isOpen() ? null : begun(lost, AFTER_LOSS);
    if (lost != null && lost.hasPassed()) {
      log.warn(
          "Gave up sending the reply of task {} to '{}' after {}; the broker has redelivered the task",
          reply.taskId(),
          OneLine.of(reply.queue()),
          AFTER_LOSS);
      holder.abandon();
    } else if (parts.unavailable().contains(reply.queue())) {
      defer();
    } else {
      parts
          .coalescer()
          .publish(reply.queue(), reply.message(), reply.withOthers())
          .whenComplete(this::answered);
    }
  }

  private void answered(@Nullable PublishOutcome outcome, @Nullable Throwable failure) {
    if (outcome == PublishOutcome.ACCEPTED) {
      parts.unavailable().available(reply.queue());
      finished.complete(null);
    } else if (failure != null && !(Causes.unwrap(failure) instanceof BrokerUnavailableException)) {
      finished.completeExceptionally(failure); // a retry cannot help
    } else if (outcome == PublishOutcome.UNROUTABLE) {
      check(this::again);
    } else {
      if (outcome == PublishOutcome.FULL) {
        queueRejected("rejects replies: it is full, a policy limits it, or its node is down");
      }
      again();
    }
  }

  /** Finds out whether the reply's queue is gone or unavailable. */
  private void check(Runnable otherwise) {
    parts
        .checks()
        .check(reply.queue())
        .whenComplete((state, failure) -> {
          if (state == QueueState.GONE) {
            parts.unavailable().remove(reply.queue());
            finished.complete(null);
            return;
          }
          if (state == QueueState.UNAVAILABLE) {
            parts.unavailable().add(reply.queue(), "exists, but its node is down");
          } else if (state == QueueState.THERE) {
            queueRejected("cannot be reached, although it exists");
          }
          otherwise.run();
        });
  }

  /** The queue has rejected the reply, although the broker answers. */
  private void queueRejected(String why) {
    notAccepted = begun(notAccepted, UnavailableReplyQueues.GRACE);
    if (notAccepted.hasPassed()) {
      parts.unavailable().add(reply.queue(), why);
    }
  }

  // --- while the queue is unavailable ----------------------------------------------------------

  private void defer() {
    Instant now = parts.deferred().now();
    Instant until = reply.until() == null ? now.plus(DeferredReplies.LONGEST) : reply.until();
    reply = reply.until(until);
    if (!now.isBefore(until)) {
      drop("its queue has accepted no replies for too long");
      return;
    }
    if (parts.unavailable().isProbeDue(reply.queue())) {
      probe();
    }
    parts.deferred().publish(reply, until).whenComplete(this::deferred);
  }

  /**
   * Sends a second copy, to find out whether the queue accepts replies again. The reader ignores
   * one of the two.
   */
  private void probe() {
    parts
        .deferred()
        .publishTo(reply.queue(), reply.message())
        .whenComplete((outcome, failure) -> {
          if (outcome == PublishOutcome.ACCEPTED) {
            parts.unavailable().available(reply.queue());
            finished.complete(null);
          } else if (outcome == PublishOutcome.UNROUTABLE) {
            check(() -> {});
          }
        });
  }

  private void deferred(@Nullable PublishOutcome outcome, @Nullable Throwable failure) {
    if (finished.isDone()) {
      return; // the probe was faster
    }
    if (outcome == PublishOutcome.ACCEPTED) {
      parts.deferred().remember(reply.taskId());
      finished.complete(null);
    } else if (failure != null && !(Causes.unwrap(failure) instanceof BrokerUnavailableException)) {
      finished.completeExceptionally(failure);
    } else {
      rejected = failure == null ? begun(rejected, LONGEST_REFUSED) : null;
      if (outcome == PublishOutcome.UNROUTABLE) {
        parts.deferred().declareAgain();
      }
      if (rejected != null && rejected.hasPassed()) {
        drop("neither its queue nor '" + DeferredReplies.QUEUE + "' takes it (" + outcome + ")");
      } else {
        again();
      }
    }
  }

  private void drop(String why) {
    parts.deferred().dropped(reply, why);
    finished.complete(null);
  }

  // --- time ------------------------------------------------------------------------------------

  private void again() {
    Backoff pauses = backoff == null ? new Backoff(FIRST_PAUSE, LONGEST_PAUSE) : backoff;
    backoff = pauses;
    try {
      parts.timer().schedule(this::attemptGuarded, pauses.next().toMillis(), TimeUnit.MILLISECONDS);
    } catch (RejectedExecutionException e) {
      holder.abandon(); // the worker stops; the broker redelivers the task
    }
  }

  private void attemptGuarded() {
    try {
      attempt();
    } catch (Throwable e) {
      log.error("Failed to send the reply of task {}; trying again", reply.taskId(), e);
      again();
    }
  }

  private static Deadline begun(@Nullable Deadline before, Duration timeout) {
    return before == null ? Deadline.in(timeout) : before;
  }
}
