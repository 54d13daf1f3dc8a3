package dev.warren.engine.result;

import dev.warren.engine.store.ResultStore.Cancelled;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * Cancels tasks in the store, and asks the workers to stop them. Thread-safe; blocks for the
 * database.
 */
public interface Cancellations {

  /** As {@link dev.warren.engine.store.ResultStore#cancel}. */
  Optional<Cancelled> cancel(UUID task);

  /** As {@link dev.warren.engine.store.ResultStore#cancelGroup}. */
  List<Cancelled> cancelGroup(UUID group);
}
