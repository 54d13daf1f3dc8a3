package dev.warren.worker.process;

import dev.warren.wire.codec.PackedValues;
import org.jspecify.annotations.Nullable;

/**
 * A message between a worker and its child.
 *
 * @param type the meaning of the message
 * @param content the data of the message; may be empty
 * @param tail is written behind the content without a copy, and is read as a part of it
 */
record Frame(Type type, byte[] content, @Nullable PackedValues tail) {
  private static final byte[] NOTHING = {};

  Frame(Type type, byte[] content) {
    this(type, content, null);
  }

  /**
   * The meaning of a frame, sent as its ordinal. Both sides run the same version, from the same
   * jar.
   */
  enum Type {
    /** To the child, as the first frame: the application to run; see {@link OrderFrames}. */
    ORDERS,
    /** To the child: run a task. */
    RUN,
    /** To the child: run a stored task, which may ask its store. */
    RESUME,
    /** To the child: run calls as one batch. It and its DONE have one frame's content for each. */
    BATCH,
    /** To the child: run a chunk whose items are packed; see {@link ItemFrames}. */
    ITEMS,
    /** To the child: answer with PONG, to show that the JVM is responsive. */
    PING,
    /** To the child: answer with STACKS. */
    DUMP,
    /** To the child: answer with LINES, the log of the task whose id follows. */
    LOG,
    /** To the child: end gracefully. */
    END,
    /** From the child: ready for tasks. */
    READY,
    /** From the child: unable to run tasks, with the reason as text. */
    REFUSED,
    /** From the child: the progress of its task, as two longs. */
    PROGRESS,
    /** From the child: its chunk has ended without a failure. The values are in its log. */
    ITEMS_DONE,
    /** From the child: the outcome of its task, encoded as a reply. */
    DONE,
    /** From the child: the stacks of its threads; see {@link StackFrames}. */
    STACKS,
    /** From the child: what its task has logged, as JSON. */
    LINES,
    /**
     * From the child: the answer to PING, with a line for each queue whose tasks its own task waits
     * for.
     */
    PONG,
    /** From the child: a request of its task to the store, as JSON. */
    STEP,
    /** To the child: the store's answer to STEP. */
    STEPPED,
    /** From a child, over its link to the parent: a {@link LinkRequest}. */
    ASK,
    /** To a child, over that link: the answer to ASK. */
    ANSWER,
    /** To a child, over that link: the reply of a task that it has called. */
    REPLY;

    /** Returns whether this is the last frame of a run. */
    boolean endsRun() {
      return this == DONE || this == ITEMS_DONE;
    }
  }

  static Frame of(Type type) {
    return new Frame(type, NOTHING);
  }
}
