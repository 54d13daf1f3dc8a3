package dev.warren.worker.settle;

import dev.warren.concurrent.Threads;
import dev.warren.rabbit.Broker;
import dev.warren.rabbit.connection.AmqpMessages;
import dev.warren.rabbit.connection.Topology;
import dev.warren.rabbit.publish.PublishOutcome;
import dev.warren.rabbit.reply.ChordReplies;
import dev.warren.rabbit.reply.ReplyCoalescer;
import dev.warren.time.Deadline;
import dev.warren.transport.OwnEngine;
import dev.warren.wire.ChunkReport;
import dev.warren.wire.ReplyExtras;
import dev.warren.wire.ReplyMessage;
import dev.warren.wire.RetryBudget;
import dev.warren.wire.TaskMessage;
import dev.warren.wire.TaskStatus;
import dev.warren.wire.UnsentTask;
import dev.warren.wire.WireFormat;
import dev.warren.wire.codec.OneLine;
import dev.warren.wire.codec.WireMessage;
import dev.warren.wire.step.Life;
import dev.warren.worker.job.TaskReport;
import dev.warren.worker.job.UnwrittenBytes;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends replies to the callers of tasks. Thread-safe; never blocks. */
public final class Replies {

  private static final Logger log = LoggerFactory.getLogger(Replies.class);

  /** The interval between checks for replies without a publisher confirm. */
  private static final Duration SWEEP = Duration.ofMillis(250);

  private static final Duration STOP_TIMEOUT = Duration.ofSeconds(2);

  /** Leaves the broker time to confirm within {@link UnavailableReplyQueues#GRACE}. */
  private static final Duration COMMIT_TIMEOUT = Duration.ofSeconds(1);

  private static final Duration FALLBACK_PERIOD = Duration.ofSeconds(10);

  private final Broker broker;
  private final ReplySending.Collaborators parts;
  private final WireFormat wire;
  private final String worker;
  private final Set<String> tasksOwnQueues = ConcurrentHashMap.newKeySet();
  private final Clock clock;
  private final ScheduledExecutorService timer;
  private final StartNotices starts;
  private final UnwrittenBytes unsent = new UnwrittenBytes();
  private volatile Deadline brokerOnly = Deadline.in(Duration.ZERO); // written when a commit fails

  public Replies(
      Broker broker,
      WireFormat wire,
      Collection<String> queues,
      String worker,
      ScheduledExecutorService timer) {
    this.broker = broker;
    UnavailableReplyQueues unavailable =
        new UnavailableReplyQueues(System::nanoTime, UnavailableReplyQueues.MOST);
    this.parts =
        new ReplySending.Collaborators(
            new ReplyCoalescer(
                new ReplyCoalescer.Thrift(
                    queue -> queue.startsWith(WireFormat.STORE_REPLIES), timer),
                this::deliver,
                unavailable,
                System::nanoTime),
            unavailable,
            new ReplyQueueChecks(broker::queueState, System::nanoTime),
            new DeferredReplies(broker, this::dispatch),
            timer);
    this.wire = wire;
    this.worker = worker;
    queues.forEach(this::forbid);
    this.clock = broker.clock();
    this.timer = timer;
    this.starts = new StartNotices(timer);
  }

  /** Starts the retries of replies whose queues are unavailable. */
  public void start() {
    parts.deferred().start();
    timer.scheduleWithFixedDelay(
        this::expire, SWEEP.toMillis(), SWEEP.toMillis(), TimeUnit.MILLISECONDS);
  }

  /**
   * Marks overdue queues, but only while the broker is up: an outage says nothing about one queue.
   */
  private void expire() {
    if (broker.state() == Broker.State.UP) {
      parts.coalescer().expire(UnavailableReplyQueues.GRACE);
    }
  }

  /** Stops consuming deferred replies. Blocks for 2 s at most. */
  public void stop() {
    Threads.bounded("warren-replies-stop", STOP_TIMEOUT, parts.deferred()::stop);
    parts.checks().close();
  }

  /** The ids among these of tasks that have ended, but whose replies wait for their queues. */
  public Set<String> deferredOf(Set<String> ids) {
    return parts.deferred().heldOf(ids);
  }

