package dev.warren.test.memory;

import dev.warren.rabbit.connection.Threads;
import dev.warren.wire.ReplyExtras;
import dev.warren.wire.ReplyMessage;
import dev.warren.wire.RetryBudget;
import dev.warren.wire.TaskIds;
import dev.warren.wire.TaskMessage;
import dev.warren.wire.TaskStatus;
import dev.warren.wire.WireFormat;
import dev.warren.wire.celery.Signature;
import dev.warren.wire.celery.Step;
import dev.warren.wire.codec.Decoded;
import dev.warren.wire.codec.Timestamps;
import dev.warren.wire.codec.WireMessage;
import dev.warren.wire.step.StepAnswer;
import dev.warren.wire.step.StepRequest;
import dev.warren.wire.step.Ticket;
import dev.warren.worker.execute.Outcome;
import dev.warren.worker.execute.StepLine;
import dev.warren.worker.execute.StepRun;
import dev.warren.worker.execute.TaskRegistry;
import dev.warren.worker.execute.TaskRules;
import dev.warren.worker.execute.ThreadExecutor;
import dev.warren.worker.execute.WorkerTasks;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Runs messages with a worker's own executor, and settles them as a worker does. Thread-safe. */
final class MemoryWorker implements AutoCloseable {

  private final MemoryBroker broker;
  private final WireFormat wire;
  private final Faults faults;
  private final Function<StepRequest, StepAnswer> store;
  private final Supplier<WorkerTasks> tasks;
  private final ScheduledExecutorService timer = Threads.scheduler("warren-test-limits");
  private final Set<String> revoked = ConcurrentHashMap.newKeySet();

  MemoryWorker(
      MemoryBroker broker,
      WireFormat wire,
      Faults faults,
      Supplier<WorkerTasks> tasks,
      Function<StepRequest, StepAnswer> store) {
    this.store = store;
    this.broker = broker;
    this.wire = wire;
    this.faults = faults;
    this.tasks = tasks;
  }

  void revoke(String id) {
    revoked.add(id);
  }

  /**
   * Puts a message into a queue. Nothing runs in a queue that this application does not consume.
   *
   * @param replies receives each reply, as it would arrive from the wire
   */
  void send(String queue, WireMessage message, Consumer<ReplyMessage> replies) {
    TaskMessage task = read(message);
    broker.add(
        task.eta(),
        task.priority(),
        isResumed(message) ? "" : task.task(), // many runs of one task are no loop
        () -> {
          if (faults.isAway()) {
            faults.holdUntilHealed(() -> send(queue, message, replies));
          } else if (tasks.get().queues().contains(queue)) {
            deliver(queue, message, replies);
          }
        });
  }

  private TaskMessage read(WireMessage message) {
    Decoded<TaskMessage> task = wire.readTask(message);
    return Objects.requireNonNull(task.value(), task.detail());
  }

  private void deliver(String queue, WireMessage message, Consumer<ReplyMessage> replies) {
    TaskMessage task = read(message);
    if (revoked.contains(task.id())
        || (task.expires() != null && task.expires().isBefore(broker.now()))) {
      reply(
          task,
          TaskStatus.REVOKED,
          revoked.contains(task.id()) ? Outcome.revoked() : Outcome.expired(),
          replies);
      return;
    }
    if (tasks.get().registry().isDurable(task.task())
        && MemoryStore.RESULTS.equals(task.replyTo())) {
      deliverDurable(queue, message, replies);
      return;
    }
    Outcome outcome = run(task, replies);
    if (faults.takeLoss()) {
      send(queue, with(message, WireFormat.LOST_ATTEMPTS, task.lostAttempts() + 1), replies);
      return;
    }
    settle(queue, message, outcome, replies);
    if (faults.deliversTwice()) {
      run(task, ignored -> {}); // a caller ignores all but the first reply
    }
  }

