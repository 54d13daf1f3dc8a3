package dev.warren.worker.settle;

import com.rabbitmq.client.AMQP.BasicProperties;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Envelope;
import dev.warren.rabbit.connection.AmqpMessages;
import dev.warren.rabbit.connection.Topology;
import dev.warren.rabbit.consume.Acknowledgements;
import dev.warren.rabbit.publish.Republishing;
import dev.warren.wire.WireFormat;
import dev.warren.wire.codec.WireMessage;
import dev.warren.wire.step.Life;
import dev.warren.wire.step.Ticket;
import dev.warren.worker.job.HeldTask;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A delivered message and its only settlement (I1): the worker acknowledges or requeues the message
 * once, on the channel it arrived on. If that channel is closed, nothing happens, because the
 * broker redelivers the message. A delivery that is held for long can be replaced by a newer
 * delivery of the same message. Thread-safe.
 */
public final class Delivery implements Comparable<Delivery>, HeldTask, ReplySending.Holder {

  private static final Logger log = LoggerFactory.getLogger(Delivery.class);

  private static final Comparator<Delivery> ORDER =
      Comparator.comparing((Delivery delivery) -> !delivery.due)
          .thenComparing(Comparator.comparingInt(Delivery::priority).reversed())
          .thenComparingLong(delivery -> delivery.arrival);

  private final boolean redelivered;
  private final BasicProperties properties;
  private final WireMessage message;
  private final String queue;
  private final boolean due;
  private final long arrival;
  private final Receiver receiver;
  private final PauseDetector pauses;
  private final long arrivedAt;
  private DeliveryTag tag; // guarded by this
  private boolean settled; // guarded by this
  private volatile @Nullable DeliveryTag replaced; // written under this lock
  private final CompletableFuture<Void> done = new CompletableFuture<>();
  private volatile boolean comesAgain;
  private volatile boolean hasClaimed;
  private volatile int forgiven;
  private volatile boolean isExcused; // written at the arrival, as is the next
  private volatile @Nullable LastAttempt lastAttempt;

  private record LastAttempt(int minLosses, CompletableFuture<Void> over) {}

  /**
   * How a delivery has come.
   *
   * @param due whether it comes from {@code <queue>.due}, and goes ahead of new tasks
   * @param number grows with each delivery
   */
  public record Origin(
      String queue, boolean due, long number, Receiver receiver, PauseDetector pauses) {}

  /** The consumer that received a delivery. */
  public interface Receiver {
    /**
     * Stops the broker, if possible now, from sending another message when a delivery is settled.
     * Blocks for a call to the broker.
     *
     * @return whether the broker sends nothing more
     */
    boolean takesNoMore();
  }

  /**
   * @param acks writes the acknowledgement; null to write it at once
   */
  public Delivery(
      Channel channel,
      Acknowledgements.@Nullable Ledger acks,
      Envelope envelope,
      BasicProperties properties,
      byte[] body,
      Origin origin) {
    this.tag = new DeliveryTag(channel, envelope.getDeliveryTag(), System.nanoTime(), acks);
    this.redelivered = envelope.isRedeliver();
    this.properties = properties;
    this.message = AmqpMessages.read(properties, body);
    this.queue = origin.queue;
    this.due = origin.due;
    this.arrival = origin.number;
    this.receiver = origin.receiver;
    this.pauses = origin.pauses;
    this.arrivedAt = pauses.now();
  }

  /** As {@link Receiver#takesNoMore}; true if settling frees no room in the prefetch anyway. */
  public boolean leavesNoRoom() {
    return isRenewed() || receiver.takesNoMore();
  }

  /** Whether a copy has replaced the delivery, so that its consumer's prefetch has room again. */
  public boolean isRenewed() {
    return replaced != null;
  }

  /** Whether this process has stood still while it held the message, or just before. */
  public boolean hasMetPause() {
    return pauses.affects(arrivedAt);
  }

  /** Returns what tells whether this process has stood still since now. */
  public BooleanSupplier watchForPause() {
    long since = pauses.now();
    return () -> pauses.hasPausedSince(since);
  }

  @Override
  public WireMessage message() {
    return message;
  }

  BasicProperties properties() {
    return properties;
  }

  /** Whether no earlier delivery of the task is known to have been lost, or to have claimed it. */
  public boolean isFirstCopy() {
    return Ticket.of(message.headers(), countWithExcused()).number() == 0;
  }

  /** Records that the task is claimed with this delivery, and returns its ticket. */
  public Ticket claims() {
    hasClaimed = true;
    return Ticket.of(message.headers(), countWithExcused());
  }

  /** Whether the task was claimed with this delivery. */
  public boolean hasClaimed() {
    return hasClaimed;
  }

