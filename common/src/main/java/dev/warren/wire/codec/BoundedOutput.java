package dev.warren.wire.codec;

import java.io.OutputStream;
import tools.jackson.core.util.ByteArrayBuilder;

/**
 * Stops writing as soon as the size limit is exceeded, so that an oversized body never fills the
 * memory.
 */
final class BoundedOutput extends OutputStream {
  private final ByteArrayBuilder to;
  private int room;
  private boolean exceeded;

  BoundedOutput(ByteArrayBuilder to, int room) {
    this.to = to;
    this.room = room;
  }

  boolean isExceeded() {
    return exceeded;
  }

  @Override
  public void write(int one) {
    take(1);
    to.write(one);
  }

  @Override
  public void write(byte[] some, int from, int count) {
    take(count);
    to.write(some, from, count);
  }

  private void take(int count) {
    exceeded |= count > room;
    if (exceeded) {
      throw new IllegalStateException("the output exceeds its limit"); // seen by Json.write only
    }
    room -= count;
  }

  @Override
  public void close() {
    // nothing to close
  }
}
