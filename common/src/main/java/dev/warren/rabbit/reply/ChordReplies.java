package dev.warren.rabbit.reply;

import com.rabbitmq.client.AMQP.Queue.DeclareOk;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.Delivery;
import dev.warren.QueueType;
import dev.warren.rabbit.connection.AmqpMessages;
import dev.warren.rabbit.connection.ChannelErrors;
import dev.warren.rabbit.connection.Channels;
import dev.warren.rabbit.connection.Topology;
import dev.warren.time.Deadline;
import dev.warren.wire.ChordMessage;
import dev.warren.wire.ReplyMessage;
import dev.warren.wire.WireFormat;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * The replies of the tasks of one chord, which wait in a queue of their own for the chord's
 * callback.
 *
 * <p>The queue is also the chord's lock. The worker that runs the callback is its only consumer. It
 * holds the replies unacknowledged while the callback runs, and deletes the queue after the final
 * end. If the worker is lost, the broker redelivers all replies to the next one. A second message
 * for the same callback finds the queue taken or gone. Not thread-safe.
 */
public final class ChordReplies implements AutoCloseable {

  /** The state of a chord's replies. */
  public enum State {
    /** There is no such queue: the callback has run. */
    GONE,
    /** Another worker has the replies. */
    TAKEN,
    /** Not all tasks have ended. */
    WAITING,
    /** All replies are here. No other worker gets them until this is closed. */
    COMPLETE,
    /** The replies are larger than a message may be. */
    TOO_LARGE
  }

  /** How long the queue, and the replies in it, outlive their last use. */
  public static final Duration EXPIRY = Duration.ofDays(8);

  private static final Duration CELERY_EXPIRY = Duration.ofDays(1);

  /** How long the broker may take to deliver the replies; a slot waits for it. */
  private static final Duration LONGEST_LOOK = Duration.ofSeconds(2);

  /** Arrives when the consumer has ended. */
  private static final Delivery END = new Delivery(null, null, new byte[0]);

  private final String queue;
  private final WireFormat wire;
  private final Set<String> parts;
  private final long maxBytes;
  private final BlockingQueue<Delivery> arrivals = new LinkedBlockingQueue<>();
  private final Map<String, ReplyMessage> replies = new HashMap<>();
  private @Nullable Channel channel; // null if the replies are not held
  private State state = State.WAITING;
  private int ready;

  private ChordReplies(String queue, WireFormat wire, Set<String> parts, long maxBytes) {
    this.queue = queue;
    this.wire = wire;
    this.parts = parts;
    this.maxBytes = maxBytes;
  }

  /** A name for the queue of a new chord. */
  public static String newQueue() {
    return ChordMessage.QUEUE_PREFIX + UUID.randomUUID();
  }

  /** Whether a queue is one of a chord. */
  public static boolean isOne(String queue) {
    return queue.startsWith(ChordMessage.QUEUE_PREFIX);
  }

  /** Declares the queue of a new chord, which expires when unused for {@link #EXPIRY}. */
  public static void declare(Connection connection, String queue, @Nullable QueueType type)
      throws IOException, TimeoutException {
    declare(connection, queue, type, EXPIRY);
  }

  /**
   * Declares the queue of a chord that a Celery client has created. That client may count replies
   * in a store of its own, and then nobody reads the queue. So the queue expires after a day.
   */
  public static void declareForCelery(Connection connection, String queue, @Nullable QueueType type)
      throws IOException, TimeoutException {
    declare(connection, queue, type, CELERY_EXPIRY);
  }

  private static void declare(
      Connection connection, String queue, @Nullable QueueType type, Duration expiry)
      throws IOException, TimeoutException {
    // Each check requeues the replies.
    Topology.declareReplyQueue(connection, queue, type == null ? QueueType.CLASSIC : type, expiry);
  }

  /**
   * Takes the replies if all of them are there and no other worker has them. Blocks for a few calls
   * to the broker, and while the replies arrive.
   *
   * @param parts the ids of the chord's tasks
   * @param maxBytes the largest total size of the replies
   */
  public static ChordReplies take(
      Connection connection, WireFormat wire, String queue, List<String> parts, long maxBytes)
      throws IOException, TimeoutException, InterruptedException {
    ChordReplies replies = new ChordReplies(queue, wire, Set.copyOf(parts), maxBytes);
    replies.state = replies.check(connection);
    return replies;
  }

  private State check(Connection connection)
      throws IOException, TimeoutException, InterruptedException {
    AtomicReference<@Nullable DeclareOk> found = new AtomicReference<>();
    Channel fresh;
    try {
      fresh = Channels.open(connection, it -> found.set(it.queueDeclarePassive(queue)));
    } catch (IOException e) {
      if (ChannelErrors.isNotFound(e)) {
        return State.GONE;
      }
      throw e;
    }
    channel = fresh;
    State seen = State.WAITING;
    try {
      DeclareOk declared = found.get();
      ready = declared == null ? 0 : declared.getMessageCount();
      if (declared != null && declared.getConsumerCount() > 0) {
        seen = State.TAKEN;
      } else if (ready >= parts.size()) {
        seen = collect(fresh);
      }
      return seen;
    } finally {
      if (seen != State.COMPLETE) {
        close();
      }
    }
  }

  private State collect(Channel fresh) throws IOException, InterruptedException {
    try {
      fresh.basicConsume(
          queue,
          false,
          "",
          false,
          true,
          Map.of(),
          (tag, message) -> arrivals.add(message),
          tag -> arrivals.add(END),
          (tag, cause) -> arrivals.add(END));
    } catch (IOException e) {
      if (ChannelErrors.isRefused(e)) { // another worker was faster
        return State.TAKEN;
      }
      throw e;
    }
    Deadline deadline = Deadline.in(LONGEST_LOOK);
    long bytes = 0;
    // No more than were ready: messages that arrive meanwhile are for the next check.
    for (int i = 0; i < ready && replies.size() < parts.size(); i++) {
      Delivery next = arrivals.poll(deadline.leftNanos(), TimeUnit.NANOSECONDS);
      if (next == null || next == END) {
        break;
      }
      if (isNew(next)) {
        bytes += next.getBody().length;
      } else {
        fresh.basicAck(next.getEnvelope().getDeliveryTag(), false); // or it would be counted again
      }
      if (bytes > maxBytes) {
        return State.TOO_LARGE;
      }
    }
    if (replies.size() == parts.size()) {
      return State.COMPLETE;
    }
    ready = replies.size();
    return State.WAITING;
  }

  /** Whether a message is the first final reply of one of the chord's tasks. */
  private boolean isNew(Delivery message) {
    ReplyMessage reply =
        wire.readReply(AmqpMessages.read(message.getProperties(), message.getBody())).value();
    return reply != null
        && reply.status().isTerminal()
        && parts.contains(reply.taskId())
        && replies.putIfAbsent(reply.taskId(), reply) == null;
  }

  /** The state that was found. */
  public State state() {
    return state;
  }

  /** The number of messages that waited. At most this many tasks have ended. */
  public int ready() {
    return Math.min(ready, parts.size());
  }

  /** The final reply of a task, once all tasks have ended; null for a task of another chord. */
  public @Nullable ReplyMessage reply(String id) {
    return replies.get(id);
  }

  /** Requeues the replies for the next worker. Blocks for a call. */
  @Override
  public void close() {
    Channel open = channel;
    channel = null;
    Channels.abortQuietly(open);
  }
}