  private boolean isResumed(WireMessage message) {
    return message.headers().containsKey(Ticket.DISPATCH)
        || (faults.crashesAtSteps() && message.headers().containsKey(WireFormat.LOST_ATTEMPTS));
  }

  /** The store would refuse the claim of a second delivery, so there is none. */
  private void deliverDurable(String queue, WireMessage message, Consumer<ReplyMessage> replies) {
    TaskMessage task = read(message);
    Ticket ticket = Ticket.of(message.headers(), task.lostAttempts());
    Consumer<ReplyMessage> ticketed =
        reply ->
            replies.accept(
                new ReplyMessage(
                    reply.taskId(),
                    reply.status(),
                    reply.result(),
                    reply.error(),
                    reply.worker(),
                    reply.attempt(),
                    reply.startedAt(),
                    reply.doneAt(),
                    reply.extras().about(ticket.number(), null)));
    CrashingRun line = new CrashingRun(store, faults);
    StepRun steps = new StepRun(UUID.fromString(task.id()), wire, line, () -> {});
    Outcome outcome =
        steps.claim(
            new StepRequest.RunClaim(
                ticket, task.lostAttempts(), task.task(), "test", broker.now()));
    TaskMessage counted = outcome == null ? steps.counted(task) : task;
    if (outcome == null) {
      outcome = steps.ended(StepLine.during(steps, () -> run(counted, ticketed)));
    }
    if (line.hasCrashed() || faults.takeLoss()) {
      send(queue, with(message, WireFormat.LOST_ATTEMPTS, task.lostAttempts() + 1), replies);
    } else if (outcome.kind() != Outcome.Kind.SUSPENDED) {
      reply(
          counted,
          outcome.kind() == Outcome.Kind.SUCCEEDED ? TaskStatus.SUCCESS : TaskStatus.FAILURE,
          outcome,
          ticketed);
    }
  }

  private Outcome run(TaskMessage task, Consumer<ReplyMessage> replies) {
    TaskRegistry registry = tasks.get().registry();
    ThreadExecutor threads = new ThreadExecutor(registry, timer);
    TaskRules rules = registry.rulesOf(task.task());
    TaskMessage limited =
        rules == null
            ? task
            : task.softlyLimitedTo(
                    task.softTimeLimit() == null ? rules.softTimeLimit() : task.softTimeLimit())
                .limitedTo(task.timeLimit() == null ? rules.timeLimit() : task.timeLimit());
    return threads.run(
        limited,
        () -> false,
        progress ->
            reply(
                task,
                TaskStatus.PROGRESS,
                new Outcome(Outcome.Kind.SUCCEEDED, progress, null),
                replies));
  }

  private void settle(
      String queue, WireMessage message, Outcome outcome, Consumer<ReplyMessage> replies) {
    TaskMessage task = read(message);
    switch (outcome.kind()) {
      case SUCCEEDED -> reply(task, TaskStatus.SUCCESS, outcome, replies);
      case RETRY -> {
        if (RetryBudget.of(task.headers()) != null) {
          reply(task, TaskStatus.FAILURE, outcome, replies);
        } else {
          reply(task, TaskStatus.RETRY, outcome, replies);
          send(
              queue,
              with(
                  with(message, "retries", task.retries() + 1),
                  "eta",
                  Timestamps.forCelery(Objects.requireNonNull(dueAgain(outcome)))),
              replies);
        }
      }
      case REPLACED -> replace(queue, task, outcome, replies);
      case UNKNOWN_TASK ->
          throw new AssertionError(
              "task %s goes nowhere: %s"
                  .formatted(task.task(), Objects.requireNonNull(outcome.error()).message()));
      default -> reply(task, TaskStatus.FAILURE, outcome, replies);
    }
  }

  private @Nullable Instant dueAgain(Outcome outcome) {
    return outcome.retryAfter() == null ? null : broker.now().plus(outcome.retryAfter());
  }

