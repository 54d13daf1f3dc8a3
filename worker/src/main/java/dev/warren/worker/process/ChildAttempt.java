package dev.warren.worker.process;

import dev.warren.Progress;
import dev.warren.worker.execute.CommitWindow;
import dev.warren.worker.process.Frame.Type;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/**
 * One run of a task in a child. Thread-safe.
 *
 * <p><b>A1</b> Either the outcome of an attempt counts, or its child is killed, never both. The
 * first call of {@link #decide} wins. So a child that has finished, and may have another task, is
 * never killed.
 */
final class ChildAttempt {

  private final Consumer<Progress> reports;
  final CommitWindow commit = new CommitWindow();

  /** Completes when the slot reads no more frames. */
  final CompletableFuture<Boolean> ended = new CompletableFuture<>();

  private final AtomicBoolean decided = new AtomicBoolean();
  private final Map<Type, CompletableFuture<Frame>> answers = new ConcurrentHashMap<>();

  /** As the child has last reported them. Written by the slot's thread. */
  volatile Set<String> awaitedQueues = Set.of();

  ChildAttempt(Consumer<Progress> reports) {
    this.reports = reports;
  }

  /** Takes a frame that the child sends while it runs the task. */
  void heard(Frame frame) {
    if (frame.type() == Type.PROGRESS) {
      reports.accept(TaskFrames.progress(frame));

    } else {
      CompletableFuture<Frame> asked = answers.remove(frame.type());
      if (asked != null) {
        asked.complete(frame);
      }
    }
  }

  /** Completes with the next frame of a type that the child sends. */
  CompletableFuture<Frame> next(Type type) {
    return answers
        .computeIfAbsent(type, any -> new CompletableFuture<>())
        .copy(); // a caller's timeout must not complete it for others
  }

  /** Whether the caller is the first, and may end this attempt. */
  boolean decide() {
    return decided.compareAndSet(false, true);
  }
}
