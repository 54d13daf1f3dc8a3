package dev.warren.worker.settle;

import dev.warren.rabbit.connection.HostName;
import dev.warren.rabbit.connection.OncePerMinute;
import dev.warren.rabbit.connection.Topology;
import dev.warren.wire.TaskError;
import dev.warren.wire.TaskMessage;
import dev.warren.wire.TaskStatus;
import dev.warren.wire.TraceHeaders;
import dev.warren.wire.WireFormat;
import dev.warren.wire.codec.Decoded;
import dev.warren.wire.codec.OneLine;
import dev.warren.wire.codec.Timestamps;
import dev.warren.worker.event.TaskEvents;
import dev.warren.worker.execute.Outcome;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Settles each delivery according to its outcome. This is the only class that decides whether to
 * acknowledge, requeue or dead-letter. Everything here runs outside the slots and blocks none.
 *
 * <ul>
 *   <li>I2: the worker acknowledges a delivery only after the publisher confirm of its reply. A
 *       crash in between runs the task again. If a reply is unroutable, its caller is gone, and the
 *       worker acknowledges.
 *   <li>I4: a message that cannot be decoded goes to the dead-letter queue. The worker acknowledges
 *       it after the publisher confirm.
 * </ul>
 */
public final class Settlement {

  private static final Logger log = LoggerFactory.getLogger(Settlement.class);

  /** Header with the errors of earlier attempts. */
  private static final String ERRORS = "warren_errors";

  /** Header of a dead-lettered task with the last output of its child process. */
  private static final String OUTPUT = "x-warren-output";

  private static final String TOO_LARGE = "headers-too-large";
  private static final String NO_ROOM =
      "its headers are too large for the broker's frame_max: a copy that comes later would lack"
          + " them";

  private static final int MOST_ERRORS = 5;
  private static final int LONGEST_ERROR = 300;
  private static final Duration FARTHEST = Duration.ofDays(90);

  private final WireFormat wire;
  private final Republisher republisher;
  private final Replies replies;
  private final Continuations continuations;
  private final String worker;
  private final Duration unknownTaskTtl;
  private final int maxLostAttempts;
  private final Clock clock;
  private final TaskEvents events;
  private final FailureLog failures;

  public Settlement(
      WireFormat wire,
      Republisher republisher,
      Replies replies,
      Continuations continuations,
      String worker,
      Duration unknownTaskTtl,
      int maxLostAttempts,
      Clock clock,
      TaskEvents events) {
    this.wire = wire;
    this.events = events;
    this.republisher = republisher;
    this.replies = replies;
    this.continuations = continuations;
    this.worker = worker;
    this.unknownTaskTtl = unknownTaskTtl;
    this.maxLostAttempts = maxLostAttempts;
    this.clock = clock;
    this.failures = new FailureLog(new OncePerMinute());
  }

  /**
   * Settles a task that ran or was refused.
   *
   * @param startedAt when the task began to run; null if it did not
   */
  public void settle(
      Delivery delivery, TaskMessage task, Outcome outcome, @Nullable Instant startedAt) {
    switch (outcome.kind()) {
      case SUCCEEDED -> end(delivery, task, TaskStatus.SUCCESS, outcome, startedAt);
      case FAILED -> {
        failures.failed(task, outcome.error());
        end(delivery, task, TaskStatus.FAILURE, outcome, startedAt);
      }
      case EXPIRED, REVOKED -> end(delivery, task, TaskStatus.REVOKED, outcome, startedAt);
      case UNKNOWN_TASK -> defer(delivery, task, outcome);
      case ABANDONED -> {
        events.ended(delivery.queue(), task, outcome, startedAt);
        republisher.requeue(delivery);
      }
      case REPLACED -> {
        events.ended(delivery.queue(), task, outcome, startedAt);
        ackAfter(delivery, continuations.replace(delivery, task, outcome.value()));
      }
      case LOST -> lost(delivery, task, outcome);
      case RETRY -> retry(delivery, task, outcome, startedAt);
      case GAVE_UP -> {
        failures.failed(task, outcome.error());
        endKept(delivery, task, "retries-exhausted", outcome, startedAt, Map.of());
      }
      case NOT_STARTED -> {
        log.warn("task {} {} is put off: {}", task.task(), task.id(), oneLine(outcome.error()));
        republisher.requeueLater(delivery);
      }
    }
  }

