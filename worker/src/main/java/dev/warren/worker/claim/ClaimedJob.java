package dev.warren.worker.claim;

import dev.warren.wire.IntakeFormat;
import dev.warren.wire.ReplyMessage;
import dev.warren.wire.TaskError;
import dev.warren.wire.TaskMessage;
import dev.warren.wire.Turn;
import dev.warren.wire.celery.Signature;
import dev.warren.wire.step.ClaimedTask;
import dev.warren.wire.step.GiveBack;
import dev.warren.wire.step.RunRequest;
import dev.warren.wire.step.StepAnswer;
import dev.warren.wire.step.StepAnswer.Released;
import dev.warren.wire.step.StepRequest.RunClaim;
import dev.warren.worker.execute.TaskRateLimit;
import dev.warren.worker.job.OwnedJob;
import dev.warren.worker.job.StoreRuns;
import dev.warren.worker.job.Suspects;
import dev.warren.worker.job.TaskReport;
import dev.warren.worker.step.StepRun;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A stored task whose row this process has claimed. Thread-safe. */
final class ClaimedJob extends OwnedJob {

  private static final Duration BEHIND_SUSPECTS = Duration.ofMillis(250);

  /** An instance that knows the task ends this pause when it starts. */
  private static final Duration MAX_UNKNOWN_PAUSE = Duration.ofMinutes(1);

  private final ClaimedTask claim;
  private final ClaimedTask.Facts facts;
  private final StoreSource source;
  private volatile @Nullable TaskMessage task; // read once
  private volatile int forgiven; // written by the thread that runs the task
  private volatile boolean isFenced; // written by the engine

  ClaimedJob(ClaimedTask claim, StoreSource source) {
    super(source.lifecycle);
    this.claim = claim;
    this.facts = claim.facts();
    this.source = source;
    this.forgiven = facts.forgiven();
  }

  @Override
  public String queue() {
    return facts.queue();
  }

  @Override
  public TaskMessage task() {
    TaskMessage call = task;
    if (call == null) {
      call = claim.read();
      task = call;
    }
    return call;
  }

  @Override
  public int bytes() {
    return facts.bytes();
  }

  @Override
  public Losses losses() {
    return new Losses(task().lostAttempts(), task().lostAttempts() - forgiven, true);
  }

  @Override
  public Turn turn() {
    return facts.turn();
  }

  @Override
  public @Nullable Instant unknownSince() {
    return claim.unknownSince();
  }

  @Override
  public @Nullable Duration waited(Instant now) {
    Instant dueAt = facts.dueAt();
    return dueAt == null ? null : Duration.between(dueAt.isAfter(now) ? now : dueAt, now);
  }

  @Override
  public boolean isRevoked() {
    return facts.isCancelled();
  }

  @Override
  public boolean awaitsUndo() {
    return facts.isCancelled();
  }

  @Override
  public boolean mayBegin() {
    Suspects suspects = lifecycle.suspects();
    int losses = losses().charged();
    if (!claim.isOwned() || !source.queues.isServed(queue())) {
      giveBack(GiveBack.UNBEGUN);
    } else if (losses >= suspects.minLosses() && !suspects.tryBegin(losses, done())) {
      // As many may wait as there are slots, and each try costs two writes.
      Duration pause = BEHIND_SUSPECTS.plusMillis(lifecycle.properties().concurrency() / 2);
      giveBack(GiveBack.after(TaskRateLimit.spread(pause)));
    }
    return isOpen();
  }

  @Override
  public StepRun openRun(TaskMessage call) {
    int losses = call.lostAttempts();
    StoreRuns runs = lifecycle.storeRuns();
    return runs.open(call, facts.run(), this::ask, () -> forgiven = losses)
        .beginningIf(claim::isOwned)
        .claimingFirst(runs.claim(call, facts.ticket(), losses, now(), null));
  }

  /** Code that returns after its interrupt may have left work undone, so nothing of it counts. */
  private StepAnswer ask(RunRequest request) {
    if (isFenced) {
      return new Released();
    }
    StepAnswer started = request.request() instanceof RunClaim ? claim.started() : null;
    return started != null
        ? started
        : source.engine.ask(null, IntakeFormat.Operation.STEP, request);
  }

  @Override
  public void begins(Runnable interrupt) {
    claim.onLost(() -> {
      isFenced = true;
      interrupt.run();
    });
  }

  @Override
  public boolean isFenced() {
    return isFenced;
  }

  @Override
  public void report(TaskMessage call, TaskReport interim) {
    claim.report(reply(call, interim, null));
  }

  @Override
  public void complete(TaskMessage call, TaskReport last) {
    ReplyMessage reply = reply(call, last, now());
    // The job keeps its arguments until the commit.
    end(() -> source.unwritten.add(reply.size() + bytes(), claim.end(reply)));
  }

  private ReplyMessage reply(TaskMessage call, TaskReport report, @Nullable Instant doneAt) {
    return wire()
        .encodeResult(
            report.reply(
                call, lifecycle.properties().name(), doneAt, facts.ticket().number(), null));
  }

  /** Direct tasks run in its place. The row stays this process's until the last one has replied. */
  @Override
  public void replace(TaskMessage call, List<Signature> steps) {
    end(() -> {
      claim.replaced();
      source.direct.replace(queue(), call, steps, this::forward);
      return CompletableFuture.completedFuture(true);
    });
  }

  private void forward(ReplyMessage reply) {
    if (reply.status().isTerminal()) {
      source.awaitCommit(claim.end(wire().encodeResult(reply)));
    } else {
      claim.report(wire().encodeResult(reply));
    }
  }

  @Override
  public void retry(TaskMessage call, TaskMessage next, TaskReport why) {
    throw new IllegalStateException("the store retries its tasks");
  }

  @Override
  public void handOver(
      TaskMessage call, Map<String, Object> headers, TaskReport waits, Consumer<String> refused) {
    throw new IllegalStateException("the store has this task already");
  }

  @Override
  public void deferUnknown(TaskMessage call, Instant since, Duration wait, TaskError why) {
    Duration longer = Collections.min(List.of(Duration.between(since, now()), MAX_UNKNOWN_PAUSE));
    giveBack(new GiveBack(GiveBack.Reason.UNBEGUN, Collections.max(List.of(wait, longer)), why));
  }

  @Override
  public void giveBack(GiveBack why) {
    end(() -> claim.giveBack(why));
  }

  @Override
  public void forget() {
    end(() -> {
      claim.forget();
      return CompletableFuture.completedFuture(true);
    });
  }

  private void end(Supplier<CompletableFuture<?>> write) {
    if (takeEnd()) {
      source.hasOutcome();
      var _ =
          write
              .get()
              .whenComplete((committed, failure) -> {
                done().complete(null);
                source.isSettled();
              });
    }
  }

  private Instant now() {
    return lifecycle.slots().clock().instant();
  }
}
