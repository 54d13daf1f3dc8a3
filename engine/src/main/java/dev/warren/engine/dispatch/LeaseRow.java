package dev.warren.engine.dispatch;

import dev.warren.engine.db.Database;
import dev.warren.logging.HostName;
import dev.warren.wire.codec.ShortText;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The row of {@link EngineLease}, as one holder sees it. All times are the database's. Thread-safe;
 * blocks.
 */
final class LeaseRow {

  /** Raise it in a release whose engines must not run tasks beside those of the last one. */
  private static final int PROTOCOL = 4;

  /** One statement, so that an engine which freezes holds no lock. */
  private static final String HOLD =
      """
      update engine_lease {index primary} set
        left_behind = case when holder = :me or holder like :peers then left_behind
                           when held_until is null then coalesce(left_behind, 'stopped')
                           else 'lost' end,
        holder = :me, host = :host, held_until = {now} + {seconds %d}
      where holder = :me or held_until is null or held_until < {now} or %s
      """;

  private static final String RENEW =
      "update engine_lease {index primary} set held_until = {now} + {seconds %d} where holder = :me and left_behind is null and cancels = :cancels returning ";

  private final Database database;
  private final String me;

  /** Matches the holders with the same broker, whose tasks need not be taken back. */
  private final String peers;

  private final String hold;
  private final String renew;
  private final String host =
      ShortText.of(HostName.get(), 200) + " (pid " + ProcessHandle.current().pid() + ")";

  /**
   * @param leftBehind null if no task remains that an earlier holder had handed out
   */
  record Holder(String name, @Nullable String host, @Nullable String leftBehind, long cancels) {}

  LeaseRow(Database database, LeaseTerms terms, Duration length) {
    this.database = database;
    this.me = terms.holder + "/" + PROTOCOL;
    this.peers = terms.peers(me);
    this.renew = RENEW.formatted(length.toSeconds());
    // A holder in another process has ended if only one at a time can open the database.
    this.hold = HOLD.formatted(length.toSeconds(), database.isFileOfThisProcess());
  }

  /** Takes or extends the lease, unless another holder has it. Returns whether this one has it. */
  boolean hold() {
    return database.read(() ->
        database.sql(hold).param("me", me).param("peers", peers).param("host", host).update())
        > 0;
  }

  /**
   * Extends the lease on PostgreSQL, unless its row has any news. The store stays idle.
   *
   * @param idle an expression for {@link dev.warren.engine.db.IdleState}
   * @return its value; empty if the lease is not extended
   */
  Optional<Integer> renew(long cancels, String idle) {
    return database
        .standalone(renew + idle)
        .param("me", me)
        .param("cancels", cancels)
        .query(Integer.class)
        .optional();
  }

  Holder read() {
    return database.read(() -> holder(""));
  }

  boolean isMine(Holder holder) {
    return holder.name.equals(me);
  }

  private Holder holder(String lock) {
    return database
        .sql("select holder, host, left_behind, cancels from engine_lease {index primary}" + lock)
        .query((row, index) ->
            new Holder(row.getString(1), row.getString(2), row.getString(3), row.getLong(4)))
        .single();
  }

  /**
   * Takes back some of what an earlier holder has left, while no other engine does.
   *
   * @param batch is told whether that holder was lost, and returns how many tasks it has found
   */
  int clear(Function<Boolean, Integer> batch) {
    return database.write(() -> {
      Holder now = holder(" for update");
      if (!isMine(now) || now.leftBehind == null) {
        return 0;
      }
      int found = batch.apply(now.leftBehind.equals("lost"));
      if (found == 0) {
        database.sql("update engine_lease {index primary} set left_behind = null").update();
      }
      return found;
    });
  }

  void noteCancel() {
    database.read(() ->
        database.sql("update engine_lease {index primary} set cancels = cancels + 1").update());
  }

  void release() {
    database.read(() ->
        database
            .sql(
                "update engine_lease {index primary} set held_until = null where holder = :me and not exists (select 1 from instance_lease)")
            .param("me", me)
            .update());
  }
}
