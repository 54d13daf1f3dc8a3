package dev.warren.engine.observe;

import dev.warren.concurrent.SerialScheduler;
import dev.warren.engine.worker.KnownWorker;
import dev.warren.time.Deadline;
import dev.warren.wire.celery.ControlRequest;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Asks all workers to send the events of their tasks: every 5 s, and within a second when a new
 * worker is there. The repetition reaches workers that did not listen yet, or have restarted under
 * their old name. Workers that send events already ignore it.
 */
final class EventSwitch implements AutoCloseable {

  private static final Duration CHECK = Duration.ofSeconds(1);
  private static final Duration REPEAT = Duration.ofSeconds(5);

  private final Supplier<List<KnownWorker>> workers;
  private final Consumer<ControlRequest> control;
  private final LongSupplier nanoTime;
  private final SerialScheduler thread = new SerialScheduler("warren-enable-events");

  // used by the thread only
  private Set<String> asked = Set.of();
  private Deadline repeat;

  /**
   * @param workers the workers that may run tasks
   * @param control sends a command; must not block
   * @param nanoTime a clock that behaves like {@link System#nanoTime}
   */
  EventSwitch(
      Supplier<List<KnownWorker>> workers,
      Consumer<ControlRequest> control,
      LongSupplier nanoTime) {
    this.workers = workers;
    this.control = control;
    this.nanoTime = nanoTime;
    this.repeat = Deadline.in(Duration.ZERO, nanoTime);
  }

  void start() {
    thread.nowAndEvery(CHECK, this::check);
  }

  /** Sends the command if it is time. */
  void check() {
    Set<String> now = workers.get().stream().map(KnownWorker::name).collect(Collectors.toSet());
    if (repeat.hasPassed() || !asked.containsAll(now)) {
      control.accept(ControlRequest.toAll("enable_events", Map.of(), null));
      repeat = Deadline.in(REPEAT, nanoTime);
    }
    asked = now;
  }

  @Override
  public void close() {
    thread.close();
  }
}
