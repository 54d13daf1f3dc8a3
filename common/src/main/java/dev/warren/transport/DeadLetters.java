package dev.warren.transport;

import dev.warren.WarrenException;
import dev.warren.wire.codec.WireMessage;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Reads, drops and requeues the dead letters of task queues. Thread-safe; may block. */
public interface DeadLetters {

  /** The largest number of messages that a call reads, from the oldest on. */
  int MOST = 10_000;

  /** Another caller reads the dead letters of the same queue. */
  final class BusyException extends WarrenException {
    private static final long serialVersionUID = 1L;

    public BusyException(String message) {
      super(message);
    }
  }

  /**
   * The result of a call for many messages.
   *
   * @param messages the number of messages that were requeued or dropped
   * @param left the number of messages that are still there
   * @param failure the reason why the call stopped early, or null
   */
  record Moved(int messages, long left, @Nullable WarrenException failure) {}

  /**
   * Reads the oldest messages, the oldest one first.
   *
   * @param limit the largest number of messages, up to {@link #MOST}
   * @param bodyBytes the largest number of bytes of each body
   * @param filter which messages to return
   * @throws BusyException if another caller reads them
   * @throws NoSuchQueueException if the queue has no dead-letter queue
   * @throws BrokerUnavailableException if the broker does not answer
   */
  List<DeadLetter> list(String queue, int limit, int bodyBytes, Predicate<DeadLetter> filter);

  /**
   * Reads one message; null if it is not among the first {@link #MOST}. Throws as {@link #list}.
   *
   * @param bodyBytes the largest number of bytes of its body
   */
  @Nullable DeadLetter find(String queue, String key, int bodyBytes);

  /**
   * Requeues a message ahead of new ones, past the bound. The copy has no headers about its death,
   * as if the task had never run, and it does not expire. Throws as {@link #list}.
   *
   * @param changed another message to requeue in its place; null for a copy
   * @return whether the message was there
   * @throws EncodingException if its properties are too large to be published again
   */
  boolean requeue(String queue, String key, @Nullable WireMessage changed);

  /**
   * Removes a message for good. Throws as {@link #list}.
   *
   * @return whether the message was there
   */
  default boolean drop(String queue, String key) {
    return dropAll(queue, 1, letter -> letter.key().equals(key)).messages() > 0;
  }

  /**
   * Requeues the oldest messages that match, as {@link #requeue}. It considers only messages that
   * are there at the beginning. So a task that is dead-lettered again at once is not requeued for
   * ever. Throws as {@link #list}.
   *
   * @param limit the largest number of messages, up to {@link #MOST}
   * @param filter which messages to requeue. It does not see their bodies
   * @param needsCopy whether a message that matches is published again. The others are only
   *     removed, and count too
   */
  Moved requeueAll(
      String queue, int limit, Predicate<DeadLetter> filter, Predicate<DeadLetter> needsCopy);

  /**
   * Drops the oldest messages that match. Throws as {@link #list}.
   *
   * @param limit the largest number of messages, up to {@link #MOST}
   * @param filter which messages to drop. It does not see their bodies
   */
  Moved dropAll(String queue, int limit, Predicate<DeadLetter> filter);
}
