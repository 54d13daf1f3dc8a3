package dev.warren.client.submit;

import dev.warren.TaskCall;
import dev.warren.WarrenException;
import dev.warren.WarrenException.EncodingException;
import dev.warren.client.result.FutureResult;
import dev.warren.client.result.MapResult;
import dev.warren.client.result.PendingResult;
import dev.warren.wire.TaskMessage;
import dev.warren.wire.celery.Canvas;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;

/** Sends the calls of one group, each in its own message. Thread-safe. */
public final class GroupSender<R> implements MapResult.Sender {
  /** While a queue is full, each message on its way to it is published again and again. */
  private static final int MAX_UNACCEPTED = 64;

  private final PoolTasks tasks;
  private final MapResult<R> results;
  private final String group = UUID.randomUUID().toString();
  private final Semaphore unaccepted = new Semaphore(MAX_UNACCEPTED);
  private final Set<PendingResult<?>> running = ConcurrentHashMap.newKeySet();
  private volatile boolean wasRefused;
  private volatile boolean isSending = true; // written by the feeder

  public GroupSender(PoolTasks tasks, MapResult<R> results) {
    this.tasks = tasks;
    this.results = results;
  }

  /** Sends the calls. Blocks while their queue has no room. */
  public void send(List<TaskCall<R>> calls) {
    int sent = 0;
    try {
      for (; sent < calls.size() && !results.hasEnded(); sent++) {
        send(sent, calls.get(sent));
      }
      unaccepted.acquire(MAX_UNACCEPTED);
      if (!wasRefused) {
        results.allAccepted();
      }
    } catch (InterruptedException | RuntimeException e) {
      results.neverSent(calls.size() - sent, FutureResult.failureOf(e));
    } finally {
      isSending = false;
    }
  }

  private void send(int index, TaskCall<R> call) throws InterruptedException {
    tasks.requireSending();
    Canvas place = new Canvas(null, null, group, index, List.of(), List.of(), List.of());
    TaskMessage alone = Messages.of(tasks.newId(), call, tasks.clock());
    TaskMessage message = alone.in(place.withErrbacks(alone.canvas().errbacks()));
    unaccepted.acquire(); // released by every handle, accepted or failed
    PendingResult<R> handle = tasks.handle(message, call.task().resultType(), call.callbacks());
    handle.silentUntil(message.eta());
    follow(index, handle);
    try {
      EncodedCall encoded = tasks.encode(message, call.queue());
      tasks.follow(handle, false);
      tasks.publish(handle, encoded, true);
    } catch (EncodingException e) {
      handle.fail(e);
    } catch (InterruptedException e) { // it has failed the handle
      Thread.currentThread().interrupt();
    }
    if (results.hasEnded()) { // cancel() may not have seen it
      handle.cancel();
    }
  }

  private void follow(int index, PendingResult<R> handle) {
    running.add(handle);
    var unused =
        handle
            .acceptedFuture()
            .whenComplete((done, failure) -> {
              if (failure != null) {
                wasRefused = true;
              }
              unaccepted.release();
            });
    var ignored =
        handle
            .future()
            .whenComplete((value, failure) -> {
              running.remove(handle);
              if (failure == null) {
                results.succeeded(index, Collections.singletonList(value));
              } else {
                results.failed(index, FutureResult.failureOf(failure));
              }
            });
  }

  @Override
  public void cancel(WarrenException why) {
    tasks.giveUp(running, why);
  }

  @Override
  public boolean isSending() {
    return isSending;
  }
}
