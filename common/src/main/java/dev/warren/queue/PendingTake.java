package dev.warren.queue;

import dev.warren.WarrenException;
import dev.warren.WarrenException.BrokerUnavailableException;
import dev.warren.time.Deadline;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * One call that waits for an item. Exactly one party claims it and decides how it ends. Its {@link
 * ItemConsumer} claims it with an item or "empty", and its caller after a timeout or an interrupt.
 * Closing the queue claims it, too. So no item is given to a call that has returned.
 */
final class PendingTake<T> implements PendingCall {

  /**
   * An item, which may be null.
   *
   * @param item from the queue
   */
  record Taken<T>(@Nullable T item) {}

  private final Thread caller = Thread.currentThread();
  private final Deadline limit;
  private final Duration brokerTimeout;
  private final Deadline brokerLimit;
  private final CompletableFuture<@Nullable Taken<T>> answer = new CompletableFuture<>();
  private final AtomicBoolean claimed = new AtomicBoolean();
  private volatile boolean looked; // written by the intake

  /**
   * @param brokerTimeout how long the broker's first answer may take: whether the queue is empty
   */
  PendingTake(Deadline limit, Duration brokerTimeout) {
    this.limit = limit;
    this.brokerTimeout = brokerTimeout;
    this.brokerLimit = Deadline.in(brokerTimeout);
  }

  Thread caller() {
    return caller;
  }

  /** Claims the right to end this call; returns false if another party has claimed it. */
  boolean claim() {
    return claimed.compareAndSet(false, true);
  }

  boolean isClaimed() {
    return claimed.get();
  }

  /** Ends this call with an item, once it is claimed. */
  void give(@Nullable T item) {
    answer.complete(new Taken<>(item));
  }

  /** Ends this call without an item, once it is claimed. */
  void refuse(WarrenException why) {
    answer.completeExceptionally(why);
  }

  @Override
  public void fail(WarrenException why) {
    if (claim()) {
      refuse(why);
    }
  }

  /** Reports that the queue was empty in a check that began after this call. */
  void sawNothing() {
    looked = true;
    if (limit.hasPassed() && claim()) {
      answer.complete(null);
    }
  }

  /**
   * Waits for the result.
   *
   * @return null if the queue stayed empty
   * @throws BrokerUnavailableException if the timeout passes while it is unknown whether the queue
   *     is empty
   */
  @Nullable Taken<T> await() throws InterruptedException {
    try {
      return Waits.get(answer, limit);
    } catch (TimeoutException e) {
      return looked ? giveUp() : awaitFirstLook();
    }
  }

  private @Nullable Taken<T> awaitFirstLook() throws InterruptedException {
    try {
      return Waits.get(answer, brokerLimit);
    } catch (TimeoutException e) {
      return giveUp();
    }
  }

  private @Nullable Taken<T> giveUp() throws InterruptedException {
    if (!claim()) {
      return end();
    }
    if (looked) {
      return null;
    }
    throw new BrokerUnavailableException(
        "the broker did not report within %s whether the queue is empty".formatted(brokerTimeout),
        null);
  }

  /** Waits for the result of a call that another party has claimed. The result follows at once. */
  @Nullable Taken<T> end() throws InterruptedException {
    return Waits.get(answer);
  }
}
