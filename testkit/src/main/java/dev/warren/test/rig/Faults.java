package dev.warren.test.rig;

import dev.warren.wire.TaskMessage;
import dev.warren.worker.outcome.Outcome;
import dev.warren.worker.step.StepLine;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/** What happens to deliveries and runs on request. Thread-safe. */
public final class Faults {
  private final AtomicInteger losses = new AtomicInteger();
  private final Set<String> crashed = ConcurrentHashMap.newKeySet();
  private volatile boolean deliversTwice;
  private volatile boolean crashesAtSteps;

  Faults() {}

  public void deliverTwice() {
    deliversTwice = true;
  }

  public void crashAtEveryStep() {
    crashesAtSteps = true;
  }

  public void loseWorker() {
    losses.incrementAndGet();
  }

  boolean deliversTwice() {
    return deliversTwice;
  }

  void heal() {
    losses.set(0);
    deliversTwice = false;
    crashesAtSteps = false;
    crashed.clear();
  }

  /** Runs a task. Its worker treats a loss as it does that of a child process. */
  Outcome run(TaskMessage task, Supplier<Outcome> run) {
    StepLine store = StepLine.current();
    CrashingLine line =
        store != null && crashesAtSteps
            ? new CrashingLine(store, steps -> crashed.add(task.id() + steps))
            : null;
    Outcome outcome = line == null ? run.get() : StepLine.during(line, run);
    boolean isLost =
        (line != null && line.hasCrashed())
            || losses.getAndUpdate(left -> Math.max(0, left - 1)) > 0;
    return isLost ? Outcome.lost("the test has lost its worker", "", false) : outcome;
  }
}
