package dev.warren.worker.execute;

import org.jspecify.annotations.NullMarked;

/** The number that {@link dev.warren.worker.TaskContext#slot} gives to the tasks of a thread. */
@NullMarked
public final class SlotNumber {
  /** The system property in which a child gets its number. */
  public static final String OF_CHILD = "dev.warren.slot";

  private static final ThreadLocal<Integer> OF_THREADS =
      ThreadLocal.withInitial(() -> Integer.getInteger(OF_CHILD, 0));

  private SlotNumber() {}

  /** Sets the number of the calling thread. */
  public static void set(int number) {
    OF_THREADS.set(number);
  }

  static int current() {
    return OF_THREADS.get();
  }
}
