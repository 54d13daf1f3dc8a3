package dev.warren.rabbit.deadletter;

import com.rabbitmq.client.GetResponse;
import dev.warren.QueueType;
import dev.warren.WarrenException;
import dev.warren.WarrenException.BrokerUnavailableException;
import dev.warren.WarrenException.NoSuchQueueException;
import dev.warren.logging.ErrorText;
import dev.warren.rabbit.Broker;
import dev.warren.rabbit.connection.AmqpMessages;
import dev.warren.rabbit.connection.ChannelErrors;
import dev.warren.rabbit.connection.Topology;
import dev.warren.rabbit.publish.PublishOutcome;
import dev.warren.transport.DeadLetter;
import dev.warren.transport.DeadLetters;
import dev.warren.wire.codec.WireMessage;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Reads, drops and requeues the dead letters of a queue, which wait in {@code <queue>.dead}.
 * Thread-safe. Every method blocks for the broker, {@link DeadLetterScan#TIMEOUT} and a few calls
 * at most.
 *
 * <ol>
 *   <li><b>I1</b> A message is acknowledged only when it is to be dropped, or when the broker has
 *       confirmed its copy. A crash leaves two copies rather than none.
 *   <li><b>I2</b> All other messages return to their queue, in their order. In a quorum queue with
 *       more than {@value DeadLetters#MOST} messages they may return behind the others. The broker
 *       marks them as redelivered, which has no effect: a requeued task is a new message.
 *   <li><b>I3</b> In this process one call at a time reads the dead letters of a queue. Messages
 *       that another process holds meanwhile are not seen.
 * </ol>
 */
public final class RabbitDeadLetters implements DeadLetters {

  /** How long a call waits for others. Most scans take a fraction of it. */
  private static final Duration TURN_TIMEOUT = Duration.ofSeconds(2);

  private final Broker broker;
  private final RequeuedCopies copies;
  private final Map<String, Semaphore> turns = new ConcurrentHashMap<>();

  /** Handles the dead letters of a broker. */
  public RabbitDeadLetters(Broker broker) {
    this.broker = broker;
    this.copies = new RequeuedCopies(broker);
  }

  @Override
  public List<DeadLetter> list(
      String queue, int limit, int bodyBytes, Predicate<DeadLetter> filter) {
    requireCopies(queue);
    return browse(
        queue,
        scan -> {
          List<DeadLetter> found = new ArrayList<>();
          for (GetResponse next = scan.next(); next != null; next = scan.next()) {
            DeadLetter letter = DeadLetterMessages.letter(next, bodyBytes);
            scan.keep(next);
            if (filter.test(letter)) {
              found.add(letter);
            }
            if (found.size() >= limit) {
              break;
            }
          }
          return found;
        });
  }

  @Override
  @SuppressWarnings("NullAway") // it does not know that a type argument may be nullable
  public @Nullable DeadLetter find(String queue, String key, int bodyBytes) {
    requireCopies(queue);
    return browse(
        queue,
        scan -> {
          GetResponse found = scan.find(key);
          return found == null ? null : DeadLetterMessages.letter(found, bodyBytes);
        });
  }

  @Override
  public boolean requeue(String queue, String key, @Nullable WireMessage changed) {
    return browse(
        queue,
        scan -> {
          GetResponse found = scan.find(key);
          if (found == null) {
            return false;
          }
          copies.await(
              queue,
              changed == null
                  ? copies.publish(queue, found.getProps(), found.getBody())
                  : copies.publish(queue, AmqpMessages.properties(changed), changed.body()));
          scan.ack(found);
          return true;
        });
  }

  @Override
  public Moved requeueAll(
      String queue, int limit, Predicate<DeadLetter> filter, Predicate<DeadLetter> needsCopy) {
    return browse(queue, scan -> requeueAll(queue, limit, filter, needsCopy, scan));
  }

  @Override
  public Moved dropAll(String queue, int limit, Predicate<DeadLetter> filter) {
    return browse(
        queue,
        scan -> {
          int dropped = 0;
          while (dropped < limit) {
            GetResponse next = scan.next(filter);
            if (next == null) {
              break;
            }
            scan.ack(next);
            dropped++;
          }
          return new Moved(dropped, scan.left(), null);
        });
  }

  private Moved requeueAll(
      String queue,
      int limit,
      Predicate<DeadLetter> filter,
      Predicate<DeadLetter> needsCopy,
      DeadLetterScan scan)
      throws IOException {
    int requeued = 0;
    while (requeued < limit) {
      List<GetResponse> batch = scan.batch(limit - requeued, filter);
      if (batch.isEmpty()) {
        break;
      }
      List<CompletableFuture<PublishOutcome>> published = new ArrayList<>(batch.size());
      batch.forEach(message ->
          published.add(
              needsCopy.test(DeadLetterMessages.letter(message, 0))
                  ? copies.publish(queue, message.getProps(), message.getBody())
                  : CompletableFuture.completedFuture(PublishOutcome.ACCEPTED)));
      WarrenException failure = null;
      for (int i = 0; i < published.size(); i++) {
        try {
          copies.await(queue, published.get(i));
          scan.ack(batch.get(i));
          requeued++;
        } catch (WarrenException e) {
          failure = e;
        }
      }
      if (failure != null) {
        return new Moved(requeued, scan.left(), failure);
      }
    }
    return new Moved(requeued, scan.left(), null);
  }

  // --- looking ---------------------------------------------------------------------------------

  /** Without copies, each reading of a quorum queue would use up one of its deliveries. */
  private void requireCopies(String queue) {
    if (broker.settings().queue(queue).type() == QueueType.QUORUM
        && broker.state() == Broker.State.BLOCKED) {
      throw new BrokerUnavailableException(
          "the dead letters of quorum queue '%s' cannot be read while the broker accepts no messages"
              .formatted(queue),
          true);
    }
  }

  private interface Work<T extends @Nullable Object> {
    T on(DeadLetterScan scan) throws IOException;
  }

  private <T extends @Nullable Object> T browse(String queue, Work<T> work) {
    Semaphore turn = turns.computeIfAbsent(queue, name -> new Semaphore(1, true));
    if (!tryAcquire(turn)) {
      throw new BusyException("another call reads the dead letters of queue '" + queue + "'");
    }
    boolean quorum = broker.settings().queue(queue).type() == QueueType.QUORUM;
    try (DeadLetterScan scan =
        DeadLetterScan.open(queue, quorum, broker.consuming().connection(), broker.publisher())) {
      broker.heldLetters().hold(queue, scan.atBegin());
      T result;
      try {
        result = work.on(scan);
      } catch (WarrenException e) {
        scan.end();
        throw e;
      }
      scan.end();
      return result;
    } catch (WarrenException e) {
      throw e;
    } catch (IOException | TimeoutException | RuntimeException e) {
      if (ChannelErrors.isNotFound(e)) {
        throw new NoSuchQueueException(Topology.dead(queue));
      }
      throw new BrokerUnavailableException(
          "the broker did not show the dead letters of queue '%s': %s"
              .formatted(queue, ErrorText.of(e)),
          e);
    } finally {
      broker.heldLetters().release(queue);
      turn.release();
    }
  }

  private static boolean tryAcquire(Semaphore turn) {
    try {
      return turn.tryAcquire(TURN_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }
}
