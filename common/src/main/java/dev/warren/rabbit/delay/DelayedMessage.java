package dev.warren.rabbit.delay;

import com.rabbitmq.client.AMQP.BasicProperties;
import com.rabbitmq.client.Channel;
import dev.warren.rabbit.connection.AmqpMessages;
import dev.warren.time.Deadline;
import dev.warren.wire.WireFormat;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** A delayed message that is held unacknowledged. Thread-safe. */
final class DelayedMessage {

  final Channel channel;
  final int level;
  final long tag;
  final @Nullable String id;
  private final long arrived = System.nanoTime();
  private final AtomicLong heldBytes;
  private volatile @Nullable BasicProperties properties;
  private volatile byte @Nullable [] body;
  private volatile boolean moving; // its copy is published, and not confirmed
  private volatile boolean finishing; // written once

  /**
   * @param heldBytes counts the bytes of all bodies that are held
   */
  DelayedMessage(
      Channel channel,
      int level,
      long tag,
      BasicProperties properties,
      byte[] body,
      AtomicLong heldBytes) {
    this.channel = channel;
    this.level = level;
    this.tag = tag;
    this.id = WireFormat.taskId(AmqpMessages.read(properties, body));
    this.properties = properties;
    this.body = body;
    this.heldBytes = heldBytes;
    heldBytes.addAndGet(body.length);
  }

  long heldMillis() {
    return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - arrived);
  }

  /** Drops the body and the properties, and keeps the tag. */
  synchronized void drop() {
    byte[] dropped = body;
    body = null;
    properties = null;
    if (dropped != null) {
      heldBytes.addAndGet(-dropped.length);
    }
  }

  synchronized void awaitMoved(Deadline deadline) throws InterruptedException {
    while (moving && !deadline.hasPassed()) {
      wait(Math.max(1, deadline.left().toMillis()));
    }
  }

  /** Marks that the message's copy is on its way; returns false if a copy already was. */
  synchronized boolean beginsToMove() {
    boolean isFirst = !moving;
    moving = true;
    return isFirst;
  }

  synchronized void movesNoMore() {
    moving = false;
    notifyAll();
  }

  /** The message's properties; null if they were dropped. */
  @Nullable BasicProperties properties() {
    return properties;
  }

  /** The message's body; null if it was dropped. */
  byte @Nullable [] body() {
    return body;
  }

  /** Whether the message's copy is published, and not confirmed. */
  boolean isMoving() {
    return moving;
  }

  /** Whether the message is held until it is due. */
  boolean isFinishing() {
    return finishing;
  }

  /** Holds the message until it is due. */
  void finish() {
    finishing = true;
  }
}
