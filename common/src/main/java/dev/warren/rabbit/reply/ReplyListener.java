package dev.warren.rabbit.reply;

import com.rabbitmq.client.AMQP.BasicProperties;
import dev.warren.QueueType;
import dev.warren.concurrent.Threads;
import dev.warren.logging.ErrorText;
import dev.warren.rabbit.Broker;
import dev.warren.rabbit.connection.AmqpMessages;
import dev.warren.rabbit.connection.BrokerLink;
import dev.warren.rabbit.connection.QueueInspection;
import dev.warren.rabbit.connection.QueueState;
import dev.warren.rabbit.connection.Topology;
import dev.warren.rabbit.consume.Acknowledgements;
import dev.warren.time.Pace;
import dev.warren.wire.CoalescedReplies;
import dev.warren.wire.ReplyMessage;
import dev.warren.wire.WireFormat;
import dev.warren.wire.celery.ControlReply;
import dev.warren.wire.codec.WireMessage;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Consumes the replies to one client, from a durable queue of its own. So replies are kept that
 * arrive while the client is disconnected, or while the broker restarts.
 *
 * <p>If the queue becomes unavailable because its node is down, a new queue takes its place for
 * tasks that are sent from then on. The old queue is checked at regular intervals. Once its node is
 * back, its replies are handled. They are lost if the queue is gone by then, or if the node is down
 * for longer than {@link Topology#REPLY_QUEUE_EXPIRY}. Thread-safe.
 */
public final class ReplyListener implements AutoCloseable {

  /** Handles replies. Called on one thread for each queue, which must not be blocked. */
  public interface Handler {
    /**
     * Handles a reply, which is acknowledged soon after this returns. An unreadable reply whose
     * correlation id names the task is a FAILURE of type {@code UnreadableReply}.
     */
    void onReply(ReplyMessage reply);

    /** Handles a worker's answer to a command; ignores it by default. */
    default void onControlReply(ControlReply reply) {}

    /**
     * Reports that a queue was lost, with all replies in it and all replies that were sent to it
     * meanwhile. The listener logs the loss, which is enough if each wait has a timeout.
     *
     * @param queue the queue that the tasks name in {@code replyTo}
     */
    default void onRepliesLost(String queue, String why) {}
  }

  private static final Logger log = LoggerFactory.getLogger(ReplyListener.class);

  /** How often an unavailable queue is checked. */
  private static final Duration LOOK = Duration.ofSeconds(10);

  /** Longer than for tasks, because a redelivered reply does no harm. */
  private static final Duration ACK_DELAY = Duration.ofMillis(20);

  /** The largest number of unavailable queues. Beyond it the oldest one is given up. */
  private static final int MOST_UNAVAILABLE = 10;

  /** How the names of a client's queues begin. */
  public static final String OF_CLIENTS = "warren.reply.";

  private final Duration expiry = Pace.of(Topology.REPLY_QUEUE_EXPIRY);
  private final BrokerLink link;
  private final String prefix;
  private final ReplyReader reader;
  private final Handler handler;
  private final Acknowledgements acks = new Acknowledgements("warren-reply-acks", ACK_DELAY);
  private final ScheduledExecutorService looking = Threads.scheduler("warren-reply-looks");

  /** The queue for new tasks. */
  private volatile ReplyInbox current; // written under this

  /**
   * Earlier queues, the oldest first. The value is the timestamp since when a queue is unavailable;
   * null if it is available.
   */
  private final Map<ReplyInbox, @Nullable Long> earlier = new LinkedHashMap<>(); // guarded by this

  private volatile boolean closed;

  /** Starts listening in the background, with a classic queue. */
  public ReplyListener(Broker broker, WireFormat wire, Handler handler) {
    this(broker, wire, QueueType.CLASSIC, OF_CLIENTS, handler);
  }

  /**
   * Starts listening, in the background.
   *
   * @param type the type of the queue; a quorum queue outlives the loss of a node
   * @param prefix begins the names of the queues
   */
  public ReplyListener(
      Broker broker, WireFormat wire, QueueType type, String prefix, Handler handler) {
    this.prefix = prefix;
    this.link = broker.consuming();
    this.reader = new ReplyReader(wire);
    this.handler = handler;
    this.current = inbox(type);
    long pause = Pace.of(LOOK).toMillis();
    looking.scheduleWithFixedDelay(this::lookAtEarlier, pause, pause, TimeUnit.MILLISECONDS);
    current.open();
  }

  private ReplyInbox inbox(QueueType type) {
    return new ReplyInbox(link, prefix, type, acks, this::handle, this::lost, this::unavailable);
  }

  /**
   * Waits until the queue exists, up to 30 s. It does not wait while the broker is unavailable.
   *
   * @return this
   */
  public ReplyListener awaitOpen() {
    try {
      if (link.isUp()) {
        current.isOpened().get(Broker.DECLARE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
      }
    } catch (ExecutionException | TimeoutException e) {
      log.warn("reply queue {} is not declared yet: {}", queue(), ErrorText.of(e));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return this;
  }

  /** The queue to name in a task's {@code replyTo}. It may change later. */
  public String queue() {
    return current.queue();
  }

  /** Whether a queue was declared, so that replies reach it; true for queues of other clients. */
  public boolean isDeclared(String queue) {
    ReplyInbox now = current;
    if (now.queue().equals(queue)) {
      return now.isDeclared();
    }
    synchronized (this) {
      return earlier.keySet().stream()
          .allMatch(inbox -> !inbox.queue().equals(queue) || inbox.isDeclared());
    }
  }

  /** The earlier queues whose replies cannot be read now, and are not given up. */
  public synchronized Set<String> unreadQueues() {
    return earlier.keySet().stream()
        .filter(inbox -> !inbox.isConsumed())
        .map(ReplyInbox::queue)
        .collect(Collectors.toSet());
  }

  /** Makes new tasks name a queue that outlives the loss of a node. */
  public void outliveNodes() {
    ReplyInbox fresh;
    synchronized (this) {
      if (closed || current.type() == QueueType.QUORUM) {
        return;
      }
      fresh = inbox(QueueType.QUORUM);
      earlier.put(current, null);
      current = fresh;
    }
    fresh.open();
  }

  /** Stops listening and deletes the queues. Replies that are still on their way are dropped. */
  @Override
  public void close() {
    List<ReplyInbox> all;
    synchronized (this) {
      closed = true;
      all = new ArrayList<>(earlier.keySet());
      all.add(current);
    }
    looking.shutdownNow();
    all.forEach(ReplyInbox::stop);
    acks.close();
    all.forEach(ReplyInbox::delete);
  }

  /** Replaces a queue that exists but cannot be used. */
  private void unavailable(ReplyInbox inbox, String why) {
    ReplyInbox fresh = null;
    List<ReplyInbox> givenUp = new ArrayList<>();
    synchronized (this) {
      if (closed || (inbox != current && !earlier.containsKey(inbox))) {
        return;
      }
      if (inbox == current) {
        fresh = inbox(inbox.type());
        current = fresh;
      }
      earlier.putIfAbsent(inbox, System.nanoTime());
      Iterator<Map.Entry<ReplyInbox, @Nullable Long>> oldest = earlier.entrySet().iterator();
      for (int excess = earlier.size() - MOST_UNAVAILABLE;
          excess > 0 && oldest.hasNext();
          excess--) {
        givenUp.add(oldest.next().getKey());
        oldest.remove();
      }
    }
    log.warn(
        "reply queue {} is unavailable ({}); new tasks reply to {}, and the client waits {} min for earlier replies",
        inbox.queue(),
        why,
        queue(),
        Topology.REPLY_QUEUE_EXPIRY.toMinutes());
    if (fresh != null) {
      fresh.open();
    }
    givenUp.forEach(one -> lost(one, "too many reply queues are unavailable"));
  }

  private void lookAtEarlier() {
    try {
      List<ReplyInbox> down;
      synchronized (this) {
        down =
            earlier.entrySet().stream()
                .filter(entry -> entry.getValue() != null)
                .map(Map.Entry::getKey)
                .toList();
      }
      for (ReplyInbox inbox : down) {
        inspect(inbox);
      }
    } catch (Throwable e) {
      log.debug("Failed to check unavailable reply queues; trying again later", e);
    }
  }

  /** A queue is available only once it is consumed: it may answer all other calls. */
  private void inspect(ReplyInbox inbox) throws IOException, TimeoutException {
    boolean isTooLong;
    synchronized (this) {
      Long since = earlier.get(inbox);
      if (since == null || inbox.isConsumed()) {
        earlier.replace(inbox, null);
        return;
      }
      isTooLong = System.nanoTime() - since >= expiry.toNanos();
    }
    if (isTooLong) {
      giveUp(inbox, "the reply queue was unavailable for " + expiry);
    } else if (inbox.isStopped() && link.isUp()) {
      QueueState state = QueueInspection.state(link.connection(), inbox.queue());
      if (state == QueueState.THERE) {
        log.info("reply queue {} is available again; consuming its replies", inbox.queue());
        inbox.open();
      } else if (state == QueueState.GONE) {
        giveUp(inbox, "the reply queue was unavailable, and is gone");
      }
    }
  }

  private void giveUp(ReplyInbox inbox, String why) {
    synchronized (this) {
      earlier.remove(inbox);
    }
    inbox.stop();
    lost(inbox, why);
  }

  private void lost(ReplyInbox inbox, String why) {
    log.warn("replies to {} are lost: {}", inbox.queue(), why);
    try {
      handler.onRepliesLost(inbox.queue(), why);
    } catch (RuntimeException e) {
      log.error("the handler of lost replies failed", e);
    }
  }

  private void handle(BasicProperties properties, byte[] body) {
    try {
      WireMessage message = AmqpMessages.read(properties, body);
      if (WireFormat.isControlReply(message)) {
        ControlReply answer = reader.controlReply(message);
        if (answer != null) {
          handler.onControlReply(answer);
        }
        return;
      }
      CoalescedReplies.parts(message).forEach(this::handle);
    } catch (Throwable e) {
      log.error("the handler of a reply failed", e);
    }
  }

  private void handle(WireMessage message) {
    try {
      ReplyMessage reply = reader.reply(message);
      if (reply != null) {
        handler.onReply(reply);
      }
    } catch (Throwable e) { // the other replies in the message are still handled
      log.error("the handler of a reply failed", e);
    }
  }
}
