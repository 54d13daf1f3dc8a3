package dev.warren.client.submit;

import dev.warren.WarrenException;
import dev.warren.WarrenException.EncodingException;
import dev.warren.WarrenException.TaskFailedException;
import dev.warren.WarrenException.WorkerLostException;

/** Names the item of a map in its failure. */
final class ItemFailures {
  private ItemFailures() {}

  /**
   * Returns a failure of the same type that names the task and the index. A failure of the pool or
   * its connection concerns no single item, and stays as it is.
   *
   * @param count above 1 if a Celery worker has failed a chunk, and does not say for which item
   */
  static WarrenException of(String task, long index, int count, WarrenException failure) {
    String item =
        count == 1
            ? "item %d of %s".formatted(index, task)
            : "one of the items %d to %d of %s".formatted(index, index + count - 1, task);
    if (failure instanceof TaskFailedException failed) {
      return new TaskFailedException(item, failed);
    }
    if (failure instanceof WorkerLostException lost) {
      return new WorkerLostException(item, lost);
    }
    return failure instanceof EncodingException
        ? new EncodingException(item + ": " + failure.getMessage(), failure.getCause())
        : failure;
  }
}
