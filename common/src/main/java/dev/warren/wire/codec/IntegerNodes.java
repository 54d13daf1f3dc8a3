package dev.warren.wire.codec;

import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.RandomAccess;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.IntNode;

/**
 * The elements of a JSON array that begins with integers. They stay in an {@code int[]} until the
 * list is changed. So the garbage collector copies one object for a map's chunk, not one for each
 * item.
 */
final class IntegerNodes extends AbstractList<JsonNode> implements RandomAccess {

  private int[] integers = new int[8];
  private int count;
  private @Nullable List<JsonNode> changed;

  /** Reads integers from the parser's current token on, and stops at the first other token. */
  IntegerNodes(JsonParser parser) {
    for (; isAtInteger(parser); parser.nextToken()) {
      append(parser.getIntValue());
      if (parser instanceof IntegerRunParser fast) {
        fast.readRun(this::append);
      }
    }
  }

  private void append(int value) {
    if (count == integers.length) {
      integers = Arrays.copyOf(integers, 2 * count);
    }
    integers[count++] = value;
  }

  static boolean isAtInteger(JsonParser parser) {
    return parser.currentToken() == JsonToken.VALUE_NUMBER_INT
        && parser.getNumberType() == JsonParser.NumberType.INT;
  }

  @Override
  public int size() {
    return changed == null ? count : changed.size();
  }

  @Override
  public JsonNode get(int index) {
    return changed == null
        ? new IntNode(integers[Objects.checkIndex(index, count)])
        : changed.get(index);
  }

  @Override
  public JsonNode set(int index, JsonNode node) {
    return changeable().set(index, node);
  }

  @Override
  public void add(int index, JsonNode node) {
    changeable().add(index, node);
  }

  @Override
  public JsonNode remove(int index) {
    return changeable().remove(index);
  }

  private List<JsonNode> changeable() {
    if (changed == null) {
      changed = new ArrayList<>(this);
    }
    return changed;
  }
}
