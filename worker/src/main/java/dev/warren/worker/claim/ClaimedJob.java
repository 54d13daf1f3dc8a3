package dev.warren.worker.claim;

import dev.warren.concurrent.Threads;
import dev.warren.telemetry.WarrenTelemetry;
import dev.warren.wire.TaskError;
import dev.warren.wire.TaskMessage;
import dev.warren.wire.codec.OneLine;
import dev.warren.wire.codec.WireMessage;
import dev.warren.wire.step.ClaimedTask;
import dev.warren.wire.step.GiveBack;
import dev.warren.wire.step.Life;
import dev.warren.wire.step.StepAnswer;
import dev.warren.wire.step.StepRequest;
import dev.warren.worker.execute.Outcome;
import dev.warren.worker.execute.ProgressReports;
import dev.warren.worker.execute.StepLine;
import dev.warren.worker.execute.StepRun;
import dev.warren.worker.execute.TaskLogContext;
import dev.warren.worker.execute.TaskRateLimit;
import dev.warren.worker.execute.TaskRegistry;
import dev.warren.worker.settle.DeclaredLimits;
import dev.warren.worker.settle.HeldTask;
import dev.warren.worker.slot.Batches;
import dev.warren.worker.slot.Job;
import dev.warren.worker.slot.JobRunner;
import dev.warren.worker.slot.TaskReporter;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One claimed task on its way through a slot. It is settled once. Thread-safe. */
final class ClaimedJob implements Job, HeldTask {
  private static final Logger log = LoggerFactory.getLogger(ClaimedJob.class);
  private static final Duration BEHIND_LAST_ATTEMPT = Duration.ofMillis(250);

  private final ClaimedTask claim;
  private final ClaimedTask.Facts facts;
  private final ClaimParts parts;
  private final ClaimSettlement settlement;
  private final StoreSource source;
  private final AtomicBoolean hasOutcome = new AtomicBoolean();
  private final CompletableFuture<Void> done = new CompletableFuture<>();

  // Written by the thread that runs the task.
  private volatile @Nullable TaskMessage task;
  private volatile @Nullable Instant begunAt;
  private volatile int forgiven;

  private volatile boolean isLost; // written by the engine

  ClaimedJob(ClaimedTask claim, ClaimParts parts, ClaimSettlement settlement, StoreSource source) {
    this.claim = claim;
    this.facts = claim.facts();
    this.parts = parts;
    this.settlement = settlement;
    this.source = source;
    this.forgiven = facts.forgiven();
  }

  /** Runs the task in the calling slot, or settles it without a run. Never throws. */
  void admit() {
    try {
      TaskMessage call = task();
      TaskLogContext.put(call.id());
      parts.reports().received(facts.queue(), call, call.headers());
      Outcome refusal = refusal(call);
      if (refusal != null) {
        settle(refusal);
      } else {
        if (parts.jobs().batches().gathers(call)) {
          source.gathers(call.task());
        }
        parts.jobs().run(this);
      }
    } catch (Throwable e) {
      log.error("failed to handle a task", e);
      failed(e);
    } finally {
      TaskLogContext.clear();
    }
  }

  private @Nullable Outcome refusal(TaskMessage call) {
    TaskRegistry registry = parts.jobs().registry();
    if (call.expires() != null && !parts.context().clock().instant().isBefore(call.expires())) {
      return Outcome.expired();
    }
    if (!registry.knows(call)) {
      return registry.unknown(call);
    }
    if (losses() >= parts.context().properties().maxLostAttempts()) {
      task = call.withLostAttempts(call.lostAttempts() - 1); // the attempt that was lost last
      return facts.isCancelled()
          ? Outcome.undoReplayFailed(TaskError.WORKER_LOST)
          : settlement.afterLastLoss(call, Outcome.workerLost(call.lostAttempts() - forgiven));
    }
    return DeclaredLimits.refusalOfStored(call, registry.turnRule(call), facts.turn());
  }

  /** Returns the lost attempts that count towards the task's end. */
  int losses() {
    return task().lostAttempts() - forgiven;
  }

  private boolean isLastAttempt() {
    return losses() >= parts.context().properties().maxLostAttempts() - 1;
  }

  @Override
  public void begin() {
    if (!claim.isOwned() || !parts.queues().isServed(facts.queue())) {
      giveBack();
    } else if (isLastAttempt() && !settlement.beginLastAttempt(done)) {
      defer(BEHIND_LAST_ATTEMPT);
    } else if (parts.limit().begin()) {
      claimAndRun(task());
    } else {
      giveBack();
    }
  }

