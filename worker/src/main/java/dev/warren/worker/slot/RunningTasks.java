package dev.warren.worker.slot;

import dev.warren.worker.settle.Delivery;
import dev.warren.worker.settle.HeldTask;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The tasks that run in a worker, by their threads. Thread-safe. */
public final class RunningTasks {
  private static final Logger log = LoggerFactory.getLogger(RunningTasks.class);

  private final Map<Thread, HeldTask> running = new ConcurrentHashMap<>();
  private final AtomicInteger deliveries = new AtomicInteger();

  /** Notes that the calling thread runs a task, until {@link #end}. */
  public void begin(HeldTask task) {
    running.put(Thread.currentThread(), task);
    if (task instanceof Delivery) {
      deliveries.incrementAndGet();
    }
  }

  public void end() {
    if (running.remove(Thread.currentThread()) instanceof Delivery) {
      deliveries.decrementAndGet();
    }
  }

  public List<HeldTask> all() {
    return List.copyOf(running.values());
  }

  /** Returns those that came from the broker. */
  List<Delivery> deliveries() {
    return running.values().stream()
        .filter(Delivery.class::isInstance)
        .map(Delivery.class::cast)
        .toList();
  }

  public boolean hasDeliveries() {
    return deliveries.get() > 0;
  }

  /** Returns null if the task does not run here. */
  public @Nullable Thread threadOf(String id) {
    return running.entrySet().stream()
        .filter(one -> id.equals(one.getValue().taskId()))
        .map(Map.Entry::getKey)
        .findAny()
        .orElse(null);
  }

  /**
   * Abandons tasks that called {@code System.exit}: that call waits for the worker to stop, and the
   * worker would wait for the task.
   */
  public void abandonExiting() {
    running.forEach((thread, task) -> {
      if (isExiting(thread)) {
        log.warn("task {} called System.exit, which ends this worker", task.taskId());
        task.abandon();
      }
    });
  }

  private static boolean isExiting(Thread thread) {
    return Stream.of(thread.getStackTrace())
        .anyMatch(frame ->
            frame.getClassName().equals(Runtime.class.getName())
                && frame.getMethodName().equals("exit"));
  }
}
