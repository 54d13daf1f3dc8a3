package dev.warren.wire;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The parts of a reply that only some replies have.
 *
 * @param dueAt when the next attempt is due, for RETRY; or null
 * @param log the latest lines that the attempt has logged; empty unless the caller wants them
 */
public record ReplyExtras(@Nullable Instant dueAt, List<LogLine> log) {

  /** No extras. */
  public static final ReplyExtras NONE = new ReplyExtras(null, List.of());
}
