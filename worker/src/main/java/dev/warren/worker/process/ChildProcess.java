package dev.warren.worker.process;

import dev.warren.concurrent.Threads;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The operating system's process of a {@link Child}: how it is killed, and how it ended.
 * Thread-safe.
 *
 * <p><b>C1</b> A child is over when its process or its socket ends. If the child still lives, it is
 * killed, with all processes that it has started.
 */
abstract class ChildProcess {

  private static final Logger log = LoggerFactory.getLogger(ChildProcess.class);

  private static final int LAST_WORDS_MILLIS = 200;
  private static final Duration REAP = Duration.ofSeconds(5);

  /**
   * How a child ended.
   *
   * @param how the exit code, and why the child was killed
   * @param lastLines the last output, which may concern other callers' tasks
   * @param killedFromOutside whether a user or the system killed the child, and not its worker
   */
  record End(String how, String lastLines, boolean killedFromOutside) {
    @Override
    public String toString() {
      return lastLines.isEmpty() ? how : how + "; its last lines:\n" + lastLines;
    }
  }

  private final Process process;
  private final ChildOutput output;
  private final CompletableFuture<End> over = new CompletableFuture<>();
  private final AtomicBoolean ending = new AtomicBoolean();
  private volatile @Nullable String killedBecause; // written by any thread that kills

  /**
   * @param process its process group is killed when its standard input ends
   */
  ChildProcess(Process process) {
    this.process = process;
    this.output = new ChildOutput(this::toString);
  }

  /** Is called once, after {@link #over} has completed. */
  abstract void afterEnd(End end);

  long pid() {
    return process.pid();
  }

  /** Starts to read the output of the process, on a thread of its own. */
  void readOutput() {
    daemon("warren-child-output-", () -> output.readAll(process.getInputStream()));
  }

  /** Starts a daemon thread whose name ends with the process id. */
  void daemon(String name, Runnable work) {
    Threads.named(name + process.pid()).newThread(work).start();
  }

  /** Runs an action when the process has exited. */
  void onExit(Runnable action) {
    Threads.exitOf(process).thenRun(action);
  }

  /** Completes when the child is gone. */
  CompletableFuture<End> over() {
    return over;
  }

  /** Whether the child has ended or is being killed. */
  boolean isOver() {
    return ending.get() || killedBecause != null;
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
    process.toHandle().destroyForcibly(); // Process.destroyForcibly would drop unread output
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
      log.debug("Failed to kill the process group of {}", this, e);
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

  /**
   * Reports that the process or its socket has ended. The first call reaps the process in the
   * background.
   */
  void ended(@Nullable Exception how) {
    log.trace("The connection to {} has ended", this, how);
    if (ending.compareAndSet(false, true)) {
      daemon("warren-child-end-", this::reap);
    }
  }

  private void reap() {
    if (awaitExit(LAST_WORDS_MILLIS) == null) {
      log.debug("{} has closed its socket, but is still running", this);
    }
    String because = killedBecause;
    kill("it has closed its socket");
    output.awaitEnd(LAST_WORDS_MILLIS);
    ExitStatus status = awaitExit(REAP.toMillis());
    End end =
        new End(
            this
                + (status == null ? "" : " ended with " + status)
                + (because == null ? "" : "; it was killed: " + because),
            output.lastLines(),
            because == null && status != null && status.isFromOutside());
    over.complete(end);
    afterEnd(end);
  }

  /** Returns null if the process does not exit in time. */
  private @Nullable ExitStatus awaitExit(long millis) {
    try {
      if (process.waitFor(millis, TimeUnit.MILLISECONDS)) {
        return new ExitStatus(process.exitValue());
      }
    } catch (InterruptedException e) {
      log.debug("Failed to wait for the exit of {}", this);
    }
    return null;
  }

  @Override
  public String toString() {
    return "child " + process.pid();
  }
}
