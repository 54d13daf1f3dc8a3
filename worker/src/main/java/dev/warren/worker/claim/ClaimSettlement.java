package dev.warren.worker.claim;

import dev.warren.Progress;
import dev.warren.WarrenException.EncodingException;
import dev.warren.logging.ErrorText;
import dev.warren.logging.OncePerMinute;
import dev.warren.wire.ChunkMessage;
import dev.warren.wire.ReplyExtras;
import dev.warren.wire.ReplyMessage;
import dev.warren.wire.TaskError;
import dev.warren.wire.TaskMessage;
import dev.warren.wire.TaskStatus;
import dev.warren.wire.step.GiveBack;
import dev.warren.wire.step.Life;
import dev.warren.worker.execute.Outcome;
import dev.warren.worker.settle.FailureLog;
import dev.warren.worker.settle.UnknownTaskWait;
import dev.warren.worker.settle.UnwrittenBytes;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Gives the store the outcome of a claimed task. Thread-safe; never blocks. */
final class ClaimSettlement {
  private static final Logger log = LoggerFactory.getLogger(ClaimSettlement.class);
  private static final Duration NOT_STARTED_PAUSE = Duration.ofSeconds(1);

  /** An instance that has the task ends this pause when it starts. */
  private static final Duration MAX_UNKNOWN_PAUSE = Duration.ofMinutes(1);

  private static final CompletableFuture<?> DONE = CompletableFuture.completedFuture(true);

  private final ClaimParts parts;
  private final UnwrittenBytes unwritten;
  private final OncePerMinute logLimit = new OncePerMinute();
  private final FailureLog failures = new FailureLog(logLimit);
  private CompletableFuture<?> lastAttempt = DONE; // guarded by this

  ClaimSettlement(ClaimParts parts, UnwrittenBytes unwritten) {
    this.unwritten = unwritten;
    this.parts = parts;
  }

  /**
   * Lets one last attempt run at a time, so that a task which keeps crashing its process fails
   * alone. Returns false if another one is not settled.
   */
  synchronized boolean beginLastAttempt(CompletableFuture<?> settled) {
    if (!lastAttempt.isDone()) {
      return false;
    }
    lastAttempt = settled;
    return true;
  }

  /** Completes when the store has committed the outcome. */
  CompletableFuture<?> settle(ClaimedJob job, Outcome ofTheRun) {
    TaskMessage task = job.task();
    Outcome outcome = meaning(task, ofTheRun);
    parts.settling().signs().settled(job.queue(), task.task(), outcome, job.begunAt());
    return switch (outcome.kind()) {
      case SUCCEEDED -> end(job, TaskStatus.SUCCESS, outcome);
      case FAILED, GAVE_UP -> failed(job, outcome);
      case EXPIRED, REVOKED -> end(job, TaskStatus.REVOKED, outcome);
      case RETRY -> {
        failures.retriedByStore(task, outcome, dueAt(outcome));
        yield end(job, TaskStatus.FAILURE, outcome);
      }
      case UNKNOWN_TASK -> unknown(job, outcome);
      case LOST -> lost(job, outcome);
      case REPLACED -> replace(job, outcome);
      case ABANDONED -> {
        ended(job, outcome);
        yield job.claim().giveBack(GiveBack.stopped(outcome.error()));
      }
      case NOT_STARTED -> {
        log.warn(
            "task {} {} is deferred: {}", task.task(), task.id(), FailureLog.line(outcome.error()));
        yield job.claim().giveBack(GiveBack.after(NOT_STARTED_PAUSE));
      }
      case SUSPENDED -> {
        ended(job, outcome);
        job.claim().forget();
        yield DONE;
      }
    };
  }

  /** A durable task fails only on purpose. One that asks for its limits has not failed. */
  private Outcome meaning(TaskMessage task, Outcome outcome) {
    return parts.jobs().registry().isDurable(task.task()) && !outcome.lacksLimits()
        ? outcome.heldUnlessOnPurpose()
        : outcome;
  }

  private CompletableFuture<?> failed(ClaimedJob job, Outcome outcome) {
    if (outcome.lacksLimits() && outcome.value() != null) { // the store gives it its turn
      return job.claim().end(reply(job, TaskStatus.FAILURE, outcome));
    }
    failures.failed(job.task(), outcome.error());
    return end(job, TaskStatus.FAILURE, outcome);
  }

