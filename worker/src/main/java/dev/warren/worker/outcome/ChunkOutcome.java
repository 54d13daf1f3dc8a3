package dev.warren.worker.outcome;

import dev.warren.wire.ChunkReport;
import dev.warren.wire.ChunkReport.Fate;
import dev.warren.wire.TaskError;
import dev.warren.wire.WireFormat;
import dev.warren.wire.codec.PackedValues;
import java.time.Duration;
import java.util.List;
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
    List<JsonNode> finished, int begun, @Nullable Outcome next, ChunkReport.Rest rest)
    implements Outcome {

  private static final TaskError FULL =
      new TaskError(TaskError.CHUNK_FULL, "its remaining items go on in a new message", null);
  private static final TaskError APART =
      new TaskError(TaskError.CHUNK_APART, "its remaining items go on one by one", null);

  /** Returns the outcome of a chunk that does not run, because its items have to go apart. */
  public static Outcome refusing(ChunkReport.Rest rest, WireFormat wire) {
    return new ChunkOutcome(wire.pack(), 0, null, rest);
  }

  /** Returns the end of a stored chunk's run after which the store sends the rest at once. */
  public static TaskError yielding(boolean isApart) {
    return isApart ? APART : FULL;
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
    if (next instanceof Succeeded(PackedValues last, var _)) {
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
    return switch (item) {
      case Failed it -> new ChunkReport.ItemEnd(Fate.FAILED, it.error(), Duration.ZERO);
      case Revoked it -> new ChunkReport.ItemEnd(Fate.FAILED, it.error(), Duration.ZERO);
      case Lost it -> new ChunkReport.ItemEnd(Fate.LOST, it.error(), Duration.ZERO);
      case Retry it ->
          new ChunkReport.ItemEnd(it.isSnooze() ? Fate.SNOOZE : Fate.RETRY, it.error(), it.after());
      default -> null;
    };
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
      return goingOn(values, true);
    }
    if (next == null) {
      return goingOn(values, false);
    }
    return switch (next) {
      case Failed it -> new Failed(new Failure(it.error()).withFinished(values));
      case Revoked it -> new Revoked(new Failure(it.error()).withFinished(values));
      case Retry it -> new Retry(new Failure(it.error()).withFinished(values), it.after());
      default -> values.isEmpty() ? next : goingOn(values, false);
    };
  }

  private static Outcome goingOn(List<Object> values, boolean isApart) {
    return new Retry(new Failure(yielding(isApart)).withFinished(values), Duration.ZERO);
  }
}
