package dev.warren.worker.local;

import dev.warren.Progress;
import dev.warren.wire.ChunkItems;
import dev.warren.wire.ReplyMessage;
import dev.warren.wire.TaskIds;
import dev.warren.wire.TaskMessage;
import dev.warren.wire.TaskStatus;
import dev.warren.wire.WireFormat;
import dev.warren.wire.codec.PackedValues;
import dev.warren.worker.Isolation;
import dev.warren.worker.execute.ProgressReports;
import dev.warren.worker.job.JobLifecycle;
import dev.warren.worker.job.TaskReport;
import dev.warren.worker.log.TaskLogContext;
import dev.warren.worker.outcome.ChunkOutcome;
import dev.warren.worker.outcome.Outcome;
import dev.warren.worker.slot.Batches;
import dev.warren.worker.slot.Revocations;
import dev.warren.worker.slot.Slots;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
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

  private final List<MemoryJob> calls;
  private final TaskMessage message;
  private final MemoryHub hub;
  private final JobLifecycle lifecycle;
  private final Instant startedAt = Instant.now();

  // guarded by this
  private int settled;
  private int kept;

  CallRun(List<MemoryJob> calls, MemoryHub hub, JobLifecycle lifecycle) {
    WireFormat wire = lifecycle.slots().registry().wire();
    this.calls = calls;
    this.hub = hub;
    this.lifecycle = lifecycle;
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

  private static PackedValues counted(List<MemoryJob> calls, WireFormat wire) {
    PackedValues arguments = wire.pack();
    for (MemoryJob call : calls) {
      arguments.appendInteger(call.task().args().size());
      arguments.appendAll((PackedValues) call.task().args());
    }
    return arguments;
  }

  /**
   * Runs the calls in the calling slot. The life cycle settles the one that has not finished.
   *
   * @param whenCut runs if the calls take longer than their slice
   * @param whenOver gets how many have begun, once all are settled
   */
  void run(Runnable whenCut, IntConsumer whenOver) {
    Slots slots = lifecycle.slots();
    MemoryJob first = calls.getFirst();
    AtomicBoolean isOver = new AtomicBoolean();
    Consumer<Outcome> over =
        outcome -> {
          if (isOver.compareAndSet(false, true)) {
            whenOver.accept(end(outcome));
          }
        };
    try (ProgressReports progress = new ProgressReports(this::progressed, slots.timer())) {
      Slots.Listener listener =
          new Slots.Listener(
              progress,
              () -> new Batches.Arrival(first.bytes(), false, null),
              chunk -> {
                whenCut.run();
                cut(chunk);
                interruptIfRevoked();
              },
              over);
      TaskMessage task = message.deliveredAs(first.entry.queue().delivery);
      if (slots.executor().isolation(task) == Isolation.THREAD) {
        TaskLogContext.put(task, first.queue());
      }
      Runnable attempt = () -> Optional.ofNullable(slots.attempt(task, listener)).ifPresent(over);
      if (!slots.hold(1, () -> false, attempt)) {
        over.accept(Outcome.abandoned());
      }
    } catch (Throwable fault) {
      over.accept(Outcome.failed(fault));
    } finally {
      TaskLogContext.clear();
    }
  }

  /** Returns the call that runs, once no other can; else null. */
  private synchronized @Nullable MemoryJob last() {
    return kept - settled == 1 ? calls.get(settled) : null;
  }

  private void progressed(Progress reached) {
    MemoryJob call = last();
    if (call != null) {
      call.report(call.task(), TaskReport.progress(reached, startedAt));
    }
  }

  void interruptIfRevoked() {
    MemoryJob call = last();
    Revocations revocations = lifecycle.slots().revocations();
    if (call != null
        && revocations.isRevoked(call.taskId())
        && !revocations.isRevoked(message.id())) {
      revocations.revoke(List.of(message.id()), true);
    }
  }

  /** Ends the finished calls, and gives back those that will not begin. */
  private synchronized void cut(ChunkOutcome chunk) {
    keepOnly(chunk.begun());
    Instant now = Instant.now();
    // Each call gets its share of the time, which a map measures.
    Instant began = now.minus(Duration.between(startedAt, now).dividedBy(Math.max(1, kept)));
    int place = 0;
    for (JsonNode value : chunk.finished()) {
      if (place++ >= settled) {
        TaskMessage call = calls.get(settled++).task();
        hub.replies()
            .send(
                call.replyTo(),
                new ReplyMessage(call.id(), TaskStatus.SUCCESS, value, null, null, 0, began, now));
      }
    }
  }

  /** Settles all calls that are left, and returns how many have begun. */
  private synchronized int end(Outcome outcome) {
    Outcome next = outcome;
    if (outcome instanceof ChunkOutcome chunk) {
      cut(chunk);
      next = chunk.next();
    }
    int begun = kept;
    keepOnly(next == null ? settled : settled + 1);
    if (next != null && settled < kept) {
      MemoryJob call = calls.get(settled++);
      lifecycle.settle(call, call.task(), next, startedAt);
    }
    return begun;
  }

  private void keepOnly(int count) {
    if (count < kept) {
      hub.queues().giveBack(calls.subList(count, kept).stream().map(call -> call.entry).toList());
      kept = count;
    }
  }
}
