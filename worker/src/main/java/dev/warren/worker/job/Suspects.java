package dev.warren.worker.job;

import dev.warren.worker.WorkerProperties;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/**
 * Finds the task that crashes its workers among all that they ran. Thread-safe; never blocks.
 *
 * <p>A task is a suspect once it has only one of its allowed losses left. It fails only if it is
 * lost while no other last attempt runs. A worker with few slots therefore runs its suspects one at
 * a time. In a large one that would take days, so they first run all together. Those that are lost
 * again run in ever smaller groups, until few are left. Each such round allows one more loss.
 */
public final class Suspects {

  /** Each round has this part of the tasks of the one before. Each round costs a crash. */
  private static final int NARROWING = 8;

  /** So many tasks may run in single file. */
  private static final int FEW = 16;

  private final int minLosses;
  private final int[] widths; // by round
  private final int[] running; // by round; guarded by this
  private volatile Runnable onRoom = () -> {}; // set once

  public Suspects(WorkerProperties worker) {
    this.minLosses = worker.maxLostAttempts() - 1;
    IntStream groups =
        IntStream.iterate(worker.concurrency(), width -> width > FEW, width -> width / NARROWING);
    this.widths = IntStream.concat(groups, IntStream.of(1)).toArray();
    this.running = new int[widths.length];
  }

  /** Returns from how many losses on a task is a suspect. */
  public int minLosses() {
    return minLosses;
  }

  /** Returns at how many losses a task fails. */
  public int maxLosses() {
    return minLosses + widths.length;
  }

  /** Returns whether a suspect with so many losses could begin now. */
  public synchronized boolean hasRoom(int losses) {
    return running[round(losses)] < widths[round(losses)];
  }

  /**
   * Counts a suspect as running if there is room for it, and returns whether there is.
   *
   * @param over completes when it no longer runs
   */
  public boolean tryBegin(int losses, CompletableFuture<?> over) {
    synchronized (this) {
      if (!hasRoom(losses)) {
        return false;
      }
      running[round(losses)]++;
    }
    var _ = over.whenComplete((_, _) -> end(round(losses)));
    return true;
  }

  private void end(int round) {
    synchronized (this) {
      running[round]--;
    }
    onRoom.run();
  }

  /** Sets what runs whenever a suspect has ended. It must not block. */
  public void onRoom(Runnable listener) {
    onRoom = listener;
  }

  private int round(int losses) {
    return Math.clamp((long) losses - minLosses, 0, widths.length - 1);
  }
}
