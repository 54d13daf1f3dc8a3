package dev.warren.wire.codec;

import dev.warren.WarrenException.EncodingException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.lang.reflect.Array;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.BinaryNode;
import tools.jackson.databind.node.DoubleNode;
import tools.jackson.databind.node.IntNode;
import tools.jackson.databind.node.LongNode;
import tools.jackson.databind.node.NullNode;
import tools.jackson.databind.node.StringNode;
import tools.jackson.databind.util.RawValue;

/**
 * Values in a row, as they travel within a process and between it and its children. Numbers, their
 * arrays, strings and byte arrays stand as they are, and all else as its JSON. So each value
 * arrives as it would in a message.
 *
 * <p>One thread appends. Any thread may read once it has been given the finished list.
 */
public final class PackedValues extends AbstractList<JsonNode> {
  /** The most bytes that a value needs beside its content. */
  public static final int OVERHEAD = 1 + Long.BYTES;

  private static final byte NULL = 0;
  private static final byte INT = 1;
  private static final byte LONG = 2;
  private static final byte STRING = 3;
  private static final byte BYTES = 4;
  private static final byte JSON = 5;
  private static final byte HINTED_LONG = 6;
  private static final byte HINTED_DOUBLE = 7;
  private static final byte DOUBLE = 8;

  /** The content of these is the kind of a {@link NumberArrayNode}, and its numbers. */
  private static final byte ARRAY = 9;

  private static final byte HINTED_ARRAY = 10;
  private static final byte HINTED_BYTES = 11;
  private static final TypeHints LONG_HINT = TypeHints.ofType("long", null);
  private static final TypeHints DOUBLE_HINT = TypeHints.ofType("double", null);
  private static final TypeHints BYTES_HINT = TypeHints.ofType("bytes", null);

