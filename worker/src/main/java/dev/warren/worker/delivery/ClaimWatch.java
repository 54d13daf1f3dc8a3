package dev.warren.worker.delivery;

import dev.warren.concurrent.Threads;
import dev.warren.worker.job.RunningTasks;
import dev.warren.worker.settle.PauseDetector;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Stops the runs of stored tasks that another run has superseded. It asks the store about a run
 * whose channel has closed, and about all runs after a pause. A run goes on while no engine
 * answers.
 */
public final class ClaimWatch {
  private static final String THREAD = "warren-claim-watch";

  private final RunningTasks running;
  private final PauseDetector pauses;
  private final AtomicBoolean isAsking = new AtomicBoolean();

  public ClaimWatch(RunningTasks running, PauseDetector pauses) {
    this.running = running;
    this.pauses = pauses;
  }

  /** Call it every second. Never blocks. */
  public void tick() {
    boolean wasPaused = pauses.isRecent();
    List<DeliveredJob> inDoubt =
        DeliveredJob.among(running).stream()
            .filter(run -> wasPaused || !run.held().isOpen())
            .toList();
    if (!inDoubt.isEmpty() && isAsking.compareAndSet(false, true)) {
      Threads.named(THREAD).newThread(Threads.guarded(THREAD, () -> ask(inDoubt))).start();
    }
  }

  private void ask(List<DeliveredJob> runs) {
    try {
      runs.forEach(DeliveredJob::stopIfSuperseded);
    } finally {
      isAsking.set(false);
    }
  }
}