  /**
   * Sends the final reply of a task. Completes after the publisher confirm, or at once if the task
   * wants no reply.
   */
  CompletableFuture<Void> end(Delivery delivery, TaskMessage task, TaskReport report) {
    if (report.status() == TaskStatus.SUCCESS && report.startedAt() != null && isOfStore(task)) {
      starts.ended(delivery, task, Duration.between(report.startedAt(), clock.instant()));
    }
    String replyTo = replyTo(task);
    return replyTo == null
        ? CompletableFuture.completedFuture(null)
        : sendFinal(delivery, replyTo, task, report, task.bundledReplies());
  }

  /** Sends a final reply, or a failure in its place if the broker refuses it as too large. */
  CompletableFuture<Void> sendFinal(
      Delivery delivery, String replyTo, TaskMessage task, TaskReport report, boolean withOthers) {
    WireMessage message = message(delivery, task, report, clock.instant());
    CompletableFuture<Void> sent =
        dispatch(delivery, new ReplySending.Reply(replyTo, message, task.id(), null, withOthers));
    var _ = unsent.add(message.body().length, CompletableFuture.anyOf(sent, delivery.done()));
    return sent.exceptionallyCompose(failure -> {
      TaskReport failed =
          TaskReport.failed("ResultNotEncodable", failure.getMessage(), report.startedAt());
      return send(delivery, replyTo, task.id(), message(delivery, task, failed, clock.instant()));
    });
  }

  /**
   * Sends the final reply of a task that will not run, because the task before it has not
   * succeeded. Completes as {@link #end} does.
   */
  CompletableFuture<Void> neverRun(Delivery delivery, UnsentTask task, TaskReport report) {
    String id = task.id();
    String replyTo = task.replyTo();
    if (id == null || replyTo == null) {
      return CompletableFuture.completedFuture(null);
    }
    ReplyMessage reply =
        new ReplyMessage(
            id, report.status(), null, report.error(), worker, 0, null, clock.instant());
    return forward(delivery, replyTo, reply);
  }

  /** Forwards a task's reply to another reply queue. Completes as {@link #end} does. */
  CompletableFuture<Void> forward(Delivery delivery, String replyTo, ReplyMessage reply) {
    return isAllowed(replyTo)
        ? send(delivery, replyTo, reply.taskId(), encode(reply, reply.taskId()))
        : CompletableFuture.completedFuture(null);
  }

  /** Sends an intermediate reply that must not be lost. Completes as {@link #end} does. */
  CompletableFuture<Void> announceConfirmed(
      Delivery delivery, TaskMessage task, TaskReport report) {
    String replyTo = listener(task);
    return replyTo == null
        ? CompletableFuture.completedFuture(null)
        : send(delivery, replyTo, task.id(), message(delivery, task, report, null));
  }

  /** Sends an intermediate reply without waiting for its publisher confirm. */
  public void announce(Delivery delivery, TaskMessage task, TaskReport report) {
    String replyTo = listener(task);
    if (replyTo != null && !parts.unavailable().contains(replyTo)) {
      // A later reply may overtake it. Only producers track starts, and they accept any order.
      Runnable send =
          () ->
              parts
                  .coalescer()
                  .publish(replyTo, message(delivery, task, report, null), isOfStore(task));
      if (report.status() == TaskStatus.STARTED && isOfStore(task)) {
        starts.started(delivery, task, send);
      } else {
        send.run();
      }
    }
  }

  private static boolean isOfStore(TaskMessage task) {
    return task.bundledReplies() && task.trackStarted();
  }

  /**
   * The queue for intermediate replies; null if there is none. A chord's queue takes final replies
   * only.
   */
  private @Nullable String listener(TaskMessage task) {
    String replyTo = replyTo(task);
    return replyTo == null || ChordReplies.isOne(replyTo) ? null : replyTo;
  }

  private @Nullable String replyTo(TaskMessage task) {
    String replyTo = task.replyTo();
    return task.wantsReply() && replyTo != null && isAllowed(replyTo) ? replyTo : null;
  }

  private WireMessage message(
      Delivery delivery, TaskMessage task, TaskReport report, @Nullable Instant doneAt) {
    TaskReport carried =
        report.result() instanceof ChunkReport chunk ? report.with(chunk.json()) : report;
    ReplyMessage reply = carried.reply(task, worker, doneAt, delivery.ticket(), delivery.lineage());
    return encode(reply, task.correlationId());
  }