  private static WireMessage with(WireMessage message, String header, Object value) {
    Map<String, @Nullable Object> headers = new LinkedHashMap<>(message.headers());
    headers.put(header, value);
    return message.withHeaders(headers);
  }

  private void reply(
      TaskMessage task, TaskStatus status, Outcome outcome, Consumer<ReplyMessage> replies) {
    ReplyExtras extras =
        new ReplyExtras(dueAgain(outcome), List.of(), RetryBudget.of(task.headers()) != null);
    ReplyMessage reply =
        new ReplyMessage(
            task.id(),
            status,
            outcome.value(),
            outcome.error(),
            "test",
            task.attempt(),
            broker.now(),
            broker.now(),
            extras);
    replies.accept(
        Objects.requireNonNull(wire.readReply(wire.writeReplyOrFailure(reply, task.id())).value()));
  }

  /**
   * Runs the steps in turn, each with the result of the one before. The last one answers for the
   * task.
   */
  private void replace(
      String queue, TaskMessage task, Outcome outcome, Consumer<ReplyMessage> replies) {
    CompletableFuture<@Nullable ReplyMessage> last = CompletableFuture.completedFuture(null);
    for (Object step : (List<?>) Objects.requireNonNull(outcome.value())) {
      last =
          last.thenCompose(
              before ->
                  before == null || before.status() == TaskStatus.SUCCESS
                      ? step(queue, task, (Signature) step, before)
                      : CompletableFuture.completedFuture(before));
    }
    var unused =
        last.thenAccept(
            end ->
                reply(
                    task,
                    Objects.requireNonNull(end).status(),
                    new Outcome(Outcome.Kind.SUCCEEDED, end.result(), end.error()),
                    replies));
  }

  private CompletableFuture<@Nullable ReplyMessage> step(
      String queue, TaskMessage replaced, Signature signature, @Nullable ReplyMessage before) {
    if (signature.isChord()) {
      return group(
          queue, replaced, (List<?>) Objects.requireNonNull(signature.kwargs().get("header")));
    }
    Step step =
        Step.of(
            Objects.requireNonNull(
                WireFormat.readSignature(wire.mapper().valueToTree(signature)).value()));
    List<@Nullable Object> args = new ArrayList<>(signature.args());
    if (before != null && !signature.immutable()) {
      args.add(0, before.result());
    }
    Map<String, @Nullable Object> headers = new LinkedHashMap<>(replaced.headers());
    headers.remove(RetryBudget.HEADER);
    headers.putAll(step.headers());
    CompletableFuture<@Nullable ReplyMessage> end = new CompletableFuture<>();
    send(
        Objects.requireNonNullElse(step.queue(), queue),
        wire.writeTask(
            TaskMessage.of(TaskIds.next(), signature.task(), args, signature.kwargs())
                .withHeaders(headers)),
        reply -> {
          if (reply.status().isTerminal()) {
            end.complete(reply);
          }
        });
    return end;
  }

  private CompletableFuture<@Nullable ReplyMessage> group(
      String queue, TaskMessage replaced, List<?> members) {
    List<CompletableFuture<@Nullable ReplyMessage>> all =
        members.stream().map(member -> step(queue, replaced, (Signature) member, null)).toList();
    return CompletableFuture.allOf(all.toArray(CompletableFuture<?>[]::new))
        .thenApply(
            done -> {
              List<ReplyMessage> ends =
                  all.stream().map(end -> Objects.requireNonNull(end.join())).toList();
              return ends.stream()
                  .filter(end -> end.status() != TaskStatus.SUCCESS)
                  .findFirst()
                  .orElseGet(
                      () ->
                          new ReplyMessage(
                              replaced.id(),
                              TaskStatus.SUCCESS,
                              ends.stream().map(ReplyMessage::result).toList(),
                              null,
                              null,
                              0,
                              null,
                              null));
            });
  }

  @Override
  public void close() {
    timer.shutdownNow();
  }
}
