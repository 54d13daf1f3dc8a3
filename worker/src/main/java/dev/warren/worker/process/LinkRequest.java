package dev.warren.worker.process;

import dev.warren.WarrenException;
import dev.warren.WarrenException.NoSuchQueueException;
import dev.warren.WarrenException.QueueClosedException;
import dev.warren.WarrenException.QueueFullException;
import dev.warren.WarrenException.TopologyMismatchException;

/**
 * What a child asks of its parent. A frame ASK has the number of the request, this as its ordinal,
 * and the fields that are listed here. A frame ANSWER has that number, a {@link Status} and the
 * fields behind the arrow. A request with the number 0 gets no answer.
 */
enum LinkRequest {
  /** → the reply queue, the file of the credits. */
  HELLO,
  /** The queue, whether to wait for room, and the message of a task. */
  SUBMIT,
  /** The process id of a child that has begun a map, whose items it submits as it goes. */
  MAP_BEGINS,
  /** One such map has ended. */
  MAP_ENDS,
  /** The ids of tasks. */
  REVOKE,
  /** A queue → its size, bound, slots and due tasks. */
  STATUS,
  /** The name, bound and expiry of a queue of items → a handle. */
  OPEN,
  /** A handle and an item, for which the child has spent a credit. */
  PUT_ON_CREDIT,
  /** A handle, the longest wait and an item → 1 if it was put. */
  PUT,
  /** A handle and the longest wait → the receipt or -1, and the item. */
  TAKE,
  /** A handle and a receipt. */
  DONE,
  /** A handle and a receipt. */
  GIVE_BACK,

  /** A handle and the longest wait → 1 if all items are done. */
  JOIN,
  /** A handle → the number of items. */
  SIZE,
  /** A handle. */
  DELETE,
  /** A handle. */
  CLOSE,
  /** The number of a request whose caller was interrupted. */
  INTERRUPT;

  /** How a request has ended. A failure has a message, or the name of its queue. */
  enum Status {
    OK,
    INTERRUPTED,
    FULL,
    CLOSED,
    MISMATCH,
    NO_SUCH_QUEUE,
    FAILED;

    static Status of(Exception failure) {
      return switch (failure) {
        case InterruptedException _ -> INTERRUPTED;
        case QueueFullException _ -> FULL;
        case QueueClosedException _ -> CLOSED;
        case TopologyMismatchException _ -> MISMATCH;
        case NoSuchQueueException _ -> NO_SUCH_QUEUE;
        default -> FAILED;
      };
    }

    WarrenException exception(String queue, String message) {
      return switch (this) {
        case FULL -> new QueueFullException(queue);
        case CLOSED -> new QueueClosedException(queue);
        case MISMATCH -> new TopologyMismatchException(message);
        case NO_SUCH_QUEUE -> new NoSuchQueueException(queue);
        default -> new WarrenException(message);
      };
    }
  }
}
