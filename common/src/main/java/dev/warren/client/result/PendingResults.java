package dev.warren.client.result;

import dev.warren.WarrenException;
import dev.warren.WarrenException.ResultLostException;
import dev.warren.WarrenException.TaskLostException;
import dev.warren.control.LostTaskDetector;
import dev.warren.control.LostTaskDetector.Silent;
import dev.warren.control.WaitingTasksLog;
import dev.warren.rabbit.reply.ReplyListener;
import dev.warren.wire.ReplyMessage;
import dev.warren.wire.TaskError;
import dev.warren.wire.TaskStatus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The handles that are not ready, by task id. Their number is bounded.
 *
 * <p>A handle is removed when it completes. A reply without a handle is ignored: its task ran
 * twice, or its handle failed or was cancelled before.
 */
public final class PendingResults implements ReplyListener.Handler, LostTaskDetector.Tracked {

  /** How often a handle that waits for room is checked for its end. */
  private static final long LOOK_MILLIS = 100;

  private final ConcurrentMap<String, PendingResult<?>> byId = new ConcurrentHashMap<>();
  private final WaitingTasksLog waiting = new WaitingTasksLog();
  private final Semaphore room;
  private final int bound;
  private volatile Supplier<Set<String>> unreadQueues = Set::of;

  public PendingResults(int bound) {
    this.bound = bound;
    this.room = new Semaphore(bound);
  }

  /**
   * Adds a handle once there is room for it. The handle is removed when it completes. If a handle
   * ends while it waits without a limit, it is not added.
   *
   * @param longest longest wait for room; null waits without a limit
   * @throws WarrenException if there is no room in time
   */
  public void add(PendingResult<?> handle, @Nullable Duration longest) throws InterruptedException {
    if (longest == null) {
      while (!room.tryAcquire(LOOK_MILLIS, TimeUnit.MILLISECONDS)) {
        if (handle.hasEnded()) {
          return;
        }
      }
    } else if (!room.tryAcquire() && !room.tryAcquire(longest.toNanos(), TimeUnit.NANOSECONDS)) {
      throw new WarrenException(
          "%d tasks of this client are unfinished and none ended within %s; wait for results, add workers or raise warren.max-pending"
              .formatted(bound, longest));
    }
    byId.put(handle.id(), handle);
    handle
        .future()
        .whenComplete((value, failure) -> {
          byId.remove(handle.id());
          room.release();
        });
  }

  /** Keeps tasks out of the search for lost ones while their replies may wait in these queues. */
  public void awaitRepliesIn(Supplier<Set<String>> queues) {
    unreadQueues = queues;
  }

  @Override
  public List<Silent> silentFor(Duration time) {
    Set<String> unread = unreadQueues.get();
    long since = System.nanoTime() - time.toNanos();
    List<Silent> silent = new ArrayList<>();
    for (PendingResult<?> handle : byId.values()) {
      String queue = handle.queue();
      if (queue != null
          && handle.isOnBroker()
          && handle.lastSign() - since <= 0
          && !unread.contains(String.valueOf(handle.replyQueue()))) {
        silent.add(new Silent(handle.id(), queue, handle.lastSign(), handle.mayBeDelayed()));
      }
    }
    return silent;
  }

  @Override
  public void lost(List<String> ids, String why) {
    for (String id : ids) {
      fail(
          id,
          new TaskLostException(
              "task "
                  + id
                  + " is lost: "
                  + why
                  + "; submit the task again if it is safe to repeat"));
    }
  }

  private void fail(String id, WarrenException failure) {
    PendingResult<?> handle = byId.get(id);
    if (handle != null) {
      handle.fail(failure);
    }
  }

  public void failAll(Function<String, WarrenException> failure) {
    byId.forEach((id, handle) -> handle.fail(failure.apply(id)));
  }

  @Override
  public void onReply(ReplyMessage reply) {
    PendingResult<?> handle = byId.get(reply.taskId());
    if (handle != null) {
      handle.onReply(reply);
      TaskError error = reply.error();
      if (reply.status() == TaskStatus.RETRY
          && error != null
          && error.type().equals(TaskError.NOT_REGISTERED)) {
        waiting.unknown(handle.task(), error.message());
      }
    }
  }

  @Override
  public void onRepliesLost(String queue, String why) {
    byId.forEach((id, handle) -> {
      if (queue.equals(handle.replyQueue())) {
        handle.fail(
            new ResultLostException(
                "the result of task "
                    + id
                    + " may be lost: "
                    + why
                    + ". The task may have run, or may still run"));
      }
    });
  }

  /** Returns how many handles are not ready. */
  public int size() {
    return byId.size();
  }
}