  private CompletableFuture<?> unknown(ClaimedJob job, Outcome outcome) {
    Instant now = parts.context().clock().instant();
    Duration age =
        Duration.between(Objects.requireNonNullElse(job.claim().unknownSince(), now), now);
    if (age.compareTo(parts.context().properties().unknownTaskTtl()) >= 0) {
      return failed(job, outcome);
    }
    String name = ChunkMessage.called(job.task());
    if (logLimit.tryAcquire("unknown " + name)) {
      log.warn(
          "task {} {} waits for a worker that knows it: {}",
          name,
          job.taskId(),
          FailureLog.line(outcome.error()));
    }
    Duration pause =
        Collections.max(
            List.of(UnknownTaskWait.pause(age), Collections.min(List.of(age, MAX_UNKNOWN_PAUSE))));
    return job.claim().giveBack(new GiveBack(GiveBack.Reason.UNBEGUN, pause, outcome.error()));
  }

  private CompletableFuture<?> lost(ClaimedJob job, Outcome outcome) {
    int times = job.losses() + 1;
    if (times >= parts.context().properties().maxLostAttempts()) {
      return settle(job, afterLastLoss(job.task(), outcome.lostForGood(times)));
    }
    failures.lost(job.task(), outcome);
    parts.events().redelivered(job.queue(), job.taskName(), "child-lost");
    return job.claim().giveBack(GiveBack.lost(Objects.requireNonNull(outcome.error()).message()));
  }

  /** Returns the outcome of a task that has lost too many processes. */
  Outcome afterLastLoss(TaskMessage task, Outcome failure) {
    return Objects.requireNonNullElse(failure.retriedByTheStore(task), failure.withoutOutput());
  }

  private CompletableFuture<?> replace(ClaimedJob job, Outcome outcome) {
    ended(job, outcome);
    try {
      return parts
          .settling()
          .replacements()
          .replace(job.queue(), job.task(), outcome.value())
          .thenRun(job.claim()::replaced)
          .exceptionallyCompose(failure ->
              failed(job, Outcome.failedAs("OperationalError", ErrorText.of(failure)))
                  .thenRun(() -> {}));
    } catch (EncodingException e) {
      return failed(job, Outcome.failedAs("ArgumentsNotEncodable", String.valueOf(e.getMessage())));
    }
  }

  private CompletableFuture<?> end(ClaimedJob job, TaskStatus status, Outcome outcome) {
    ended(job, outcome);
    ReplyMessage reply = reply(job, status, outcome);
    CompletableFuture<?> written = job.claim().end(reply);
    // The job keeps its arguments until then.
    return unwritten.add(reply.size() + job.bytes(), written);
  }

  private void ended(ClaimedJob job, Outcome outcome) {
    parts.events().ended(job.queue(), job.task(), outcome, job.begunAt());
  }

  private Instant dueAt(Outcome retry) {
    return parts
        .context()
        .clock()
        .instant()
        .plus(Objects.requireNonNullElse(retry.retryAfter(), Duration.ZERO));
  }

  private ReplyMessage reply(ClaimedJob job, TaskStatus status, Outcome outcome) {
    Instant doneAt = parts.context().clock().instant();
    Instant dueAt = outcome.kind() == Outcome.Kind.RETRY ? dueAt(outcome) : null;
    ReplyExtras extras = new ReplyExtras(dueAt, outcome.log(), status == TaskStatus.FAILURE);
    return reply(job, status, outcome.value(), outcome.error(), doneAt, extras);
  }

  ReplyMessage progress(ClaimedJob job, Progress progress) {
    Map<String, Long> reached = Map.of("current", progress.current(), "total", progress.total());
    return reply(job, TaskStatus.PROGRESS, reached, null, null, ReplyExtras.NONE);
  }

  private ReplyMessage reply(
      ClaimedJob job,
      TaskStatus status,
      @Nullable Object result,
      @Nullable TaskError error,
      @Nullable Instant doneAt,
      ReplyExtras extras) {
    TaskMessage task = job.task();
    return parts
        .jobs()
        .registry()
        .wire()
        .encodeResult(
            new ReplyMessage(
                task.id(),
                status,
                result,
                error,
                parts.context().properties().name(),
                task.attempt(),
                job.begunAt(),
                doneAt,
                extras.about(
                    job.claim().facts().ticket().number(), Life.of(task.headers()), null)));
  }
}
