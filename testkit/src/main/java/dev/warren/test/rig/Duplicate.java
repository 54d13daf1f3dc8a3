package dev.warren.test.rig;

import dev.warren.wire.TaskError;
import dev.warren.wire.TaskMessage;
import dev.warren.wire.Turn;
import dev.warren.wire.celery.Signature;
import dev.warren.wire.step.GiveBack;
import dev.warren.wire.step.Life;
import dev.warren.wire.step.StepAnswer.Released;
import dev.warren.wire.step.Ticket;
import dev.warren.worker.job.Job;
import dev.warren.worker.job.JobLifecycle;
import dev.warren.worker.job.OwnedJob;
import dev.warren.worker.job.StoreRuns;
import dev.warren.worker.job.TaskReport;
import dev.warren.worker.step.StepRun;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The second delivery of a task, as after a lost acknowledgement. It runs, and nothing follows from
 * it: the first one has had its reply, its retry and its followers.
 */
final class Duplicate extends OwnedJob {

  private final Job first;
  private final TaskMessage task;

  Duplicate(JobLifecycle lifecycle, Job first, TaskMessage task) {
    super(lifecycle);
    this.first = first;
    this.task = task;
  }

  @Override
  public String queue() {
    return first.queue();
  }

  @Override
  public TaskMessage task() {
    return task;
  }

  @Override
  public int bytes() {
    return first.bytes();
  }

  @Override
  public Losses losses() {
    return first.losses();
  }

  @Override
  public Turn turn() {
    return first.turn();
  }

  @Override
  public @Nullable Instant unknownSince() {
    return null;
  }

  /** The store takes no values from a run that it has not granted. */
  @Override
  public @Nullable StepRun openRun(TaskMessage call) {
    if (!StoreRuns.isStored(call) || Life.of(call.headers()) == null) {
      return null;
    }
    StoreRuns runs = lifecycle.storeRuns();
    return runs.open(call, UUID.randomUUID(), request -> new Released(), () -> {})
        .claimingLater(
            () -> runs.claim(call, Ticket.of(call.headers(), 0), 0, Instant.EPOCH, null));
  }

  @Override
  public void report(TaskMessage call, TaskReport interim) {}

  @Override
  public void complete(TaskMessage call, TaskReport last) {
    forget();
  }

  @Override
  public void replace(TaskMessage call, List<Signature> steps) {
    forget();
  }

  @Override
  public void retry(TaskMessage call, TaskMessage next, TaskReport why) {
    forget();
  }

  @Override
  public void deferUnknown(TaskMessage call, Instant since, Duration wait, TaskError why) {
    forget();
  }

  @Override
  public void giveBack(GiveBack why) {
    forget();
  }

  @Override
  public void handOver(
      TaskMessage call, Map<String, Object> headers, TaskReport waits, Consumer<String> refused) {
    forget();
  }

  @Override
  public void forget() {
    done().complete(null);
  }
}
