package dev.warren.process;

import dev.warren.wire.ReplyMessage;
import java.util.function.Consumer;

/** The task queues of a process that needs no broker for them. Thread-safe. */
public interface TaskPorts {
  /**
   * Opens a port for one caller.
   *
   * @param replies gets each reply, on any thread; must not block
   */
  TaskPort open(Consumer<ReplyMessage> replies);
}
