package dev.warren.worker.process;

import dev.warren.Progress;
import dev.warren.process.LastLines;
import dev.warren.worker.process.Frame.Type;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.channels.ServerSocketChannel;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A child process, as its worker sees it. Thread-safe; runs one task at a time.
 *
 * <p>The thread that waits for the child reads its frames. During the start this is a separate
 * thread, and during a task the slot's thread. Between tasks, a periodic check is enough.
 *
 * <ol>
 *   <li><b>C1</b> A child is over when its process or its socket ends. If the child still lives, it
 *       is killed, with all processes that it has started. The thread that waits for its task gets
 *       a {@link ChildLostException}.
 *   <li><b>C2</b> The output of a child has no meaning for the worker, which keeps only its last
 *       lines.
 * </ol>
 */
final class Child {

  private static final Logger log = LoggerFactory.getLogger(Child.class);

  private static final int LAST_WORDS_MILLIS = 200;
  private static final Duration REAP = Duration.ofSeconds(5);

  private final Process process;
  private final ServerSocketChannel door;
  private final int mostBytes;
  private final ChildOutput output;
  private final LastLines last = new LastLines();
  private final long bornAt = System.nanoTime();
  private final CompletableFuture<Void> outputEnd = new CompletableFuture<>();
  private final CompletableFuture<Void> ready = new CompletableFuture<>();
  private final CompletableFuture<End> over = new CompletableFuture<>();
  private final AtomicBoolean ending = new AtomicBoolean();
  private volatile @Nullable Frames frames;
  private volatile @Nullable ChildAttempt attempt; // set with the monitor held
  private volatile @Nullable String killedBecause;
  private volatile long lastHeard = System.nanoTime();
  private volatile boolean pinged;
  private int tasks; // used by the thread that has taken this child

  /**
   * Wraps a process that was just started.
   *
   * @param process its process group is killed when its standard input ends
   * @param door the socket that the child connects to; closed by this object
   */
  Child(Process process, ServerSocketChannel door, int mostBytes) {
    this.process = process;
    this.door = door;
    this.mostBytes = mostBytes;
    this.output = new ChildOutput(this::toString);
  }

  /**
   * Starts to read the output and frames of the child; {@code orders} is the first frame sent to
   * it.
   */
  void attend(Frame orders) {
    daemon("warren-child-output-", this::readOutput);
    daemon("warren-child-", () -> start(orders));
    process
        .onExit()
        .thenRun(
            () -> {
              closeDoor(); // the child may end before it has connected
              ended(null);
            });
  }

  private void daemon(String name, Runnable work) {
    Thread thread = new Thread(work, name + process.pid());
    thread.setDaemon(true);
    thread.start();
  }

  long pid() {
    return process.pid();
  }

  /** Completes when the child can take tasks; exceptionally with a {@link ChildStartException}. */
  CompletableFuture<Void> ready() {
    return ready;
  }

  /**
   * How a child ended.
   *
   * @param how the exit code, and why the child was killed
   * @param lastLines the last output, which may concern other callers' tasks
   */
  record End(String how, String lastLines) {
    @Override
    public String toString() {
      return lastLines.isEmpty() ? how : how + "; its last lines:\n" + lastLines;
    }
  }

  /** Completes when the child is gone. */
  CompletableFuture<End> over() {
    return over;
  }

  boolean isOver() {
    return ending.get() || killedBecause != null;
  }

  Duration age() {
    return Duration.ofNanos(System.nanoTime() - bornAt);
  }

  /** The number of tasks that the child was given. */
  int tasks() {
    return tasks;
  }

