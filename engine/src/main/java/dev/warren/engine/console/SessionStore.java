package dev.warren.engine.console;

import dev.warren.engine.db.StoreUnavailableException;
import java.util.Optional;

/**
 * The sessions of the console, which all producers of the database accept. Thread-safe; blocks for
 * the database, and throws {@link StoreUnavailableException} if that fails.
 */
public interface SessionStore {

  void add(ConsoleSession session);

  /** A session, whether or not it has expired. */
  Optional<ConsoleSession> find(String id);

  void delete(String id);
}
