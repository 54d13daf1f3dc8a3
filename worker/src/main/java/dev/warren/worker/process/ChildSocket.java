package dev.warren.worker.process;

import java.io.IOException;
import java.nio.channels.ServerSocketChannel;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The worker's end of the private socket to one child. Thread-safe. */
final class ChildSocket {

  private static final Logger log = LoggerFactory.getLogger(ChildSocket.class);

  private final ServerSocketChannel listener;
  private final int mostBytes;
  private final Supplier<String> child;
  private volatile @Nullable Frames frames; // written once, by accept()

  /**
   * @param listener the socket that the child connects to
   * @param child names the child in the log
   */
  ChildSocket(ServerSocketChannel listener, int mostBytes, Supplier<String> child) {
    this.listener = listener;
    this.mostBytes = mostBytes;
    this.child = child;
  }

  /** Waits until the child connects, and accepts no other connection. */
  Frames accept() throws IOException {
    Frames accepted = new Frames(listener.accept(), mostBytes);
    frames = accepted;
    closeListener();
    return accepted;
  }

  /** The connection; null until the child has connected. */
  @Nullable Frames frames() {
    return frames;
  }

  /** Sends a frame unless another thread is writing. Blocks no longer than the system call does. */
  boolean offer(Frame frame) {
    Frames to = frames;
    try {
      return to != null && to.offer(frame);
    } catch (IOException e) {
      log.debug("Failed to send {} to {}", frame.type(), child.get(), e);
      return false;
    }
  }

  /** Stops listening; a waiting {@link #accept} fails. */
  void closeListener() {
    try {
      listener.close();
    } catch (IOException e) {
      log.debug("Failed to close the listening socket of {}", child.get(), e);
    }
  }

  /** Closes the connection, if the child has connected. */
  void close() {
    Frames connected = frames;
    try {
      if (connected != null) {
        connected.close();
      }
    } catch (IOException e) {
      log.debug("Failed to close the socket of {}", child.get(), e);
    }
  }
}
