package dev.warren.rabbit.publish;

import com.rabbitmq.client.AMQP.BasicProperties;
import com.rabbitmq.client.Connection;
import dev.warren.WarrenException.BrokerUnavailableException;
import dev.warren.WarrenException.EncodingException;
import dev.warren.concurrent.BackgroundLoop;
import dev.warren.concurrent.Threads;
import dev.warren.rabbit.connection.AmqpMessages;
import dev.warren.rabbit.connection.BrokerLink;
import dev.warren.rabbit.connection.Channels;
import dev.warren.rabbit.connection.LeaderlessQueues;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Publishes mandatory messages, persistent by default, and returns the broker's answer to each,
 * with many in flight at once. Thread-safe; never blocks its caller.
 *
 * <ul>
 *   <li>C1: Every publish completes: with an outcome, or with {@link BrokerUnavailableException} if
 *       nothing of the message was written.
 *   <li>C2: FULL follows only a {@code basic.nack} from the broker, and for a task queue only if
 *       the queue is full (see {@link QueueFullCheck}). If the channel closes, or no answer comes
 *       in time, the outcome is UNKNOWN.
 *   <li>C3: One thread, the writer's, writes to the channel. No caller waits for a socket.
 *   <li>C4: Memory is bounded: beyond {@value #MOST_IN_FLIGHT} messages in flight a publish is
 *       refused.
 *   <li>C5: An idle publisher learns within about a second that the broker is blocked, because it
 *       publishes an empty message that is returned.
 *   <li>C6: The confirm timeout begins when a message enters its {@link PublishWindow}, and again
 *       with each answer to an earlier message in that window.
 * </ul>
 *
 * Futures are completed on the connection's reader thread: their dependents must not block.
 *
 * @see <a href="https://www.rabbitmq.com/docs/confirms">RabbitMQ: confirms</a>
 */
public final class ConfirmedPublisher implements AutoCloseable {

  private static final int MOST_IN_FLIGHT = 200_000;

  /** The largest number of messages in one flush. */
  private static final int MOST_TOGETHER = 64;

  private static final Duration SWEEP = Duration.ofMillis(250);

  /** The broker reports an alarm only to connections that publish. So an idle publisher probes. */
  private static final Duration PROBE = Duration.ofSeconds(1);

  /** A queue that nobody declares: messages to it are returned. */
  static final String NOWHERE = "warren.nowhere";

  private final BrokerLink link;
  private final LeaderlessQueues leaderless;
  private final long confirmTimeoutNanos;
  private final BlockingQueue<Outgoing> toWrite = new LinkedBlockingQueue<>();
  private final PublishWindow window = new PublishWindow(toWrite::add);
  private volatile @Nullable Consumer<PublishOutcome> outcomes;
  private final BackgroundLoop writer = new BackgroundLoop("warren-publisher", this::writeNext);
  private final ScheduledExecutorService sweeper = Threads.scheduler("warren-confirm-timeout");
  private final BrokerLink.Opener opener = this::open;

  /** Messages that have no outcome yet. */
  private final AtomicInteger inFlight = new AtomicInteger();

  private volatile @Nullable ConfirmChannel channel; // written by the link's supervisor

  /**
   * The limit of the current or last connection, which includes the headers that the publisher
   * adds.
   */
  private volatile int largestProperties = AmqpMessages.FRAME_MAX; // written as channel is

  private volatile @Nullable Function<String, @Nullable CompletableFuture<PublishOutcome>> judge;
  private volatile boolean closed;

  /** Publishes over a link, with what this or another link knows of leaders. */
  public ConfirmedPublisher(BrokerLink link, Duration confirmTimeout, LeaderlessQueues leaderless) {
    this.leaderless = leaderless;
    this.link = link;
    this.confirmTimeoutNanos = confirmTimeout.toNanos();
    writer.start();
    sweeper.scheduleWithFixedDelay(
        this::expire, SWEEP.toMillis(), SWEEP.toMillis(), TimeUnit.MILLISECONDS);
    sweeper.scheduleWithFixedDelay(
        this::probe, PROBE.toMillis(), PROBE.toMillis(), TimeUnit.MILLISECONDS);
    link.keepOpen(opener);
  }

  /**
   * Publishes one message to a queue, through the default exchange.
   *
   * @param properties without delivery mode and message id, which are set here
   * @return the broker's answer. Fails with {@link BrokerUnavailableException}: at once if the
   *     connection is down or blocked, later if the message was not written in time. Fails with
   *     {@link EncodingException} if the properties can never be written
   */
  public CompletableFuture<PublishOutcome> publish(
      String queue, BasicProperties properties, byte[] body) {
    return publish(new Outgoing(queue, properties, body, confirmTimeoutNanos, true));
  }

  /**
   * As {@link #publish(String, BasicProperties, byte[])}, but a classic queue confirms the message
   * without writing it to disk, and loses it in a restart. Alone, it costs the broker a quarter.
   */
  public CompletableFuture<PublishOutcome> publishTransient(
      String queue, BasicProperties properties, byte[] body) {
    return publish(new Outgoing(queue, properties, body, confirmTimeoutNanos, false));
  }

  /** Publishes a {@linkplain Republishing#copy copy} of a message, with more headers. */
  public CompletableFuture<PublishOutcome> publishCopy(
      String queue, BasicProperties original, Map<String, Object> added, byte[] body) {
    return publish(queue, Republishing.copy(original, added, largestProperties()), body);
  }

  private CompletableFuture<PublishOutcome> publish(Outgoing message) {
    inFlight.incrementAndGet();
    message.outcome().whenComplete((outcome, failure) -> ended(message, outcome, failure));
    String blocked = link.blockedReason();
    EncodingException unwritable = unwritable(message.routingKey(), message.properties());
    if (unwritable != null) {
      message.outcome().completeExceptionally(unwritable);
    } else if (blocked != null) {
      message.refuse("the broker accepts no messages: " + blocked, true);
    } else if (closed || !isOpen()) {
      message.refuse(link.unreachable(), false);
    } else if (leaderless.contains(message.routingKey())) {
      message.refuse(LeaderlessQueues.describe(message.routingKey()), false);
    } else if (inFlight.get() > MOST_IN_FLIGHT) {
      message.refuse(MOST_IN_FLIGHT + " messages wait for the broker already", false);
    } else {
      window.add(message);
      if (closed) {
        refuseUnwritten();
      }
    }
    return message.outcome();
  }

  private void ended(
      Outgoing message, @Nullable PublishOutcome outcome, @Nullable Throwable failure) {
    inFlight.decrementAndGet();
    if (message.isInWindow()) {
      boolean isAnswered =
          outcome == null
              ? failure instanceof EncodingException
              : outcome != PublishOutcome.UNKNOWN;
      window.ended(message, isAnswered && !closed);
    }
    if (outcome == PublishOutcome.UNKNOWN
        && message.isLate(System.nanoTime())
        && !message.routingKey().equals(NOWHERE)
        && link.blockedReason() == null) {
      leaderless.suspect(message.routingKey());
    }
    Consumer<PublishOutcome> listener = outcomes;
    if (listener != null && outcome != null) {
      listener.accept(outcome);
    }
  }

  /** Sets a listener for the outcomes of all messages; it must not block. */
  public void onOutcome(Consumer<PublishOutcome> listener) {
    outcomes = listener;
  }

  private void refuseUnwritten() {
    for (Outgoing next = toWrite.poll(); next != null; next = toWrite.poll()) {
      if (next.claim()) {
        next.refuse("this connection was closed", false);
      }
    }
  }

  /**
   * The reason why these properties cannot be written, or null. Checked before writing, because a
   * failure in the middle closes the channel. The answers to all messages in flight are then lost.
   */
  private @Nullable EncodingException unwritable(String queue, BasicProperties properties) {
    if (!AmqpMessages.fitsShortString(queue)) {
      return new EncodingException("a queue's name has at most 255 bytes", null);
    }
    int largest = largestProperties;
    if (AmqpMessages.surelyFits(properties, largest)) {
      return null;
    }
    try {
      int size = AmqpMessages.size(properties);
      return size <= largest
          ? null
          : new EncodingException(
              "the message's headers have %d bytes, more than %d".formatted(size, largest), null);
    } catch (EncodingException e) {
      return e;
    }
  }

  /** Bytes that a message's properties may have, as negotiated with the broker. */
  public int largestProperties() {
    return largestProperties;
  }

  /** Whether a message can be written right now. */
  public boolean isOpen() {
    ConfirmChannel open = channel;
    return open != null && open.isOpen();
  }

  /**
   * Refuses further messages. Messages without an answer complete with UNKNOWN; messages that were
   * not written are refused.
   */
  @Override
  public void close() {
    closed = true;
    link.forget(opener);
    sweeper.shutdownNow();
    writer.interrupt();
    refuseUnwritten();
    ConfirmChannel open = channel;
    if (open != null) {
      open.abandon("this connection was closed");
    }
  }

  // --- supervisor ------------------------------------------------------------------------------

  private void open(Connection connection) throws IOException, TimeoutException {
    Channels.open(
        connection,
        fresh -> {
          largestProperties = AmqpMessages.largestProperties(connection);
          ConfirmChannel opened = new ConfirmChannel(fresh, this::lost, this::nacked);
          fresh.confirmSelect();
          channel = opened;
        });
  }

  /** Handles a message that its queue rejected, because the queue is full or crashed. */
  private void nacked(Outgoing message) {
    Function<String, @Nullable CompletableFuture<PublishOutcome>> known = judge;
    CompletableFuture<PublishOutcome> verdict =
        known == null ? null : known.apply(message.routingKey());
    if (verdict == null) {
      message.complete(PublishOutcome.FULL);
    } else {
      verdict.whenComplete((outcome, failure) ->
          message.complete(outcome == null ? PublishOutcome.UNKNOWN : outcome));
    }
  }

  /**
   * Sets the judge of negative acknowledgements.
   *
   * @param known completes with the outcome that a negative acknowledgement of this queue means;
   *     returns null for FULL; must not block
   */
  public void judgeNacks(Function<String, @Nullable CompletableFuture<PublishOutcome>> known) {
    this.judge = known;
  }

  /** Opens the channel again after it has closed. */
  private void lost() {
    if (!closed) {
      link.reopen(opener);
    }
  }

  // --- writer ----------------------------------------------------------------------------------

  private void writeNext() throws InterruptedException {
    write(toWrite.take());
  }

  /**
   * Writes a message, and the messages that wait behind it. Without a channel these stay in the
   * queue, where the sweeper finds them.
   */
  private void write(Outgoing first) {
    ConfirmChannel open = channel;
    if (open == null) {
      if (first.claim()) { // else the sweeper has refused it
        first.refuse(link.unreachable(), false);
      }
      return;
    }
    open.cork(() -> {
      Outgoing next = first;
      for (int n = 1; next != null; n++) {
        if (next.claim()) {
          open.write(next);
        }
        next = n < MOST_TOGETHER ? toWrite.poll() : null;
      }
    });
  }

  // --- sweeper ---------------------------------------------------------------------------------

  private void expire() {
    long now = System.nanoTime();
    Outgoing next = toWrite.peek();
    while (next != null && next.isLate(now)) { // the queue is in order of deadlines
      if (next.claim()) {
        next.refuse("the broker takes no messages, its connection is stuck", false);
      }
      toWrite.remove(next); // or its body would stay in memory for as long as the writer is stuck
      next = toWrite.peek();
    }
    ConfirmChannel open = channel;
    if (open != null) {
      open.expire(now, window);
    }
  }

  private void probe() {
    if (inFlight.get() == 0 && link.isUp() && link.blockedReason() == null) {
      publish(NOWHERE, new BasicProperties(), new byte[0]);
    }
  }
}
