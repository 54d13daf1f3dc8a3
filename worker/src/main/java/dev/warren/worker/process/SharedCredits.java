package dev.warren.worker.process;

import dev.warren.queue.MemoryQueue;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import org.jspecify.annotations.Nullable;

/** The credits of one queue's handle, as a number in {@link SharedMemory}. Thread-safe. */
record SharedCredits(ByteBuffer memory, int offset) implements MemoryQueue.Credits {
  static final int BYTES = 4_096;

  private static final VarHandle INTS =
      MethodHandles.byteBufferViewVarHandle(int[].class, ByteOrder.nativeOrder());

  /** Returns the credits of a handle; null if a child has too many handles open. */
  static @Nullable SharedCredits of(ByteBuffer memory, int handle) {
    int offset = handle * Integer.BYTES;
    return offset < BYTES ? new SharedCredits(memory, offset) : null;
  }

  /** Spends one, and returns whether there was one. */
  boolean spend() {
    for (int left = get(); left > 0; left = get()) {
      if (INTS.compareAndSet(memory, offset, left, left - 1)) {
        return true;
      }
    }
    return false;
  }

  @Override
  public int get() {
    return (int) INTS.getVolatile(memory, offset);
  }

  @Override
  public void add(int count) {
    var _ = (int) INTS.getAndAdd(memory, offset, count);
  }

  @Override
  public int takeAll() {
    return (int) INTS.getAndSet(memory, offset, 0);
  }
}
