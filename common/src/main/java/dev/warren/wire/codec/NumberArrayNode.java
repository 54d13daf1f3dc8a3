package dev.warren.wire.codec;

import java.lang.reflect.Array;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.AbstractList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;

/**
 * A packed array of primitives. A reader of the same type copies its bytes. All others see the JSON
 * that it would have had, which is made when first needed. Unmodifiable.
 */
@SuppressWarnings("serial") // Jackson serializes a node as its JSON
public final class NumberArrayNode extends ArrayNode {

  /** The arrays that are packed, with the bytes of an element. */
  enum Kind {
    INTS(int[].class, Integer.BYTES),
    LONGS(long[].class, Long.BYTES),
    FLOATS(float[].class, Float.BYTES),
    DOUBLES(double[].class, Double.BYTES);

    static final List<Kind> ALL = List.of(values());

    final Class<?> type;
    final int width;

    Kind(Class<?> type, int width) {
      this.type = type;
      this.width = width;
    }

    static @Nullable Kind of(@Nullable Object value) {
      return switch (value) {
        case int[] _ -> INTS;
        case long[] _ -> LONGS;
        case float[] _ -> FLOATS;
        case double[] _ -> DOUBLES;
        case null, default -> null;
      };
    }

    void write(Object array, ByteBuffer target) {
      target.order(ByteOrder.LITTLE_ENDIAN);
      switch (this) {
        case INTS -> target.asIntBuffer().put((int[]) array);
        case LONGS -> target.asLongBuffer().put((long[]) array);
        case FLOATS -> target.asFloatBuffer().put((float[]) array);
        case DOUBLES -> target.asDoubleBuffer().put((double[]) array);
      }
    }

    Object read(ByteBuffer bytes) {
      ByteBuffer source = bytes.duplicate().order(ByteOrder.LITTLE_ENDIAN);
      Object array = Array.newInstance(type.componentType(), source.remaining() / width);
      switch (this) {
        case INTS -> source.asIntBuffer().get((int[]) array);
        case LONGS -> source.asLongBuffer().get((long[]) array);
        case FLOATS -> source.asFloatBuffer().get((float[]) array);
        case DOUBLES -> source.asDoubleBuffer().get((double[]) array);
      }
      return array;
    }
  }

  private final Kind kind;
  private final ByteBuffer bytes;

  NumberArrayNode(Json json, Kind kind, ByteBuffer bytes) {
    super(JsonLimits.NODES, new Elements(json, kind, bytes));
    this.kind = kind;
    this.bytes = bytes;
  }

  /** Returns the class of the array. */
  Class<?> type() {
    return kind.type;
  }

  /** Returns a new array with the numbers. */
  Object array() {
    return kind.read(bytes);
  }

  /** Returns how many bytes the numbers take. */
  public int bytes() {
    return bytes.remaining();
  }

  private static final class Elements extends AbstractList<JsonNode> {
    private final Json json;
    private final Kind kind;
    private final ByteBuffer bytes;
    private volatile @Nullable JsonNode tree; // written by any reader

    Elements(Json json, Kind kind, ByteBuffer bytes) {
      this.json = json;
      this.kind = kind;
      this.bytes = bytes;
    }

    private JsonNode tree() {
      JsonNode known = tree;
      if (known == null) {
        known = json.mapper().readTree(json.mapper().writeValueAsBytes(kind.read(bytes)));
        tree = known;
      }
      return known;
    }

    @Override
    public JsonNode get(int index) {
      return tree().get(Objects.checkIndex(index, size()));
    }

    @Override
    public int size() {
      return bytes.remaining() / kind.width;
    }
  }
}
