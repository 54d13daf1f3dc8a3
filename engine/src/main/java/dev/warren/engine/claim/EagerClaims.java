package dev.warren.engine.claim;

import dev.warren.engine.task.NewRow;
import dev.warren.wire.step.ClaimedTask;
import dev.warren.wire.step.Claimer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;

/**
 * Slots for new tasks that are inserted as running, which saves their claim. Call {@link #inserted}
 * or {@link #failed}. Not thread-safe.
 */
public final class EagerClaims {
  private final Claimer worker;
  private final Claimer.Room room;
  private final Orphans orphans;
  private final List<NewRow> rows = new ArrayList<>();
  private final List<ClaimedTask> tasks = new ArrayList<>();

  EagerClaims(Claimer worker, Claimer.Room room, Orphans orphans) {
    this.worker = worker;
    this.room = room;
    this.orphans = orphans;
  }

  void add(NewRow started, ClaimedTask task) {
    rows.add(started);
    tasks.add(task);
  }

  /** Returns the rows to insert, in the order of the calls. */
  public List<NewRow> rows() {
    return rows;
  }

  /** Runs the tasks whose rows are new, by their index. */
  public void inserted(IntPredicate isAdded) {
    List<ClaimedTask> added = new ArrayList<>(tasks.size());
    for (int i = 0; i < tasks.size(); i++) {
      if (isAdded.test(i)) {
        added.add(tasks.get(i));
      } else {
        tasks.get(i).forget();
      }
    }
    orphans.claimed();
    worker.run(room, added);
  }

  /** Runs none of the tasks. Those that are stored all the same become due. */
  public void failed() {
    orphans.claimInDoubt();
    inserted(index -> false);
  }
}
