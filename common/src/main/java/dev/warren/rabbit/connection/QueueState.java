package dev.warren.rabbit.connection;

/** The state of a queue to which a message could not be routed. */
public enum QueueState {
  /** There is no such queue. */
  GONE,

  /** This user has no permission on the queue, so the broker does not tell: from 4.2.6 on. */
  HIDDEN,
  /** The queue exists, but its node is down, or too many of its members are. */
  UNAVAILABLE,
  /** The queue exists and answers. */
  THERE
}
