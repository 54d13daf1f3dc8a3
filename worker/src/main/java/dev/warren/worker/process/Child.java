package dev.warren.worker.process;

import dev.warren.Progress;
import dev.warren.worker.chunk.ChunkLog;
import dev.warren.worker.process.Frame.Type;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A child process, as its worker sees it. Thread-safe; runs one task at a time.
 *
 * <p>The thread that waits for the child reads its frames. During the start this is a separate
 * thread, and during a task the slot's thread. Between tasks, a periodic check is enough.
 *
 * <p>This class exchanges the frames. {@link ChildProcess} ends the process, and keeps rule C1. If
 * the child ends during a task, the waiting thread gets a {@link ChildLostException}.
 */
final class Child extends ChildProcess {

  private static final Logger log = LoggerFactory.getLogger(Child.class);

  /**
   * How long a slot may read what an ended child has sent. Another process may hold its socket
   * open.
   */
  private static final Duration LAST_FRAMES = Duration.ofSeconds(10);

  private final ServerSocketChannel listener;
  private final int mostBytes;
  private final ChunkLog chunks;
  private final long bornAt = System.nanoTime();
  private final CompletableFuture<Void> ready = new CompletableFuture<>();
  private volatile @Nullable ChildAttempt attempt; // set with the monitor held
  private volatile @Nullable Frames frames; // written once, when the child has connected
  private volatile long lastHeard = System.nanoTime();
  private volatile boolean pinged;
  private volatile boolean isRelaying; // written by the slot's thread
  private int tasks; // used by the thread that has taken this child

  /**
   * Wraps a process that was just started.
   *
   * @param process its process group is killed when its standard input ends
   * @param listener the socket that the child connects to; closed by this object
   */
  Child(Process process, ServerSocketChannel listener, int mostBytes, ChunkLog chunks) {
    super(process);
    this.chunks = chunks;
    this.listener = listener;
    this.mostBytes = mostBytes;
  }

  /**
   * Starts to read the output and frames of the child; {@code orders} is the first frame sent to
   * it.
   *
   * @param inbox the memory through which large arguments reach the child
   */
  void attend(Frame orders, @Nullable ByteBuffer inbox) {
    readOutput();
    daemon("warren-child-", () -> start(orders, inbox));
    onExit(() -> {
      close(listener, "listening socket"); // the child may end before it has connected
      ended(null);
    });
  }

  /** The log that the child writes while it runs a chunk. */
  ChunkLog chunks() {
    return chunks;
  }

  /** Completes when the child can take tasks; exceptionally with a {@link ChildStartException}. */
  CompletableFuture<Void> ready() {
    return ready;
  }

  Duration age() {
    return Duration.ofNanos(System.nanoTime() - bornAt);
  }

  /** The number of tasks that the child was given. */
  int tasks() {
    return tasks;
  }

  // --- a task ------------------------------------------------------------------------------------

  /** The queues of the tasks that its own task waits for. */
  Set<String> awaitedQueues() {
    ChildAttempt running = attempt;
    return running == null ? Set.of() : running.awaitedQueues;
  }

  /** Begins an attempt, which {@link #run} continues. */
  synchronized ChildAttempt begin(Consumer<Progress> reports) {
    ChildAttempt begun = new ChildAttempt(reports);
    tasks++;
    lastHeard = System.nanoTime();
    attempt = begun;
    return begun;
  }

  /**
   * Sends the task of an attempt to the child, and waits for the frame DONE.
   *
   * @throws ChildLostException if the child is gone, killed or not
   * @throws InterruptedException if the thread is interrupted; the child cannot be used any more
   */
  Frame run(Frame task, ChildAttempt running) throws InterruptedException, ChildLostException {
    Frames socket = frames;
    try {
      if (socket != null) {
        socket.limitTo(
            task.type() == Type.BATCH
                ? Math.max(mostBytes, TaskFrames.MAX_BATCH_BYTES)
                : mostBytes);
        socket.writeInterruptibly(task);
        Frame end = awaitDone(socket, running);
        if (running.decide()) {
          return end;
        } // the child is being killed
      }
    } catch (IOException | RuntimeException e) {
      ended(e);
    }
    throw lost();
  }

  private Frame awaitDone(Frames socket, ChildAttempt running)
      throws IOException, InterruptedException {
    while (true) {
      Frame frame = socket.read();
      if (frame.type().endsRun()) {
        attempt = null;
        return frame;
      }
      if (frame.type() == Type.STEP) {
        socket.writeInterruptibly(relay(frame, running));
      } else {
        heard(frame, running);
      }
    }
  }

