package dev.warren.queue;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import dev.warren.WarrenException;
import dev.warren.WarrenException.AccessRefusedException;
import dev.warren.WarrenException.BrokerUnavailableException;
import dev.warren.WarrenException.QueueClosedException;
import dev.warren.concurrent.Threads;
import dev.warren.logging.ErrorText;
import dev.warren.rabbit.Broker;
import dev.warren.rabbit.connection.BrokerLink;
import dev.warren.rabbit.connection.ChannelErrors;
import dev.warren.rabbit.connection.Channels;
import dev.warren.rabbit.connection.QueueInspection.Question;
import dev.warren.time.Deadline;
import java.io.IOException;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One end's channel to a queue of items, with the one thread that uses it.
 *
 * <ul>
 *   <li>Q1: Only that thread calls the broker. Callers give it work and wait for an answer, never
 *       for a socket, so that an interrupt or a close ends a wait at once.
 *   <li>Q2: Every registered call is answered, or fails when this is closed.
 *   <li>Q3: A channel that failed is not used again, and the broker redelivers its items. A new
 *       channel is opened when it is needed. A missing queue is declared again.
 * </ul>
 */
final class QueueChannel implements AutoCloseable {

  /** The owner of the channel. Called on the channel's thread. */
  interface Owner {
    /** Declares the queues. */
    void declare(Connection connection) throws IOException, TimeoutException;

    /** The channel closed; the broker redelivers its items. */
    void lost();

    /**
     * Work failed, and the channel was closed.
     *
     * @param refusal the failure if a retry is useless, else null
     */
    void failed(@Nullable WarrenException refusal);
  }

  private static final Logger log = LoggerFactory.getLogger(QueueChannel.class);
  private static final Duration PAUSE = Duration.ofMillis(50);
  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(2);

  private final BrokerLink link;
  private final String queue;
  private final Owner owner;
  private final ScheduledExecutorService thread;
  private final Set<PendingCall> unanswered = ConcurrentHashMap.newKeySet();
  private final CountDownLatch ended = new CountDownLatch(1);
  private volatile boolean closed;
  private @Nullable Channel channel; // the thread's
  private @Nullable String loggedFailure; // the thread's; the last one

  QueueChannel(BrokerLink link, String queue, Owner owner) {
    this.link = link;
    this.queue = queue;
    this.owner = owner;
    this.thread = Threads.scheduler("warren-queue-" + queue);
  }

  // --- on any thread ---------------------------------------------------------------------------

  /** Declares the queue. Waits for the broker, and throws if the queue cannot be declared now. */
  void declare() {
    Deadline once = Deadline.in(Duration.ZERO);
    Waits.uninterruptibly(ask(this::declareNow, once, Broker.DECLARE_TIMEOUT));
  }

  /** Declares the missing queue again, soon. */
  void redeclare() {
    post(() -> attempt(this::declareNow));
  }

  /**
   * Runs work on the thread, and runs it again while the broker is unavailable.
   *
   * @param tries the deadline for retries
   * @param timeout how long the caller waits
   * @return the wait for the answer; can be run again after an interrupt
   */
  <R> Waits.Wait<R> ask(Question<R> work, Deadline tries, Duration timeout) {
    Deadline end = Deadline.in(timeout);
    CompletableFuture<R> answer = new CompletableFuture<>();
    PendingCall call = answer::completeExceptionally;
    var _ = answer.whenComplete((found, failure) -> unregister(call));
    register(call);
    post(() -> answer(work, tries, answer));
    return () -> {
      try {
        return Waits.get(answer, end);
      } catch (TimeoutException e) {
        throw new BrokerUnavailableException("the broker did not answer within " + timeout, e);
      }
    };
  }

  /** Makes a call fail if this is closed before the call is unregistered. */
  void register(PendingCall call) {
    unanswered.add(call);
    if (closed) {
      call.fail(new QueueClosedException(queue));
    }
  }

  void unregister(PendingCall call) {
    unanswered.remove(call);
  }

  /** Runs work on the thread, unless this is closed first. */
  void post(Runnable work) {
    Threads.later(thread, 0, work);
  }

