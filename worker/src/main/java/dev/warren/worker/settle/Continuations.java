package dev.warren.worker.settle;

import dev.warren.WarrenException.AccessRefusedException;
import dev.warren.WarrenException.EncodingException;
import dev.warren.logging.ErrorText;
import dev.warren.rabbit.Broker;
import dev.warren.telemetry.WarrenTelemetry;
import dev.warren.wire.TaskMessage;
import dev.warren.wire.TaskStatus;
import dev.warren.wire.UnsentTask;
import dev.warren.wire.WireFormat;
import dev.warren.wire.celery.Signature;
import dev.warren.wire.celery.Step;
import dev.warren.wire.codec.Causes;
import dev.warren.wire.codec.WireMessage;
import dev.warren.worker.job.TaskReport;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends the follow-up tasks of an ended task, and then its reply. Thread-safe; never blocks.
 *
 * <ul>
 *   <li>U1: the broker confirms the follow-up tasks before the worker sends the reply. The worker
 *       acknowledges the delivery after the publisher confirm of the reply. A crash in between runs
 *       the task again, and sends the follow-up tasks again with the same ids.
 *   <li>U2: the callers of chain steps that will not run, because an earlier step failed, also get
 *       replies.
 * </ul>
 */
public final class Continuations {

  private static final Logger log = LoggerFactory.getLogger(Continuations.class);

  private final WireFormat wire;
  private final Replies replies;
  private final Clock clock;
  private final WarrenTelemetry telemetry;
  private final ContinuationPublisher publisher;
  private final CeleryChordQueues chordQueues;
  private final boolean inheritsPriority;

  /**
   * @param ownQueues the task queues of this worker
   * @param shared the queues that Celery's workers consume, too
   * @param inheritsPriority as in {@link Continuation}
   */
  public Continuations(
      Broker broker,
      WireFormat wire,
      Replies replies,
      Set<String> ownQueues,
      SharedQueues shared,
      WarrenTelemetry telemetry,
      ScheduledExecutorService timer,
      boolean inheritsPriority) {
    this.inheritsPriority = inheritsPriority;
    this.wire = wire;
    this.replies = replies;
    this.clock = broker.clock();
    this.telemetry = telemetry;
    this.publisher = new ContinuationPublisher(broker, replies, ownQueues, shared, timer);
    this.chordQueues = new CeleryChordQueues(broker);
  }

  /** Ends a task. Completes when the broker has confirmed the follow-up tasks and the reply. */
  CompletableFuture<Void> end(Delivery delivery, TaskMessage task, TaskReport report) {
    if (!task.canvas().isFollowed()) {
      return replies.end(delivery, task, report);
    }
    return report.status() == TaskStatus.SUCCESS
        ? succeeded(delivery, task, report)
        : failed(delivery, task, report);
  }

  private CompletableFuture<Void> succeeded(
      Delivery delivery, TaskMessage task, TaskReport report) {
    CompletableFuture<Void> sent;
    try {
      sent =
          sendAll(
              delivery, task, encode(continuation(delivery, task).afterSuccess(report.result())));
    } catch (EncodingException e) {
      return failed(
          delivery,
          task,
          TaskReport.failed("ResultNotEncodable", e.getMessage(), report.startedAt()));
    }
    return sent.thenCompose(done -> endItself(delivery, task, report));
  }

  private CompletableFuture<Void> endItself(
      Delivery delivery, TaskMessage task, TaskReport report) {
    String chord = CeleryChordQueues.of(task);
    CompletableFuture<Void> counted =
        chord == null
            ? CompletableFuture.completedFuture(null)
            : chordQueues
                .declare(chord, delivery.queue())
                .thenCompose(done -> replies.sendFinal(delivery, chord, task, report, false));
    return counted.thenCompose(done -> replies.end(delivery, task, report));
  }

  /**
   * Sends tasks, after declaring the queues of their chords: a chord needs its queue before its
   * first task ends.
   */
  private CompletableFuture<Void> sendAll(
      Delivery delivery, TaskMessage task, List<EncodedCall> outgoing) {
    return chordQueues
        .declareFor(outgoing.stream().map(EncodedCall::task), delivery.queue())
        .thenCompose(done -> all(outgoing.stream().map(one -> send(delivery, one)).toList()))
        .exceptionallyCompose(failure ->
            Causes.unwrap(failure) instanceof AccessRefusedException refused
                ? notSent(delivery, task, refused)
                : CompletableFuture.failedFuture(failure));
  }

