package dev.warren.rabbit.delay;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Delivery;
import com.rabbitmq.client.ShutdownSignalException;
import dev.warren.rabbit.connection.AmqpMessages;
import dev.warren.rabbit.publish.DelayHeaders;
import dev.warren.rabbit.publish.DelayLevels;
import dev.warren.time.Deadline;
import dev.warren.wire.codec.WireMessage;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The delayed messages that this worker holds unacknowledged. Only this class acknowledges or
 * requeues them; {@link DelayedMessageRouter} decides when. It counts the bytes for rule D4 of
 * {@link DelayMover}. Thread-safe; never waits for the broker, except in {@link #awaitMoved}.
 */
final class DelayedMessages {

  /** The largest number of bytes of held bodies. */
  static final long MOST_BYTES = 32L * 1024 * 1024;

  private static final Logger log = LoggerFactory.getLogger(DelayedMessages.class);

  private final Set<DelayedMessage> held = ConcurrentHashMap.newKeySet();

  /** How many messages of each level are held until they are due. */
  private final AtomicIntegerArray finishing = new AtomicIntegerArray(DelayLevels.LEVELS);

  private final AtomicLong heldBytes = new AtomicLong();

  /** As {@link DelayMover#heldOf}. */
  Set<String> heldOf(Set<String> ids) {
    Set<String> found = new LinkedHashSet<>();
    for (DelayedMessage one : held) {
      String id = one.id;
      if (id != null && ids.contains(id) && one.channel.isOpen()) {
        found.add(id);
      }
    }
    return found;
  }

  /** As {@link DelayMover#waiting}. */
  List<WireMessage> waiting(int most) {
    List<WireMessage> messages = new ArrayList<>();
    for (DelayedMessage one : held) {
      Delivery content = one.content();
      if (content != null && one.channel.isOpen() && messages.size() < most) {
        messages.add(
            AmqpMessages.read(DelayHeaders.released(content.getProperties()), content.getBody()));
      }
    }
    return messages;
  }

  /** Runs an action for each held message of these tasks. */
  void forEachOf(Collection<String> ids, Consumer<DelayedMessage> action) {
    if (held.isEmpty()) {
      return;
    }
    Set<String> wanted = Set.copyOf(ids);
    for (DelayedMessage one : held) {
      String id = one.id;
      if (id != null && wanted.contains(id)) {
        action.accept(one);
      }
    }
  }

  /** Waits until the broker has confirmed the copies that are on their way. */
  void awaitMoved(Deadline deadline) throws InterruptedException {
    for (DelayedMessage one : held) {
      one.awaitMoved(deadline);
    }
  }

  /** Forgets the messages of a channel that closed: the broker redelivers them. */
  void lost(Channel closed) {
    held.removeIf(one -> {
      boolean gone = one.channel == closed;
      if (gone) {
        left(one);
      }
      return gone;
    });
  }

  /** Holds a message that was delivered. */
  DelayedMessage hold(Channel from, int level, Delivery content) {
    DelayedMessage one = new DelayedMessage(from, level, content, heldBytes);
    held.add(one);
    return one;
  }

  /** Whether the held bodies exceed {@link #MOST_BYTES}. */
  boolean holdsTooManyBytes() {
    return heldBytes.get() > MOST_BYTES;
  }

  /** Keeps half of a level's prefetch for messages that move on, so that they never wait. */
  boolean mayFinish(DelayedMessage one) {
    if (one.level > 0 && finishing.get(one.level) >= DelayMover.PREFETCH / 2) {
      return false;
    }
    finishing.incrementAndGet(one.level);
    one.finish();
    return true;
  }

  /** Acknowledges a message whose copy the broker has confirmed. */
  void acknowledge(DelayedMessage one) {
    settle(one, true);
  }

  /** Returns a message to its level, unless its copy is on its way. */
  void requeue(DelayedMessage one) {
    if (!one.isMoving()) {
      settle(one, false);
    }
  }

  private void settle(DelayedMessage one, boolean done) {
    if (held.remove(one)) {
      try {
        if (one.channel.isOpen() && done) {
          one.channel.basicAck(one.tag, false);
        } else if (one.channel.isOpen()) {
          one.channel.basicNack(one.tag, false, true);
        }
      } catch (IOException | ShutdownSignalException e) {
        log.debug("The channel closed before a message was settled; the broker redelivers it");
      }
      left(one);
    }
    one.movesNoMore();
  }

  private void left(DelayedMessage one) {
    one.drop();
    if (one.isFinishing()) {
      finishing.decrementAndGet(one.level);
    }
  }
}
