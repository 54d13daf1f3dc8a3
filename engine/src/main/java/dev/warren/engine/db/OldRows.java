package dev.warren.engine.db;

import java.time.Instant;

/** Rows that are of no use after some time. Housekeeping deletes them. */
public interface OldRows {

  /**
   * Deletes old rows, some at a time. Blocks for the database, and throws {@link
   * dev.warren.engine.db.StoreUnavailableException} if that fails.
   *
   * @return whether more rows may be old
   */
  boolean prune(Instant now);
}
