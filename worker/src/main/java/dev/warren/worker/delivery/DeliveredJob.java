package dev.warren.worker.delivery;

import dev.warren.wire.TaskMessage;
import dev.warren.wire.TaskStatus;
import dev.warren.wire.Turn;
import dev.warren.worker.job.RunningTasks;
import dev.warren.worker.job.TaskReport;
import dev.warren.worker.settle.Delivery;
import dev.warren.worker.settle.Settlement;
import dev.warren.worker.step.StepRun;
import dev.warren.worker.telemetry.WaitTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A task that RabbitMQ has delivered. Thread-safe. */
final class DeliveredJob extends Settlement.Ending {

  private static final Logger log = LoggerFactory.getLogger(DeliveredJob.class);

  private final WaitingDeliveries.Parts parts;
  private final EarlierRuns earlierRuns;
  private final TaskMessage task;

  // Written by the thread that runs the task.
  private volatile @Nullable StepRun run;
  private volatile @Nullable Runnable interrupt;
  private volatile boolean hasCallback;
  private long beganNanos;

  DeliveredJob(
      Delivery delivery, TaskMessage task, WaitingDeliveries.Parts parts, EarlierRuns earlierRuns) {
    parts.settlement().super(delivery);
    this.task = task;
    this.parts = parts;
    this.earlierRuns = earlierRuns;
  }

  @Override
  public Delivery held() {
    return delivery;
  }

  @Override
  public String queue() {
    return delivery.queue();
  }

  @Override
  public TaskMessage task() {
    return task;
  }

  @Override
  public int bytes() {
    return delivery.message().body().length;
  }

  @Override
  public Losses losses() {
    return parts.lostAttempts().losses(delivery);
  }

  @Override
  public Turn turn() {
    return Turn.read(headers().get(Turn.HEADER));
  }

  @Override
  public @Nullable Instant unknownSince() {
    return task.unknownSince();
  }

  @Override
  public @Nullable Duration waited(Instant now) {
    return delivery.isRedelivered() || task.lostAttempts() > 0
        ? null
        : WaitTime.of(task, headers(), now);
  }

  @Override
  public Map<String, @Nullable Object> headers() {
    return delivery.message().headers();
  }

  @Override
  public long tag() {
    return delivery.tag();
  }

  @Override
  public boolean hasExpired() {
    return delivery.history().hasExpired();
  }

  @Override
  public boolean isRevoked() {
    return delivery.history().isRevoked();
  }

  @Override
  public boolean isDue() {
    return delivery.isDue();
  }

  @Override
  public boolean isOfAnotherStore(TaskMessage call) {
    return parts.lifecycle().slots().registry().isOfAnotherStore(call, delivery.message());
  }

  @Override
  public @Nullable TaskMessage callback(TaskMessage chord, BiConsumer<TaskMessage, String> failed) {
    hasCallback = true;
    return parts.chords().resolve(delivery, failed, chord);
  }

  @Override
  public boolean mayBegin() {
    return !delivery.isLastAttempt() || parts.lostAttempts().recordStart(delivery);
  }

  @Override
  public @Nullable StepRun openRun(TaskMessage call) {
    run = parts.claims().open(delivery, call);
    return run;
  }

  @Override
  public boolean granted(StepRun claimed) {
    if (!delivery.isOpen()) {
      // The claim has outlasted the channel. The redelivery outranks it, and would run beside it.
      delivery.abandon();
      return false;
    }
    delivery.forgive(claimed.grant().forgiven());
    return !parts.lostAttempts().requeueIfNotReady(delivery);
  }

  @Override
  public void begins(Runnable interruptRun) {
    interrupt = interruptRun;
    beganNanos = System.nanoTime();
  }

  @Override
  public void ends() {
    earlierRuns.ended(delivery);
    parts.ran().accept(System.nanoTime() - beganNanos);
  }

  /** Asks the store of a running task, and interrupts a run that has lost its claim. Blocks. */
  void stopIfSuperseded() {
    StepRun claimed = run;
    if (claimed != null && parts.claims().isSuperseded(delivery, claimed)) {
      log.info("task {} {} has gone to another run; interrupting this one", task.task(), task.id());
      Objects.requireNonNull(interrupt).run();
    }
  }

  @Override
  public void complete(TaskMessage call, TaskReport last) {
    if (last.status() == TaskStatus.REVOKED && last.startedAt() == null && !hasCallback) {
      parts.chords().endedUncalled(delivery, call);
      if (last.error() != null
          && last.error().message().equals("expired")
          && parts.claims().mustClaim(delivery, call)) {
        delivery.claims(); // by the reply's ticket, the store tells a duplicate from a redelivery
      }
    }
    super.complete(call, last);
  }

  @Override
  public void forget() {
    if (interrupt == null) {
      parts.claims().logStale(delivery, task);
    }
    super.forget();
  }

  /** Returns the deliveries among the running tasks. */
  static List<DeliveredJob> among(RunningTasks running) {
    return running
        .all()
        .map(RunningTasks.Run::job)
        .filter(DeliveredJob.class::isInstance)
        .map(DeliveredJob.class::cast)
        .toList();
  }
}
