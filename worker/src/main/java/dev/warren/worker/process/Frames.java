package dev.warren.worker.process;

import dev.warren.worker.process.Frame.Type;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes frames over a socket: a length, a type, and the content. Thread-safe: one thread
 * reads at a time, and one writes.
 *
 * <p>The socket is non-blocking, so an interrupt does not close it. Threads that run tasks, or wait
 * for tasks, can therefore read and write themselves, without a hand-off to another thread.
 */
final class Frames implements Closeable {

  private static final Type[] TYPES = Type.values();
  private static final int HEAD_BYTES = 5;
  private static final int READ_BYTES = 64 * 1024;

  /**
   * The maximum size of a write: per thread, the JDK keeps an off-heap buffer as large as the
   * largest write.
   */
  private static final int WRITE_BYTES = 64 * 1024;

  /** A frame up to this size is put together first, which is cheaper than a gathering write. */
  private static final int SMALL_BYTES = 4 * 1024;

  /** The size from which shared memory is faster than the socket. */
  private static final int MIN_SHARED_BYTES = 32 * 1024;

  private final SocketChannel socket;
  private int mostBytes; // used by the reader
  private final Selector readable;
  private final Selector writable;
  private final ReentrantLock reading = new ReentrantLock();
  private final ReentrantLock writing = new ReentrantLock();

  private final ByteBuffer in = ByteBuffer.allocateDirect(READ_BYTES).flip(); // used by the reader
  private final ByteBuffer out = ByteBuffer.allocateDirect(SMALL_BYTES); // used by the writer
  private boolean isDrained; // used by the reader: whether the socket had no more at the last read
  private @Nullable ByteBuffer content; // used by the reader: of an incomplete frame
  private Type type = Type.PONG; // used by the reader: the type of that frame
  private @Nullable ByteBuffer outbox; // set before the first frame, as is the next
  private @Nullable ByteBuffer inbox;

  /**
   * @param mostBytes the maximum size of a frame's content; a larger frame is an error of the other
   *     side
   */
  Frames(SocketChannel socket, int mostBytes) throws IOException {
    this.socket = socket;
    this.mostBytes = mostBytes;
    socket.configureBlocking(false);
    this.readable = Selector.open();
    this.writable = Selector.open();
    socket.register(readable, SelectionKey.OP_READ);
    socket.register(writable, SelectionKey.OP_WRITE);
  }

  /** Sets the maximum size of the frames that are read next. */
  void limitTo(int bytes) {
    mostBytes = bytes;
  }

  /**
   * Passes the content of large ITEMS through memory that the other side {@link #readsFrom}. One
   * place is enough, because a child gets its next task only after it has answered the last.
   */
  Frames writesTo(@Nullable ByteBuffer shared) {
    outbox = shared;
    return this;
  }

  /** As {@link #writesTo}, for the child. A negative length says that the content is there. */
  Frames readsFrom(ByteBuffer shared) {
    inbox = shared;
    return this;
  }

  // --- write -------------------------------------------------------------------------------------

