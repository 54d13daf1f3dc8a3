package dev.warren.test.rig;

import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Watches the outboxes that feed a probe. A row of another process is meant for a real store: the
 * kit's store ends with the test, so taking that row would lose its task. Thread-safe.
 */
@NullMarked
final class OutboxGuard {
  /** Of all probes, because a test may leave a row for the next one to find. */
  private static final Set<UUID> WRITTEN_HERE = ConcurrentHashMap.newKeySet();

  private final List<BooleanSupplier> outboxes = new CopyOnWriteArrayList<>();
  private volatile @Nullable String refusal; // until the outboxes are empty

  void add(BooleanSupplier hasRows) {
    outboxes.add(hasRows);
  }

  /** Notes a task that may become a row. */
  void written(UUID task) {
    WRITTEN_HERE.add(task);
  }

  /** Throws unless the kit may take the row of this task. */
  void requireOwn(UUID task) {
    if (!WRITTEN_HERE.contains(task)) {
      String why =
          ("warren_outbox has task %s of another process, which the kit leaves there. Give the tests a"
                  + " database of their own, such as spring.datasource.url=jdbc:h2:mem:test; if it is"
                  + " theirs, delete the rows that an earlier run has left")
              .formatted(task);
      refusal = why;
      throw new IllegalStateException(why);
    }
  }

  /**
   * Blocks for the application's database.
   *
   * @throws AssertionError if a row was refused, because the outbox would never become empty
   */
  boolean hasRows() {
    String why = refusal;
    if (outboxes.stream().noneMatch(BooleanSupplier::getAsBoolean)) {
      refusal = null;
      return false;
    }
    if (why != null) {
      throw new AssertionError(why);
    }
    return true;
  }
}