  private static final int MAX_INTEGER_TEXT = 20;
  private static final int HEAD = 1 + Integer.BYTES;
  private static final VarHandle INTS =
      MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.LITTLE_ENDIAN);
  private static final VarHandle LONGS =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

  private final Json json;
  private final boolean isPlain;
  private final int start;
  private byte[] data;
  private int end;
  private int count;

  /**
   * Wraps values that are packed already, without a copy.
   *
   * @param isPlain whether the mapper treats integers and strings in Jackson's own way
   */
  public PackedValues(Json json, boolean isPlain, byte[] data, int start, int end, int count) {
    this.json = json;
    this.isPlain = isPlain;
    this.data = data;
    this.start = start;
    this.end = end;
    this.count = count;
  }

  /**
   * Appends a copy of a value.
   *
   * @param what names the value in the exception
   * @throws EncodingException if the value cannot be written as JSON, or is too large
   */
  public void append(String what, @Nullable Object value) {
    if (isPlain && value instanceof Long number) {
      appendInteger(number);
    } else if (isPlain && value instanceof Integer number) {
      appendInteger(number);
    } else if (isPlain && value instanceof Double number && Double.isFinite(number)) {
      appendBits(DOUBLE, Double.doubleToRawLongBits(number));
    } else if (isPlain
        && value instanceof CheckedValue checked
        && checked.value() instanceof Long number) {
      appendBits(HINTED_LONG, number);
    } else {
      appendOther(what, value);
    }
  }

  /** Stands apart, so that the compiler inlines the cases above. */
  private void appendOther(String what, @Nullable Object value) {
    if (isPlain && value instanceof CheckedValue(Double number, _, _) && Double.isFinite(number)) {
      appendBits(HINTED_DOUBLE, Double.doubleToRawLongBits(number));
    } else if (value == null) {
      reserve(1);
      data[end++] = NULL;
      count++;
    } else if (isPlain && value instanceof String text && !hasSurrogate(text)) {
      append(what, STRING, text.getBytes(StandardCharsets.UTF_8));
    } else if (isPlain && value instanceof byte[] bytes) {
      append(what, BYTES, bytes);
    } else if (isPlain
        && value instanceof CheckedValue checked
        && checked.value() instanceof byte[] bytes
        && checked.needsOnlyItsClass()) {
      append(what, HINTED_BYTES, bytes);
    } else if (!(isPlain && appendArray(value))) {
      append(what, JSON, json.write(what, out -> out.writePOJO(value)));
    }
  }

  /** Appends an array of numbers. Returns false for any other value. */
  @SuppressWarnings("EnumOrdinal") // both sides run the same code
  private boolean appendArray(Object value) {
    Object array =
        value instanceof CheckedValue(Object inner, var declared, _) && declared == null
            ? inner
            : value;
    NumberArrayNode.Kind kind = NumberArrayNode.Kind.of(array);
    if (kind == null) {
      return false;
    }
    long bytes = (long) kind.width * Array.getLength(array);
    if (bytes > json.maxBytes()) {
      return false; // its JSON may be smaller
    }
    int length = 1 + (int) bytes;
    reserve(HEAD + length);
    data[end] = value instanceof CheckedValue ? HINTED_ARRAY : ARRAY;
    INTS.set(data, end + 1, length);
    data[end + HEAD] = (byte) kind.ordinal();
    kind.write(array, ByteBuffer.wrap(data, end + HEAD + 1, length - 1));
    end += HEAD + length;
    count++;
    return true;
  }

  /** As {@link #append}, for a value that goes on in a message. Returns the size of its JSON. */
  public int appendJson(String what, @Nullable Object value) {
    if (isPlain && (value instanceof Long || value instanceof Integer)) {
      appendInteger(((Number) value).longValue());
      return MAX_INTEGER_TEXT;
    }
    byte[] text = json.write(what, out -> out.writePOJO(value));
    append(what, JSON, text);
    return text.length;
  }

  /** Appends a number of the protocol, whatever the mapper's modules do with numbers. */
  public void appendInteger(long number) {
    if (number != (int) number) {
      appendBits(LONG, number);
      return;
    }
    reserve(HEAD);
    data[end] = INT;
    INTS.set(data, end + 1, (int) number);
    end += HEAD;
    count++;
  }

  private void appendBits(byte tag, long bits) {
    reserve(OVERHEAD);
    data[end] = tag;
    LONGS.set(data, end + 1, bits);
    end += OVERHEAD;
    count++;
  }

  /** Appends copies of other values. */
  public void appendAll(PackedValues others) {
    reserve(others.bytes());
    System.arraycopy(others.data, others.start, data, end, others.bytes());
    end += others.bytes();
    count += others.count;
  }

  /** UTF-8 cannot carry half of a pair, but JSON can. */
  private static boolean hasSurrogate(String text) {
    for (int i = 0; i < text.length(); i++) {
      if (Character.isSurrogate(text.charAt(i))) {
        return true;
      }
    }
    return false;
  }

  private void append(String what, byte tag, byte[] content) {
    if (content.length > json.maxBytes()) {
      throw json.tooLarge(what);
    }
    reserve(HEAD + content.length);
    data[end] = tag;
    INTS.set(data, end + 1, content.length);
    System.arraycopy(content, 0, data, end + HEAD, content.length);
    end += HEAD + content.length;
    count++;
  }

  private void reserve(int more) {
    if (data.length - end < more) {
      data = Arrays.copyOf(data, Math.max(end + more, 2 * data.length));
    }
  }

  /** Removes all values, and keeps their room. */
  @Override
  public void clear() {
    end = start;
    count = 0;
  }

  @Override
  public int size() {
    return count;
  }

  /** Returns how many bytes the values take. */
  public int bytes() {
    return end - start;
  }

  /** Copies the bytes of the values to a place in a buffer, whose position stays. */
  public void copyTo(ByteBuffer target, int offset) {
    target.put(offset, data, start, end - start);
  }

  /** Returns a view of the bytes of the values. */
  public ByteBuffer asBuffer() {
    return ByteBuffer.wrap(data, start, end - start);
  }

  /** Returns the bytes of the values. */
  public byte[] toBytes() {
    return start == 0 && end == data.length ? data : Arrays.copyOfRange(data, start, end);
  }

  /** Reads one value, and skips all before it. Use the iterator to read many. */
  @Override
  public JsonNode get(int index) {
    int at = start;
    for (int i = Objects.checkIndex(index, count); i > 0; i--) {
      at += width(at);
    }
    return node(at);
  }

  @Override
  public Iterator<JsonNode> iterator() {
    return new Iterator<>() {
      private int at = start;

      @Override
      public boolean hasNext() {
        return at < end;
      }

      @Override
      public JsonNode next() {
        if (at >= end) {
          throw new NoSuchElementException();
        }
        JsonNode node = node(at);
        at += width(at);
        return node;
      }
    };
  }

  /**
   * Returns the values without a node or a box for each; a {@code Double} as its bits.
   *
   * @return null unless each is a number that the mapper would read as that class, unchanged
   */
  public long @Nullable [] numbers(Class<?> type) {
    boolean areDoubles = type == Double.class;
    if (!isPlain || !(areDoubles || type == Long.class || type == Integer.class)) {
      return null;
    }
    long[] numbers = new long[count];
    for (int i = 0, at = start; i < numbers.length; i++) {
      byte tag = data[at];
      if (tag == INT && !areDoubles) {
        numbers[i] = (int) INTS.get(data, at + 1);
        at += HEAD;
      } else if (areDoubles
          ? tag == DOUBLE || tag == HINTED_DOUBLE
          : type == Long.class && (tag == LONG || tag == HINTED_LONG)) {
        numbers[i] = (long) LONGS.get(data, at + 1);
        at += OVERHEAD;
      } else {
        return null;
      }
    }
    return numbers;
  }

  /**
   * Copies each of some packed byte arrays straight into the array that its reader gets.
   *
   * @return null unless there are values, and all are byte arrays
   */
  public static @Nullable List<JsonNode> byteArrays(ByteBuffer packed) {
    ByteBuffer source = packed.duplicate().order(ByteOrder.LITTLE_ENDIAN);
    List<JsonNode> values = new ArrayList<>();
    while (source.hasRemaining()) {
      if (source.get() != BYTES) {
        return null;
      }
      byte[] content = new byte[Objects.checkIndex(source.getInt(), source.remaining() + 1)];
      source.get(content);
      values.add(new BinaryNode(content));
    }
    return values.isEmpty() ? null : values;
  }

  /** Returns the values for a JSON writer, without parsing them. */
  public List<Object> unparsed() {
    List<Object> values = new ArrayList<>(count);
    for (int at = start; at < end; at += width(at)) {
      values.add(data[at] == JSON ? new RawValue(text(at)) : node(at));
    }
    return values;
  }

  private int width(int at) {
    return switch (data[at]) {
      case NULL -> 1;
      case INT -> HEAD;
      case LONG, DOUBLE, HINTED_LONG, HINTED_DOUBLE -> OVERHEAD;
      default -> HEAD + length(at);
    };
  }

  private int length(int at) {
    return (int) INTS.get(data, at + 1);
  }

  private String text(int at) {
    return new String(data, at + HEAD, length(at), StandardCharsets.UTF_8);
  }

  private JsonNode node(int at) {
    return switch (data[at]) {
      case INT -> new IntNode((int) INTS.get(data, at + 1));
      case LONG -> new LongNode((long) LONGS.get(data, at + 1));
      case DOUBLE -> new DoubleNode(Double.longBitsToDouble((long) LONGS.get(data, at + 1)));
      case HINTED_LONG ->
          new HintedScalarNode(new LongNode((long) LONGS.get(data, at + 1)), LONG_HINT);
      default -> otherNode(at);
    };
  }

  private JsonNode binary(int at) {
    return new BinaryNode(Arrays.copyOfRange(data, at + HEAD, at + width(at)));
  }

  private NumberArrayNode array(int at) {
    NumberArrayNode.Kind kind = NumberArrayNode.Kind.ALL.get(data[at + HEAD]);
    return new NumberArrayNode(json, kind, ByteBuffer.wrap(data, at + HEAD + 1, length(at) - 1));
  }

  private static JsonNode hinted(NumberArrayNode array) {
    TypeHints hints = PlainTypes.hintOf(Array.newInstance(array.type().componentType(), 0));
    return hints == null ? array : HintedJson.wrap(array, hints);
  }

  private JsonNode otherNode(int at) {
    return switch (data[at]) {
      case NULL -> NullNode.getInstance();
      case HINTED_DOUBLE ->
          HintedJson.wrap(
              new DoubleNode(Double.longBitsToDouble((long) LONGS.get(data, at + 1))), DOUBLE_HINT);
      case ARRAY -> array(at);
      case HINTED_ARRAY -> hinted(array(at));
      case STRING -> new StringNode(text(at));
      case BYTES -> binary(at);
      case HINTED_BYTES -> HintedJson.wrap(binary(at), BYTES_HINT);
      default -> json.mapper().readTree(data, at + HEAD, length(at));
    };
  }
}
