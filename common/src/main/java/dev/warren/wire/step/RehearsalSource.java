package dev.warren.wire.step;

import java.util.List;

/** Where a rehearsal reads the unfinished tasks. All methods block. */
public interface RehearsalSource extends AutoCloseable {
  /**
   * Returns a page of the unfinished tasks of some queues.
   *
   * @param cursor empty for the first page
   * @throws dev.warren.WarrenException if the store cannot be read
   */
  Unfinished unfinished(List<String> queues, String cursor);

  /** Answers a request for a page of steps or a slice. Never throws. */
  StepAnswer read(RunRequest request);

  @Override
  void close();
}
