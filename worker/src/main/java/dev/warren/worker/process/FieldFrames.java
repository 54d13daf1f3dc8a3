package dev.warren.worker.process;

import dev.warren.wire.WireFormat;
import dev.warren.wire.codec.PackedValues;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.JsonNode;

/** Frames whose content is a row of packed fields, and perhaps a row of values. Thread-safe. */
record FieldFrames(WireFormat wire) {
  private static final int HEAD_BYTES = 3 * Integer.BYTES;
  private static final TypeReference<Map<String, @Nullable Object>> HEADERS =
      new TypeReference<>() {};

  /** The fields of a frame, to be read in their order. Not thread-safe. */
  final class Fields {
    private final Iterator<JsonNode> next;
    private final PackedValues values;

    private Fields(byte[] content, @Nullable PackedValues tail) {
      ByteBuffer head = ByteBuffer.wrap(content);
      int end = HEAD_BYTES + head.getInt();
      next = wire.fields(content, HEAD_BYTES, end, head.getInt()).iterator();
      values = tail == null ? wire.unpack(content, end, content.length, head.getInt()) : tail;
    }

    long number() {
      return next.next().longValue();
    }

    int count() {
      return (int) number();
    }

    String text() {
      return next.next().stringValue();
    }

    @Nullable String textOrNull() {
      return next.next().stringValue(null);
    }

    @Nullable Integer countOrNull() {
      JsonNode field = next.next();
      return field.isNull() ? null : field.intValue();
    }

    /** Reads what was given as nanoseconds, or null. */
    @Nullable Duration duration() {
      JsonNode field = next.next();
      return field.isNull() ? null : Duration.ofNanos(field.longValue());
    }

    byte[] bytes() {
      return next.next().binaryValue();
    }

    /** Reads what was given as a map, or as null for an empty one. */
    Map<String, @Nullable Object> headers() {
      JsonNode field = next.next();
      return field.isNull() ? Map.of() : wire.mapper().readValue(field.toString(), HEADERS);
    }

    /** Returns the remaining fields, which are texts. */
    List<String> rest() {
      List<String> texts = new ArrayList<>();
      next.forEachRemaining(field -> texts.add(field.stringValue()));
      return texts;
    }

    PackedValues values() {
      return values;
    }
  }

  static @Nullable Long nanos(@Nullable Duration time) {
    return time == null ? null : TimeUnit.NANOSECONDS.convert(time);
  }

  Frame of(
      Frame.Type type, List<? extends @Nullable Object> fields, @Nullable PackedValues values) {
    PackedValues packed = wire.fields();
    fields.forEach(field -> packed.append("a field", field));
    ByteBuffer content = ByteBuffer.allocate(HEAD_BYTES + packed.bytes());
    content.putInt(packed.bytes()).putInt(packed.size()).putInt(values == null ? 0 : values.size());
    packed.copyTo(content, HEAD_BYTES);
    return new Frame(type, content.array(), values);
  }

  Fields read(Frame frame) {
    return new Fields(frame.content(), frame.tail());
  }
}
