package dev.warren.rabbit.delay;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Delivery;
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
  private volatile @Nullable Delivery content;
  private volatile boolean moving; // its copy is published, and not confirmed
  private volatile boolean finishing; // written once

  /**
   * @param heldBytes counts the bytes of all bodies that are held
   */
  DelayedMessage(Channel channel, int level, Delivery content, AtomicLong heldBytes) {
    this.channel = channel;
    this.level = level;
    this.tag = content.getEnvelope().getDeliveryTag();
    this.id = WireFormat.taskId(AmqpMessages.read(content.getProperties(), content.getBody()));
    this.content = content;
    this.heldBytes = heldBytes;
    heldBytes.addAndGet(content.getBody().length);
  }

  long heldMillis() {
    return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - arrived);
  }

  /** Drops the body and the properties, and keeps the tag. */
  synchronized void drop() {
    Delivery dropped = content;
    content = null;
    if (dropped != null) {
      heldBytes.addAndGet(-dropped.getBody().length);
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

  /** The message's properties and body; null if they were dropped. */
  @Nullable Delivery content() {
    return content;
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