  private void claimAndRun(TaskMessage call) {
    TaskLogContext.put(call, facts.queue());
    TaskRegistry registry = parts.jobs().registry();
    StepRun steps =
        new StepRun(
                UUID.fromString(call.id()),
                facts.run(),
                registry.wire(),
                parts.context().telemetry(),
                request -> ask(call, request),
                () -> forgiven = call.lostAttempts())
            .beginningIf(claim::isOwned);
    Outcome refused =
        steps.claim(
            new StepRequest.RunClaim(
                facts.ticket(),
                call.lostAttempts(),
                call.task(),
                parts.context().properties().name(),
                parts.context().clock().instant(),
                Objects.requireNonNullElse(Life.of(call.headers()), Life.NONE),
                registry.isDurable(call.task()) ? null : call.attempt(),
                registry.codeOf(call.task()),
                null,
                null));
    if (refused != null) {
      settle(refused);
      return;
    }
    TaskMessage counted = steps.counted(call);
    try (WarrenTelemetry.Attempt span =
        parts.reports().begin(facts.queue(), counted, facts.bytes(), 0)) {
      run(
          span.trace(counted),
          steps,
          ofTheCode -> {
            Outcome ended = steps.ended(ofTheCode);
            Outcome outcome = isLost ? Outcome.fenced() : ended;
            TaskReporter.ended(span, outcome);
            settle(outcome);
          });
    }
  }

  /** Code that returns after its interrupt may have left work undone, so nothing of it counts. */
  private StepAnswer ask(TaskMessage call, StepRequest request) {
    if (isLost) {
      return StepAnswer.of(StepAnswer.Verdict.RELEASED);
    }
    StepAnswer started = request.verb() == StepRequest.Verb.CLAIM ? claim.started() : null;
    return started != null ? started : parts.store().ask(null, call, request);
  }

  private void run(TaskMessage call, StepRun steps, Consumer<Outcome> end) {
    Instant now = parts.context().clock().instant();
    task = call;
    begunAt = now;
    Instant dueAt = facts.dueAt();
    parts
        .events()
        .started(
            facts.queue(),
            call,
            dueAt == null ? null : Duration.between(dueAt.isAfter(now) ? now : dueAt, now));
    claim.onLost(() -> {
      isLost = true;
      parts.jobs().revocations().interrupt(call);
    });
    Outcome outcome;
    parts.jobs().running().begin(this);
    try (ProgressReports progress =
        new ProgressReports(
            reached -> claim.report(settlement.progress(this, reached)),
            System::nanoTime,
            (pause, action) ->
                Threads.later(parts.context().timer(), pause.toMillis() + 1, action))) {
      JobRunner.Listener listener =
          new JobRunner.Listener(
              progress,
              () -> new Batches.Arrival(facts.bytes(), isLastAttempt(), null),
              cut -> {},
              end);
      outcome = StepLine.during(steps, () -> parts.jobs().attempt(call, listener));
    } finally {
      parts.jobs().running().end();
    }
    if (outcome != null) {
      end.accept(outcome);
    }
  }

  void settle(Outcome outcome) {
    settle(() -> settlement.settle(this, outcome));
  }

  private void settle(Supplier<CompletableFuture<?>> write) {
    if (!hasOutcome.compareAndSet(false, true)) {
      return;
    }
    source.hasOutcome();
    CompletableFuture<?> written;
    try {
      written = write.get();
    } catch (RuntimeException e) {
      log.error("failed to settle a task; it counts as lost", e);
      written = claim.giveBack(GiveBack.lost("its worker has failed to settle it: " + e));
    }
    var _ =
        written.whenComplete((committed, failure) -> {
          done.complete(null);
          source.isSettled();
        });
  }

  @Override
  public void defer(Duration wait) {
    parts.settling().signs().handled(facts.queue());
    settle(() -> claim.giveBack(GiveBack.after(TaskRateLimit.spread(wait))));
  }

  @Override
  public void giveBack() {
    settle(() -> claim.giveBack(GiveBack.UNBEGUN));
  }

  @Override
  public void failed(Throwable fault) {
    settle(Outcome.failedAs(fault.getClass().getSimpleName(), OneLine.of(fault.toString())));
  }

  @Override
  public void abandon() {
    settle(() -> claim.giveBack(GiveBack.lost("it has called System.exit")));
  }

  ClaimedTask claim() {
    return claim;
  }

  int bytes() {
    return facts.bytes();
  }

  @Override
  public TaskMessage task() {
    TaskMessage call = task;
    return call == null ? read() : call;
  }

  private synchronized TaskMessage read() {
    TaskMessage call = task;
    if (call == null) {
      call = claim.read();
      task = call;
    }
    return call;
  }

  @Override
  public String queue() {
    return facts.queue();
  }

  @Override
  public String taskId() {
    return task().id();
  }

  @Override
  public String taskName() {
    return task().task();
  }

  @Override
  public WireMessage message() {
    return parts.jobs().registry().wire().ofAnySize().writeAttempt(task());
  }

  @Override
  public boolean isRedelivered() {
    return task().lostAttempts() > 0;
  }

  @Override
  public boolean isOpen() {
    return !hasOutcome.get();
  }

  @Override
  public @Nullable Instant begunAt() {
    return begunAt;
  }

  @Override
  public boolean comesAgain() {
    return false;
  }

  @Override
  public CompletableFuture<Void> done() {
    return done;
  }
}
