package dev.warren.engine.store;

import dev.warren.engine.store.Claim.Lease;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.UUID;

/**
 * Holds the tasks that have to be published, and those that the broker has. One role of the {@link
 * TaskStore}, which has the common rules.
 */
public interface OutboxStore {

  /**
   * Claims tasks whose {@code publish_at} has passed, the earliest first; fewer than {@code limit}
   * if their arguments are large. Claimed tasks are accepted.
   *
   * @param leaseUntil no other producer claims them before
   * @param except queues to skip
   */
  List<Claim> claimDue(Instant now, Instant leaseUntil, int limit, Set<String> except);

  /** As {@link #claimDue}, for one queue. */
  List<Claim> claimDueOf(String queue, Instant now, Instant leaseUntil, int limit);

  /** Extends leases, and returns those that were still held, with their new end. */
  List<Lease> renew(Collection<Lease> leases, Instant leaseUntil);

  /** The broker has these tasks: SCHEDULED → QUEUED. Leases that are no longer held are skipped. */
  void sent(Collection<Lease> leases, Instant now);

  /**
   * Makes tasks due again later, because their queue is full or the broker is unavailable. Leases
   * that are no longer held are skipped.
   */
  void postpone(Collection<Lease> leases, Instant until);

  /**
   * Tasks of a queue that the broker has and of which no reply has arrived since a timestamp, the
   * longest silent first.
   */
  List<Silent> silent(String queue, Instant before, int limit);

  /**
   * A task that was sent and is not finished.
   *
   * @param messageId the id in its message
   * @param since when it was sent, or its last reply arrived
   * @param isRetrying whether it waits for another attempt, which a worker may have delayed
   */
  record Silent(UUID id, UUID messageId, String queue, Instant since, boolean isRetrying) {}

  /**
   * Puts lost tasks back into the outbox. Tasks that have finished or replied meanwhile are
   * skipped.
   *
   * @return the ids of the tasks that will be published again
   */
  Set<UUID> republish(Collection<Silent> lost, Instant now);
}
