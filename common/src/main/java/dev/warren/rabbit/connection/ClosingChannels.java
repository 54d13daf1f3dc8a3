package dev.warren.rabbit.connection;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The channels of a connection whose close the broker has not answered. The AMQP client frees such
 * a channel's number after a timeout. If it opens that number again, the broker closes the whole
 * connection: "second 'channel.open' seen". Thread-safe.
 */
final class ClosingChannels {

  // Class id and method id, as they begin a frame.
  private static final int OPEN = 20 << 16 | 10;
  private static final int CLOSE = 20 << 16 | 40;
  private static final int CLOSE_OK = 20 << 16 | 41;

  private final Set<Integer> numbers = ConcurrentHashMap.newKeySet();

  /** A channel was not opened, because the broker still has one with its number. */
  static final class StillClosingException extends IOException {
    private static final long serialVersionUID = 1L;

    StillClosingException(int number) {
      super("the broker has not closed channel " + number + " yet");
    }
  }

  /** Notes the frame of a method before it is written. */
  void writes(int channel, byte[] payload) throws StillClosingException {
    int method = ByteBuffer.wrap(payload).getInt();
    if (method == CLOSE) {
      numbers.add(channel);
    } else if (method == OPEN && numbers.contains(channel)) {
      throw new StillClosingException(channel);
    }
  }

  /**
   * Notes the frame of a method that was read. A close that crosses the client's ends the channel,
   * too.
   */
  void read(int channel, byte[] payload) {
    int method = numbers.isEmpty() ? 0 : ByteBuffer.wrap(payload).getInt();
    if (method == CLOSE_OK || method == CLOSE) {
      numbers.remove(channel);
    }
  }
}