  /**
   * Writes a frame. Blocks while the other side does not read. Restores an interrupt afterwards.
   */
  void write(Frame frame) throws IOException {
    boolean interrupted = Thread.interrupted();
    writing.lock();
    try {
      ByteBuffer[] all = bytes(frame);
      while (!writeSome(all)) {
        select(writable);
        interrupted |= Thread.interrupted();
      }
    } finally {
      writing.unlock();
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  /**
   * As {@link #write}, but an interrupt ends the wait.
   *
   * @throws InterruptedException if the thread is interrupted; nothing more can be written then
   */
  void writeInterruptibly(Frame frame) throws IOException, InterruptedException {
    writing.lockInterruptibly();
    try {
      ByteBuffer[] all = bytes(frame);
      while (!writeSome(all)) {
        select(writable);
        if (Thread.interrupted()) {
          throw new InterruptedException();
        }
      }
    } finally {
      writing.unlock();
    }
  }

  /**
   * Writes a small frame, unless another thread is writing. Returns whether the frame was written.
   */
  boolean offer(Frame frame) throws IOException {
    if (!writing.tryLock()) {
      return false;
    }
    try {
      write(frame);
      return true;
    } finally {
      writing.unlock();
    }
  }

  private ByteBuffer[] bytes(Frame frame) {
    byte[] content = frame.content();
    int length = content.length + (frame.tail() == null ? 0 : frame.tail().bytes());
    if (HEAD_BYTES + length <= SMALL_BYTES) {
      out.clear().putInt(length).put((byte) frame.type().ordinal()).put(content);
      if (frame.tail() != null) {
        frame.tail().copyTo(out, out.position());
      }
      return new ByteBuffer[] {out.position(0).limit(HEAD_BYTES + length)};
    }
    ByteBuffer tail = frame.tail() == null ? ByteBuffer.allocate(0) : frame.tail().asBuffer();
    ByteBuffer head = ByteBuffer.allocate(HEAD_BYTES);
    ByteBuffer shared = outbox;
    if (shared != null
        && frame.type() == Type.ITEMS
        && length >= MIN_SHARED_BYTES
        && length <= shared.capacity()) {
      shared.clear().put(content).put(tail);
      content = new byte[0];
      length = -length;
    }
    head.putInt(length).put((byte) frame.type().ordinal()).flip();
    return new ByteBuffer[] {head, ByteBuffer.wrap(content), tail};
  }

  /** Writes as much as possible, and returns whether the frame is complete. */
  private boolean writeSome(ByteBuffer[] all) throws IOException {
    if (all.length == 1) {
      socket.write(all[0]);
      return !all[0].hasRemaining();
    }
    int last = all[1].remaining() > WRITE_BYTES ? 1 : 2;
    ByteBuffer part = all[last];
    int end = part.limit();
    part.limit(Math.min(end, part.position() + WRITE_BYTES));
    socket.write(all, 0, last + 1);
    part.limit(end);
    return !all[0].hasRemaining() && !all[1].hasRemaining() && !all[2].hasRemaining();
  }

  // --- read --------------------------------------------------------------------------------------

  /**
   * Reads the next frame. Blocks until it is complete.
   *
   * @throws EOFException at the end of the stream
   * @throws IOException also if the data is not a frame
   * @throws InterruptedException if the thread is interrupted; no data is lost
   */
  Frame read() throws IOException, InterruptedException {
    reading.lockInterruptibly();
    try {
      // A read that is unlikely to find anything would cost a system call.
      for (Frame frame = next(!isDrained); ; frame = next(true)) {
        if (frame != null) {
          return frame;
        }
        select(readable);
        if (Thread.interrupted()) {
          throw new InterruptedException();
        }
      }
    } finally {
      reading.unlock();
    }
  }

  /**
   * Returns the next frame if it is complete and no other thread reads; otherwise null. Throws as
   * {@link #read}.
   */
  @Nullable Frame poll() throws IOException {
    if (!reading.tryLock()) {
      return null;
    }
    try {
      return next(true);
    } finally {
      reading.unlock();
    }
  }

  private @Nullable Frame next(boolean mayFill) throws IOException {
    while (true) {
      ByteBuffer begun = content;
      if (begun == null && in.remaining() >= HEAD_BYTES) {
        begun = begin();
        content = begun;
      }
      if (begun != null) {
        copy(in, begun);
        if (!begun.hasRemaining()) {
          content = null;
          return new Frame(type, begun.array());
        }
      }
      if (!mayFill || !fill()) {
        return null;
      }
    }
  }

  private ByteBuffer begin() throws IOException {
    int length = in.getInt();
    int ordinal = in.get();
    ByteBuffer shared = inbox;
    if (length < 0 && shared != null) {
      type = Type.ITEMS;
      return ByteBuffer.allocate(-length).put(shared.slice(0, -length));
    }
    if (length < 0 || length > mostBytes || ordinal < 0 || ordinal >= TYPES.length) {
      throw new IOException("not a frame: length " + length + ", type " + ordinal);
    }
    type = TYPES[ordinal];
    return ByteBuffer.allocate(length);
  }

  private static void copy(ByteBuffer from, ByteBuffer to) {
    int end = from.limit();
    from.limit(from.position() + Math.min(from.remaining(), to.remaining()));
    to.put(from);
    from.limit(end);
  }

  /** Reads available bytes, and returns whether there were any. */
  private boolean fill() throws IOException {
    in.compact();
    try {
      int bytes = socket.read(in);
      if (bytes < 0) {
        throw new EOFException("the other side has ended");
      }
      isDrained = in.hasRemaining();
      return bytes > 0;
    } finally {
      in.flip();
    }
  }

  // --- both --------------------------------------------------------------------------------------

  /**
   * Waits for the socket. Returns at once if the thread is interrupted, and keeps the interrupt.
   */
  private static void select(Selector selector) throws IOException {
    try {
      selector.select(key -> {});
    } catch (ClosedSelectorException e) {
      throw new ClosedChannelException();
    }
  }

  /** Closes the socket. Threads that read or write get a {@link ClosedChannelException}. */
  @Override
  public void close() throws IOException {
    readable.close();
    writable.close();
    socket.close();
  }
}
