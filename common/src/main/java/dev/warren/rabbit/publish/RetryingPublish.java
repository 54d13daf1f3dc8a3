package dev.warren.rabbit.publish;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Publishes one message until the broker has accepted it, or {@link PublishRetries} gives up. Never
 * blocks.
 *
 * <p>An answer that was lost may have been ACCEPTED: the message may then be in its queue twice.
 * Attempts run one after the other, on the thread that brought the last answer or on the timer's.
 * The subclass is the message, so a message that is accepted at once needs no other object.
 */
public abstract class RetryingPublish {

  private final ScheduledExecutorService timer;
  private final long began = System.nanoTime();
  private @Nullable PublishRetries retries; // null until an attempt has failed

  /**
   * A message that is not published yet.
   *
   * @param timer runs the attempts after the first
   */
  protected RetryingPublish(ScheduledExecutorService timer) {
    this.timer = timer;
  }

  /** Whether the message is still to be published; called before each attempt. */
  protected abstract boolean isWanted();

  /** Publishes the message once. */
  protected abstract CompletableFuture<PublishOutcome> publishOnce();

  /** The retry policy; called once, after the first attempt that failed. */
  protected abstract PublishRetries.Policy policy();

  /** Called when the broker has accepted the message. */
  protected abstract void accepted();

  /** Called when the message is not published again. */
  protected abstract void failed(Throwable why);

  /** Called when the timer was shut down before the message was accepted. */
  protected abstract void stopped();

  /** Publishes the message, unless it is not wanted any more. */
  public final void publish() {
    if (isWanted()) {
      CompletableFuture<PublishOutcome> answer = attempt();
      answer.whenComplete((outcome, failure) ->
          answered(
              outcome,
              failure,
              answer instanceof Outgoing.Answer known ? known.inLine() : Duration.ZERO));
    }
  }

  /** How long ago this object was created. */
  protected final Duration age() {
    return Duration.ofNanos(System.nanoTime() - began);
  }

  private CompletableFuture<PublishOutcome> attempt() {
    try {
      return publishOnce();
    } catch (RuntimeException | Error e) { // the timer's thread would only log it
      return CompletableFuture.failedFuture(e);
    }
  }

  private void answered(
      @Nullable PublishOutcome outcome, @Nullable Throwable failure, Duration inLine) {
    if (outcome == PublishOutcome.ACCEPTED) {
      accepted();
      return;
    }
    PublishRetries now = retries;
    if (now == null) {
      now = new PublishRetries(policy(), age().minus(inLine));
      retries = now;
    } else {
      now.extend(inLine);
    }
    Throwable why = now.after(outcome, failure);
    if (why != null) {
      failed(why);
    } else {
      publishIn(now.pause());
    }
  }

  private void publishIn(Duration pause) {
    try {
      timer.schedule(this::publish, pause.toMillis(), TimeUnit.MILLISECONDS);
    } catch (RejectedExecutionException e) {
      stopped();
    }
  }
}
