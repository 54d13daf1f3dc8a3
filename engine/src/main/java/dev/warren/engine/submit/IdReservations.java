package dev.warren.engine.submit;

import dev.warren.engine.accept.TaskInserts;
import dev.warren.engine.db.Database;
import dev.warren.engine.db.OldRows;
import dev.warren.engine.task.Idempotency;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.NullMarked;
import org.springframework.dao.DuplicateKeyException;

/**
 * Keeps ids for the calls of open transactions, whose callers will not hear of a later refusal.
 * Thread-safe; each call is one transaction.
 *
 * <ol>
 *   <li><b>I1</b> A reservation is the row of the id's idempotency key, with a token in place of a
 *       task. Every call with a chosen id inserts that row, so its primary key decides any race.
 *   <li><b>I2</b> Only a sole holder can release an id. An equal call that reserves it too gives it
 *       a token that nobody is told.
 *   <li><b>I3</b> A token begins with a prefix and its time, so that the old ones are one range.
 * </ol>
 */
@NullMarked
public record IdReservations(Database database, TaskInserts inserts) implements OldRows {
  private static final long PREFIX = 0x7265_7376L;

  /** A committed call may wait in its outbox for as long as its application is down. */
  private static final Duration KEPT = Duration.ofDays(7);

  /**
   * Reserves the ids of calls, and returns the token that releases them.
   *
   * @throws IllegalArgumentException if an id is that of another call; then none is reserved
   */
  public UUID reserve(List<Arrival> calls, Instant now) {
    UUID token = token(now.getEpochSecond(), ThreadLocalRandom.current().nextLong());
    UUID shared = token(now.getEpochSecond(), ThreadLocalRandom.current().nextLong());
    database.write(() -> {
      EarlierCalls known = EarlierCalls.of(database, calls);
      Map<UUID, Arrival> fresh = new TreeMap<>(); // sorted, so that two callers cannot deadlock
      for (Arrival call : calls) {
        String why = known.difference(call);
        if (why == null && known.taskOf(call) == null) {
          Idempotency first = fresh.computeIfAbsent(call.id(), _ -> call).reservation();
          why = new EarlierCalls.Key(first.fingerprint(), first.context(), token).refusal(call);
        }
        if (why != null) {
          throw new IllegalArgumentException(why);
        }
      }
      Map<Idempotency, UUID> keys = new LinkedHashMap<>();
      for (Arrival call : fresh.values()) {
        keys.put(call.reservation(), known.isReserved(call) ? shared : token); // I2
      }
      known.removeKeys(database, fresh.values());
      try {
        inserts.insertKeys(keys);
      } catch (DuplicateKeyException e) {
        throw Database.lostRace("another call has taken one of the ids meanwhile");
      }
    });
    return token;
  }

  /** Frees the ids that a token keeps. Ignores anything that is no token. */
  public void release(UUID token) {
    if (isToken(token)) {
      database
          .standalone("{deleteFrom idempotency, idempotency_task} where task_id = ?")
          .param(token)
          .update();
    }
  }

  /** Frees the ids whose calls have not come. */
  @Override
  public boolean prune(Instant now) {
    database
        .standalone("{deleteFrom idempotency, idempotency_task} where task_id between ? and ?")
        .params(token(0, 0), token(now.minus(KEPT).getEpochSecond(), 0))
        .update();
    return false;
  }

  static boolean isToken(UUID id) {
    return id.getMostSignificantBits() >>> Integer.SIZE == PREFIX;
  }

  private static UUID token(long epochSecond, long random) {
    return new UUID(PREFIX << Integer.SIZE | Math.max(0, epochSecond), random);
  }
}
