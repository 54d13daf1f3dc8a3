package dev.warren.worker.settle;

import dev.warren.logging.OncePerMinute;
import dev.warren.wire.ChunkReport;
import dev.warren.wire.TaskError;
import dev.warren.wire.TaskMessage;
import dev.warren.wire.TaskStatus;
import dev.warren.wire.WireFormat;
import dev.warren.wire.codec.Decoded;
import dev.warren.wire.codec.OneLine;
import dev.warren.worker.WorkerProperties;
import dev.warren.worker.event.TaskEvents;
import dev.warren.worker.execute.ChunkOutcome;
import dev.warren.worker.execute.Outcome;
import dev.warren.worker.execute.TaskRateLimit;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Settles each delivery according to its outcome: replies and acknowledges, retries ({@link
 * TaskRetries}), delays ({@link TaskDelays}), requeues, or dead-letters ({@link
 * DeadLetterPublisher}). Thread-safe; never blocks.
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

  private final WireFormat wire;
  private final Republisher republisher;
  private final Replies replies;
  private final Continuations continuations;
  private final TaskRetries retries;
  private final TaskDelays delays;
  private final DeadLetterPublisher deadLetters;
  private final int maxLostAttempts;
  private final TaskEvents events;
  private final StallSigns signs;
  private final OncePerMinute logLimit = new OncePerMinute();
  private final FailureLog failures = new FailureLog(new OncePerMinute());

  /**
   * @param properties the worker's name and its limits for lost and unknown tasks
   */
  public Settlement(
      WireFormat wire,
      Republisher republisher,
      Replies replies,
      Continuations continuations,
      WorkerProperties properties,
      Clock clock,
      TaskEvents events) {
    this.wire = wire;
    this.events = events;
    this.signs = new StallSigns(clock);
    this.republisher = republisher;
    this.replies = replies;
    this.continuations = continuations;
    this.maxLostAttempts = properties.maxLostAttempts();
    this.deadLetters =
        new DeadLetterPublisher(
            republisher, replies, continuations, properties.name(), clock, events);
    this.delays =
        new TaskDelays(republisher, replies, deadLetters, properties.unknownTaskTtl(), clock);
    this.retries = new TaskRetries(replies, delays, deadLetters, clock, events);
  }

  /**
   * Settles a task that ran or was refused.
   *
   * @param startedAt when the task began to run; null if it did not
   */
  public void settle(
      Delivery delivery, TaskMessage task, Outcome ofTheRun, @Nullable Instant startedAt) {
    Outcome outcome = delivery.meaning(ofTheRun);
    signs.settled(delivery.queue(), task.task(), outcome, startedAt);
    switch (outcome.kind()) {
      case SUCCEEDED -> {
        if (outcome.value() instanceof ChunkOutcome chunk) {
          endChunk(delivery, task, chunk, startedAt);
        } else {
          end(delivery, task, TaskStatus.SUCCESS, outcome, startedAt);
        }
      }
      case FAILED -> {
        failures.failed(task, outcome.error());
        end(delivery, task, TaskStatus.FAILURE, outcome, startedAt);
      }
      case EXPIRED, REVOKED -> end(delivery, task, TaskStatus.REVOKED, outcome, startedAt);
      case UNKNOWN_TASK -> {
        if (!delays.delayUnknown(delivery, task, outcome)) {
          log.warn(
              "task {} {} fails: {}", task.task(), task.id(), FailureLog.line(outcome.error()));
          end(delivery, task, TaskStatus.FAILURE, outcome, null);
        }
      }
      case ABANDONED -> {
        events.ended(delivery.queue(), task, outcome, startedAt);
        republisher.requeue(delivery, retries.interrupted(delivery, task, outcome, startedAt));
      }
      case REPLACED -> {
        events.ended(delivery.queue(), task, outcome, startedAt);
        delivery.ackAfter(continuations.replace(delivery, task, outcome.value()));
      }
      case SUSPENDED -> {
        events.ended(delivery.queue(), task, outcome, startedAt);
        delivery.willComeAgain();
        delivery.ack();
      }
      case LOST -> lost(delivery, task, outcome);
      case RETRY -> retries.schedule(delivery, task, outcome, startedAt);
      case GAVE_UP -> {
        failures.failed(task, outcome.error());
        TaskError error = outcome.error();
        boolean isUndecodable = error != null && error.type().equals(TaskError.NOT_DECODABLE);
        deadLetters.failed(
            delivery,
            task,
            isUndecodable ? "undecodable-payload" : "retries-exhausted",
            outcome,
            startedAt);
      }
      case NOT_STARTED -> {
        log.atLevel(logLimit.tryAcquire(task.task()) ? Level.WARN : Level.DEBUG)
            .log(
                "task {} {} is deferred: {}",
                task.task(),
                task.id(),
                FailureLog.line(outcome.error()));
        republisher.requeueLater(delivery);
      }
    }
  }

  public StallSigns signs() {
    return signs;
  }

  private void end(
      Delivery delivery,
      TaskMessage task,
      TaskStatus status,
      Outcome outcome,
      @Nullable Instant startedAt) {
    events.ended(delivery.queue(), task, outcome, startedAt);
    delivery.ackAfter(continuations.end(delivery, task, TaskReport.of(status, outcome, startedAt)));
  }

  /** Replies to the pool that has sent a chunk. A report is confirmed before the next is sent. */
  private void endChunk(
      Delivery delivery, TaskMessage task, ChunkOutcome chunk, @Nullable Instant startedAt) {
    failures.itemEnded(task, chunk);
    Outcome next = chunk.next();

    events.ended(
        delivery.queue(),
        task,
        next != null && next.kind() == Outcome.Kind.FAILED
            ? next
            : new Outcome(Outcome.Kind.SUCCEEDED, null, null),
        startedAt);
    List<ChunkReport> reports = chunk.reports();
    CompletableFuture<Void> earlier =
        reports.size() == 1
            ? CompletableFuture.completedFuture(null)
            : replies.announceConfirmed(
                delivery,
                task,
                new TaskReport(TaskStatus.PROGRESS, reports.get(0).json(), null, startedAt));
    TaskReport last =
        new TaskReport(TaskStatus.SUCCESS, reports.get(reports.size() - 1).json(), null, startedAt);
    delivery.ackAfter(earlier.thenCompose(sent -> replies.end(delivery, task, last)));
  }

  /** Handles the loss of a child process that ran the task: another attempt, or the end. */
  private void lost(Delivery delivery, TaskMessage task, Outcome outcome) {
    int times = delivery.countCharged() + 1;
    if (times >= maxLostAttempts) {
      lostTooOften(delivery, task, outcome.lostForGood(times));
    } else {
      failures.lost(task, outcome);
      events.redelivered(delivery.queue(), task.task(), "child-lost");
      republisher.requeueLost(delivery);
    }
  }

  /**
   * Settles a delivery that this worker failed to handle because of a bug in Warren. The first
   * time, the message is requeued for another worker. After that it is dead-lettered, so that it
   * does not circulate for ever.
   */
  public void failed(Delivery delivery, Throwable fault) {
    if (delivery.history().lostAttempts() == 0 && !delivery.isRedelivered()) {
      delivery.requeue();
    } else {
      deadLetter(delivery, Decoded.Reason.CANNOT_BE_HANDLED.code(), OneLine.of(fault.toString()));
    }
  }

  /** Requeues a task that has not begun, ahead of new ones. */
  public void requeue(Delivery delivery) {
    republisher.requeue(delivery);
  }

  /** As {@link #requeue}, after a short pause. */
  public void requeueLater(Delivery delivery) {
    republisher.requeueLater(delivery);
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
    signs.handled(delivery.queue());
    String target = Objects.requireNonNull(ContinuationPublisher.target(delivery));
    TaskMessage task = wire.readTask(delivery.message()).value();
    if (continuations.mayWait(delivery)) {
      delivery.willComeAgain();
      delivery.ackAfter(continuations.forward(delivery, task, target));
      return;
    }
    String detail =
        "its queue '%s' had no room for it in %s"
            .formatted(OneLine.of(target), ContinuationPublisher.LONGEST);
    log.warn("dead-lettering a task: {}", detail);
    delivery.ackAfter(
        // An operator who requeues the message restarts its timeout.
        deadLetters
            .publish(delivery, "queue-full", detail, Map.of(ContinuationPublisher.UNTIL, ""))
            .thenCompose(kept ->
                task == null
                    ? CompletableFuture.completedFuture(null)
                    : continuations.foundNoRoom(delivery, task, detail)));
  }

  /** Dead-letters a message, and replies with a failure if the message names a reply queue. */
  public void deadLetter(Delivery delivery, String code, String detail) {
    signs.handled(delivery.queue());
    deadLetters.invalid(delivery, code, detail);
  }

  /** Ends a task whose worker was lost too often: dead-letters it and replies with a failure. */
  public void workerLost(Delivery delivery, TaskMessage task) {
    lostTooOften(delivery, task, Outcome.workerLost(delivery.countCharged()));
  }

  private void lostTooOften(Delivery delivery, TaskMessage task, Outcome outcome) {
    Outcome again = outcome.retriedByTheStore(task);
    if (again == null && delivery.meaning(outcome).isHeld()) {
      retries.schedule(delivery, task, delivery.meaning(outcome.withoutOutput()), null);
    } else if (again == null) {
      deadLetters.lost(delivery, task, outcome);
    } else {
      retries.schedule(delivery, task, again, null);
    }
  }

  /** Defers a task whose {@code eta} is in the future: the broker holds it until then. */
  public void delay(Delivery delivery, Instant eta) {
    signs.handled(delivery.queue());
    delays.delayUntil(delivery, eta);
  }

  /** Defers a task that exceeds the limits of its name, with jitter so that tasks spread out. */
  public void delayFor(Delivery delivery, TaskMessage task, Duration wait) {
    signs.handled(delivery.queue());
    delays.defer(delivery, task, TaskRateLimit.spread(wait), Map.of());
  }

  /** Defers the callback of a chord; a worker checks it again after the wait. */
  void delayChord(Delivery delivery, Duration wait, Map<String, Object> headers) {
    signs.handled(delivery.queue());
    delays.delay(delivery, wait, headers);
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
    delivery.ackAfter(first.thenCompose(done -> continuations.end(delivery, header, report)));
  }

  /** As {@link UnwrittenBytes#awaitRoom}, for the replies of deliveries. */
  public void awaitRoom(BooleanSupplier isPointless) {
    replies.unsent().awaitRoom(isPointless);
  }
}
