package dev.warren.rabbit.connection;

import java.io.ByteArrayOutputStream;
import java.io.IOException;

/**
 * Reads the bytes of a message's properties without creating objects, and decides whether the AMQP
 * client can certainly read them. The validator may be wrong in one way only. It may be unsure of
 * readable properties, because they are nested deep or have bytes to spare.
 *
 * <p>AMQP 0-9-1 and RabbitMQ name two types of integers differently. The AMQP client knows only
 * RabbitMQ's names, and Celery's client (py-amqp) writes the other ones. The walk renames them.
 *
 * @see <a href="https://www.rabbitmq.com/amqp-0-9-1-errata#section_3">RabbitMQ's field types</a>
 */
record PropertiesValidator(byte[] bytes) {

  private static final int BASIC = 60;
  private static final int FLAGS_AT = 12;
  private static final int VALUES_AT = 14;

  /** The client's own limit is 32. */
  private static final int DEEPEST = 30;

  private static final int DECIMAL = 1 + Integer.BYTES;

  private static final int UNSURE = -1;

  // The flags, in the order of their values; all others are short strings.
  private static final int HIGHEST = 1 << 15;
  private static final int HEADERS = 1 << 13;
  private static final int DELIVERY_MODE = 1 << 12;
  private static final int PRIORITY = 1 << 11;
  private static final int TIMESTAMP = 1 << 6;
  private static final int LOWEST = 1 << 2;

  /**
   * Whether the client can certainly read a header frame, once its types have RabbitMQ's names.
   *
   * @param payload the frame's payload; the names of types in it are changed
   */
  static boolean makeReadable(byte[] payload) {
    return payload.length >= VALUES_AT && new PropertiesValidator(payload).isReadable();
  }

  /**
   * A copy of a header frame's payload with all properties except the headers. The table of headers
   * begins with its length, so that nothing in the table has to be understood.
   */
  static byte[] withoutHeaders(byte[] payload) throws IOException {
    PropertiesValidator walk = new PropertiesValidator(payload);
    int flags = payload.length < VALUES_AT ? 0 : walk.unsignedShort(FLAGS_AT);
    int from = VALUES_AT;
    for (int flag = HIGHEST; flag > HEADERS && from != UNSURE; flag >>= 1) {
      from = (flags & flag) == 0 ? from : walk.skipProperty(flag, from);
    }
    int to = from == UNSURE ? UNSURE : walk.skipLongString(from, payload.length);
    if ((flags & HEADERS) == 0 || to == UNSURE) {
      throw new IOException("there is no table of headers");
    }
    ByteArrayOutputStream rest = new ByteArrayOutputStream(payload.length);
    rest.write(payload, 0, from);
    rest.write(payload, to, payload.length - to);
    byte[] copy = rest.toByteArray();
    copy[FLAGS_AT] &= (byte) ~(HEADERS >> Byte.SIZE);
    return copy;
  }

  private boolean isReadable() {
    int flags = unsignedShort(FLAGS_AT);
    if (unsignedShort(0) != BASIC || (flags & (LOWEST - 1)) != 0) {
      return false;
    }
    int at = VALUES_AT;
    for (int flag = HIGHEST; flag >= LOWEST && at != UNSURE; flag >>= 1) {
      if ((flags & flag) != 0) {
        at = skipProperty(flag, at);
      }
    }
    return at == bytes.length;
  }

  private int skipProperty(int flag, int at) {
    return switch (flag) {
      case HEADERS -> skipContainer(at, bytes.length, 0, true);
      case DELIVERY_MODE, PRIORITY -> skip(1, at, bytes.length);
      case TIMESTAMP -> skip(Long.BYTES, at, bytes.length);
      default -> skipShortString(at, bytes.length);
    };
  }

  // Each of these returns the index after the skipped part, or UNSURE.

  private int skip(int count, int at, int end) {
    return count <= end - at ? at + count : UNSURE;
  }

  private int skipShortString(int at, int end) {
    return at < end ? skip(bytes[at] & 0xFF, at + 1, end) : UNSURE;
  }

  private int skipLongString(int at, int end) {
    if (end - at < Integer.BYTES) {
      return UNSURE;
    }
    int length = signedInt(at);
    return length < 0 ? UNSURE : skip(length, at + Integer.BYTES, end);
  }

  private int skipContainer(int at, int end, int depth, boolean isTable) {
    int containerEnd = skipLongString(at, end);
    if (containerEnd == UNSURE || depth > DEEPEST) {
      return UNSURE;
    }
    int next = at + Integer.BYTES;
    while (next < containerEnd) {
      int value = isTable ? skipShortString(next, containerEnd) : next;
      next = value == UNSURE ? UNSURE : skipValue(value, containerEnd, depth);
      if (next == UNSURE) {
        return UNSURE;
      }
    }
    return containerEnd;
  }

  private int skipValue(int at, int end, int depth) {
    if (at >= end) {
      return UNSURE;
    }
    int value = at + 1;
    bytes[at] = rabbitsName(bytes[at]);
    return switch (bytes[at]) {
      case 'V' -> value;
      case 't', 'b', 'B' -> skip(1, value, end);
      case 's', 'u' -> skip(Short.BYTES, value, end);
      case 'I', 'i', 'f' -> skip(Integer.BYTES, value, end);
      case 'l', 'd', 'T' -> skip(Long.BYTES, value, end);
      case 'D' -> skip(DECIMAL, value, end);
      case 'S', 'x' -> skipLongString(value, end);
      case 'F', 'A' -> skipContainer(value, end, depth + 1, bytes[at] == 'F');
      default -> UNSURE;
    };
  }

  /** RabbitMQ's name of a signed integer of 64 or 16 bits. All other names are the same. */
  private static byte rabbitsName(byte type) {
    return switch (type) {
      case 'L' -> 'l';
      case 'U' -> 's';
      default -> type;
    };
  }

  private int unsignedShort(int at) {
    return (bytes[at] & 0xFF) << 8 | bytes[at + 1] & 0xFF;
  }

  private int signedInt(int at) {
    return unsignedShort(at) << 16 | unsignedShort(at + 2);
  }
}
