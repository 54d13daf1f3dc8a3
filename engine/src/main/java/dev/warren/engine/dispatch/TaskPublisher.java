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
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Publishes tasks of the store, and tracks those whose confirm is pending. Thread-safe.
 *
 * <p>The publisher of a task holds a lease on it. Leases are short, so that another producer takes
 * over soon after a crash. While the broker is slow to confirm, leases are renewed, so that no task
 * is published twice only because of that.
 */
public final class TaskPublisher implements AutoCloseable {

  /** How long after the death of a producer another one takes over its tasks. */
  static final Duration LEASE = Duration.ofSeconds(4);

  private static final Duration RENEW_EVERY = Duration.ofMillis(500);
  private static final Duration RENEW_BEFORE = Duration.ofMillis(2500);

  private static final Logger log = LoggerFactory.getLogger(TaskPublisher.class);

  /** Writes a message to a queue, as {@link TaskSender#send(String, WireMessage)} does. */
  @FunctionalInterface
  public interface Sender {
    CompletableFuture<PublishOutcome> send(String queue, WireMessage message);
  }

  /** A publish that waits for its confirm, with its current lease. */
  private static final class Pending {
    volatile Lease lease;

    Pending(Lease lease) {
      this.lease = lease;
    }
  }

  private final Sender sender;
  private final TaskMessages messages;
  private final OutboxClaims store;
  private final Clock clock;

  /** Each task's latest publish. An earlier one may still wait for its confirm. */
  private final ConcurrentMap<UUID, Pending> inFlight = new ConcurrentHashMap<>();

  private final SerialScheduler renewing = new SerialScheduler("warren-leases");
  private volatile Renewal renewal =
      new Renewal(Set.of(), CompletableFuture.completedFuture(Map.of()));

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
    inFlight.put(lease.id(), pending);
    CompletableFuture<PublishOutcome> answered;
    try {
      answered = sender.send(queue, message);
    } catch (RuntimeException e) {
      answered = CompletableFuture.failedFuture(e);
    }
    FailPoint.S3_PUBLISHED.hit();
    return answered
        .handle((outcome, failure) -> {
          inFlight.remove(lease.id(), pending);
          Throwable cause = failure == null ? null : Causes.unwrap(failure);
          return new Answer(pending.lease, outcome, cause);
        })
        .thenCompose(this::afterRenewal);
  }

  /**
   * An answer that arrives while its lease is being renewed belongs to the renewed lease. This only
   * applies to the same lease: the task may have been published again under a later one.
   */
  private CompletableFuture<Answer> afterRenewal(Answer answer) {
    Renewal now = renewal;
    return now.leases().contains(answer.lease())
        ? now.renewed().thenApply(renewed -> answer.under(renewed))
        : CompletableFuture.completedFuture(answer);
  }

  /**
   * Leases that are being renewed.
   *
   * @param renewed completes with the new lease of each renewed one; never fails
   */
  private record Renewal(Set<Lease> leases, CompletableFuture<Map<Lease, Lease>> renewed) {}

  /**
   * The outcome of a publish.
   *
   * @param lease the lease, which may have been renewed
   * @param outcome the broker's answer; null if there is a failure
   * @param failure why nothing was written; null if there is an outcome
   */
  public record Answer(Lease lease, @Nullable PublishOutcome outcome, @Nullable Throwable failure) {

    private Answer under(Map<Lease, Lease> renewed) {
      return new Answer(renewed.getOrDefault(lease, lease), outcome, failure);
    }
  }

  /**
   * Whether this producer is still publishing the task, and only renewed its lease late. It then
   * continues with the new lease. A task that is due for another reason, such as a retry or the end
   * of a wait, needs a message of its own.
   */
  boolean adopts(Claim claim) {
    return claim.dueSince() != null
        && replace(new Lease(claim.task().id(), claim.dueSince()), claim.lease());
  }

  /** Gives the publish that holds a lease a new one. Returns false if none holds it. */
  private boolean replace(Lease before, Lease after) {
    Pending latest =
        inFlight.computeIfPresent( // atomic with the removal that precedes an answer
            before.id(),
            (id, pending) -> {
              if (pending.lease.equals(before)) {
                pending.lease = after;
              }
              return pending;
            });
    return latest != null && latest.lease.equals(after);
  }

  /** Renews the leases that end soon. Runs on the timer's thread, or on that of a test. */
  void renew() {
    Instant soon = clock.instant().plus(RENEW_BEFORE);
    Map<UUID, Lease> ending = new HashMap<>();
    inFlight.forEach((id, pending) -> ending.put(id, pending.lease));
    ending.values().removeIf(lease -> !lease.until().isBefore(soon));
    if (ending.isEmpty()) {
      return;
    }
    Renewal now = new Renewal(Set.copyOf(ending.values()), new CompletableFuture<>());
    renewal = now; // before the next line: an answer is removed there, or sees this
    Map<Lease, Lease> renewed = new HashMap<>();
    try {
      ending.keySet().retainAll(inFlight.keySet());
      log.debug("{} tasks wait for the broker's confirm; their leases are renewed", ending.size());
      for (Lease lease : store.renew(ending.values(), leaseEnd())) {
        Lease before = Objects.requireNonNull(ending.get(lease.id()));
        renewed.put(before, lease);
        replace(before, lease); // leaves the lease of a later publish alone
      }
    } finally {
      now.renewed().complete(renewed);
    }
  }
}