  /**
   * Replies to a message that cannot be decoded, if it has an id and a reply queue. Also replies
   * for the later steps of its chain, which will never run.
   */
  CompletableFuture<Void> refuse(Delivery delivery, String detail) {
    WireMessage refused = delivery.message();
    TaskReport report = TaskReport.failed("InvalidTaskError", detail, null);
    List<CompletableFuture<Void>> sent = new ArrayList<>();
    sent.add(refuse(delivery, refused, report));
    wire.awaited(refused).forEach(task -> sent.add(neverRun(delivery, task, report)));
    return CompletableFuture.allOf(sent.toArray(CompletableFuture<?>[]::new));
  }

  private CompletableFuture<Void> refuse(
      Delivery delivery, WireMessage refused, TaskReport report) {
    String id = WireFormat.taskId(refused);
    String replyTo = refused.replyTo();
    if (id == null || replyTo == null || replyTo.isEmpty() || !isAllowed(replyTo)) {
      return CompletableFuture.completedFuture(null);
    }
    ReplyMessage reply =
        new ReplyMessage(
            id,
            report.status(),
            null,
            report.error(),
            worker,
            0,
            null,
            clock.instant(),
            new ReplyExtras(null, List.of(), RetryBudget.of(refused.headers()) != null)
                .about(delivery.ticket(), Life.of(refused.headers()), delivery.lineage()));
    String correlationId = refused.correlationId() == null ? id : refused.correlationId();
    return send(delivery, replyTo, id, encode(reply, correlationId));
  }

  /** Sends a reply. A reply that can never be encoded completes as if no one waited for it. */
  private CompletableFuture<Void> send(
      Delivery delivery, String replyTo, String taskId, WireMessage message) {
    return dispatch(delivery, new ReplySending.Reply(replyTo, message, taskId, null, false))
        .exceptionally(failure -> {
          log.error("Failed to send the reply of task {}; dropped", taskId, failure);
          return null;
        });
  }

  private CompletableFuture<Void> dispatch(ReplySending.Holder holder, ReplySending.Reply reply) {
    return ReplySending.start(holder, reply, parts);
  }

  /**
   * Gives replies to the application's own engine, whose commit stands for the broker's confirm. If
   * that fails or is slow, they take the broker as well: a second copy changes nothing.
   */
  private CompletableFuture<PublishOutcome> deliver(String queue, WireMessage message) {
    OwnEngine.Door engine = brokerOnly.hasPassed() ? broker.ownEngine().shortcut() : null;
    CompletableFuture<?> recorded = engine == null ? null : engine.reply(queue, message);
    if (recorded == null) {
      return publish(queue, message);
    }
    Runnable timeout = () -> recorded.completeExceptionally(new TimeoutException());
    if (!Threads.laterUnless(timer, COMMIT_TIMEOUT, recorded, timeout)) {
      timeout.run();
    }
    return recorded
        .thenApply(done -> PublishOutcome.ACCEPTED)
        .exceptionallyCompose(failure -> {
          brokerOnly = Deadline.in(FALLBACK_PERIOD);
          return publish(queue, message);
        });
  }

  private CompletableFuture<PublishOutcome> publish(String queue, WireMessage message) {
    return broker.publisher().publish(queue, AmqpMessages.properties(message), message.body());
  }

  private WireMessage encode(ReplyMessage reply, String correlationId) {
    return wire.writeReplyOrFailure(
        reply, AmqpMessages.fitsShortString(correlationId) ? correlationId : reply.taskId());
  }

  /** Excludes a task queue, and the queues that belong to it, as reply queues. */
  public void forbid(String queue) {
    tasksOwnQueues.addAll(
        List.of(queue, Topology.due(queue), Topology.delay(queue), Topology.dead(queue)));
  }

  /**
   * Whether a reply may go to this queue. A reply in a task queue would arrive as an invalid task.
   */
  public boolean isAllowed(String replyTo) {
    if (tasksOwnQueues.contains(replyTo) || !AmqpMessages.fitsShortString(replyTo)) {
      log.warn("no reply is sent to '{}', which is not a reply queue", OneLine.of(replyTo));
      return false;
    }
    return true;
  }

  /** Returns the final replies that the broker or the engine does not have yet. */
  UnwrittenBytes unsent() {
    return unsent;
  }
}
