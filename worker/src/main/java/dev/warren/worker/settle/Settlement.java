package dev.warren.worker.settle;

import dev.warren.rabbit.Broker;
import dev.warren.rabbit.publish.PublishOutcome;
import dev.warren.wire.RetryBudget;
import dev.warren.wire.TaskError;
import dev.warren.wire.TaskMessage;
import dev.warren.wire.TaskStatus;
import dev.warren.wire.Turn;
import dev.warren.wire.WireFormat;
import dev.warren.wire.celery.Signature;
import dev.warren.wire.codec.Decoded;
import dev.warren.wire.codec.OneLine;
import dev.warren.wire.step.GiveBack;
import dev.warren.wire.step.Life;
import dev.warren.worker.job.Job;
import dev.warren.worker.job.JobLifecycle;
import dev.warren.worker.job.StallSigns;
import dev.warren.worker.job.TaskReport;
import dev.warren.worker.job.UnwrittenBytes;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The ways in which a delivery ends on RabbitMQ: it is answered, delayed, requeued, forwarded or
 * dead-lettered. Thread-safe; never blocks.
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

  private final Broker broker;
  private final WireFormat wire;
  private final Republisher republisher;
  private final Replies replies;
  private final Continuations continuations;
  private final TaskDelays delays;
  private final DeadLetterPublisher deadLetters;
  private final StallSigns signs;

  public Settlement(
      Broker broker,
      WireFormat wire,
      Republisher republisher,
      Replies replies,
      Continuations continuations,
      JobLifecycle lifecycle) {
    this.broker = broker;
    this.wire = wire;
    this.republisher = republisher;
    this.replies = replies;
    this.continuations = continuations;
    this.signs = lifecycle.signs();
    this.deadLetters =
        new DeadLetterPublisher(
            republisher,
            replies,
            continuations,
            lifecycle.properties().name(),
            broker.clock(),
            lifecycle.events());
    this.delays = new TaskDelays(republisher, replies, deadLetters, broker.clock());
  }

  /** The part of a job that only publishes and acknowledges. */
  public abstract class Ending implements Job {
    protected final Delivery delivery;

    protected Ending(Delivery delivery) {
      this.delivery = delivery;
    }

    @Override
    public void report(TaskMessage task, TaskReport interim) {
      replies.announce(delivery, task, interim);
    }

    @Override
    public void complete(TaskMessage task, TaskReport last) {
      if (last.error() != null
          && last.error().type().equals(Turn.NEEDED)
          && last.result() != null) {
        delivery.willComeAgain(); // its store sends it with its limits
      }
      delivery.ackAfter(continuations.end(delivery, task, last));
    }

    @Override
    public void complete(TaskMessage task, TaskReport part, TaskReport last) {
      delivery.ackAfter(
          replies
              .announceConfirmed(delivery, task, part)
              .thenCompose(sent -> replies.end(delivery, task, last)));
    }

    @Override
    public void deadLetter(
        TaskMessage task, String reason, TaskReport last, @Nullable String output) {
      deadLetters.failed(delivery, task, reason, last, output);
    }

    @Override
    public void replace(TaskMessage task, List<Signature> steps) {
      delivery.ackAfter(continuations.replace(delivery, task, steps));
    }

    @Override
    public boolean canRetry(TaskMessage next) {
      return delivery.canBeCopied(TaskDelays.attempt(next));
    }

    @Override
    public void retry(TaskMessage task, TaskMessage next, TaskReport why) {
      delays.retry(delivery, task, next, why);
    }

    @Override
    public void defer(TaskMessage task, Duration wait) {
      delays.defer(delivery, task, wait, Map.of());
    }

    @Override
    public void deferUnknown(TaskMessage task, Instant since, Duration wait, TaskError why) {
      delays.deferUnknown(delivery, task, since, wait, why);
    }

    @Override
    public void giveBack(GiveBack why) {
      if (why.reason() == GiveBack.Reason.LOST) {
        republisher.requeueLost(delivery);
      } else if (why.delay().isZero()) {
        republisher.requeue(delivery);
      } else {
        republisher.requeueAfter(why.delay(), delivery);
      }
    }

    /** A store hears that the attempt has ended. The next one uses up no retry. */
    @Override
    public void interrupted(TaskMessage task, TaskReport why) {
      if (Life.of(task.headers()) == null || !delivery.isOpen() || !delivery.canBeCopied()) {
        republisher.requeue(delivery);
        return;
      }
      var _ = replies.announceConfirmed(delivery, task, why);
      republisher.requeue(
          delivery,
          Map.of(
              "retries", task.retries() + 1, RetryBudget.SNOOZES, RetryBudget.snoozes(task) + 1));
    }

    @Override
    public void handOver(
        TaskMessage task, Map<String, Object> headers, TaskReport waits, Consumer<String> refused) {
      if (!delivery.canBeCopied()) {
        refused.accept("its headers are too large to hand it to the engine");
        return;
      }
      String intake = broker.settings().intake();
      var _ =
          replies
              .announceConfirmed(delivery, task, waits)
              .thenCompose(told ->
                  broker
                      .publisher()
                      .publish(intake, delivery.copy(headers), delivery.message().body()))
              .whenComplete((outcome, failure) -> {
                if (outcome == PublishOutcome.ACCEPTED) {
                  passOn(delivery);
                } else if (outcome == PublishOutcome.UNROUTABLE) {
                  refused.accept("no engine has ever consumed '%s'; start one".formatted(intake));
                } else {
                  republisher.requeueLater(delivery);
                }
              });
    }

    @Override
    public void forget() {
      passOn(delivery);
    }
  }

  private static void passOn(Delivery delivery) {
    delivery.willComeAgain();
    delivery.ack();
  }

  /**
   * Settles a delivery that this worker failed to read because of a bug in Warren. The first time,
   * the message is requeued for another worker. After that it is dead-lettered, so that it does not
   * circulate for ever.
   */
  public void failed(Delivery delivery, Throwable fault) {
    if (delivery.history().lostAttempts() == 0 && !delivery.isRedelivered()) {
      delivery.requeue();
    } else {
      deadLetter(delivery, Decoded.Reason.CANNOT_BE_HANDLED.code(), OneLine.of(fault.toString()));
    }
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