  /** Dead-letters a message that is not a task, and replies if the message names a reply queue. */
  void deadLetter(Delivery delivery, Decoded<TaskMessage> undecodable) {
    Decoded.Reason reason = undecodable.reason();
    deadLetter(
        delivery, reason == null ? "unknown" : reason.code(), String.valueOf(undecodable.detail()));
  }

  /**
   * Settles a delivery that this worker failed to handle because of a bug in Warren. The first
   * time, the message is requeued for another worker. After that it is dead-lettered, so that it
   * does not circulate for ever.
   */
  public void failed(Delivery delivery, Throwable fault) {
    if (delivery.lostAttempts() == 0 && !delivery.isRedelivered()) {
      delivery.requeue();
    } else {
      deadLetter(delivery, Decoded.failed(Decoded.Reason.CANNOT_BE_HANDLED, fault.toString()));
    }
  }

  /** Requeues a task that has not begun, ahead of new ones. */
  public void requeue(Delivery delivery) {
    republisher.requeue(delivery);
  }

  /** Offers a task that waits for a slot to other workers, see {@link Republisher#offer}. */
  public CompletableFuture<Boolean> offer(Delivery delivery) {
    return republisher.offer(delivery);
  }

  /**
   * Forwards a task to another queue, which was full. A task that has waited for too long is
   * dead-lettered, and its caller gets a failure.
   */
  public void forward(Delivery delivery) {
    String target = Objects.requireNonNull(Overflow.target(delivery));
    TaskMessage task = wire.readTask(delivery.message()).value();
    if (continuations.mayWait(delivery)) {
      delivery.willComeAgain();
      ackAfter(delivery, continuations.forward(delivery, task, target));
      return;
    }
    String detail =
        "its queue '%s' had no room for it in %s".formatted(OneLine.of(target), Overflow.LONGEST);
    log.warn("dead-lettering a task: {}", detail);
    ackAfter(
        delivery,
        // An operator who requeues the message restarts its timeout.
        keepDead(delivery, "queue-full", detail, Map.of(Overflow.UNTIL, ""))
            .thenCompose(
                kept ->
                    task == null
                        ? CompletableFuture.completedFuture(null)
                        : continuations.foundNoRoom(delivery, task, detail)));
  }

  /** Dead-letters a message, and replies with a failure if the message names a reply queue. */
  public void deadLetter(Delivery delivery, String code, String detail) {
    log.warn("dead-lettering a message of '{}': {}: {}", delivery.queue(), code, detail);
    events.rejected(String.valueOf(WireFormat.taskId(delivery.message())), false);
    ackAfter(
        delivery,
        keepDead(delivery, code, detail).thenCompose(kept -> replies.refuse(delivery, detail)));
  }

  /** Ends a task whose worker was lost too often: dead-letters it and replies with a failure. */
  public void workerLost(Delivery delivery, TaskMessage task) {
    endLost(delivery, task, Outcome.workerLost(delivery.countLost()));
  }

  /** The output of a child process may hold other callers' data, so only operators see it. */
  private void endLost(Delivery delivery, TaskMessage task, Outcome outcome) {
    Map<String, Object> output =
        outcome.output() == null ? Map.of() : Map.of(OUTPUT, outcome.output());
    endKept(
        delivery,
        task,
        "worker-lost",
        outcome.withoutOutput(),
        null,
        delivery.canBeCopied(output) ? output : Map.of());
  }

