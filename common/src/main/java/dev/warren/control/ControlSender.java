package dev.warren.control;

import dev.warren.WarrenException;
import dev.warren.WarrenException.BrokerUnavailableException;
import dev.warren.concurrent.Threads;
import dev.warren.logging.OncePerMinute;
import dev.warren.rabbit.Broker;
import dev.warren.rabbit.ControlPublisher;
import dev.warren.rabbit.connection.ChannelErrors;
import dev.warren.rabbit.connection.LeaderlessQueues;
import dev.warren.rabbit.connection.QueueState;
import dev.warren.rabbit.connection.Topology;
import dev.warren.wire.WireFormat;
import dev.warren.wire.celery.ControlRequest;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends commands to all workers, both Warren's and Celery's. Thread-safe; never blocks. */
public final class ControlSender implements AutoCloseable {

  /** The largest number of ids in one message, which then has some 200 kB. */
  static final int BATCH = 5_000;

  /** The largest number of ids that wait for the broker. */
  private static final int MOST_REVOKED = 100_000;

  /**
   * How often a command is published while the broker does not answer, and the pause in between.
   */
  private static final int ATTEMPTS = 60;

  private static final Duration PAUSE = Duration.ofSeconds(2);

  private static final Logger log = LoggerFactory.getLogger(ControlSender.class);

  private final Broker broker;
  private final ControlPublisher publisher;
  private final WireFormat wire;

  /** Ids that are not in a message yet; guarded by itself. */
  private final List<String> revoked = new ArrayList<>();

  /**
   * Messages that are not written yet, as many as the ids above need. Guarded by {@link #revoked}.
   */
  private int waiting;

  /** Ids that wait for another attempt. */
  private final AtomicInteger awaitingRetry = new AtomicInteger();

  private final OncePerMinute logLimit = new OncePerMinute();
  private volatile boolean isRefused;
  private volatile boolean closed;

  /** Sends over a broker's publishing connection. */
  public ControlSender(Broker broker, WireFormat wire) {
    this.broker = broker;
    this.publisher = new ControlPublisher(broker);
    this.wire = wire;
  }

  /**
   * Cancels tasks on all workers: a worker does not begin such a task, and interrupts it if it
   * runs. Connected workers receive the command at once. Other workers read it from the stream of
   * revocations before they take tasks. Failures are logged. While the broker is unavailable, the
   * command is retried for two minutes.
   *
   * <p>Ids that arrive while a message waits to be written join that message. So a caller may
   * revoke any number of tasks one by one.
   */
  public void revoke(Collection<String> ids) {
    int unsent;
    int messages;
    synchronized (revoked) {
      int room = MOST_REVOKED - revoked.size();
      unsent = Math.max(0, ids.size() - room);
      ids.stream().limit(room).forEach(revoked::add);
      messages = (revoked.size() + BATCH - 1) / BATCH - waiting;
      waiting += messages;
    }
    if (unsent > 0) {
      logUnsent(unsent, MOST_REVOKED + " wait for the broker already");
    }
    for (int i = 0; i < messages; i++) {
      publishRevoked(new ArrayList<>(), 1);
    }
  }

  private void publishRevoked(List<String> batch, int attempt) {
    // The stream first, for workers that are not connected now. A worker that connects meanwhile
    // listens for commands before it reads the stream, so it finds the ids in one of the two.
    CompletableFuture<Void> kept =
        broker.settings().streams() ? keep(batch) : CompletableFuture.completedFuture(null);
    CompletableFuture<Void> told =
        publisher.publish(
            Topology.CONTROL_EXCHANGE,
            "",
            () -> wire.writeControl(ControlRequest.revocation(filled(batch))));
    var unused =
        CompletableFuture.allOf(kept, told)
            .whenComplete((done, failure) -> {
              if (failure != null) {
                again(filled(batch), attempt, Objects.requireNonNull(failure.getCause()));
              }
            });
  }

  /** Writes ids to the stream. Fails only if another attempt may succeed. */
  private CompletableFuture<Void> keep(List<String> batch) {
    return publisher
        .publish(
            "",
            Topology.REVOCATIONS,
            () -> {
              if (broker.consuming().leaderless().contains(Topology.REVOCATIONS)) {
                throw new BrokerUnavailableException(
                    LeaderlessQueues.describe(Topology.REVOCATIONS), null);
              }
              declareRevocations();
              return wire.writeControl(ControlRequest.revocation(filled(batch)));
            })
        .exceptionally(failure -> {
          if (!(failure instanceof Exception e && ChannelErrors.isRefused(e))) {
            throw new CompletionException(failure);
          }
          log.debug("This user may not write to the stream of revocations", failure);
          return null;
        });
  }

  /** Publishes the ids again after a pause, because the broker may be unavailable for a while. */
  private void again(List<String> batch, int attempt, Throwable failure) {
    if (attempt >= ATTEMPTS || closed || awaitingRetry.get() >= MOST_REVOKED) {
      logUnsent(batch.size(), failure.toString());
      return;
    }
    awaitingRetry.addAndGet(batch.size());
    Threads.perJobAfter("warren-revoke", PAUSE)
        .execute(() -> {
          awaitingRetry.addAndGet(-batch.size());
          publishRevoked(batch, attempt + 1);
        });
  }

  /**
   * Declares the stream of revocations, which may have been deleted. Runs on the publisher's
   * thread. If this user may not declare the stream, the workers do.
   */
  private void declareRevocations() {
    if (!isRefused) {
      try {
        Topology.declareRevocations(broker.consuming().connection());
      } catch (IOException | TimeoutException | BrokerUnavailableException e) {
        log.debug(
            "Failed to declare the stream of revocations; trying again later: {}", e.toString());
      } catch (WarrenException e) {
        if (broker.queueState(Topology.REVOCATIONS) == QueueState.GONE) {
          String why =
              "stream '%s' is missing, and this user may not declare it; a worker declares it"
                  .formatted(Topology.REVOCATIONS);
          if (logLimit.tryAcquire(why)) {
            log.warn("{}, but may begin a cancelled task first", why);
          }
          throw new BrokerUnavailableException(why, null);
        }
        isRefused = true;
        log.debug("This user may not declare the stream of revocations: {}", e.toString());
      }
    }
  }

  /** Fills a batch with ids, once, for whichever of its two messages is made first. */
  private List<String> filled(List<String> batch) {
    synchronized (batch) {
      if (batch.isEmpty()) {
        batch.addAll(takeRevoked());
      }
      return batch;
    }
  }

  private List<String> takeRevoked() {
    synchronized (revoked) {
      List<String> oldest = revoked.subList(0, Math.min(BATCH, revoked.size()));
      List<String> taken = List.copyOf(oldest);
      oldest.clear();
      waiting--;
      return taken;
    }
  }

  private static void logUnsent(int tasks, String why) {
    log.warn("failed to notify workers of {} revoked tasks: {}", tasks, why);
  }

  /**
   * Sends a command once.
   *
   * @return completes when the broker has accepted the command, even if no worker listens;
   *     exceptionally if that is unknown after some seconds
   */
  public CompletableFuture<Void> send(ControlRequest request) {
    return publisher.publish(Topology.CONTROL_EXCHANGE, "", () -> wire.writeControl(request));
  }

  /** Publishes the remaining messages, for 2 s at most. */
  @Override
  public void close() {
    closed = true;
    publisher.close();
  }
}
