package dev.warren.engine.intake;

import dev.warren.concurrent.BackgroundLoop;
import dev.warren.engine.db.DatabaseTime;
import dev.warren.engine.db.StoreUnavailableException;
import dev.warren.engine.task.StoredTask;
import dev.warren.engine.task.TaskState;
import dev.warren.rabbit.publish.PublishOutcome;
import dev.warren.time.Deadline;
import dev.warren.wire.ReplyMessage;
import dev.warren.wire.TaskError;
import dev.warren.wire.TaskStatus;
import dev.warren.wire.codec.HintedJson;
import dev.warren.wire.codec.Json;
import dev.warren.wire.codec.Secrets;
import dev.warren.wire.codec.SubtypeNames;
import jakarta.annotation.PostConstruct;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.util.RawValue;

/**
 * Sends the final reply of a stored task to the Celery client that waits for it, at least once. One
 * thread in each engine.
 */
public final class ReplyForwarder implements AutoCloseable {

  private static final Duration BUSY_PAUSE = Duration.ofMillis(20);
  private static final Duration IDLE_PAUSE = Duration.ofMillis(250);
  private static final Duration BUSY_FOR = Duration.ofSeconds(5);
  private static final Duration LEASE = Duration.ofSeconds(10);
  private static final Duration CONFIRM_LIMIT = Duration.ofSeconds(2);
  private static final int BATCH = 200;

  private static final Logger log = LoggerFactory.getLogger(ReplyForwarder.class);

  private final Recipients store;
  private final Answers answers;
  private final Clock clock;
  private final BackgroundLoop loop = new BackgroundLoop("warren-forward", this::round);
  private Deadline busy = Deadline.in(Duration.ZERO); // the thread's

  ReplyForwarder(Recipients store, Answers answers, Clock clock) {
    this.store = store;
    this.answers = answers;
    this.clock = clock;
  }

  @PostConstruct
  void start() {
    loop.start();
  }

  /** Sends some replies that are due, on this thread. Returns whether there were any. */
  public boolean step() throws InterruptedException {
    Instant now = clock.instant();
    Instant lease = DatabaseTime.micros(now.plus(LEASE));
    List<Recipients.Due> due = store.claim(now, lease, BATCH);
    if (!due.isEmpty()) {
      store.sent(send(due), lease);
    }
    return !due.isEmpty();
  }

  private void round() throws InterruptedException {
    try {
      if (step()) {
        busy = Deadline.in(BUSY_FOR);
        return;
      }
    } catch (StoreUnavailableException e) {
      log.debug("Database unavailable; replies to Celery's clients wait", e);
    }
    loop.sleepAfterRound(busy.hasPassed() ? IDLE_PAUSE : BUSY_PAUSE);
  }

  /**
   * Returns the tasks whose reply the broker has, or whose client is gone. The others' leases end.
   */
  private Set<UUID> send(List<Recipients.Due> due) throws InterruptedException {
    List<Map.Entry<UUID, CompletableFuture<PublishOutcome>>> sent =
        due.stream()
            .map(one -> Map.entry(one.task().id(), answers.send(one.recipient(), reply(one))))
            .toList();
    Deadline deadline = Deadline.in(CONFIRM_LIMIT);
    Set<UUID> done = sent.stream().map(Map.Entry::getKey).collect(Collectors.toSet());
    for (Map.Entry<UUID, CompletableFuture<PublishOutcome>> one : sent) {
      try {
        PublishOutcome outcome = one.getValue().get(deadline.leftNanos(), TimeUnit.NANOSECONDS);
        if (outcome != PublishOutcome.ACCEPTED && outcome != PublishOutcome.UNROUTABLE) {
          done.remove(one.getKey());
        }
      } catch (ExecutionException | TimeoutException e) {
        done.remove(one.getKey());
        log.debug("Failed to send the reply of task {}; trying again later", one.getKey(), e);
      }
    }
    return done;
  }

  /** A Celery client knows neither marks of secrets nor hints. */
  private static Object forCelery(@Nullable String result) {
    return result != null && (result.contains(Secrets.MARK) || result.contains(HintedJson.MARK))
        ? SubtypeNames.in(Secrets.reveal(Json.forTrees().readTree(result)))
        : new RawValue(result);
  }

  private static ReplyMessage reply(Recipients.Due due) {
    StoredTask task = due.task();
    boolean hasValue = task.state() == TaskState.SUCCEEDED && task.result() != null;
    TaskError error =
        Objects.requireNonNullElse(
            task.error(), new TaskError("ResultLost", "the store has removed the result", null));
    TaskStatus status =
        hasValue
            ? TaskStatus.SUCCESS
            : task.state() == TaskState.REVOKED || task.state() == TaskState.EXPIRED
                ? TaskStatus.REVOKED
                : TaskStatus.FAILURE;
    return new ReplyMessage(
        due.recipient().correlationId(),
        status,
        hasValue ? forCelery(task.result()) : null,
        hasValue ? null : new TaskError(error.type(), error.message(), error.trace(), due.python()),
        task.worker(),
        task.attempts(),
        task.startedAt(),
        task.finishedAt());
  }

  @Override
  public void close() {
    loop.finish(CONFIRM_LIMIT);
  }
}
