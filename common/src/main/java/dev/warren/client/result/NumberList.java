package dev.warren.client.result;

import java.io.Serial;
import java.io.Serializable;
import java.util.AbstractList;
import java.util.Arrays;
import java.util.List;
import java.util.RandomAccess;
import org.jspecify.annotations.Nullable;

/**
 * The results of a large map of numbers, without a box for each. The collector would copy those
 * boxes again and again while the map runs. Like {@link Arrays#asList}, it has a fixed size, and
 * threads may set different elements at the same time.
 */
final class NumberList extends AbstractList<@Nullable Object>
    implements RandomAccess, Serializable {
  @Serial private static final long serialVersionUID = 1;

  private static final int MIN_SIZE = 1_000;

  private final Class<?> type;
  private final long[] bits;
  private final boolean[] isPresent;

  private NumberList(Class<?> type, int size) {
    this.type = type;
    this.bits = new long[size];
    this.isPresent = new boolean[size];
  }

  /** Returns a list of nulls that suits so many values of a type. */
  static List<@Nullable Object> orPlain(Class<?> type, int size) {
    return size >= MIN_SIZE && (type == Long.class || type == Integer.class || type == Double.class)
        ? new NumberList(type, size)
        : Arrays.<@Nullable Object>asList(new Object[size]);
  }

  @Override
  public @Nullable Object get(int index) {
    if (!isPresent[index]) {
      return null;
    }
    if (type == Long.class) {
      return bits[index];
    }
    if (type == Integer.class) {
      return (int) bits[index];
    }
    return Double.longBitsToDouble(bits[index]);
  }

  @Override
  public @Nullable Object set(int index, @Nullable Object value) {
    Object before = get(index);
    if (value != null) {
      bits[index] =
          type.cast(value) instanceof Double real
              ? Double.doubleToRawLongBits(real)
              : ((Number) value).longValue();
    }
    isPresent[index] = value != null;
    return before;
  }

  @Override
  public int size() {
    return bits.length;
  }
}
