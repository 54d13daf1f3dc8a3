package dev.warren.worker.local;

import dev.warren.concurrent.Threads;
import dev.warren.telemetry.WarrenTelemetry;
import dev.warren.time.Deadline;
import dev.warren.worker.ConsumedQueue;
import dev.warren.worker.WorkerProperties;
import dev.warren.worker.event.TaskEvents;
import dev.warren.worker.execute.TaskExecutor;
import dev.warren.worker.execute.TaskRegistry;
import dev.warren.worker.job.JobLifecycle;
import dev.warren.worker.slot.Slots;
import dev.warren.worker.slot.SpareSlots;
import dev.warren.worker.telemetry.WorkerTelemetry;
import java.time.Clock;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;

/** A worker of {@code Warren.local()} or of a pool: slots on queues in memory. Thread-safe. */
public final class MemoryWorker {

  private static final Duration LENDING_CHECK = Duration.ofMillis(20);
  private static final Duration STOP_TIMEOUT = Duration.ofSeconds(5);
  private static final long POLL_MILLIS = 5;

  private final MemoryHub hub;
  private final List<ConsumedQueue> queues;
  private final ScheduledExecutorService timer = Threads.scheduler("warren-settlement");
  private final Slots slots;
  private final MemorySource source;
  private final AtomicBoolean isStopping = new AtomicBoolean();
  private volatile Deadline drained = Deadline.NEVER; // the latest stop decides

  /**
   * @param executors creates the executor of the tasks, with a timer that this worker owns
   */
  public MemoryWorker(
      MemoryHub hub,
      TaskRegistry registry,
      WorkerProperties properties,
      Function<ScheduledExecutorService, TaskExecutor> executors) {
    this.hub = hub;
    this.queues = properties.consumed(hub.client().settings().defaultQueue());
    Clock clock = hub.host().clock();
    this.slots =
        new Slots(registry, executors.apply(timer), hub.revocations(), properties, timer, clock);
    TaskEvents events = new TaskEvents((type, fields) -> {}, clock, false, WorkerTelemetry.NONE);
    this.source =
        new MemorySource(
            hub,
            new JobLifecycle(slots, properties, events, WarrenTelemetry.NONE, this::takeNoMore),
            false);
  }

  /** Begins to take tasks. */
  public void start() {
    hub.add(this);
    List<String> names = queues.stream().map(ConsumedQueue::name).toList();
    SpareSlots spare = new SpareSlots(slots.threads(), LENDING_CHECK, () -> names, slots::resize);
    long period = LENDING_CHECK.toMillis();
    var _ = timer.scheduleWithFixedDelay(spare::update, period, period, TimeUnit.MILLISECONDS);
    source.serve(queues);
  }

  /** Returns the object on which this worker runs a task of a queue. */
  Optional<Object> receiver(String queue, String task) {
    return queues.stream().anyMatch(one -> one.name().equals(queue))
        ? Optional.ofNullable(slots.registry().receiverOf(task))
        : Optional.empty();
  }

  MemorySource source() {
    return source;
  }

  /** Returns whether the worker takes tasks now. */
  public boolean isReady() {
    return !isStopping.get() && slots.threads().isWithinCap();
  }

  private void takeNoMore() {
    source.serve(List.of());
    Threads.named("warren-spent").newThread(() -> stop(ChronoUnit.CENTURIES.getDuration())).start();
  }

  /**
   * Takes no more tasks, and interrupts those that run after a time. Blocks until they have ended.
   */
  public void stop(Duration drain) {
    drained = Deadline.in(drain);
    if (!isStopping.compareAndSet(false, true)) {
      return;
    }
    source.serve(List.of());
    slots.batches().waitNoMore();
    try {
      while (source.isBusy() && !drained.hasPassed()) {
        Thread.sleep(POLL_MILLIS);
      }
      slots.interrupt(STOP_TIMEOUT);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      slots.executor().close();
      timer.shutdownNow();
      hub.remove(this);
    }
  }
}
