package dev.warren.engine.console;

import dev.warren.engine.db.StoreUnavailableException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The sessions of the console, which all producers of the database accept. Thread-safe; blocks for
 * the database, and throws {@link StoreUnavailableException} if that fails.
 */
public interface SessionStore {

  /**
   * A browser that has signed in to the console.
   *
   * @param id the SHA-256 of the cookie's value, in hex
   * @param caller the name of the API key, or of the token's subject
   * @param keyHash the SHA-256 of the API key in hex; null if the browser showed a token
   * @param scopes the scopes of the token; empty for an API key, whose scopes are in the settings
   */
  record Entry(
      String id, String caller, @Nullable String keyHash, List<String> scopes, Instant expiresAt) {}

  void add(Entry session);

  /** A session, whether or not it has expired. */
  Optional<Entry> find(String id);

  void delete(String id);
}
