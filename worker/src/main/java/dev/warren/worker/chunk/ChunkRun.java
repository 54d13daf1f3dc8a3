package dev.warren.worker.chunk;

import dev.warren.wire.ChunkItems;
import dev.warren.wire.ChunkMessage;
import dev.warren.wire.ChunkReport;
import dev.warren.wire.TaskMessage;
import dev.warren.wire.WireFormat;
import dev.warren.worker.outcome.ChunkOutcome;
import dev.warren.worker.outcome.Outcome;
import dev.warren.worker.step.Unwinding;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * One run of a chunk, as its slot sees it. Thread-safe.
 *
 * <p>No item begins later than a short <i>slice</i> after the first. So a slow item holds up no
 * others, and the time limit of the run is that of one item, plus the slice.
 */
public final class ChunkRun {
  private static final Duration LOCAL_SLICE = Duration.ofMillis(25);
  private static final Duration POOL_SLICE = Duration.ofMillis(100);

  /** Each end of a stored chunk costs a transaction, so only a time limit gives it a slice. */
  private static final Duration STORED_SLICE = Duration.ofSeconds(1);

  /** An item may overrun its time limit by so small a part of it. */
  private static final int PARTS_OF_A_LIMIT = 50;

  private final WireFormat wire;
  private final Consumer<ChunkOutcome> whenCut;

  // guarded by this
  private @Nullable ChunkLog log; // while the run lasts
  private @Nullable Future<?> cutting;
  private List<JsonNode> finished;
  private int begun;

  /**
   * @param whenCut gets the state of the run at the end of its slice, on a timer's thread
   */
  public ChunkRun(WireFormat wire, Consumer<ChunkOutcome> whenCut) {
    this.wire = wire;
    this.whenCut = whenCut;
    this.finished = wire.pack();
  }

  /** Returns the slice of a task that has its time limits; zero if it needs none. */
  public static Duration slice(TaskMessage task) {
    if (!ChunkMessage.isItemized(task) || ChunkMessage.items(task) == 1) {
      return Duration.ZERO;
    }
    Duration limit = task.softTimeLimit() == null ? task.timeLimit() : task.softTimeLimit();
    boolean isStored = ChunkMessage.isStored(task);
    Duration usual =
        isStored ? STORED_SLICE : ChunkItems.in(task) == null ? POOL_SLICE : LOCAL_SLICE;
    if (limit == null) {
      return isStored ? Duration.ZERO : usual;
    }
    return Collections.min(List.of(usual, limit.dividedBy(PARTS_OF_A_LIMIT)));
  }

  /** Empties a log for a run that begins now, and follows it until {@link #end}. */
  public synchronized void begin(ChunkLog its, TaskMessage task, ScheduledExecutorService timer) {
    its.reset();
    log = its;
    Duration slice = slice(task);
    try {
      cutting =
          slice.isZero() ? null : timer.schedule(this::cut, slice.toNanos(), TimeUnit.NANOSECONDS);
    } catch (RejectedExecutionException stopped) {
      its.cut();
    }
  }

  /** The lock keeps this report ahead of the outcome. */
  private synchronized void cut() {
    if (log != null) {
      read();
      whenCut.accept(
          new ChunkOutcome(finished, Math.max(1, begun), null, ChunkReport.Rest.TOGETHER));
    }
  }

  private void read() {
    if (log != null) {
      begun = log.cut();
      finished = log.finished(wire);
      begun = Math.max(begun, finished.size()); // the first item may have passed the cut
    }
  }

  /** Lets go of the log, once its run writes no more. */
  public synchronized void end() {
    read();
    log = null;
    if (cutting != null) {
      cutting.cancel(false);
    }
  }

  /** Returns whether the item that runs or has failed is not the first. */
  public synchronized boolean hasFinishedItems() {
    read();
    return !finished.isEmpty();
  }

  /**
   * Lets all items of a stored chunk's running batch share its failure, after {@link #end}. The
   * chunk reports it for the first one, and the others find it in their checkpoint. Blocks for the
   * store.
   *
   * @param failure returns the outcome of an item that has used so many retries
   */
  public void failBatch(TaskMessage chunk, IntFunction<Outcome> failure) {
    int first;
    int end;
    synchronized (this) {
      first = finished.size();
      end = begun;
    }
    if (end - first < 2) {
      return;
    }
    try {
      ChunkCheckpoint checkpoint = new ChunkCheckpoint(chunk);
      Map<Integer, Outcome> others = new TreeMap<>();
      for (int i = first + 1; i < end; i++) {
        if (!checkpoint.has(i)) {
          others.put(i, failure.apply(checkpoint.retries(i)));
        }
      }
      checkpoint.save(others, List.of());
    } catch (Unwinding superseded) {
      return; // StepRun decides the outcome
    }
    synchronized (this) {
      begun = first + 1;
    }
  }

  /**
   * Returns the outcome of the chunk: a {@link ChunkOutcome}. If no item has begun, the outcome of
   * the run concerns the whole chunk, and is returned as it is.
   */
  public synchronized Outcome outcome(Outcome ofTheRun) {
    read();
    if (begun == 0) {
      return ofTheRun;
    }
    Outcome next = begun > finished.size() ? ofTheRun : null;
    ChunkReport.Rest rest =
        switch (ofTheRun) {
          case Outcome.Lost _ -> ChunkReport.Rest.APART;
          case Outcome.Replaced _ -> ChunkReport.Rest.ALWAYS_APART;
          default -> ChunkReport.Rest.TOGETHER;
        };
    return new ChunkOutcome(finished, begun, next, rest);
  }
}