  /**
   * Sends the tasks that replace another task, which ends without a reply.
   *
   * @param steps the signatures of the replacement
   */
  CompletableFuture<Void> replace(Delivery delivery, TaskMessage task, List<Signature> steps) {
    try {
      List<Signature> chain = Replacement.of(task, steps, wire.mapper());
      List<EncodedCall> all = encode(continuation(delivery, task).inPlace(chain));
      delivery.willComeAgain();
      return sendAll(delivery, task, all);
    } catch (EncodingException e) {
      return end(delivery, task, TaskReport.failed("ArgumentsNotEncodable", e.getMessage(), null));
    }
  }

  private CompletableFuture<Void> failed(Delivery delivery, TaskMessage task, TaskReport report) {
    Continuation continuation = continuation(delivery, task);
    List<CompletableFuture<Void>> sent = new ArrayList<>();
    if (report.status() == TaskStatus.FAILURE) {
      encode(continuation.afterFailure()).forEach(one -> sent.add(send(delivery, one)));
    }
    return all(sent).thenCompose(done -> endAll(delivery, task, continuation.neverRun(), report));
  }

  /**
   * Sends the replies of a task and of the later steps that never run. The last step's reply goes
   * last, so that its caller has all earlier ones by then.
   */
  private CompletableFuture<Void> endAll(
      Delivery delivery, TaskMessage task, List<Step> neverRun, TaskReport report) {
    List<CompletableFuture<Void>> sent = new ArrayList<>();
    sent.add(endItself(delivery, task, report));
    for (Step step : neverRun) {
      if (!step.ignoreResult()) {
        sent.add(replies.neverRun(delivery, new UnsentTask(step.id(), step.replyTo()), report));
      }
      String chord = CeleryChordQueues.of(step.chord(), step.group());
      if (chord != null) { // the chord waits for the end of the chain
        sent.add(
            chordQueues
                .declare(chord, delivery.queue())
                .thenCompose(
                    done -> replies.neverRun(delivery, new UnsentTask(step.id(), chord), report)));
      }
    }
    return all(sent);
  }

  private Continuation continuation(Delivery delivery, TaskMessage task) {
    return new Continuation(task, delivery.queue(), clock.instant(), inheritsPriority);
  }

  /** An encoded task and its target queue. */
  private record EncodedCall(String queue, TaskMessage task, WireMessage message) {}

  /** Encodes all tasks before the first is sent, so that either all of them follow or none. */
  private List<EncodedCall> encode(List<Continuation.Sending> sendings) {
    return sendings.stream()
        .map(one -> new EncodedCall(one.queue(), one.task(), wire.writeTask(one.task())))
        .toList();
  }

  private CompletableFuture<Void> send(Delivery delivery, EncodedCall one) {
    return telemetry.send(
        one.queue(),
        one.message(),
        traced ->
            publisher
                .send(delivery, one.queue(), one.task(), traced)
                .exceptionallyCompose(failure -> notSent(delivery, one.task(), failure)));
  }

  /**
   * Forwards a task whose queue was full. Completes when the task has arrived, was delayed again,
   * or has failed.
   *
   * @param task null if the message cannot be decoded; the target's workers then handle it
   * @param target the target queue
   */
  CompletableFuture<Void> forward(Delivery delivery, @Nullable TaskMessage task, String target) {
    ContinuationPublisher.Message message =
        new ContinuationPublisher.Message(
            target, task, delivery.properties(), delivery.message().body());
    CompletableFuture<Void> sent = publisher.sendToOthers(delivery, message);
    return task == null
        ? sent
        : sent.exceptionallyCompose(failure -> notSent(delivery, task, failure));
  }

  /** Whether a task whose queue was full may wait longer for room. */
  boolean mayWait(Delivery delivery) {
    return publisher.mayWait(delivery.properties());
  }

  /** Ends a task whose queue was full for too long. */
  CompletableFuture<Void> foundNoRoom(Delivery delivery, TaskMessage task, String detail) {
    return failed(delivery, task, TaskReport.failed("OperationalError", detail, null));
  }

  /**
   * Fails a task that cannot be sent. No one else would reply to its caller, or to the callers of
   * later steps.
   */
  private CompletableFuture<Void> notSent(Delivery delivery, TaskMessage task, Throwable failure) {
    String why = ErrorText.of(failure);
    log.warn("Failed to send follow-up task {} {}: {}", task.task(), task.id(), why);
    return foundNoRoom(delivery, task, why);
  }

  private static CompletableFuture<Void> all(List<CompletableFuture<Void>> sent) {
    return CompletableFuture.allOf(sent.toArray(CompletableFuture<?>[]::new));
  }
}
