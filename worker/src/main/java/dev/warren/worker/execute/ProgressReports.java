package dev.warren.worker.execute;

import dev.warren.Progress;
import dev.warren.concurrent.Threads;
import java.time.Duration;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Limits the rate of a running task's progress reports. Thread-safe; never blocks, never throws.
 *
 * <ul>
 *   <li>R1: there is a {@link #PAUSE} between two reports, and before the first. So a short task,
 *       for instance a small chunk, sends no reports.
 *   <li>R2: the latest report is always sent, at the latest when the pause is over, unless the task
 *       ends first.
 *   <li>R3: no report is sent after {@link #close} has returned, so that the final reply comes
 *       last.
 * </ul>
 */
public final class ProgressReports implements Consumer<Progress>, AutoCloseable {

  /** The minimum time between two reports of a task. */
  static final Duration PAUSE = Duration.ofMillis(100);

  private static final Logger log = LoggerFactory.getLogger(ProgressReports.class);

  private final LongSupplier nanos;
  private final Alarm alarm;

  /** The latest unsent report. While there is one, the alarm is set, or about to be. */
  private final AtomicReference<@Nullable Progress> latest = new AtomicReference<>();

  private @Nullable Consumer<Progress> send; // null once closed; guarded by this
  private long lastSent; // guarded by this

  /** Runs an action once after a pause, on a thread that must not be blocked. */
  @FunctionalInterface
  interface Alarm {
    /** May throw if the alarm is shut down. */
    void after(Duration pause, Runnable action);
  }

  /** Creates reports whose pauses end on a timer. */
  public ProgressReports(Consumer<Progress> send, ScheduledExecutorService timer) {
    this(
        send,
        System::nanoTime,
        (pause, action) -> Threads.later(timer, pause.toMillis() + 1, action));
  }

  /**
   * @param send sends one report; must not block
   * @param nanos a clock that only goes forward, in nanoseconds
   */
  ProgressReports(Consumer<Progress> send, LongSupplier nanos, Alarm alarm) {
    this.send = send;
    this.nanos = nanos;
    this.alarm = alarm;
    this.lastSent = nanos.getAsLong();
  }

  /**
   * Takes a report. This is very cheap while the alarm is set, because a chunk reports each of its
   * items.
   */
  @Override
  public void accept(Progress progress) {
    if (latest.getAndSet(progress) == null) {
      sendOrSetAlarm();
    }
  }

  private synchronized void sendOrSetAlarm() {
    if (send == null) {
      return;
    }
    long rest = PAUSE.toNanos() - (nanos.getAsLong() - lastSent);
    if (rest <= 0) {
      sendLatest();
      return;
    }
    try {
      alarm.after(Duration.ofNanos(rest), this::sendLatest);
    } catch (RuntimeException e) { // the worker stops
      latest.set(null);
      log.debug("Failed to send a progress report", e);
    }
  }

  private synchronized void sendLatest() {
    Progress report = latest.getAndSet(null);
    if (send == null || report == null) {
      return;
    }
    lastSent = nanos.getAsLong();
    try {
      send.accept(report);
    } catch (RuntimeException e) {
      log.debug("Failed to send a progress report", e);
    }
  }

  /** Stops the reports, because the task has ended. */
  @Override
  public synchronized void close() {
    send = null;
  }
}
