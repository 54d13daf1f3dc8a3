package dev.warren.client.stored;

import dev.warren.TaskStatus;
import dev.warren.WarrenException;
import dev.warren.concurrent.Threads;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Passes the newest status of a task to a listener, on one thread at a time. Thread-safe; never
 * blocks.
 */
final class Follower<R> {
  /** Only a listener that runs has a thread, so a blocked one delays no other. */
  private static final ExecutorService THREADS =
      Executors.newCachedThreadPool(Threads.named("warren-watch"));

  private static final Logger log = LoggerFactory.getLogger(Follower.class);

  private final Consumer<? super TaskStatus<R>> listener;
  private final CompletableFuture<TaskStatus<R>> end = new CompletableFuture<>();
  private @Nullable TaskStatus<R> newest; // guarded by this, as are all below
  private String revision = "";
  private boolean isPassing;
  private boolean hasLast;

  Follower(Consumer<? super TaskStatus<R>> listener) {
    this.listener = Objects.requireNonNull(listener, "listener");
  }

  CompletableFuture<TaskStatus<R>> end() {
    return end;
  }

  /** Stands for the latest status that has come; empty before the first. */
  synchronized String revision() {
    return revision;
  }

  synchronized void offer(TaskStatus<R> status, String itsRevision) {
    if (hasLast || (!itsRevision.isEmpty() && itsRevision.equals(revision))) {
      return;
    }
    newest = status;
    revision = itsRevision;
    hasLast = status.state().isFinished();
    if (!isPassing) {
      isPassing = true;
      THREADS.execute(this::pass);
    }
  }

  /** Ends the watch, unless the last status is on its way to the listener. */
  synchronized void fail(Throwable why) {
    if (!hasLast && !end.isDone()) {
      hasLast = true;
      if (!(why instanceof WarrenException.PoolClosedException)) {
        log.warn("A watch of a task ends: {}", why.getMessage());
      }
      THREADS.execute(() -> end.completeExceptionally(why));
    }
  }

  private void pass() {
    for (TaskStatus<R> status = take(); status != null; status = take()) {
      try {
        listener.accept(status);
        if (status.state().isFinished()) {
          end.complete(status);
        }
      } catch (Throwable e) { // the user's code, on our thread
        log.info(
            "The watch of task {} ends, because its listener has thrown {}",
            status.id(),
            e.toString());
        end.completeExceptionally(e);
      }
    }
  }

  private synchronized @Nullable TaskStatus<R> take() {
    TaskStatus<R> status = end.isDone() ? null : newest;
    newest = null;
    isPassing = status != null;
    return status;
  }
}
