package dev.warren.worker.local;

import dev.warren.WarrenException.EncodingException;
import dev.warren.logging.ErrorText;
import dev.warren.rabbit.connection.Topology;
import dev.warren.transport.DeadLetter;
import dev.warren.transport.LocalEngine;
import dev.warren.wire.ChunkReport;
import dev.warren.wire.ReplyMessage;
import dev.warren.wire.RetryBudget;
import dev.warren.wire.TaskError;
import dev.warren.wire.TaskMessage;
import dev.warren.wire.Turn;
import dev.warren.wire.celery.Signature;
import dev.warren.wire.codec.PackedValues;
import dev.warren.wire.codec.WireMessage;
import dev.warren.wire.step.GiveBack;
import dev.warren.worker.job.FailureLog;
import dev.warren.worker.job.JobLifecycle;
import dev.warren.worker.job.OwnedJob;
import dev.warren.worker.job.TaskReport;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.json.JsonMapper;

/** A task that a slot has taken from a queue in memory. Thread-safe; never blocks. */
final class MemoryJob extends OwnedJob {

  private static final Logger log = LoggerFactory.getLogger(MemoryJob.class);

  final TaskQueue.Entry entry;
  private final MemoryHub hub;
  private @Nullable TaskMessage delivered; // made once; immutable, so a race does no harm

  MemoryJob(TaskQueue.Entry entry, MemoryHub hub, JobLifecycle lifecycle) {
    super(lifecycle);
    this.entry = entry;
    this.hub = hub;
  }

  @Override
  public String queue() {
    return entry.queue().name;
  }

  @Override
  public TaskMessage task() {
    TaskMessage task = delivered;
    if (task == null) {
      task = entry.task().deliveredAs(entry.queue().delivery);
      delivered = task;
    }
    return task;
  }

  @Override
  public int bytes() {
    return entry.bytes();
  }

  @Override
  public Losses losses() {
    return new Losses(entry.task().lostAttempts(), entry.task().lostAttempts(), true);
  }

  @Override
  public Turn turn() {
    return Turn.read(null);
  }

  @Override
  public @Nullable Instant unknownSince() {
    return entry.unknownSince();
  }

  @Override
  public @Nullable Duration waited(Instant now) {
    return isRedelivered() ? null : Duration.ofNanos(System.nanoTime() - entry.dueNanos());
  }

  @Override
  public void report(TaskMessage task, TaskReport interim) {
    hub.replies().send(task.replyTo(), reply(task, interim, null));
  }

  @Override
  public void complete(TaskMessage task, TaskReport last) {
    ReplyMessage reply = reply(task, last, hub.host().clock().instant());
    end(() -> hub.replies().end(queue(), task, reply));
  }

  /** The caller gets a value that nobody else has. */
  private ReplyMessage reply(TaskMessage task, TaskReport report, @Nullable Instant doneAt) {
    TaskReport carried;
    try {
      carried = report.with(report.error() == null ? copy(report.result()) : null);
    } catch (EncodingException e) {
      log.warn("task {} {} failed: {}", task.task(), task.id(), e.getMessage());
      carried = TaskReport.failed("ResultNotEncodable", e.getMessage(), report.startedAt());
    }
    return carried.reply(task, lifecycle.properties().name(), doneAt, null, null);
  }

  private Object copy(@Nullable Object result) {
    if (result instanceof ChunkReport chunk) {
      // The caller finds the blobs of a result in its JSON.
      JsonMapper mapper = wire().mapper();
      return wire().payloads().hasCodecs()
          ? mapper.readTree(mapper.writeValueAsBytes(chunk.json()))
          : chunk;
    }
    if (result instanceof PackedValues packed) {
      return packed.get(0);
    }
    PackedValues copy = wire().pack();
    copy.append("the result", result);
    return copy.get(0);
  }

  @Override
  public void deadLetter(
      TaskMessage task, String reason, TaskReport last, @Nullable String output) {
    String detail = FailureLog.line(last.error());
    Map<String, Object> why =
        new HashMap<>(
            DeadLetter.headers(
                reason,
                detail,
                queue(),
                lifecycle.properties().name(),
                hub.host().clock().instant()));
    if (output != null) {
      why.put(DeadLetter.OUTPUT, output);
    }
    boolean isKept =
        !Topology.isPoolQueue(queue()) && hub.host().keepDeadLetter(queue(), () -> message(why));
    if (isKept) {
      lifecycle.events().deadLettered(queue(), task.task(), reason);
    }
    log.warn(
        isKept ? "dead-lettering task {} {}: {}" : "task {} {} fails for good: {}",
        task.task(),
        task.id(),
        detail);
    complete(task, last);
  }

  private WireMessage message(Map<String, Object> more) {
    WireMessage message = message();
    Map<String, @Nullable Object> headers = new LinkedHashMap<>(message.headers());
    headers.putAll(more);
    return message.withHeaders(headers);
  }

  @Override
  public void replace(TaskMessage task, List<Signature> steps) {
    end(() -> hub.replies().replace(queue(), task, steps));
  }

  @Override
  public void retry(TaskMessage task, TaskMessage next, TaskReport why) {
    report(task, why);
    // The queue keeps the time, and the attempt begins its own trace.
    TaskMessage again = entry.task().retriedTimes(next.retries());
    int snoozes = RetryBudget.snoozes(next);
    Duration wait = Duration.between(hub.host().clock().instant(), next.eta());
    delay(entry.with(snoozes == 0 ? again : again.withHeader(RetryBudget.SNOOZES, snoozes)), wait);
  }

  @Override
  public void deferUnknown(TaskMessage task, Instant since, Duration wait, TaskError why) {
    delay(
        new TaskQueue.Entry(entry.queue(), entry.task(), entry.bytes(), since, entry.dueNanos()),
        wait);
  }

  private void delay(TaskQueue.Entry later, Duration wait) {
    end(() -> hub.queues().delay(later, wait));
  }

  @Override
  public void giveBack(GiveBack why) {
    TaskMessage task = entry.task();
    TaskQueue.Entry again =
        why.reason() == GiveBack.Reason.LOST
            ? entry.with(task.withLostAttempts(task.lostAttempts() + 1))
            : entry;
    if (why.delay().isZero()) {
      end(() -> hub.queues().giveBack(List.of(again)));
    } else {
      delay(again, why.delay());
    }
  }

  @Override
  public void handOver(
      TaskMessage task, Map<String, Object> headers, TaskReport waits, Consumer<String> refused) {
    LocalEngine engine = hub.host().engine();
    if (engine == null) {
      refused.accept(
          "only an engine keeps those, and this process has no engine; use warren-spring-boot-starter, or remove the limits");
      return;
    }
    report(task, waits);
    var _ =
        engine
            .adopt(message(headers))
            .whenComplete((stored, failure) -> {
              if (failure == null) {
                forget();
              } else {
                refused.accept("the engine has not taken it: " + ErrorText.of(failure));
              }
            });
  }

  @Override
  public void forget() {
    end(() -> {});
  }

  private void end(Runnable move) {
    if (takeEnd()) {
      try {
        move.run();
      } finally {
        done().complete(null);
      }
    }
  }
}
