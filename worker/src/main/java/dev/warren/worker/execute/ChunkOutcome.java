package dev.warren.worker.execute;

import dev.warren.wire.ChunkReport;
import dev.warren.wire.TaskError;
import dev.warren.wire.WireFormat;
import dev.warren.wire.codec.PackedValues;
import dev.warren.wire.step.EndNote;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * How far a chunk has come.
 *
 * @param finished the values of its first items
 * @param begun how many items have begun; no others will
 * @param next how the item behind those values has ended, as it would have alone; null if it still
 *     runs, or has not begun. The value of a success is packed, and was too large for the log
 * @param rest how the other items go on
 */
public record ChunkOutcome(
    List<JsonNode> finished, int begun, @Nullable Outcome next, ChunkReport.Rest rest) {

  private static final TaskError FULL =
      new TaskError(TaskError.CHUNK_FULL, "its remaining items go on in a new message", null);
  private static final TaskError APART =
      new TaskError(TaskError.CHUNK_APART, "its remaining items go on one by one", null);

  /** Returns the outcome of a chunk that does not run, because its items have to go apart. */
  public static Outcome refusing(ChunkReport.Rest rest, WireFormat wire) {
    return Outcome.succeeded(new ChunkOutcome(wire.pack(), 0, null, rest));
  }

  /** Returns the end of a stored chunk's run after which the store sends the rest at once. */
  static ChunkResults.EarlyEnd yielding(boolean isApart) {
    return new ChunkResults.EarlyEnd(isApart ? APART : FULL, Duration.ZERO);
  }

  // --- for a pool --------------------------------------------------------------------------------

  /** Returns the report on a chunk whose last begun item may still run. */
  public ChunkReport interim() {
    return new ChunkReport(0, finished, begun, rest, null);
  }

  /** Returns the reports on a chunk that has ended: two if its last value needs its own. */
  public List<ChunkReport> reports() {
    int done = finished.size();
    if (next == null) {
      return List.of(new ChunkReport(0, finished, done, rest, null));
    }
    if (next.value() instanceof PackedValues last) {
      ChunkReport own = new ChunkReport(done, last, begun, rest, null);
      return done == 0 ? List.of(own) : List.of(interim(), own);
    }
    ChunkReport.ItemEnd end = itemEnd(next);
    boolean needsOrdinaryRules = end == null && rest == ChunkReport.Rest.TOGETHER;
    return List.of(
        new ChunkReport(
            0,
            finished,
            end == null ? done : done + 1,
            needsOrdinaryRules ? ChunkReport.Rest.APART : rest,
            end));
  }

  /** Returns null if the attempt does not count, and the item has to begin anew. */
  private static ChunkReport.@Nullable ItemEnd itemEnd(Outcome item) {
    TaskError error = item.error();
    ChunkReport.Fate fate =
        switch (item.kind()) {
          case FAILED, REVOKED -> ChunkReport.Fate.FAILED;
          case LOST -> ChunkReport.Fate.LOST;
          case RETRY ->
              EndNote.in(item.value()) == EndNote.SNOOZED
                  ? ChunkReport.Fate.SNOOZE
                  : ChunkReport.Fate.RETRY;
          default -> null;
        };
    return fate == null || error == null
        ? null
        : new ChunkReport.ItemEnd(
            fate, error, Objects.requireNonNullElse(item.retryAfter(), Duration.ZERO));
  }

  // --- for a store -------------------------------------------------------------------------------

  /**
   * Returns the outcome as a store reads it: all values, or those before an error. The error is the
   * next item's, or says how the remaining items go on.
   */
  public Outcome forStore(int size) {
    List<Object> values =
        finished instanceof PackedValues packed ? packed.unparsed() : List.copyOf(finished);
    if (values.size() == size) {
      return Outcome.succeeded(values);
    }
    // Any item of a batch may be at fault.
    boolean isUnclear = next != null && begun - values.size() > 1 && next.hasTimeLimitError();
    if (rest != ChunkReport.Rest.TOGETHER || isUnclear) {
      return yielding(true).outcome(values);
    }
    if (next == null) {
      return yielding(false).outcome(values);
    }
    return switch (next.kind()) {
      case FAILED, RETRY, REVOKED ->
          new Outcome(next.kind(), values, next.error(), next.retryAfter());
      default -> values.isEmpty() ? next : yielding(false).outcome(values);
    };
  }
}
