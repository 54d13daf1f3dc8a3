package dev.warren.worker.process;

import dev.warren.WarrenException;
import dev.warren.process.ProcessOrders;
import dev.warren.worker.process.Frame.Type;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The child's end of the connection to its worker. Thread-safe.
 *
 * <p>Between tasks, the task's thread reads the worker's frames. During a task, another thread
 * checks for frames periodically. When the connection ends, the worker is gone, and this process
 * halts at once.
 */
final class ParentConnection {

  private static final int ORPHANED = 3;
  private static final Duration LOOK = Duration.ofMillis(50);

  private final Frames frames;
  private final ReentrantLock reading = new ReentrantLock();
  private volatile @Nullable Thread taskThread; // the one that runs the tasks
  private volatile UnaryOperator<Frame> log = asked -> Frame.of(Type.LINES);
  private volatile Supplier<Set<String>> awaitedQueues = Set::of;
  private @Nullable Frame task; // received, but not begun; guarded by the lock

  private boolean isEnding; // guarded by the lock
  private @Nullable Frame answer; // received, but not taken; guarded by the lock

  ParentConnection(Frames frames) {
    this.frames = frames;
  }

  /** Reads the first frame, the orders, and starts the thread that checks for further frames. */
  ProcessOrders orders() throws IOException, InterruptedException {
    Frame first = frames.read();
    if (first.type() != Type.ORDERS) {
      throw new IOException("the worker sent no settings");
    }
    Thread.ofPlatform().daemon().name("warren-child-reader").start(this::lookNowAndThen);
    return OrderFrames.orders(first);
  }

  /** Sets what answers the question LOG. */
  void onLog(UnaryOperator<Frame> answer) {
    log = answer;
  }

  /** Sets what answers PING. */
  void onPing(Supplier<Set<String>> answer) {
    awaitedQueues = answer;
  }

  void ready() {
    say(Frame.of(Type.READY));
  }

  /** Sends the reason why this child cannot run tasks, and blocks until it is written. */
  void refuse(String why) throws IOException {
    frames.write(new Frame(Type.REFUSED, why.getBytes(StandardCharsets.UTF_8)));
  }

  /** Waits for the next task, and returns it. */
  Frame nextTask() throws InterruptedException {
    taskThread = Thread.currentThread();
    reading.lockInterruptibly();
    try {
      while (task == null && !isEnding) {
        heard(frames.read());
      }
      Frame next = task;
      task = null;
      if (next != null) {
        return next;
      }
    } catch (IOException e) {
      throw orphaned();
    } finally {
      reading.unlock();
    }
    while (true) { // a JVM's exit would wait 300 ms for a thread that is in a system call
      Thread.sleep(Long.MAX_VALUE);
    }
  }

  /** Sends the frame STEP, and waits for the answer. An interrupt stays set, and ends nothing. */
  Frame ask(Frame request) {
    boolean interrupted = false;
    reading.lock();
    try {
      say(request);
      while (answer == null) {
        try {
          heard(frames.read());
        } catch (InterruptedException e) {
          interrupted = true;
        }
      }
      Frame taken = answer;
      answer = null;
      return taken;
    } catch (IOException e) {
      throw orphaned();
    } finally {
      reading.unlock();
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  private static Error orphaned() {
    Runtime.getRuntime().halt(ORPHANED);
    return new Error("not reached");
  }

  /** Sends a frame. Blocks while the worker does not read. */
  void say(Frame frame) {
    try {
      frames.write(frame);
    } catch (IOException e) { // the reader notices the end
    }
  }

  private void lookNowAndThen() {
    try {
      while (true) {
        Thread.sleep(LOOK.toMillis());
        look();
      }
    } catch (IOException | InterruptedException e) {
      throw orphaned();
    }
  }

  private void look() throws IOException {
    if (!reading.tryLock()) {
      return;
    }
    try {
      for (@Nullable Frame frame = frames.poll(); frame != null; frame = frames.poll()) {
        heard(frame);
      }
    } finally {
      reading.unlock();
    }
  }

  private void heard(Frame frame) {
    switch (frame.type()) {
      case RUN, RESUME, BATCH, ITEMS -> task = frame;
      case STEPPED -> answer = frame;
      case PING -> say(pong());
      case DUMP -> say(StackFrames.ofThisProcess(taskThread));
      case LOG -> say(log.apply(frame));
      case END -> {
        isEnding = true;
        Thread.ofPlatform().daemon().name("warren-child-end").start(() -> System.exit(0));
      }
      default ->
          throw new IllegalStateException("the worker sent the unexpected frame " + frame.type());
    }
  }

  private Frame pong() {
    try {
      return new Frame(
          Type.PONG, String.join("\n", awaitedQueues.get()).getBytes(StandardCharsets.UTF_8));
    } catch (WarrenException clientIsClosed) {
      return Frame.of(Type.PONG);
    }
  }
}
