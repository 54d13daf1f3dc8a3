package dev.warren.test.memory;

import dev.warren.WarrenException.BrokerUnavailableException;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;

/** What goes wrong on request. Thread-safe. */
public final class Faults {

  private final Set<String> full = ConcurrentHashMap.newKeySet();
  private final Queue<Runnable> held = new ConcurrentLinkedQueue<>();
  private final AtomicInteger losses = new AtomicInteger();
  private volatile boolean deliversTwice;
  private volatile boolean isAway;
  private volatile boolean crashesAtSteps;
  private final Set<String> crashed = ConcurrentHashMap.newKeySet();

  public void deliverTwice() {
    deliversTwice = true;
  }

  public void crashAtEveryStep() {
    crashesAtSteps = true;
  }

  boolean crashesAtSteps() {
    return crashesAtSteps;
  }

  /** Whether no run has come to this place before. */
  boolean isFirstAt(String place) {
    return crashed.add(place);
  }

  public void loseWorker() {
    losses.incrementAndGet();
  }

  public void fill(String queue) {
    full.add(queue);
  }

  public void stopBroker() {
    isAway = true;
  }

  /** Ends all faults, and lets the tasks go on that have waited for that. */
  public void heal() {
    full.clear();
    losses.set(0);
    deliversTwice = false;
    crashesAtSteps = false;
    crashed.clear();
    isAway = false;
    for (Runnable next = held.poll(); next != null; next = held.poll()) {
      next.run();
    }
  }

  void reset() {
    held.clear();
    heal();
  }

  boolean deliversTwice() {
    return deliversTwice;
  }

  boolean takeLoss() {
    return losses.getAndUpdate(left -> Math.max(0, left - 1)) > 0;
  }

  boolean isFull(String queue) {
    return full.contains(queue);
  }

  boolean isAway() {
    return isAway;
  }

  void requireBroker() {
    if (isAway) {
      throw new BrokerUnavailableException("the test has stopped the broker", (Throwable) null);
    }
  }

  void holdUntilHealed(Runnable action) {
    held.add(action);
  }
}