  /** Fails all waiting calls, then closes the channel. Takes a few seconds at most. */
  @Override
  public void close() {
    closed = true;
    unanswered.forEach(call -> call.fail(new QueueClosedException(queue)));
    post(this::end);
    try {
      if (!ended.await(CLOSE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
        log.warn(
            "Queue '{}' is not closed after {}; no longer waiting for it", queue, CLOSE_TIMEOUT);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  // --- on the channel's thread -----------------------------------------------------------------

  /** Runs work on this thread after a pause, unless this is closed by then. */
  ScheduledFuture<?> in(Duration pause, Runnable work) {
    return thread.schedule(work, pause.toMillis(), TimeUnit.MILLISECONDS);
  }

  /** The channel, opened if need be; prefetch is 1. */
  Channel channel() throws IOException, TimeoutException {
    Channel open = channel;
    if (open != null && open.isOpen()) {
      return open;
    }
    forget();
    link.leaderless().requireLeader(queue);
    Channel fresh = Channels.open(link.connection(), opened -> opened.basicQos(1));
    channel = fresh;
    fresh.addShutdownListener(cause -> post(() -> ended(fresh)));
    return fresh;
  }

  /** The channel if one is open. */
  @Nullable Channel openChannel() {
    Channel open = channel;
    return open != null && open.isOpen() ? open : null;
  }

  /**
   * Runs work on the channel. If it fails, the channel is closed, a missing queue is declared
   * again, and the owner is called.
   *
   * @return the failure, or null
   */
  @Nullable Exception attempt(Question<?> work) {
    try {
      work.ask();
      loggedFailure = null;
      return null;
    } catch (IOException | TimeoutException | RuntimeException e) {
      link.leaderless().suspect(e);
      abandon();
      Exception failure = mend(e);
      owner.failed(refusal(failure));
      return failure;
    }
  }

  private <R> void answer(Question<R> work, Deadline tries, CompletableFuture<R> answer) {
    if (answer.isDone()) {
      return;
    }
    Exception failure = attempt(() -> answer.complete(work.ask()));
    if (failure == null) {
      return;
    }
    WarrenException refusal = refusal(failure);
    if (refusal != null) {
      answer.completeExceptionally(refusal);
    } else if (tries.hasPassed()) {
      answer.completeExceptionally(
          new BrokerUnavailableException(
              "the broker did not answer for queue '%s': %s"
                  .formatted(queue, ErrorText.of(failure)),
              failure));
    } else {
      in(PAUSE, () -> answer(work, tries, answer));
    }
  }

  private boolean declareNow() throws IOException, TimeoutException {
    owner.declare(link.connection());
    return true;
  }

  private static @Nullable WarrenException refusal(Exception failure) {
    return failure instanceof WarrenException why && !(why instanceof BrokerUnavailableException)
        ? why
        : null;
  }

  /** The cause of a failure. Declares a missing queue again first. */
  private Exception mend(Exception e) {
    if (ChannelErrors.isNotFound(e)) {
      log.warn("queue '{}' is gone; declaring it again", queue);
      try {
        declareNow();
      } catch (IOException | TimeoutException | RuntimeException again) {
        return again;
      }
    } else if (ChannelErrors.isRefused(e)) {
      return new AccessRefusedException(
          "the broker does not let this user read queue '%s': %s".formatted(queue, ErrorText.of(e)),
          e);
    } else {
      logOnce(e);
    }
    return e;
  }

  private void logOnce(Exception e) {
    String failure = ErrorText.of(e);
    if (!failure.equals(loggedFailure) && !(e instanceof WarrenException)) {
      log.warn("queue '{}': {}; trying again", queue, failure);
    }
    loggedFailure = failure;
  }

  private void ended(Channel gone) {
    if (gone == channel) {
      forget();
      owner.failed(null);
    }
  }

  private void forget() {
    if (channel != null) {
      channel = null;
      owner.lost();
    }
  }

  private void abandon() {
    Channel open = channel;
    forget();
    Channels.abortQuietly(open);
  }

  private void end() {
    try {
      Channel open = channel;
      channel = null;
      if (open != null && open.isOpen()) {
        open.close(); // waits until the broker has seen the last ack
      }
    } catch (IOException | TimeoutException | RuntimeException e) {
      log.debug("Failed to close a channel: {}", ErrorText.of(e));
    } finally {
      ended.countDown();
      thread.shutdownNow();
    }
  }
}