  /** Dead-letters a task and replies with its failure. */
  private void endKept(
      Delivery delivery,
      TaskMessage task,
      String code,
      Outcome outcome,
      @Nullable Instant startedAt,
      Map<String, Object> headers) {
    String detail = oneLine(outcome.error());
    log.warn("dead-lettering task {} {}: {}", task.task(), task.id(), detail);
    events.ended(delivery.queue(), task, outcome, startedAt);
    TaskReport report = TaskReport.of(TaskStatus.FAILURE, outcome, startedAt);
    ackAfter(
        delivery,
        keepDead(delivery, code, detail, headers)
            .thenCompose(kept -> continuations.end(delivery, task, report)));
  }

  /** Defers a task whose {@code eta} is in the future: the broker holds it until then. */
  public void delay(Delivery delivery, Instant eta) {
    log.debug("task {} is held until {}", WireFormat.taskId(delivery.message()), eta);
    goRound(delivery, until(eta), Map.of());
  }

  /** Defers a task that exceeds the limits of its name, with jitter so that tasks spread out. */
  public void delayFor(Delivery delivery, Duration wait) {
    long spread = ThreadLocalRandom.current().nextLong(Math.max(1, wait.toMillis() / 2));
    goRound(delivery, wait.plusMillis(spread), Map.of());
  }

  /** Defers the callback of a chord; a worker checks it again after the wait. */
  void delayChord(Delivery delivery, Duration wait, Map<String, Object> headers) {
    goRound(delivery, wait, headers);
  }

  /**
   * Ends a chord whose results are complete: passes them to its callback, which any worker may run.
   *
   * @param first must complete before
   * @param header the task that the callback follows
   */
  void endChord(
      Delivery delivery,
      CompletableFuture<Void> first,
      TaskMessage header,
      List<? extends @Nullable Object> results) {
    TaskReport report = new TaskReport(TaskStatus.SUCCESS, results, null, null);
    ackAfter(delivery, first.thenCompose(done -> continuations.end(delivery, header, report)));
  }

  private void goRound(Delivery delivery, Duration wait, Map<String, Object> headers) {
    if (delivery.canBeCopied(headers)) {
      delivery.willComeAgain();
      ackAfter(delivery, republisher.delay(delivery, wait, headers));
    } else {
      deadLetter(delivery, TOO_LARGE, NO_ROOM);
    }
  }

  /**
   * Schedules a retry of a failed task; the broker holds it until then. The caller gets the time of
   * the retry first: a caller that does not know it would take the silent task for lost.
   */
  private void retry(
      Delivery delivery, TaskMessage task, Outcome outcome, @Nullable Instant startedAt) {
    Duration wait = outcome.retryAfter() == null ? Duration.ZERO : outcome.retryAfter();
    Instant eta = clock.instant().plus(wait);
    String error = oneLine(outcome.error());
    Map<String, Object> headers = new LinkedHashMap<>();
    headers.put("retries", task.retries() + 1);
    headers.put("eta", Timestamps.forCelery(eta));
    if (!delivery.canBeCopied(headers)) {
      log.warn("task {} {} cannot run again: {}", task.task(), task.id(), NO_ROOM);
      endKept(delivery, task, TOO_LARGE, outcome, startedAt, Map.of());
      return;
    }
    headers.put(ERRORS, errors(delivery, error));
    TraceHeaders.link(headers, task.headers(), delivery.message().headers());
    if (!delivery.canBeCopied(headers)) {
      headers.keySet().removeAll(List.of(ERRORS, TraceHeaders.PREVIOUS));
    }
    log.info("task {} {} failed, and runs again at {}: {}", task.task(), task.id(), eta, error);
    events.ended(delivery.queue(), task, outcome, startedAt);
    TaskReport report = TaskReport.of(TaskStatus.RETRY, outcome, startedAt).dueAt(eta);
    delivery.willComeAgain();
    ackAfter(
        delivery,
        replies
            .tell(delivery, task, report)
            .thenCompose(reported -> republisher.delay(delivery, until(eta), headers)));
  }

