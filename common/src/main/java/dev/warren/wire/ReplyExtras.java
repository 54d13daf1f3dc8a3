package dev.warren.wire;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The parts of a reply that only some replies have.
 *
 * @param dueAt when the next attempt is due, for RETRY, and for a FAILURE that the store is to
 *     retry; or null
 * @param log the latest lines that the attempt has logged; empty unless the caller wants them
 * @param isDecided whether the worker has applied a {@link RetryBudget} to a FAILURE, which is
 *     final unless it is due again
 * @param ticket the number of the ticket of a claimed task's message, or null
 * @param life the life in a stored task's message, or null
 * @param lineage that of the message, if its task has an order or a limit; or null
 */
public record ReplyExtras(
    @Nullable Instant dueAt,
    List<LogLine> log,
    boolean isDecided,
    @Nullable Long ticket,
    @Nullable Long life,
    @Nullable String lineage) {

  /** No extras. */
  public static final ReplyExtras NONE = new ReplyExtras(null, List.of());

  /** Creates the extras of a reply that decides nothing. */
  public ReplyExtras(@Nullable Instant dueAt, List<LogLine> log) {
    this(dueAt, log, false);
  }

  /** Creates the extras of a reply without a ticket. */
  public ReplyExtras(@Nullable Instant dueAt, List<LogLine> log, boolean isDecided) {
    this(dueAt, log, isDecided, null, null, null);
  }

  /** Returns these extras with the ticket, life and lineage of the task's message. */
  public ReplyExtras about(@Nullable Long ticket, @Nullable Long life, @Nullable String lineage) {
    return new ReplyExtras(dueAt, log, isDecided, ticket, life, lineage);
  }
}