  /** Asks the store for the child. Nobody reads its signs of life meanwhile. */
  private Frame relay(Frame request, ChildAttempt running) {
    isRelaying = true;
    try {
      return StepFrames.answer(request, running.commit);
    } finally {
      lastHeard = System.nanoTime();
      isRelaying = false;
    }
  }

  /** The frame DONE, if it has already arrived; otherwise null. */
  @Nullable Frame doneAlready(ChildAttempt running) {
    Frames socket = frames;
    if (socket == null) {
      return null;
    }
    try {
      Frame frame = socket.poll();
      while (frame != null && !frame.type().endsRun()) {
        heard(frame, running);
        frame = socket.poll();
      }
      if (frame != null) {
        attempt = null;
      }
      return frame;
    } catch (IOException e) {
      ended(e);
      return null;
    }
  }

  private ChildLostException lost() throws InterruptedException {
    try {
      return new ChildLostException(over().get());
    } catch (ExecutionException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Sends a frame unless another thread is writing. Blocks no longer than the system call does. */
  boolean offer(Frame frame) {
    Frames socket = frames;
    try {
      return socket != null && socket.offer(frame);
    } catch (IOException e) {
      log.debug("Failed to send {} to {}", frame.type(), this, e);
      return false;
    }
  }

  // --- signs of life -----------------------------------------------------------------------------

  /**
   * Pings a child that runs a task, unless a ping is pending. Kills the child after a long silence.
   */
  void check(Duration silence) {
    ChildAttempt running = attempt;
    if (isOver() || isRelaying) {
      return;
    }
    if (running == null) {
      checkIdle();
    } else if (System.nanoTime() - lastHeard > silence.toNanos()) {
      if (running.decide()) {
        kill("it gave no sign of life for " + silence.toSeconds() + " s");
      }
    } else if (!pinged) {
      pinged = true; // set first: the answer may arrive before the offer returns
      if (!offer(Frame.of(Type.PING))) {
        pinged = false;
      }
    }
  }

  /** Reads the frames of an idle child. No other thread would notice its end between two tasks. */
  private synchronized void checkIdle() {
    Frames socket = frames;
    if (socket == null || attempt != null) {
      return;
    }
    try {
      for (Frame frame = socket.poll(); frame != null; frame = socket.poll()) {
        heard(frame, null);
      }
    } catch (IOException e) {
      ended(e);
    }
  }

  // --- its end -----------------------------------------------------------------------------------

  /** Asks the child to end gracefully. */
  void end() {
    offer(Frame.of(Type.END));
  }

  @Override
  void afterEnd(End end) {
    ready.completeExceptionally(new ChildStartException(end.toString(), end.killedFromOutside()));
    ChildAttempt running = attempt;
    if (running == null) {
      close(frames, "socket");
    } else {
      running
          .ended
          .completeOnTimeout(false, LAST_FRAMES.toMillis(), TimeUnit.MILLISECONDS)
          .thenRun(() -> close(frames, "socket"));
    }
  }

  private void close(@Nullable Closeable socket, String name) {
    try {
      if (socket != null) {
        socket.close();
      }
    } catch (IOException e) {
      log.debug("Failed to close the {} of {}", name, this, e);
    }
  }

  // --- its messages ------------------------------------------------------------------------------

  private void start(Frame orders, @Nullable ByteBuffer inbox) {
    try {
      Frames socket = new Frames(listener.accept(), mostBytes).writesTo(inbox);
      frames = socket;
      close(listener, "listening socket"); // nobody else may connect
      socket.write(orders);
      Frame first = socket.read();
      switch (first.type()) {
        case READY -> ready.complete(null);
        case REFUSED ->
            ready.completeExceptionally(
                new ChildStartException(new String(first.content(), StandardCharsets.UTF_8)));
        default -> throw new IOException("its first frame is " + first.type());
      }
    } catch (IOException | InterruptedException | RuntimeException e) { // also a closed listener
      ended(e);
    } finally {
      close(listener, "listening socket");
    }
  }

  private void heard(Frame frame, @Nullable ChildAttempt running) {
    lastHeard = System.nanoTime();
    switch (frame.type()) {
      case PROGRESS, STACKS, LINES -> {
        if (running != null) {
          running.heard(frame);
        }
      }
      case PONG -> {
        pinged = false;
        if (running != null) {
          running.awaitedQueues =
              new String(frame.content(), StandardCharsets.UTF_8)
                  .lines()
                  .collect(Collectors.toSet());
        }
      }
      case STEP -> {} // its task is being interrupted, and the child is killed
      default ->
          log.warn(
              "{} sent frame {}, which is unexpected in this state; ignored", this, frame.type());
    }
  }
}
