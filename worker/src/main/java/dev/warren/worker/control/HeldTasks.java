package dev.warren.worker.control;

import dev.warren.rabbit.delay.DelayMover;
import dev.warren.worker.settle.Replies;
import dev.warren.worker.settle.SharedQueues;
import dev.warren.worker.settle.UnsettledDeliveries;
import java.util.Set;

/** The four places in which a worker holds tasks. Thread-safe. */
public record HeldTasks(
    DelayMover mover, UnsettledDeliveries unsettled, SharedQueues shared, Replies replies) {

  /** The ids among these of tasks that the worker holds. */
  Set<String> among(Set<String> ids) {
    Set<String> held = mover.heldOf(ids); // first: tasks that move on meanwhile are found below
    held.addAll(unsettled.heldOf(ids));
    held.addAll(replies.deferredOf(ids)); // their replies wait for an unavailable queue
    held.addAll(shared.heldOf(ids));
    return held;
  }
}