  // --- a task ------------------------------------------------------------------------------------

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
      if (frame.type() == Type.DONE) {
        attempt = null;
        return frame;
      }
      heard(frame, running);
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
      while (frame != null && frame.type() != Type.DONE) {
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
      return new ChildLostException(over.get());
    } catch (ExecutionException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Asks the child a question; {@link ChildAttempt#next} has the answer. */
  void ask(Frame question) {
    offer(question);
  }

  /** Sends a frame unless another thread is writing. Blocks no longer than the system call does. */
  private boolean offer(Frame frame) {
    Frames to = frames;
    try {
      return to != null && to.offer(frame);
    } catch (IOException e) {
      log.debug("{} does not hear {}", this, frame.type(), e);
      return false;
    }
  }

  // --- signs of life -----------------------------------------------------------------------------

  /**
   * Pings a child that runs a task, unless a ping is pending. Kills the child after a long silence.
   */
  void check(Duration silence) {
    ChildAttempt running = attempt;
    if (isOver()) {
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

  /** Kills the child at once, with all processes that it has started. Takes some milliseconds. */
  void kill(String because) {
    if (over.isDone()) {
      return; // another process may have its id by now
    }
    if (killedBecause == null) {
      killedBecause = because;
    }
    List<ProcessHandle> started = process.descendants().toList();
    process.destroyForcibly();
    dismissGuardian();
    started.forEach(ProcessHandle::destroyForcibly);
    ended(null); // also if the kernel cannot end the process
  }

  /**
   * Makes the guardian kill the process group. Processes that lost their parent are no longer in
   * the process tree, but still in the group.
   */
  private void dismissGuardian() {
    try {
      process.getOutputStream().close();
    } catch (IOException e) {
      log.debug("the process group of {} was not killed", this, e);
    }
  }

  /** Waits until the child is gone; false if that takes too long. Restores an interrupt. */
  boolean awaitOver(Duration longest) {
    boolean interrupted = Thread.interrupted();
    try {
      over.get(longest.toNanos(), TimeUnit.NANOSECONDS);
      return true;
    } catch (InterruptedException e) {
      interrupted = true;
      return over.isDone();
    } catch (ExecutionException | TimeoutException e) {
      return false;
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  // --- its messages ------------------------------------------------------------------------------

  private void start(Frame orders) {
    try {
      Frames socket = new Frames(door.accept(), mostBytes);
      frames = socket;
      closeDoor();
      socket.write(orders);
      Frame first = socket.read();
      switch (first.type()) {
        case READY -> ready.complete(null);
        case REFUSED ->
            ready.completeExceptionally(
                new ChildStartException(new String(first.content(), StandardCharsets.UTF_8)));
        default -> throw new IOException("it says " + first.type() + " first");
      }
    } catch (IOException | InterruptedException | RuntimeException e) { // also a closed door
      ended(e);
    } finally {
      closeDoor();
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
      case PONG -> pinged = false;
      default -> log.warn("{} says {}, which is not for it to say now", this, frame.type());
    }
  }

  private void ended(@Nullable Exception how) {
    log.debug("the conversation with {} ends", this, how);
    if (ending.compareAndSet(false, true)) {
      daemon("warren-child-end-", this::gone);
    }
  }

  private void gone() {
    @Nullable ExitStatus code = null;
    try {
      if (process.isAlive()) {
        process.onExit().get(LAST_WORDS_MILLIS, TimeUnit.MILLISECONDS);
      }
    } catch (InterruptedException | ExecutionException | TimeoutException e) {
      log.debug("{} has closed its socket, and lives", this);
    }
    String because = killedBecause;
    kill("it has closed its socket");
    try {
      outputEnd.get(LAST_WORDS_MILLIS, TimeUnit.MILLISECONDS);
    } catch (InterruptedException | ExecutionException | TimeoutException e) {
      log.debug("{}: somebody else has its output", this);
    }
    try {
      if (process.waitFor(REAP.toMillis(), TimeUnit.MILLISECONDS)) {
        code = new ExitStatus(process.exitValue());
      }
    } catch (InterruptedException e) {
      log.debug("{}: nobody waits for its end", this);
    }
    End end =
        new End(
            this
                + (code == null ? "" : " ended with " + code)
                + (because == null ? "" : "; it was killed: " + because),
            last.toString());
    over.complete(end);
    boolean killed = because == null && code != null && code.isFromOutside();
    ready.completeExceptionally(new ChildStartException(end.toString(), killed));
    closeSocket();
  }

  private void closeSocket() {
    Frames socket = frames;
    try {
      if (socket != null) {
        socket.close();
      }
    } catch (IOException e) {
      log.debug("closing the socket of {}", this, e);
    }
  }

  private void closeDoor() {
    try {
      door.close();
    } catch (IOException e) {
      log.debug("closing the door of {}", this, e);
    }
  }

  private void readOutput() {
    try (Reader reader =
        new InputStreamReader(process.getInputStream(), Charset.defaultCharset())) {
      last.readAll(
          reader,
          line -> {
            if (!line.isEmpty()) {
              last.remember(line);
              output.log(line);
            }
          });
    } catch (IOException e) {
      log.debug("the output of {} ends", this, e);
    } finally {
      outputEnd.complete(null);
    }
  }

  @Override
  public String toString() {
    return "child " + process.pid();
  }
}
