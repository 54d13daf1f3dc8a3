package dev.warren.engine.store;

import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Accepts new tasks and groups. One role of the {@link TaskStore}, which has the common rules. */
public interface SubmissionStore {

  /**
   * Adds tasks. A row whose idempotency key is already known is skipped; the others are added.
   *
   * @return for each row, in the same order: the earlier request with its key, or null if the row
   *     was added
   */
  List<@Nullable Earlier> add(List<NewRow> rows);

  /**
   * An earlier request with the same idempotency key.
   *
   * @param fingerprint of the earlier request
   * @param task its task; null if the task has been pruned
   * @param accepted whether the earlier request was accepted; false while its outcome is open
   */
  record Earlier(String fingerprint, UUID id, @Nullable StoredTask task, boolean accepted) {

    /** In place of a fingerprint: the task holds the unique key of the request. */
    public static final String DUPLICATE = "duplicate";

    public boolean isDuplicate() {
      return fingerprint.equals(DUPLICATE);
    }
  }

  /**
   * Removes tasks that the broker certainly did not take, with their idempotency keys. Tasks that
   * have been accepted meanwhile stay (I2).
   *
   * @return the ids of the removed tasks
   */
  Set<UUID> withdraw(Collection<UUID> ids);

  /** Marks tasks as accepted, although it is unknown whether the broker has their messages. */
  void accept(Collection<UUID> ids);

  /** The arguments of a task; empty if the task is unknown or its arguments were removed. */
  Optional<Content> content(UUID id);

  /** Arguments as JSON texts: an array and an object. */
  record Content(String args, String kwargs) {}

  /** How many tasks are not finished. Expensive when there are many. */
  long countUnfinished();

  /** Opens a group. Its parts are added with {@link #add}, and wait until the group is sealed. */
  void openGroup(UUID id, String task, String queue, int chunkSize, Instant now);

  /**
   * Accepts a group with all its parts, which are published from now on.
   *
   * @param idempotency identifies a repeated request, or null
   * @return the earlier group with this key, in which case this group is removed; null if this
   *     group is sealed
   */
  default @Nullable EarlierGroup sealGroup(
      UUID id, int items, @Nullable Idempotency idempotency, Instant now) {
    return sealGroup(id, items, idempotency, null, now);
  }

  /** As above. The same transaction adds the task that waits for the group, unless that is null. */
  @Nullable EarlierGroup sealGroup(
      UUID id,
      int items,
      @Nullable Idempotency idempotency,
      @Nullable NewRow follower,
      Instant now);

  /** An earlier group with the same idempotency key. */
  record EarlierGroup(String fingerprint, UUID id) {}

  /** Removes a group that was not sealed, with its parts. */
  void dropGroup(UUID id);
}
