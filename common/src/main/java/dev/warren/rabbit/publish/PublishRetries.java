package dev.warren.rabbit.publish;

import dev.warren.WarrenException.BrokerUnavailableException;
import dev.warren.WarrenException.NoSuchQueueException;
import dev.warren.WarrenException.OutcomeUnknownException;
import dev.warren.WarrenException.QueueFullException;
import dev.warren.time.Backoff;
import dev.warren.time.Deadline;
import dev.warren.wire.codec.Causes;
import java.time.Duration;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides what follows when the broker has not accepted a message. One instance serves one message
 * and one thread at a time.
 *
 * <table>
 *   <caption>What follows each answer</caption>
 *   <tr><th>answer</th><th>published again</th><th>failure</th></tr>
 *   <tr><td>FULL</td><td>if the policy waits for room: without a limit</td>
 *       <td>{@link QueueFullException}</td></tr>
 *   <tr><td>UNROUTABLE</td><td>if the policy declares the queue: until the timeout</td>
 *       <td>{@link NoSuchQueueException}</td></tr>
 *   <tr><td>UNKNOWN</td><td>until the timeout</td><td>{@link OutcomeUnknownException}</td></tr>
 *   <tr><td>{@link BrokerUnavailableException}: closed, blocked, not written</td>
 *       <td>until the timeout</td><td>the exception</td></tr>
 *   <tr><td>any other exception: too large, access refused</td><td>never</td>
 *       <td>the exception</td></tr>
 * </table>
 *
 * <p>After an UNKNOWN answer the message may be in its queue. A failure is then always an {@link
 * OutcomeUnknownException}, and FULL no longer ends the attempts before the timeout.
 */
public final class PublishRetries {

  /**
   * The retry policy of a caller.
   *
   * @param queue the queue that exceptions name
   * @param waitsForRoom whether a full queue is tried without a limit; each FULL then restarts the
   *     timeout, because the broker has answered
   * @param redeclare declares a missing queue again, in the background; null if it is not the
   *     caller's to declare
   * @param timeout how long to retry without a clear answer; null to retry for ever and to ignore
   *     UNKNOWN answers
   * @param backoff the pauses between attempts
   */
  public record Policy(
      String queue,
      boolean waitsForRoom,
      @Nullable Runnable redeclare,
      @Nullable Duration timeout,
      Backoff backoff) {}

  private final Policy policy;
  private final LongSupplier nanoTime;
  private Deadline deadline;
  private boolean maybeSent;

  /**
   * Retries of a message.
   *
   * @param elapsed how long ago the first attempt began
   */
  public PublishRetries(Policy policy, Duration elapsed) {
    this(policy, elapsed, System::nanoTime);
  }

  PublishRetries(Policy policy, Duration elapsed, LongSupplier nanoTime) {
    this.policy = policy;
    this.nanoTime = nanoTime;
    this.deadline = deadline(elapsed);
  }

  private Deadline deadline(Duration elapsed) {
    Duration timeout = policy.timeout();
    return timeout == null ? Deadline.NEVER : Deadline.in(timeout.minus(elapsed), nanoTime);
  }

  /**
   * Decides after an attempt that was not {@link PublishOutcome#ACCEPTED}.
   *
   * @param outcome the broker's answer, or null with a failure
   * @return null if the message is to be published again after a {@link #pause}; else the failure
   */
  public @Nullable Throwable after(@Nullable PublishOutcome outcome, @Nullable Throwable failure) {
    if (outcome == null) {
      Throwable cause = failure == null ? null : Causes.unwrap(failure);
      return cause instanceof BrokerUnavailableException ? unlessInTime(cause) : cause;
    }
    return switch (outcome) {
      case ACCEPTED -> throw new IllegalArgumentException("nothing follows an accepted message");
      case FULL -> full();
      case UNROUTABLE -> unroutable();
      case UNKNOWN -> {
        maybeSent = true;
        yield unlessInTime(unknown());
      }
    };
  }

  private @Nullable Throwable full() {
    if (policy.waitsForRoom()) {
      deadline = deadline(Duration.ZERO);
      return null;
    }
    QueueFullException full = new QueueFullException(policy.queue());
    return maybeSent ? unlessInTime(full) : full;
  }

  private @Nullable Throwable unroutable() {
    NoSuchQueueException gone = new NoSuchQueueException(policy.queue());
    Runnable redeclare = policy.redeclare();
    if (redeclare == null) {
      return orUnknown(gone);
    }
    redeclare.run();
    return unlessInTime(gone);
  }

  private @Nullable Throwable unlessInTime(Throwable failure) {
    return deadline.hasPassed() ? orUnknown(failure) : null;
  }

  private Throwable orUnknown(Throwable failure) {
    return maybeSent && policy.timeout() != null ? unknown() : failure;
  }

  private OutcomeUnknownException unknown() {
    Duration timeout = policy.timeout();
    return new OutcomeUnknownException(policy.queue(), timeout == null ? Duration.ZERO : timeout);
  }

  /** Does not count a time that the message has waited behind others which the broker answered. */
  void extend(Duration inLine) {
    if (policy.timeout() != null && !inLine.isZero()) {
      deadline = deadline.plus(inLine);
    }
  }

  /** How long to wait before the next attempt; never beyond the timeout. */
  public Duration pause() {
    Duration pause = policy.backoff().next();
    Duration left = deadline.left();
    return pause.compareTo(left) < 0 ? pause : left;
  }
}
