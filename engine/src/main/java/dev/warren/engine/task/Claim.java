package dev.warren.engine.task;

import dev.warren.engine.dispatch.OutboxClaims;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.jspecify.annotations.Nullable;

/**
 * A task that one producer is publishing. No other producer publishes it before the lease ends.
 *
 * @param task the task in its current state
 * @param args positional arguments as JSON; for a part of a group, all its items
 * @param kwargs keyword arguments as JSON
 * @param leaseUntil the end of the lease, which is also its token: {@link OutboxClaims#sent} with
 *     another one has no effect
 * @param dueSince the {@code publish_at} that the lease has replaced; null if the task had none
 */
public record Claim(
    StoredTask task, String args, String kwargs, Instant leaseUntil, @Nullable Instant dueSince) {

  public Claim(StoredTask task, String args, String kwargs, Instant leaseUntil) {
    this(task, args, kwargs, leaseUntil, null);
  }

  public Claim withDueSince(@Nullable Instant publishAt) {
    return new Claim(task, args, kwargs, leaseUntil, publishAt);
  }

  /**
   * Returns whether an earlier lease has run out, so that the broker may have the task already.
   * Admitted tasks and the parts of groups become due later than their rows say, so for them this
   * is not known.
   */
  public boolean followsExpiredLease() {
    Instant dueAt = task.dueAt();
    return dueSince != null
        && dueSince.isAfter(task.submittedAt())
        && (dueAt == null || dueSince.isAfter(dueAt))
        && !dueSince.equals(asPostponement(dueSince))
        && task.part() == null
        && !task.takesTurns();
  }

  /**
   * Returns the {@code publish_at} of a task that the broker has refused. It is a whole
   * millisecond, which no lease ends at. So the backlog of a full queue need not claim.
   */
  public static Instant asPostponement(Instant time) {
    return time.truncatedTo(ChronoUnit.MILLIS);
  }

  /** Returns the end of a lease at about this time; see {@link #asPostponement}. */
  public static Instant asLeaseEnd(Instant time) {
    Instant micros = time.truncatedTo(ChronoUnit.MICROS);
    return micros.equals(asPostponement(time)) ? micros.minus(1, ChronoUnit.MICROS) : micros;
  }

  /** The lease as {@link OutboxClaims} knows it. */
  public Lease lease() {
    return new Lease(task.id(), leaseUntil);
  }

  /** A lease: the id of its task, and its end in whole microseconds. */
  public record Lease(java.util.UUID id, Instant until) {}
}
