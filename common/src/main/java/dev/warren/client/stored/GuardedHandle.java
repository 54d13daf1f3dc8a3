package dev.warren.client.stored;

import org.jspecify.annotations.NullMarked;

/** The handle of a stored task. Its cancel changes the store, so it may have to be refused. */
@NullMarked
public interface GuardedHandle {

  /** Lets a guard run before each cancel, which it refuses by throwing. */
  void beforeCancel(Runnable guard);
}