  /** The number of the ticket that replies carry; null for a first copy that need not claim. */
  public @Nullable Long ticket() {
    Map<String, @Nullable Object> headers = message.headers();
    long number = Ticket.of(headers, countWithExcused()).number();
    return hasClaimed
            || headers.containsKey(Ticket.DISPATCH)
            || headers.containsKey(Ticket.CLAIM)
            || (number != 0 && Life.of(headers) != null)
        ? Long.valueOf(number)
        : null;
  }

  /** The text in {@link Ticket#CLAIM}, or null. */
  public @Nullable String lineage() {
    return message.headers().get(Ticket.CLAIM) instanceof String text ? text : null;
  }

  /** Records how many of the losses came before a durable task's last new step. */
  public void forgive(int losses) {
    forgiven = losses;
    LastAttempt last = lastAttempt;
    if (last != null && countCharged() < last.minLosses) {
      last.over.complete(null);
    }
  }

  /** The losses that count towards the task's end. */
  public int countCharged() {
    return countLost() - forgiven;
  }

  /** As {@link #copy}, for one that takes this delivery's place, and so needs a higher ticket. */
  BasicProperties successor(Map<String, Object> headers) {
    Map<String, Object> more = new LinkedHashMap<>(headers);
    if (hasClaimed) {
      int copies = WireMessage.count(message.headers(), Ticket.COPIES);
      more.put(Ticket.COPIES, Math.max(copies, WireMessage.count(headers, Ticket.COPIES)) + 1);
    } else if (Life.of(message.headers()) != null && lineage() == null && hasMetPause()) {
      more.put(Ticket.CLAIM, true); // the next worker knows nothing of the pause
    }
    return copy(more);
  }

  /** Properties for a copy, with some headers added. */
  public BasicProperties copy(Map<String, Object> headers) {
    return Republishing.copy(properties, headers, largestProperties());
  }

  /** Whether a copy would be complete. */
  public boolean canBeCopied() {
    return Republishing.keepsAll(properties, largestProperties());
  }

  /** Whether a copy with these headers would be complete. */
  public boolean canBeCopied(Map<String, Object> headers) {
    return Republishing.fits(properties, headers, largestProperties());
  }

  /** The limit negotiated with the broker, which is the same on both connections. */
  private synchronized int largestProperties() {
    return AmqpMessages.largestProperties(tag.channel().getConnection());
  }

  /** The earlier deliveries of the message, according to its headers. */
  public DeliveryHistory history() {
    return new DeliveryHistory(message, queue);
  }

  /** The task queue that the message belongs to, even if the task was deferred. */
  @Override
  public String queue() {
    return queue;
  }

  /** The queue that delivered the message. */
  public String source() {
    return due ? Topology.due(queue) : queue;
  }

  /** The number of the delivery on its channel. */
  public synchronized long tag() {
    return tag.number();
  }

  /** Whether the message comes from {@code <queue>.due}. */
  public boolean isDue() {
    return due;
  }

  /** Whether the message was delivered before, on a channel that ended or requeued it. */
  @Override
  public boolean isRedelivered() {
    return redelivered;
  }

  /**
   * The sender's properties and the delivery information, as Celery's {@code request.properties}.
   */
  public Map<String, @Nullable Object> requestProperties() {
    return RequestProperties.of(properties, queue, priority(), redelivered);
  }

  /** Records that the latest loss of this message does not count against its task. */
  public void excuse() {
    isExcused = true;
  }

  public boolean isExcused() {
    return isExcused;
  }

  /** Whether the headers must be brought up to date, by a copy, before the task may run. */
  public boolean needsRecount() {
    return redelivered || isExcused || history().isFromRunningQueue();
  }

  /** The headers with which a copy counts this delivery's losses, and some more or fewer. */
  public Map<String, Object> lossHeaders(int more) {
    Map<String, Object> headers = new LinkedHashMap<>();
    if (more != 0 || needsRecount()) {
      headers.put(WireFormat.LOST_ATTEMPTS, countLost() + more);
      headers.put(WireFormat.COUNTED_AT, System.currentTimeMillis());
    }
    int uncounted = countExcused() + Math.max(0, -more);
    if (uncounted > 0) { // the ticket still has to rise
      headers.put(Ticket.COPIES, WireMessage.count(message.headers(), Ticket.COPIES) + uncounted);
    }
    if (message.headers().containsKey(WireFormat.RECORDED_IN)
        && (more != 0 || recordedIn() == null || (isExcused && history().isFromRunningQueue()))) {
      headers.put(WireFormat.RECORDED_IN, "");
    }
    return headers;
  }

  /** As {@link WireFormat#RECORDED_IN}; null if no record counted the latest loss. */
  public @Nullable String recordedIn() {
    return message.headers().get(WireFormat.RECORDED_IN) instanceof String name
            && Topology.isRunningQueue(name)
            && name.matches("[\\w.-]{1,99}") // any sender can write the header
            && countLost() <= history().lostAttempts()
        ? name
        : null;
  }