  /** The errors of the last attempts, for an operator who reads the dead-letter queue. */
  private static List<String> errors(Delivery delivery, String latest) {
    List<String> errors = new ArrayList<>();
    if (delivery.message().headers().get(ERRORS) instanceof List<?> earlier) {
      earlier.forEach(one -> errors.add(cut(String.valueOf(one))));
    }
    errors.add(cut(latest));
    return errors.subList(Math.max(0, errors.size() - MOST_ERRORS), errors.size());
  }

  private static String cut(String text) {
    return text.length() <= LONGEST_ERROR ? text : text.substring(0, LONGEST_ERROR) + "…";
  }

  private Duration until(Instant timestamp) {
    Instant now = clock.instant();
    Instant farthest = now.plus(FARTHEST); // the next worker then defers the task again
    return Duration.between(now, timestamp.isAfter(farthest) ? farthest : timestamp);
  }

  /** Handles the loss of a child process that ran the task: another attempt, or the end. */
  private void lost(Delivery delivery, TaskMessage task, Outcome outcome) {
    int times = delivery.countLost() + 1;
    if (times >= maxLostAttempts) {
      endLost(delivery, task, outcome.lostForGood(times));
    } else {
      log.warn("task {} {} runs again: {}", task.task(), task.id(), oneLine(outcome.error()));
      events.redelivered(delivery.queue(), task.task(), "child-lost");
      republisher.requeueLost(delivery);
    }
  }

  private CompletableFuture<Void> keepDead(Delivery delivery, String code, String detail) {
    return keepDead(delivery, code, detail, Map.of());
  }

  private CompletableFuture<Void> keepDead(
      Delivery delivery, String code, String detail, Map<String, Object> others) {
    Map<String, Object> why = new LinkedHashMap<>(others);
    events.deadLettered(delivery.queue(), WireFormat.taskName(delivery.message()), code);
    why.put("x-warren-reason", code);
    why.put("x-warren-detail", detail);
    why.put("x-warren-queue", delivery.queue());
    why.put("x-warren-worker", worker);
    why.put("x-warren-host", HostName.get());
    why.put("x-warren-time", clock.instant().toString());
    return republisher.keep(delivery, Topology.dead(delivery.queue()), why);
  }

  /** Acknowledges a delivery once {@code first} completes; requeues it if {@code first} fails. */
  private static void ackAfter(Delivery delivery, CompletableFuture<Void> first) {
    first.whenComplete(
        (done, failure) -> {
          if (failure == null) {
            delivery.ack();
          } else {
            log.error("a delivery is given back, because what must come first failed", failure);
            delivery.requeue();
          }
        });
  }

  private void end(
      Delivery delivery,
      TaskMessage task,
      TaskStatus status,
      Outcome outcome,
      @Nullable Instant startedAt) {
    events.ended(delivery.queue(), task, outcome, startedAt);
    ackAfter(
        delivery, continuations.end(delivery, task, TaskReport.of(status, outcome, startedAt)));
  }

  /** Defers an unknown task: another worker may know it, now or during a rolling deployment. */
  private void defer(Delivery delivery, TaskMessage task, Outcome outcome) {
    String why = oneLine(outcome.error());
    UnknownTaskWait wait =
        UnknownTaskWait.of(delivery.message(), task, clock.instant(), unknownTaskTtl);
    if (wait == null) {
      log.warn("task {} {} fails: {}", task.task(), task.id(), why);
      end(delivery, task, TaskStatus.FAILURE, outcome, null);
      return;
    }
    if (wait.isNews()) {
      log.warn("task {} {} waits for a worker that knows it: {}", task.task(), task.id(), why);
      replies.announce(
          delivery, task, new TaskReport(TaskStatus.RETRY, null, outcome.error(), null));
    }
    goRound(delivery, wait.pause(), wait.headers());
  }

  private static String oneLine(@Nullable TaskError error) {
    return error == null ? "" : OneLine.of(error.type() + ": " + error.message());
  }
}
