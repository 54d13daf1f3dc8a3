package dev.warren.rabbit.publish;

import com.rabbitmq.client.AMQP.BasicProperties;
import dev.warren.WarrenException.BrokerUnavailableException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * A message that is being published. Exactly one thread claims the message: the writer, to write
 * it, or another thread, to report that it was not written.
 */
final class Outgoing {

  private final String routingKey;
  private final BasicProperties properties;
  private final byte[] body;
  private final long timeoutNanos;
  private final boolean isPersistent;
  private volatile long deadlineNanos; // written by its window
  private volatile long position; // written by its window
  private final Answer outcome = new Answer();
  private final AtomicBoolean claimed = new AtomicBoolean();

  /** The outcome of a publish, which knows how long the message waited in a line that moved. */
  static final class Answer extends CompletableFuture<PublishOutcome> {
    private final long began = System.nanoTime();
    private volatile long inLineNanos;

    void waitedUntil(long nanoTime) {
      inLineNanos = Math.max(0, nanoTime - began);
    }

    Duration inLine() {
      return Duration.ofNanos(inLineNanos);
    }
  }

  /**
   * @param timeoutNanos the time for an outcome, from when the message enters its window
   */
  Outgoing(
      String routingKey,
      BasicProperties properties,
      byte[] body,
      long timeoutNanos,
      boolean isPersistent) {
    this.isPersistent = isPersistent;
    this.routingKey = routingKey;
    this.properties = properties;
    this.body = body;
    this.timeoutNanos = timeoutNanos;
  }

  void entersWindow(long position) {
    startTimeout(System.nanoTime());
    this.position = position;
  }

  void startTimeout(long nanoTime) {
    outcome.waitedUntil(nanoTime);
    deadlineNanos = nanoTime + timeoutNanos;
  }

  boolean startedAfter(long nanoTime) {
    return deadlineNanos - timeoutNanos - nanoTime > 0;
  }

  /** Returns its number among the messages that have entered its window, from 1. */
  long position() {
    return position;
  }

  boolean isInWindow() {
    return position > 0;
  }

  boolean isPersistent() {
    return isPersistent;
  }

  String routingKey() {
    return routingKey;
  }

  BasicProperties properties() {
    return properties;
  }

  byte[] body() {
    return body;
  }

  Answer outcome() {
    return outcome;
  }

  boolean isLate(long now) {
    return deadlineNanos - now <= 0;
  }

  boolean claim() {
    return claimed.compareAndSet(false, true);
  }

  void complete(PublishOutcome answer) {
    outcome.complete(answer);
  }

  /** Completes the outcome exceptionally, because nothing of the message was written. */
  void refuse(String why, boolean blocked) {
    outcome.completeExceptionally(new BrokerUnavailableException(why, blocked));
  }
}