  /**
   * Records that the task fails if it loses one more worker, as long as {@link #countCharged} is at
   * least {@code minLosses}. With 0, that holds until the delivery is settled.
   */
  public void markLastAttempt(int minLosses) {
    lastAttempt = new LastAttempt(minLosses, done.copy());
  }

  /** Completes when the delivery is settled, or when its store forgives enough of its losses. */
  public CompletableFuture<Void> lastAttemptOver() {
    LastAttempt last = lastAttempt;
    return last == null ? done : last.over;
  }

  public boolean isLastAttempt() {
    return lastAttempt != null;
  }

  /** How often the task's worker was lost, including the loss that a redelivery implies. */
  public int countLost() {
    return countWithExcused() - countExcused();
  }

  /**
   * A message from a running queue has counted its loss, yet a quorum queue marks it as
   * redelivered. It is copied before it runs, so its mark never means a further loss.
   */
  private int countExcused() {
    boolean isCounted = redelivered && history().isFromRunningQueue() && canBeCopied();
    return (isExcused ? 1 : 0) + (isCounted ? 1 : 0);
  }

  private int countWithExcused() {
    int counted = history().lostAttempts();
    Integer byBroker = history().deliveryCount();
    if (byBroker != null && byBroker > counted && redelivered && !canBeCopied()) {
      return byBroker; // the message itself has no room for a count
    }
    return redelivered && counted < Integer.MAX_VALUE ? counted + 1 : counted;
  }

  /** Whether this worker still holds the delivery: its channel is open and it is not settled. */
  @Override
  public synchronized boolean isOpen() {
    return tag.channel().isOpen() && !settled;
  }

  /** Asks the broker whether the channel is still open. Blocks for a call. */
  public boolean pingChannel() {
    DeliveryTag current;
    synchronized (this) {
      current = tag;
    }
    return current.ping();
  }

  /** Whether this worker still holds the delivery, and has held it for at least this time. */
  public synchronized boolean isHeldFor(Duration time) {
    return isOpen() && System.nanoTime() - tag.since() >= time.toNanos();
  }

  /**
   * Replaces this delivery by another of the same message, and acknowledges the old one.
   *
   * @return false if this worker no longer holds the delivery; the caller must then settle the
   *     other one
   */
  public boolean moveTo(Channel channel, Envelope envelope) {
    DeliveryTag old;
    synchronized (this) {
      if (!isOpen()) {
        return false;
      }
      old = tag;
      replaced = old;
      tag = new DeliveryTag(channel, envelope.getDeliveryTag(), System.nanoTime(), null);
    }
    old.ack();
    return true;
  }

  /**
   * Writes the acknowledgement of {@link #moveTo} now. Returns false while its channel holds it
   * back.
   */
  public boolean flushMove() {
    DeliveryTag old = replaced;
    return old == null || old.flush();
  }

  /** Acknowledges the message: the broker deletes it. */
  public void ack() {
    settle(DeliveryTag::ack);
  }

  /** Acknowledges the message once {@code first} completes; requeues it if {@code first} fails. */
  void ackAfter(CompletableFuture<Void> first) {
    first.whenComplete((done, failure) -> {
      if (failure == null) {
        ack();
      } else {
        log.error(
            "Failed to publish the reply or the copy of task {}; requeuing it",
            WireFormat.taskId(message),
            failure);
        requeue();
      }
    });
  }

  @Override
  public @Nullable String taskId() {
    return WireFormat.taskId(message);
  }

  /**
   * Records that another message continues the task, so that this one ends without a final reply.
   */
  void willComeAgain() {
    comesAgain = true;
  }

  /** Whether some worker receives the task again after this delivery is settled. */
  @Override
  public boolean comesAgain() {
    return comesAgain;
  }

  /**
   * Negative-acknowledges and requeues the message: the broker redelivers it to any worker. For a
   * task that did not run, use {@link Republisher}.
   */
  void requeue() {
    willComeAgain();
    settle(DeliveryTag::requeue);
  }

  /** Ends this delivery without a call to the broker, which redelivers the message. */
  @Override
  public void abandon() {
    willComeAgain();
    settle(it -> {});
  }

  /** Completes when the delivery is settled. */
  @Override
  public CompletableFuture<Void> done() {
    return done;
  }

  /** Deferred tasks go first, then higher priorities, then earlier arrivals. */
  @Override
  public int compareTo(Delivery other) {
    return ORDER.compare(this, other);
  }

  private int priority() {
    Integer priority = properties.getPriority();
    return priority == null ? 0 : priority;
  }

  private void settle(Consumer<DeliveryTag> how) {
    DeliveryTag last;
    synchronized (this) {
      if (settled) {
        return;
      }
      settled = true;
      last = tag;
    }
    how.accept(last);
    done.complete(null);
  }
}
