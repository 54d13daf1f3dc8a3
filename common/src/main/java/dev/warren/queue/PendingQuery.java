package dev.warren.queue;

import dev.warren.WarrenException;
import dev.warren.WarrenException.BrokerUnavailableException;
import dev.warren.rabbit.connection.QueueInspection.Question;
import dev.warren.time.Deadline;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/** One call that waits for an answer which only the {@link ItemConsumer}'s thread can find. */
final class PendingQuery<R> implements PendingCall {

  private final Question<R> work;
  private final Deadline tries;
  private final Duration timeout;
  private final Deadline wait;
  private final CompletableFuture<R> answer = new CompletableFuture<>();

  /**
   * @param work finds the answer; runs on the consumer's thread, again if it fails
   * @param tries the deadline for retries of a failed attempt
   * @param timeout how long the caller waits for the answer
   * @param whenAnswered called with this question once it is answered
   */
  PendingQuery(
      Question<R> work,
      Deadline tries,
      Duration timeout,
      Consumer<? super PendingQuery<R>> whenAnswered) {
    this.work = work;
    this.tries = tries;
    this.timeout = timeout;
    this.wait = Deadline.in(timeout);
    answer.whenComplete((found, failure) -> whenAnswered.accept(this));
  }

  /** Tries to find the answer. Returns false if the call has ended meanwhile. */
  boolean attempt() throws IOException, TimeoutException {
    return answer.complete(work.ask());
  }

  boolean isAnswered() {
    return answer.isDone();
  }

  /** Whether a failed attempt is not retried any more. */
  boolean isLastTry() {
    return tries.hasPassed();
  }

  @Override
  public void fail(WarrenException why) {
    answer.completeExceptionally(why);
  }

  /** Waits for the answer; can be called again after an interrupt. */
  R await() throws InterruptedException {
    try {
      return Waits.get(answer, wait);
    } catch (TimeoutException e) {
      throw new BrokerUnavailableException("the broker did not answer within " + timeout, e);
    }
  }
}
