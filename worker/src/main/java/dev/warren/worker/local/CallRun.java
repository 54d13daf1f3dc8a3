package dev.warren.worker.local;

import dev.warren.wire.ChunkItems;
import dev.warren.wire.TaskIds;
import dev.warren.wire.TaskMessage;
import dev.warren.wire.WireFormat;
import dev.warren.wire.codec.PackedValues;
import dev.warren.worker.execute.ChunkOutcome;
import dev.warren.worker.execute.Outcome;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Plain calls of one task that run one after the other, so that they share one way to a slot and to
 * its child. Each keeps its id, its outcome and its cancellation. Thread-safe.
 *
 * <p>They travel as a chunk. So a slow call holds the others up for one slice at most, and a killed
 * child repeats no finished call.
 */
final class CallRun {
  static final int MAX_BYTES = 256 * 1024;

  private final List<TaskQueue.Entry> calls;
  private final TaskMessage message;
  private final TaskQueues queues;
  private final LocalSettlement settlement;
  private final Instant startedAt = Instant.now();

  // guarded by this
  private int settled;
  private int kept;

  CallRun(
      List<TaskQueue.Entry> calls, TaskQueues queues, LocalSettlement settlement, WireFormat wire) {
    this.calls = calls;
    this.queues = queues;
    this.settlement = settlement;
    this.kept = calls.size();
    TaskMessage first = calls.get(0).task();
    List<String> ids = new ArrayList<>(calls.size());
    calls.forEach(call -> ids.add(call.task().id()));
    boolean star = calls.size() > 1 || first.args().size() != 1; // else nothing has to be copied
    PackedValues arguments = star ? counted(calls, wire) : (PackedValues) first.args();
    // The cancel of one call must not interrupt another.
    String id = calls.size() == 1 ? first.id() : TaskIds.nextLocal();
    this.message =
        new ChunkItems(first.task(), star, calls.size(), arguments, ids)
            .asArgumentOf(first.asCall(id, first.task(), List.of()));
  }

  private static PackedValues counted(List<TaskQueue.Entry> calls, WireFormat wire) {
    PackedValues arguments = wire.pack();
    for (TaskQueue.Entry call : calls) {
      arguments.appendInteger(call.task().args().size());
      arguments.appendAll((PackedValues) call.task().args());
    }
    return arguments;
  }

  TaskMessage message() {
    return message;
  }

  /** Returns the call that runs, once no other can; else null. */
  synchronized TaskQueue.@Nullable Entry last() {
    return kept - settled == 1 ? calls.get(settled) : null;
  }

  /** Ends the finished calls, and gives back those that will not begin. */
  synchronized void cut(ChunkOutcome chunk) {
    keepOnly(chunk.begun());
    Instant now = Instant.now();
    // Each call gets its share of the time, which a map measures.
    Instant began = now.minus(Duration.between(startedAt, now).dividedBy(Math.max(1, kept)));
    int place = 0;
    for (JsonNode value : chunk.finished()) {
      if (place++ >= settled) {
        settlement.reply(calls.get(settled++), value, began, now);
      }
    }
  }

  /** Settles all calls that are left, and returns how many have begun. */
  synchronized int end(Outcome outcome) {
    Outcome next = outcome;
    if (outcome.value() instanceof ChunkOutcome chunk) {
      cut(chunk);
      next = chunk.next();
    }
    int begun = kept;
    keepOnly(next == null ? settled : settled + 1);
    if (next != null && settled < kept) {
      settlement.settle(calls.get(settled++), next, startedAt);
    }
    return begun;
  }

  private void keepOnly(int count) {
    if (count < kept) {
      queues.giveBack(calls.subList(count, kept));
      kept = count;
    }
  }
}
