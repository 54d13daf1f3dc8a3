package dev.warren.engine.claim;

import dev.warren.engine.db.Database;
import dev.warren.engine.db.SqlValues;
import dev.warren.engine.dispatch.HandedOutTasks;
import dev.warren.engine.dispatch.HandedOutTasks.Return;
import dev.warren.engine.task.TaskRows;
import dev.warren.time.Deadline;
import dev.warren.wire.step.GiveBack;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes tasks due again that are handed out, and that no process runs: their lease has ended, or
 * the answer to their claim was lost. One thread, which must be the one that claims; blocks.
 */
final class Orphans {
  private static final int BATCH = 500;
  private static final Duration WHILE_CLAIMING = Duration.ofSeconds(5);
  private static final Duration WHILE_IDLE = Duration.ofMinutes(1);

  /** A commit without an answer may still succeed for so long. */
  private static final Duration DOUBT = Duration.ofMinutes(1);

  /** A long transaction elsewhere makes the search slow. It takes at most this part of the time. */
  private static final int SHARE = 20;

  private static final String HAS_NO_OTHER_OWNER =
      " and (owner = :owner or not exists (select 1 from instance_lease where id = owner))";

  private static final Logger log = LoggerFactory.getLogger(Orphans.class);

  private final Database database;
  private final HandedOutTasks handedOut;
  private final OwnedTasks owned;
  private final AtomicBoolean isAsked = new AtomicBoolean();
  private volatile boolean hasClaimed;
  private volatile Deadline doubt = Deadline.in(Duration.ZERO);
  private long searchedNanos = System.nanoTime();
  private Deadline rest = Deadline.in(Duration.ZERO);

  Orphans(Database database, HandedOutTasks handedOut, OwnedTasks owned) {
    this.database = database;
    this.handedOut = handedOut;
    this.owned = owned;
  }

  /** Notes that a lease has ended. Thread-safe, as are the next two. */
  void leaseEnded() {
    isAsked.set(true);
  }

  void claimed() {
    hasClaimed = true;
  }

  /** Notes that a claim has failed, and may have committed. */
  void claimInDoubt() {
    doubt = Deadline.in(DOUBT);
  }

  /** Searches if there is a reason to. */
  void searchIfDue(long lease) {
    Duration every =
        !doubt.hasPassed() ? Duration.ofSeconds(1) : hasClaimed ? WHILE_CLAIMING : WHILE_IDLE;
    long began = System.nanoTime();
    if (isAsked.getAndSet(false) || (began - searchedNanos > every.toNanos() && rest.hasPassed())) {
      hasClaimed = false;
      try {
        search(lease, GiveBack.UNBEGUN);
      } catch (RuntimeException e) {
        isAsked.set(true);
        throw e;
      }
      searchedNanos = System.nanoTime();
      rest = Deadline.inNanos(SHARE * (searchedNanos - began));
    }
  }

  /**
   * Searches now.
   *
   * @param ofThisLease what becomes of a row that this process owns and does not have
   */
  void search(long lease, GiveBack ofThisLease) {
    String sql = HandedOutTasks.select("id, owner, dispatch", database.dialect());
    List<Return> orphans =
        database
            .standalone(sql + HAS_NO_OTHER_OWNER)
            .param("owner", lease)
            .query((row, index) -> {
              long owner = row.getLong("owner");
              return new Return(
                  TaskRows.uuid(row, "id"),
                  owner,
                  row.getInt("dispatch"),
                  owner == lease ? ofThisLease : HandedOutTasks.PROCESS_LOST);
            })
            .list()
            .stream()
            .filter(task -> task.owner() != lease || !owned.contains(task.id()))
            .toList();
    int count = SqlValues.slices(orphans, BATCH).stream().mapToInt(handedOut::giveBack).sum();
    if (count > 0) {
      log.info("{} tasks that no process runs any more are due again", count);
    }
  }
}
