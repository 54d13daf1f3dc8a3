package dev.warren.worker.chunk;

import dev.warren.wire.WireFormat;
import dev.warren.wire.codec.PackedValues;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;
import tools.jackson.databind.JsonNode;

/**
 * How far the run of a chunk is, and the values of its finished items. The run writes it, and
 * another thread or process reads it. So the values outlast a stuck thread or a killed child.
 *
 * <ul>
 *   <li>G1: An item begins only through {@link #begin}. After {@link #cut} none does, except the
 *       first. So the reader can give the others away, without the run's help.
 *   <li>G2: A value is counted only after its bytes are written.
 * </ul>
 */
public final class ChunkLog {
  private static final VarHandle LONGS =
      MethodHandles.byteBufferViewVarHandle(long[].class, ByteOrder.nativeOrder());

  /** The place of the number of begun items, with {@link #CUT}. */
  private static final int BEGUN = 0;

  /** The place of the number of values, in the upper half, and of their bytes. */
  private static final int FINISHED = Long.BYTES;

  private static final int HEAD_BYTES = 64;
  private static final int FIRST_BYTES = 1_024;
  private static final int MAX_BYTES = 16 << 20;
  private static final long CUT = 1L << Integer.SIZE;

  private final ByteBuffer head;
  private final int capacity;
  private volatile ByteBuffer values; // written by the run, which lets it grow

  private ChunkLog(ByteBuffer head, ByteBuffer values, int capacity) {
    this.head = head;
    this.values = values;
    this.capacity = capacity;
  }

  /** Returns a log for a thread of this process. */
  public static ChunkLog inHeap() {
    ByteBuffer head = ByteBuffer.allocateDirect(HEAD_BYTES).alignedSlice(Long.BYTES);
    return new ChunkLog(head, ByteBuffer.allocate(FIRST_BYTES), MAX_BYTES);
  }

  /** Returns how much memory a worker has to share with a child. */
  public static int sharedBytes(int maxMessageBytes) {
    return HEAD_BYTES + Math.min(MAX_BYTES, maxMessageBytes);
  }

  /** Returns a log in memory that a worker shares with a child. */
  public static ChunkLog in(ByteBuffer shared) {
    int capacity = shared.capacity() - HEAD_BYTES;
    return new ChunkLog(shared, shared.slice(HEAD_BYTES, capacity), capacity);
  }

  // --- the run -----------------------------------------------------------------------------------

  /** Begins the items from one index to before another. Returns false if they are given away. */
  boolean begin(int from, int to) {
    if (from == 0) {
      var _ = (long) LONGS.getAndAdd(head, BEGUN, (long) to);
      return true;
    }
    return LONGS.compareAndSet(head, BEGUN, (long) from, (long) to);
  }

  /** Returns how many bytes the values take. */
  public int bytes() {
    return (int) (long) LONGS.get(head, FINISHED);
  }

  /** Adds one value. Returns false if there is no room for it. */
  boolean add(PackedValues value) {
    long finished = (long) LONGS.get(head, FINISHED);
    int end = (int) finished + value.bytes();
    ByteBuffer target = values;
    if (end > target.capacity()) {
      if (end > capacity) {
        return false;
      }
      target = ByteBuffer.allocate(Math.min(capacity, 2 * end)).put(0, target, 0, (int) finished);
      values = target;
    }
    value.copyTo(target, (int) finished);
    LONGS.setRelease(head, FINISHED, finished + (1L << Integer.SIZE) + value.bytes()); // G2
    return true;
  }

  // --- the reader --------------------------------------------------------------------------------

  /** Empties the log. Only while no run writes it. */
  void reset() {
    LONGS.setVolatile(head, FINISHED, 0L);
    LONGS.setVolatile(head, BEGUN, 0L);
  }

  /** Lets no further item begin, and returns how many have begun. */
  int cut() {
    return (int) (long) LONGS.getAndBitwiseOr(head, BEGUN, CUT);
  }

  /** Returns a copy of the values so far. */
  List<JsonNode> finished(WireFormat wire) {
    long finished = (long) LONGS.getAcquire(head, FINISHED);
    ByteBuffer packed = values.slice(0, (int) finished);
    List<JsonNode> arrays = PackedValues.byteArrays(packed);
    if (arrays != null) {
      return arrays;
    }
    byte[] bytes = new byte[packed.remaining()];
    packed.get(bytes);
    return wire.unpack(bytes, 0, bytes.length, (int) (finished >>> Integer.SIZE));
  }
}
