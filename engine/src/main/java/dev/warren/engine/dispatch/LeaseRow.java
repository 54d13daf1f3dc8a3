package dev.warren.engine.dispatch;

import com.zaxxer.hikari.HikariDataSource;
import dev.warren.engine.db.Database;
import dev.warren.rabbit.connection.HostName;
import dev.warren.wire.codec.ShortText;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The row of {@link EngineLease}, as one holder sees it. All times are the database's. Thread-safe;
 * blocks.
 */
final class LeaseRow {
  /** Begins the name of the holder that all engines on RabbitMQ are together. */
  private static final String RABBITMQ = "rabbitmq";

  /** Raise it in a release whose engines must not run tasks beside those of the last one. */
  private static final int PROTOCOL = 2;

  /** Begins the names of the holders in this JVM. */
  private static final String THIS_JVM = UUID.randomUUID() + "/";

  /** One statement, so that an engine which freezes holds no lock. */
  private static final String HOLD =
      """
      update engine_lease set
        left_behind = case when holder = :me or holder like :peers then left_behind
                           when held_until is null then coalesce(left_behind, 'stopped')
                           else 'lost' end,
        holder = :me, host = :host, held_until = current_timestamp + interval '%d' second
      where holder = :me or held_until is null or held_until < current_timestamp or %s
      """;

  private static final String RENEW =
      "update engine_lease set held_until = current_timestamp + interval '%d' second where holder = :me and left_behind is null and cancels = :cancels";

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
  record Holder(String name, @Nullable String host, @Nullable String leftBehind, long cancels) {
    boolean isOnRabbitMq() {
      return name.startsWith(RABBITMQ);
    }
  }

  /**
   * @param broker names a broker in this process; null for RabbitMQ
   */
  LeaseRow(Database database, HikariDataSource pool, @Nullable UUID broker, Duration length) {
    this.database = database;
    this.me = broker == null ? RABBITMQ + "/" + PROTOCOL : THIS_JVM + broker;
    this.peers = broker == null ? RABBITMQ + "%" : me;
    // One process at a time opens such a database, so a holder in another one has ended.
    boolean isAlone =
        String.valueOf(pool.getJdbcUrl()).matches("(?i)jdbc:h2:(?!tcp:|ssl:|mem:|.*AUTO_SERVER).*");
    this.renew = RENEW.formatted(length.toSeconds());
    this.hold =
        HOLD.formatted(
            length.toSeconds(), isAlone ? "holder not like '" + THIS_JVM + "%'" : "false");
  }

  /** Takes or extends the lease, unless another holder has it. Returns whether this one has it. */
  boolean hold() {
    return database.read(
            () ->
                database
                    .sql(hold)
                    .param("me", me)
                    .param("peers", peers)
                    .param("host", host)
                    .update())
        > 0;
  }

  /** Extends the lease if neither its row nor the store has any news. Returns whether it has. */
  boolean renewIfIdle(long cancels) {
    return database.idle().probe(renew, Map.of("me", me, "cancels", cancels));
  }

  Holder read() {
    return database.read(() -> holder(""));
  }

  boolean isMine(Holder holder) {
    return holder.name.equals(me);
  }

  private Holder holder(String lock) {
    return database
        .sql("select holder, host, left_behind, cancels from engine_lease" + lock)
        .query(
            (row, index) ->
                new Holder(row.getString(1), row.getString(2), row.getString(3), row.getLong(4)))
        .single();
  }

  /**
   * Takes back some of what an earlier holder has left, while no other engine does.
   *
   * @param batch is told whether that holder was lost, and returns how many tasks it has found
   */
  int clear(Function<Boolean, Integer> batch) {
    return database.write(
        () -> {
          Holder now = holder(" for update");
          if (!isMine(now) || now.leftBehind == null) {
            return 0;
          }
          int found = batch.apply(now.leftBehind.equals("lost"));
          if (found == 0) {
            database.sql("update engine_lease set left_behind = null").update();
          }
          return found;
        });
  }

  void noteCancel() {
    database.read(() -> database.sql("update engine_lease set cancels = cancels + 1").update());
  }

  void release() {
    database.read(
        () ->
            database
                .sql("update engine_lease set held_until = null where holder = :me")
                .param("me", me)
                .update());
  }
}
