package dev.warren.engine.dispatch;

import dev.warren.concurrent.SerialScheduler;
import dev.warren.engine.FailPoint;
import dev.warren.engine.task.Claim;
import dev.warren.engine.task.Claim.Lease;
import dev.warren.rabbit.TaskSender;
import dev.warren.rabbit.publish.PublishOutcome;
import dev.warren.wire.codec.Causes;
import dev.warren.wire.codec.WireMessage;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.stream.Gatherers;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Publishes tasks of the store, and tracks those whose confirm is pending. Thread-safe.
 *
 * <p>The publisher of a task holds a lease on it. Leases are short, so that another producer takes
 * over soon after a crash. While the broker is slow to confirm, leases are renewed, so that no task
 * is published twice only because of that.
 *
 * <ol>
 *   <li><b>I1</b> This engine {@linkplain OutboxClaims#hold holds} a lease from before its publish.
 *       A refusal or a lost answer releases it here. After a confirm, the caller passes it to the
 *       {@link PublishedMarker}, whose mark releases it.
 *   <li><b>I2</b> An answer that arrives during a renewal waits for it, and gets the renewed lease.
 *   <li><b>I3</b> A renewal takes at most {@value #RENEW_BATCH} leases, the earliest first, so its
 *       time does not grow with a backlog.
 * </ol>
 */
public final class TaskPublisher implements AutoCloseable {

  /** How long after the death of a producer another one takes over its tasks. */
  static final Duration LEASE = Duration.ofSeconds(4);

  private static final Duration RENEW_EVERY = Duration.ofMillis(500);
  private static final Duration RENEW_BEFORE = Duration.ofMillis(2500);
  private static final int RENEW_BATCH = 500;

  /** The time in which the next renewal reaches a lease. */
  private static final Duration MIN_LEASE_LEFT = RENEW_EVERY.multipliedBy(2);

  private static final Logger log = LoggerFactory.getLogger(TaskPublisher.class);

  /** Writes a message to a queue, as {@link TaskSender#send(String, WireMessage)} does. */
  @FunctionalInterface
  public interface Sender {
    CompletableFuture<PublishOutcome> send(String queue, WireMessage message);
  }

  /** A publish that waits for its confirm. */
  private static final class Pending {
    // Both are guarded by this. The future is incomplete during a renewal, and never fails.
    private CompletableFuture<Lease> lease;
    private boolean isAnswered;

    Pending(Lease first) {
      this.lease = CompletableFuture.completedFuture(first);
    }

    /** Returns the current lease. Only the thread that renews may call this. */
    synchronized Lease lease() {
      return lease.resultNow();
    }

    /** Returns false if the answer has arrived, and so keeps its lease. */
    synchronized boolean beginRenewal(CompletableFuture<Lease> renewed) {
      if (!isAnswered) {
        lease = renewed;
      }
      return !isAnswered;
    }

    /** Ends the renewals, and returns the last lease. */
    synchronized CompletableFuture<Lease> answered() {
      isAnswered = true;
      return lease;
    }
  }

  private final Sender sender;
  private final TaskMessages messages;
  private final OutboxClaims store;
  private final Clock clock;

  /** Each task's latest publish. An earlier one may still wait for its confirm. */
  private final ConcurrentMap<UUID, Pending> inFlight = new ConcurrentHashMap<>();

  private final SerialScheduler renewing = new SerialScheduler("warren-leases");

  /**
   * @param clock the store's time
   */
  public TaskPublisher(Sender sender, TaskMessages messages, OutboxClaims store, Clock clock) {
    this.sender = sender;
    this.messages = messages;
    this.store = store;
    this.clock = clock;
  }

  /** Starts to renew leases. */
  void start() {
    renewing.every(RENEW_EVERY, this::renew);
  }

  @Override
  public void close() {
    renewing.close();
  }

  /** The end of a lease that begins now. */
  public Instant leaseEnd() {
    return Claim.asLeaseEnd(clock.instant().plus(LEASE));
  }

  /** Returns whether a lease may end before its first renewal. Its task must not be published. */
  public boolean isEnding(Lease lease) {
    return !clock.instant().plus(MIN_LEASE_LEFT).isBefore(lease.until());
  }

  /** As {@link TaskMessages#of}. */
  public WireMessage message(Claim claim) {
    return messages.of(claim);
  }

  /**
   * Publishes a task whose lease is held.
   *
   * @return the broker's answer with the current lease; fails as {@link TaskSender#send} does
   */
  public CompletableFuture<Answer> publish(Lease lease, String queue, WireMessage message) {
    Pending pending = new Pending(lease);
    store.hold(lease);
    inFlight.put(lease.id(), pending);
    CompletableFuture<PublishOutcome> answered;
    try {
      answered = sender.send(queue, message);
    } catch (RuntimeException e) {
      answered = CompletableFuture.failedFuture(e);
    }
    FailPoint.S3_PUBLISHED.hit();
    return answered
        .handle((outcome, failure) ->
            new Answer(lease, outcome, failure == null ? null : Causes.unwrap(failure)))
        .thenCompose(answer -> {
          inFlight.remove(lease.id(), pending);
          return pending.answered().thenApply(last -> withLastLease(answer, last));
        });
  }

  private Answer withLastLease(Answer answer, Lease last) {
    if (answer.outcome() != PublishOutcome.ACCEPTED) {
      store.release(last);
    }
    return new Answer(last, answer.outcome(), answer.failure());
  }

  /**
   * The outcome of a publish.
   *
   * @param lease the lease, which may have been renewed
   * @param outcome the broker's answer; null if there is a failure
   * @param failure why nothing was written; null if there is an outcome
   */
  public record Answer(
      Lease lease, @Nullable PublishOutcome outcome, @Nullable Throwable failure) {}

  /** Renews the leases that end soon. Runs on the timer's thread, or on that of a test. */
  void renew() {
    Instant soon = clock.instant().plus(RENEW_BEFORE);
    Map.copyOf(inFlight).values().stream()
        .filter(pending -> pending.lease().until().isBefore(soon))
        .sorted(Comparator.comparing(pending -> pending.lease().until()))
        .gather(Gatherers.windowFixed(RENEW_BATCH))
        .forEach(this::renew);
  }

  private void renew(List<Pending> batch) {
    Map<Lease, CompletableFuture<Lease>> ending = new HashMap<>();
    for (Pending pending : batch) {
      Lease lease = pending.lease();
      CompletableFuture<Lease> next = new CompletableFuture<>();
      if (pending.beginRenewal(next)) {
        ending.put(lease, next);
      }
    }
    if (ending.isEmpty()) {
      return;
    }
    Instant until = leaseEnd();
    Set<Lease> renewed = new HashSet<>();
    try {
      log.debug("{} tasks wait for the broker's confirm; their leases are renewed", ending.size());
      // A slow commit may write leases that have run out already.
      ending.keySet().forEach(lease -> store.hold(new Lease(lease.id(), until)));
      renewed.addAll(store.renew(ending.keySet(), until));
    } finally {
      ending.forEach((before, next) -> {
        Lease after = new Lease(before.id(), until);
        boolean isRenewed = renewed.contains(after);
        store.release(isRenewed ? before : after);
        next.complete(isRenewed ? after : before);
      });
    }
  }
}
