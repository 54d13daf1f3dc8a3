package dev.warren.rabbit.reply;

import dev.warren.QueueType;
import dev.warren.WarrenException;
import dev.warren.WarrenException.BrokerUnavailableException;
import dev.warren.WarrenSettings;
import dev.warren.logging.ErrorText;
import dev.warren.rabbit.Broker;
import dev.warren.rabbit.connection.BrokerLink;
import dev.warren.rabbit.connection.QueueInspection;
import dev.warren.rabbit.connection.Topology;
import dev.warren.rabbit.consume.BatchConsumer;
import dev.warren.wire.ReplyMessage;
import dev.warren.wire.WireFormat;
import dev.warren.wire.codec.WireMessage;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Consumes the replies in one durable queue in batches. Several processes share the queue. Each
 * reply goes to one of them, and stays on the broker until that process has handled it. {@link
 * ReplyListener} consumes the replies to a single client.
 *
 * <p>A reply that was handled may be redelivered, to this or another process, if the channel closed
 * before the broker received the acknowledgement. A queue that was deleted is declared again. The
 * replies in it are lost, and callers that wait for them must find out otherwise.
 *
 * <p>A consumer can be started and stopped any number of times. Thread-safe.
 */
public final class ReplyBatches implements AutoCloseable {

  /** Handles replies. */
  @FunctionalInterface
  public interface Handler {
    /**
     * Handles replies in the order of their arrival. They are acknowledged when this returns.
     *
     * <p>A batch has at least one reply, and all replies that have arrived since the last call, up
     * to a limit. The limit is {@value BatchConsumer#MOST} replies or some megabytes. The last
     * message of a batch may exceed it, because its replies stay together.
     *
     * <p>If this throws anything but {@link PostponedException}, no reply is acknowledged, and the
     * same replies are handed over again. The pause begins at 100 ms and doubles up to 5 s, until
     * this returns or the channel closes. So throw only while the handler cannot work at all, and
     * not for a reply that it can never handle.
     *
     * <p>Called by one thread at a time, which may block and is never interrupted.
     *
     * @param replies an unreadable reply whose correlation id names the task is a FAILURE of type
     *     {@code UnreadableReply}
     */
    void onReplies(List<ReplyMessage> replies);
  }

  /** A handler has handled its batch but for some replies, which it gets again shortly. */
  public static final class PostponedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final transient List<ReplyMessage> replies;

    /** Names replies of the batch. They stay unacknowledged, and later ones overtake them. */
    public PostponedException(List<ReplyMessage> replies) {
      super(null, null, false, false);
      this.replies = replies;
    }

    public List<ReplyMessage> replies() {
      return replies;
    }
  }

  private static final Logger log = LoggerFactory.getLogger(ReplyBatches.class);

  private final BrokerLink link;
  private final ReplyReader reader;
  private final String queue;
  private final QueueType type;
  private final boolean isDefaultType;
  private final Handler handler;
  private final Object handing = new Object();
  private @Nullable BatchConsumer<ReplyMessage> intake; // guarded by this; null while stopped

  /**
   * Creates a consumer that is not started.
   *
   * @param queue the queue's name, the same in all processes
   * @param type the type of queue to declare; an existing queue must have this type
   * @param isDefaultType whether an existing queue of another type is used as it is
   */
  public ReplyBatches(
      Broker broker,
      WireFormat wire,
      String queue,
      QueueType type,
      boolean isDefaultType,
      Handler handler) {
    WarrenSettings.requireQueueName("a queue of replies", queue);
    this.link = broker.consuming();
    this.reader = new ReplyReader(wire);
    this.queue = queue;
    this.type = type;
    this.isDefaultType = isDefaultType;
    this.handler = handler;
  }

  /** The queue to name in a task's {@code replyTo}. */
  public String queue() {
    return queue;
  }

  /**
   * Starts consuming, now and after each reconnect. A second call does nothing. Blocks until the
   * queue exists, up to 30 s. It does not wait while the broker is unavailable.
   *
   * @throws WarrenException.TopologyMismatchException if the queue exists with other arguments
   * @throws WarrenException.AccessRefusedException if this user may not declare it
   */
  public synchronized void start() {
    if (intake != null) {
      return;
    }
    BatchConsumer<ReplyMessage> fresh =
        new BatchConsumer<>(
            link,
            queue,
            BatchConsumer.Size.AT_ONCE,
            connection -> Topology.declareSharedReplyQueue(connection, queue, type, isDefaultType),
            reader::replies,
            this::handOver);
    CompletableFuture<Void> opened = fresh.start();
    intake = fresh;
    if (!link.isUp()) {
      return;
    }
    try {
      opened.get(Broker.DECLARE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    } catch (ExecutionException e) {
      if (e.getCause() instanceof WarrenException failure
          && !(failure instanceof BrokerUnavailableException)) {
        stop();
        throw failure;
      }
      log.warn("reply queue {} is not declared yet: {}", queue, ErrorText.of(e));
    } catch (TimeoutException e) {
      log.warn("reply queue {} is not declared yet", queue);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Hands over messages that have not passed the broker. Blocks and throws as the handler does. */
  public void handle(List<WireMessage> messages) {
    List<ReplyMessage> replies =
        messages.stream().flatMap(message -> reader.replies(message).stream()).toList();
    synchronized (handing) {
      handler.onReplies(replies);
    }
  }

  /** Calls the handler on one thread at a time, even if an earlier run is still busy. */
  private List<ReplyMessage> handOver(List<ReplyMessage> replies) {
    synchronized (handing) {
      try {
        handler.onReplies(replies);
        return List.of();
      } catch (PostponedException e) {
        return e.replies();
      }
    }
  }

  /**
   * Stops consuming. A second call does nothing. The handler may finish its batch within 5 s.
   * Replies that are not handled by then stay on the broker.
   */
  public synchronized void stop() {
    BatchConsumer<ReplyMessage> running = intake;
    intake = null;
    if (running != null) {
      running.stop();
    }
  }

  /**
   * The number of replies that are not handled yet, as far as this process knows. These are the
   * replies that wait on the broker, and those that were delivered to this process. Replies that
   * were delivered to another process do not count. Blocks for one call to the broker.
   *
   * @throws BrokerUnavailableException if the broker does not answer
   */
  public long waiting() {
    int ready =
        QueueInspection.sizeOf(queue, () -> QueueInspection.ready(link.connection(), queue));
    BatchConsumer<ReplyMessage> running;
    synchronized (this) {
      running = intake;
    }
    return ready + (running == null ? 0L : running.unhandled());
  }

  /**
   * The number of processes that consume the queue. Blocks for one call to the broker.
   *
   * @throws BrokerUnavailableException if the broker does not answer
   */
  public int consumers() {
    return QueueInspection.sizeOf(
            queue, () -> QueueInspection.counts(link.connection(), List.of(queue)))
        .stream()
        .mapToInt(QueueInspection.Count::consumers)
        .sum();
  }

  /** Stops consuming, as {@link #stop}. */
  @Override
  public void close() {
    stop();
  }
}
