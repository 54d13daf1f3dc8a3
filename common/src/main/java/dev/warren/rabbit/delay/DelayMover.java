package dev.warren.rabbit.delay;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import dev.warren.WarrenException;
import dev.warren.WarrenException.AccessRefusedException;
import dev.warren.concurrent.Threads;
import dev.warren.logging.ErrorText;
import dev.warren.rabbit.Broker;
import dev.warren.rabbit.connection.BrokerLink;
import dev.warren.rabbit.connection.ChannelErrors;
import dev.warren.rabbit.connection.Channels;
import dev.warren.rabbit.publish.DelayLevels;
import dev.warren.rabbit.publish.DelayQueues;
import dev.warren.time.Backoff;
import dev.warren.time.Deadline;
import dev.warren.wire.codec.WireMessage;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Consumes the levels of {@link DelayQueues} and sends each message on when it leaves its level.
 * The message goes to a shorter level, or to the {@code .due} of its queue. Every worker has a
 * mover, whatever its queues are, and all movers share the work. Thread-safe.
 *
 * <ul>
 *   <li>D1: A message is acknowledged after the broker has confirmed its copy. A mover that dies in
 *       between leaves the message and its copy. A mover that is stopped waits for its publisher
 *       confirms, and leaves only the copy.
 *   <li>D2: A message is held unacknowledged until it leaves. After {@code longestHold}, before the
 *       broker's {@code consumer_timeout}, it is requeued and redelivered, ahead of all others.
 *   <li>D3: No message is held for longer than its level allows, whatever its headers say. Clocks
 *       that differ cost no more than that.
 *   <li>D4: Memory is bounded by the prefetch of each level and by {@link
 *       DelayedMessages#MOST_BYTES} of bodies. Beyond these only the message's tag is kept; the
 *       message is requeued when it leaves, and redelivered.
 *   <li>D5: A due message whose queue is missing goes to {@value DelayQueues#DEAD}. The mover reads
 *       that queue from time to time and after each declaration of a queue, and sends on what it
 *       can.
 *   <li>D6: A message that was redelivered is replaced by a copy, so that no policy's {@code
 *       delivery-limit} deletes it.
 *   <li>D7: A level without a leader is left out, and messages take another one.
 * </ul>
 */
public final class DelayMover implements AutoCloseable {

  /** Header of a message whose task was revoked while the message was delayed. */
  public static final String REVOKED = "warren_revoked";

  private static final Logger log = LoggerFactory.getLogger(DelayMover.class);

  private static final int PREFETCH_OF_SHORTEST = 500;
  static final int PREFETCH = 200;

  private static final Duration AFTER_FAILURE = Duration.ofSeconds(1);
  private static final Duration LONGEST_AFTER_FAILURE = Duration.ofSeconds(5);

  /** Managed brokers allow ten. A broker closes the whole connection for one too many. */
  private static final int CONSUMERS_PER_CHANNEL = 7;

  private static final Pattern TOO_MANY_CONSUMERS =
      Pattern.compile("maximum \\((\\d+)\\) of consumers per channel");

  private static final Duration FIRST_LOOK_AT_DEAD = Duration.ofSeconds(10);
  private static final Duration LONGEST_PAUSE = Duration.ofMinutes(5);

  /**
   * The pause after a scan of {@value DelayQueues#DEAD}, as a multiple of the time that the scan
   * took.
   */
  private static final int PAUSE_FOR_LOOK = 50;

  private static final Duration STOP_TIMEOUT = Duration.ofSeconds(3);

  private final Broker broker;
  private final BrokerLink.Opener opener = this::openOnUpkeep;

  /** Sends messages on; never waits for the broker. */
  private final ScheduledExecutorService timer = Threads.scheduler("warren-delays");

  /** Waits for the broker. */
  private final ScheduledExecutorService upkeep = Threads.scheduler("warren-delays-upkeep");

  private final DelayedMessages messages = new DelayedMessages();
  private final DelayedMessageRouter router;
  private final ExpiryProbe expiry;
  private final Backoff failures = new Backoff(AFTER_FAILURE, LONGEST_AFTER_FAILURE); // upkeep's
  private int consumersPerChannel = CONSUMERS_PER_CHANNEL; // upkeep's
  private volatile List<Channel> channels = List.of(); // written by upkeep
  private final Set<String> leftOut = ConcurrentHashMap.newKeySet(); // written by upkeep
  private volatile boolean stopping;
  private final AtomicBoolean closed = new AtomicBoolean();

  private @Nullable String logged; // upkeep's: the logged reason why no messages move
  private long lookAgainAt = System.nanoTime(); // upkeep's
  private volatile boolean lookNow;

  /**
   * A mover that is not started.
   *
   * @param clock decides which messages are due
   * @param longestHold how long a message may stay unacknowledged; less than the broker's {@code
   *     consumer_timeout}
   * @param isRevoked whether a task was revoked; its message then goes to {@code .due} at once,
   *     with the header {@value #REVOKED}
   * @param released called with the task of each message that has gone to {@code .due}
   */
  public DelayMover(
      Broker broker,
      Clock clock,
      Duration longestHold,
      Predicate<String> isRevoked,
      Consumer<String> released) {
    this.broker = broker;
    this.expiry = new ExpiryProbe(broker.publisher());
    this.router =
        new DelayedMessageRouter(messages, broker, clock, longestHold, isRevoked, released, timer);
  }

  /** Starts on this and each later connection. Never blocks. */
  public void start() {
    broker.delays().onDeclared(() -> lookNow = true);
    broker.consuming().keepOpen(opener);
    long pause = AFTER_FAILURE.toMillis();
    upkeep.scheduleWithFixedDelay(this::lookAtDead, pause, pause, TimeUnit.MILLISECONDS);
    upkeep.scheduleWithFixedDelay(this::checkExpiry, pause, pause, TimeUnit.MILLISECONDS);
    upkeep.scheduleWithFixedDelay(this::reopenIfHealed, pause, pause, TimeUnit.MILLISECONDS);
  }

  private void reopenIfHealed() {
    if (isOpen() && !leftOut.stream().allMatch(broker.consuming().leaderless()::isUnreadable)) {
      broker.consuming().reopen(opener);
    }
  }

  private void checkExpiry() {
    List<Channel> open = channels;
    if (isMoving() && !open.isEmpty()) {
      expiry.check(open.get(0).getConnection());
    }
  }

  /** The time within which a policy deletes delayed messages; null if none is known to. */
  public @Nullable Duration expiresAfter() {
    return expiry.expiresAfter();
  }

  /** Whether this worker moves the messages of all levels right now. */
  public boolean isMoving() {
    return isOpen() && leftOut.isEmpty();
  }

  private boolean isOpen() {
    List<Channel> open = channels;
    return !open.isEmpty() && open.stream().allMatch(Channel::isOpen);
  }

  /** The tasks among these whose messages this worker holds. */
  public Set<String> heldOf(Set<String> ids) {
    return messages.heldOf(ids);
  }

  /** Messages that this worker holds with their bodies, up to a number. */
  public List<WireMessage> waiting(int most) {
    return messages.waiting(most);
  }

  /** Sends the messages of revoked tasks on at once. */
  public void revoked(Collection<String> ids) {
    router.revoked(ids);
  }

  /**
   * Stops consuming and waits for confirms. The broker redelivers the remaining messages to other
   * movers. Blocks for a few seconds at most; a second call does nothing.
   */
  @Override
  public void close() {
    if (closed.getAndSet(true)) {
      return;
    }
    stopping = true;
    router.stop();
    broker.delays().onDeclared(null);
    broker.consuming().forget(opener);
    Deadline deadline = Deadline.in(STOP_TIMEOUT);
    timer.shutdownNow();
    try {
      upkeep.shutdownNow();
      timer.awaitTermination(STOP_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
      messages.awaitMoved(deadline);
      upkeep.awaitTermination(deadline.leftNanos(), TimeUnit.NANOSECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    closeChannels(channels);
  }

  private void closeChannels(List<Channel> some) {
    some.forEach(Channels::abortQuietly);
    some.forEach(messages::lost);
  }

  // --- upkeep ------------------------------------------------------------------------------------

  private void openOnUpkeep(Connection connection) {
    Threads.later(
        upkeep,
        0,
        () -> {
          try {
            open(connection);
          } catch (Throwable e) {
            broker.consuming().leaderless().suspect(e);
            logOnce("Failed to open the delay levels; trying again: " + ErrorText.of(e));
            again();
          }
        });
  }

  private void again() {
    Threads.later(timer, failures.next().toMillis(), () -> broker.consuming().reopen(opener));
  }

  private void open(Connection connection) throws IOException, TimeoutException {
    if (stopping || !connection.isOpen()) {
      return;
    }
    List<Channel> before = channels;
    channels = List.of();
    closeChannels(before);
    leftOut.clear();
    broker.requirePublishing();
    try {
      DelayQueues.declareLevels(connection);
      channels = consume(connection);
      failures.reset();
      if (stopping) {
        closeChannels(channels); // close() may not have seen them
      } else if (!isOpen()) {
        again(); // a channel was lost before it was known here
      }
      lookNow = true;
      logged = null;
    } catch (IOException | WarrenException e) {
      if (!(e instanceof AccessRefusedException) && !ChannelErrors.isRefused(e)) {
        throw e;
      }
      logOnce(
          "This worker's user may not read warren.delay.*; delayed tasks need a worker whose user"
              + " may: "
              + ErrorText.of(e));
    }
  }

  private void logOnce(String what) {
    if (!what.equals(logged)) {
      log.warn("{}", what);
      logged = what;
    }
  }

  private List<Channel> consume(Connection connection) throws IOException, TimeoutException {
    List<Channel> opened = new ArrayList<>();
    try {
      for (int longest = DelayLevels.LEVELS - 1; longest >= 0; longest -= consumersPerChannel) {
        int first = longest;
        opened.add(Channels.open(connection, fresh -> consume(fresh, first)));
      }
      return List.copyOf(opened);
    } catch (IOException | TimeoutException | RuntimeException e) {
      int allowed = ChannelErrors.limitIn(e, TOO_MANY_CONSUMERS);
      consumersPerChannel = allowed > 0 ? allowed : consumersPerChannel;
      closeChannels(opened);
      throw e;
    }
  }

  private void consume(Channel fresh, int longest) throws IOException {
    for (int level = longest; level >= 0 && level > longest - consumersPerChannel; level--) {
      if (broker.consuming().leaderless().isUnreadable(DelayLevels.queue(level))) {
        leftOut.add(DelayLevels.queue(level));
        continue;
      }
      fresh.basicQos(level == 0 ? PREFETCH_OF_SHORTEST : PREFETCH);
      listen(fresh, level);
    }
  }

  /** The callbacks run on the channel's own thread. */
  private void listen(Channel channel, int level) throws IOException {
    channel.basicConsume(
        DelayLevels.queue(level),
        false,
        (tag, message) -> router.arrived(channel, level, message),
        tag -> { // a level was deleted, or its node is gone: all of them are opened again
          Channels.abortQuietly(channel);
          lost(channel);
        },
        (tag, cause) -> {
          if (!cause.isInitiatedByApplication()) {
            lost(channel);
          }
        });
  }

  /** Opens the levels again after their channel has closed. */
  private void lost(Channel closed) {
    messages.lost(closed);
    if (!stopping && channels.contains(closed)) {
      broker.consuming().reopen(opener);
    }
  }

  // --- messages without a queue ------------------------------------------------------------------

  private void lookAtDead() {
    if (stopping || !isOpen() || (!lookNow && System.nanoTime() - lookAgainAt < 0)) {
      return;
    }
    lookNow = false;
    long began = System.nanoTime();
    try {
      new StrandedDelays(broker, () -> stopping).sendOn(broker.consuming().connection());
    } catch (IOException | TimeoutException | RuntimeException e) {
      log.debug("Failed to check {}; trying again later: {}", DelayQueues.DEAD, ErrorText.of(e));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    long took = System.nanoTime() - began;
    long pause = Math.max(FIRST_LOOK_AT_DEAD.toNanos(), took * PAUSE_FOR_LOOK);
    lookAgainAt = System.nanoTime() + Math.min(pause, LONGEST_PAUSE.toNanos());
  }
}
