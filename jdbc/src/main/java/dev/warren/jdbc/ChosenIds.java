package dev.warren.jdbc;

import dev.warren.WarrenException.TaskRefusedException;
import dev.warren.client.stored.CallIds;
import dev.warren.client.stored.Intake;
import dev.warren.wire.StrictJson;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/**
 * Keeps a transaction from giving its call the id of another call. That call may be in an open
 * transaction, in the outbox or in the store. It moves only in this direction, so this class looks
 * in the same order.
 */
@NullMarked
final class ChosenIds {
  private ChosenIds() {}

  /**
   * Checks the calls whose caller has chosen their ids. Blocks while another open transaction has
   * one of those, and for an engine's answer.
   *
   * @return the ids that the transaction has reserved, for {@link OutboxRows#insert}
   * @throws TaskRefusedException for the first call whose id is that of another
   */
  static Set<UUID> reserve(Outbox outbox, Connection connection, List<Intake.Entry> chosen)
      throws SQLException {
    Set<UUID> reserved = new HashSet<>();
    Map<UUID, byte[]> firsts = new HashMap<>();
    for (Intake.Entry entry : chosen) {
      UUID id = entry.id();
      byte[] first = firsts.get(id);
      if (first == null) {
        boolean isOpen = !connection.getAutoCommit();
        if (isOpen && OutboxRows.reserve(connection, id)) {
          reserved.add(id);
        }
        first = OutboxRows.firstCall(connection, id);
        if (first.length == 0 && isOpen && !reserved.contains(id) && hasSnapshot(connection)) {
          first = outbox.statements().run(other -> OutboxRows.firstCall(other, id));
        }
        firsts.put(id, first.length == 0 ? entry.bytes() : first);
      }
      if (first.length > 0
          && !CallIds.mayBeSame(StrictJson.read(first), StrictJson.read(entry.bytes()))) {
        throw new TaskRefusedException(
            id.toString(),
            "its id is that of another call, with another task, other arguments or another context; give it an id of its own");
      }
    }
    Intake.of(outbox.direct()).requireOwnIds(chosen);
    return reserved;
  }

  /** Returns whether the transaction may miss rows that were committed after it began. */
  private static boolean hasSnapshot(Connection connection) throws SQLException {
    return connection.getTransactionIsolation() > Connection.TRANSACTION_READ_COMMITTED;
  }
}
