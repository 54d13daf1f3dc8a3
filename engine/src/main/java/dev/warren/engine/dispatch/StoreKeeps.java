package dev.warren.engine.dispatch;

import dev.warren.engine.queue.PausedQueues;
import dev.warren.transport.Queues;

/** The reasons for which due tasks wait in the store, and not on the broker. Never blocks. */
public record StoreKeeps(Queues broker, PausedQueues paused, EngineLease lease) {
  /** The broker's state; an engine that stands by has none for its tasks. */
  public Queues.State brokerState() {
    return lease.serves() ? broker.state() : Queues.State.DOWN;
  }

  /** Whether a new task of this queue is accepted without being published. */
  public boolean tasksOf(String queue) {
    return paused.isPaused(queue) || !lease.serves();
  }

  /** Returns whether tasks can go to a queue now. */
  public boolean isOpen(String queue) {
    return brokerState() == Queues.State.UP && !paused.isPaused(queue);
  }
}
