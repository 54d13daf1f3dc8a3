package dev.warren.jdbc;

import dev.warren.client.stored.Intake;
import dev.warren.jdbc.OutboxRows.RowKey;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Keeps calls outside a transaction from overtaking the rows that are committed before them. A call
 * whose series has a row goes into the outbox, too. All others go straight to the engine, which can
 * refuse them at once. For one caller; not thread-safe.
 */
final class Latecomers implements Predicate<Intake.Entry> {
  private final Outbox outbox;
  private final ThreadTransaction transaction;
  private final Map<Set<UUID>, Boolean> haveRows = new HashMap<>();
  private @Nullable Boolean isEmpty;

  Latecomers(Outbox outbox, ThreadTransaction transaction) {
    this.outbox = outbox;
    this.transaction = transaction;
  }

  /** Returns whether the entry is in the outbox now. */
  @Override
  public boolean test(Intake.Entry entry) {
    Intake.Order order = entry.order();
    Set<UUID> series = outbox.series().before(order);
    boolean isChosen = entry.hasChosenId();
    if (series.isEmpty() && !isChosen) {
      outbox.recent().bypass(entry.id());
      return false;
    }
    try {
      if (isEmpty()) {
        return false;
      }
      if (!series.isEmpty() && (order.isKeyless() || hasRows(series))) {
        outbox.sender().announce(insert(entry));
        return true;
      }
      if (isChosen) {
        outbox.deliver(transaction.rows(entry.id())); // of two calls with one id, the first stays
      }
      return false;
    } catch (SQLException e) {
      throw Outbox.unreadable(e);
    }
  }

  private List<RowKey> insert(Intake.Entry entry) throws SQLException {
    List<Intake.Entry> entries = List.of(entry);
    // A failed insert may have committed, so the id stays reserved.
    var _ = Intake.of(outbox.direct()).reserveIds(entries);
    long dueAt = System.currentTimeMillis() + transaction.lease().toMillis();
    return SqlWork.locking(
        outbox.source(),
        connection -> OutboxRows.insert(connection, entries, outbox.series(), dueAt));
  }

  private boolean isEmpty() throws SQLException {
    if (isEmpty == null) {
      isEmpty = transaction.read(OutboxRows::isEmpty);
    }
    return isEmpty;
  }

  private boolean hasRows(Set<UUID> series) throws SQLException {
    Boolean known = haveRows.get(series);
    if (known == null) {
      known = !transaction.read(connection -> OutboxRows.firsts(connection, series)).isEmpty();
      haveRows.put(series, known);
    }
    return known;
  }
}
