package dev.warren.engine.db;

import dev.warren.WarrenException;
import dev.warren.concurrent.Outage;
import org.jspecify.annotations.Nullable;

/** The database does not answer, or refuses the request. */
public final class StoreUnavailableException extends WarrenException implements Outage {

  private static final long serialVersionUID = 1L;

  private final boolean certain;

  /**
   * @param certain whether nothing was written for certain
   */
  public StoreUnavailableException(String message, @Nullable Throwable cause, boolean certain) {
    super(message, cause);
    this.certain = certain;
  }

  /** Whether nothing was written for certain. */
  public boolean isCertain() {
    return certain;
  }
}
