package dev.warren.client.result;

import dev.warren.wire.codec.PackedValues;
import java.io.Serial;
import java.io.Serializable;
import java.util.AbstractList;
import java.util.Arrays;
import java.util.List;
import java.util.RandomAccess;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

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

  private NumberList(Class<?> type, long[] bits) {
    this.type = type;
    this.bits = bits;
    this.isPresent = new boolean[bits.length];
  }

  /** Returns the values of a chunk; null unless all are packed numbers of a type. */
  static @Nullable NumberList of(List<JsonNode> values, Class<?> type) {
    long[] bits = values instanceof PackedValues packed ? packed.numbers(type) : null;
    if (bits == null) {
      return null;
    }
    NumberList numbers = new NumberList(type, bits);
    Arrays.fill(numbers.isPresent, true);
    return numbers;
  }

  /** Sets the elements from an index on to those of a list of the same type. */
  void setAll(int index, NumberList part) {
    System.arraycopy(part.bits, 0, bits, index, part.size());
    System.arraycopy(part.isPresent, 0, isPresent, index, part.size());
  }

  /** Returns a list of nulls that suits so many values of a type. */
  static List<@Nullable Object> orPlain(Class<?> type, int size) {
    return size >= MIN_SIZE && (type == Long.class || type == Integer.class || type == Double.class)
        ? new NumberList(type, new long[size])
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
