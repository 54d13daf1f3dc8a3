package dev.warren.client.submit;

import dev.warren.Callbacks;
import dev.warren.Chain;
import dev.warren.Chord;
import dev.warren.TaskCall;
import dev.warren.WarrenException;
import dev.warren.WarrenException.OutcomeUnknownException;
import dev.warren.WarrenException.PoolClosedException;
import dev.warren.WarrenException.ResultLostException;
import dev.warren.WarrenException.TaskRevokedException;
import dev.warren.WarrenException.WorkerLostException;
import dev.warren.client.result.FutureResult;
import dev.warren.client.result.PendingResult;
import dev.warren.logging.ErrorText;
import dev.warren.rabbit.reply.ChordReplies;
import dev.warren.wire.ChordMessage;
import dev.warren.wire.TaskIds;
import dev.warren.wire.TaskMessage;
import dev.warren.wire.celery.Canvas;
import dev.warren.wire.celery.Signature;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Sends one chord. First sends the tasks, whose replies go to the chord's own queue. When the
 * broker has accepted all tasks, sends the callback. The chord's handle is the callback's handle.
 */
public final class ChordSender<R> {

  private static final int MOST_UNACCEPTED = 64;

  private final PoolTasks tasks;
  private final @Nullable ChordQueues queues; // null without a broker
  private final List<TaskCall<?>> calls;
  private final TaskCall<R> callback;
  private final Duration maxWait;
  private final String replies = ChordReplies.newQueue();
  private final List<String> parts = new ArrayList<>();
  private final PendingResult<R> handle;
  private final Semaphore unaccepted = new Semaphore(MOST_UNACCEPTED);

  /** Tasks that the broker has not accepted yet. */
  private final Set<PendingResult<?>> onTheirWay = ConcurrentHashMap.newKeySet();

  private final AtomicReference<@Nullable WarrenException> refused = new AtomicReference<>();

  private volatile boolean mayBeDeclared; // written by the feeder
  private volatile boolean callbackSent; // written by the feeder

  public ChordSender(PoolTasks tasks, @Nullable ChordQueues queues, Chord<R> chord) {
    this.tasks = tasks;
    this.queues = queues;
    Snapshots snapshots = tasks.snapshots();
    this.calls = chord.group().calls().stream().<TaskCall<?>>map(snapshots::ofSubmitted).toList();
    this.callback = snapshots.of(chord.callback());
    this.maxWait = chord.waitAtMost();
    calls.forEach(call -> parts.add(TaskIds.next()));
    this.handle =
        tasks.handle(
            Messages.of(TaskIds.next(), callback, tasks.clock()),
            callback.task().resultType(),
            callback.callbacks(),
            this::revoke);
  }

  /** Sends the chord in the background, because sending waits for room in the queue. */
  public PendingResult<R> start() {
    tasks.begin(handle);
    tasks.follow(handle, false);
    // In the background, because sending may wait for room.
    InputFeeders feeders = tasks.client().feeders();
    feeders.track(
        new InputFeeders.Input(
            () -> !handle.acceptedFuture().isDone(), () -> 0, () -> {}, handle::fail),
        handle.future());
    feeders.feed(this::send, handle::fail);
    handle
        .future()
        .whenComplete((value, failure) -> {
          if (failure != null) {
            onTheirWay.forEach(part -> part.fail(FutureResult.failureOf(failure)));
            deleteQueueIfOver(FutureResult.failureOf(failure));
          }
        });
    return handle;
  }

  /**
   * Deletes the reply queue after the handle has failed, unless the callback was sent and may still
   * run without this client's knowledge.
   */
  private void deleteQueueIfOver(WarrenException failure) {
    boolean mayRun =
        failure instanceof PoolClosedException
            || failure
                instanceof WorkerLostException // the task is a dead letter, and may be requeued
            || failure instanceof ResultLostException
            || failure instanceof OutcomeUnknownException;
    if (mayBeDeclared && !(callbackSent && mayRun)) {
      deleteQueue();
    }
  }

  private void deleteQueue() {
    if (queues != null) {
      queues.delete(replies);
    }
  }

  private void revoke(Collection<String> itself) {
    List<String> all = new ArrayList<>(parts);
    all.addAll(itself);
    tasks.revoke(all);
  }

  private void send() {
    try {
      mayBeDeclared = true;
      if (queues != null) {
        queues.declare(replies, () -> !handle.hasEnded());
      }
      sendParts();
      WarrenException failure = refused.get();
      if (failure != null) {
        giveUp(failure);
      } else if (!handle.hasEnded()) {
        sendCallback();
      }
    } catch (InterruptedException e) {
      giveUp(new WarrenException("interrupted while a chord was submitted", e));
    } catch (WarrenException e) {
      giveUp(e);
    } catch (RuntimeException | Error e) { // else the handle would never end
      giveUp(new WarrenException("the chord could not be submitted: " + ErrorText.of(e), e));
    }
    if (handle.hasEnded() && !callbackSent) { // the queue may have been declared after the end
      deleteQueue();
    }
  }

  private void giveUp(WarrenException why) {
    if (handle.fail(why)) {
      tasks.revoke(parts);
    }
  }

  private void sendParts() throws InterruptedException {
    for (int i = 0; i < calls.size() && !handle.hasEnded() && refused.get() == null; i++) {
      sendPart(parts.get(i), calls.get(i));
    }
    unaccepted.acquire(MOST_UNACCEPTED); // all of them are accepted, or refused
  }

  private void sendPart(String id, TaskCall<?> call) throws InterruptedException {
    tasks.requireSending();
    unaccepted.acquire();
    PendingResult<?> part = handle(id, call);
    part.isPartOf(handle);
    onTheirWay.add(part);
    part.acceptance()
        .whenComplete((done, failure) -> {
          onTheirWay.remove(part);
          if (failure != null) {
            refused.compareAndSet(null, FutureResult.failureOf(failure));
          }
          unaccepted.release();
        });
    try {
      tasks.submit(
          part,
          tasks.encode(Messages.of(id, call, tasks.clock()).replyingTo(replies), call.queue()),
          true);
      tasks.needProcesses(parts.size(), handle);
    } catch (WarrenException e) {
      part.fail(e);
    } catch (RuntimeException | Error e) { // else its permit would be lost
      part.fail(
          new WarrenException("a task of the chord was not submitted: " + ErrorText.of(e), e));
    }
    if (handle.hasEnded()) { // ended while this task was sent
      part.fail(new TaskRevokedException(handle.id(), "its chord has ended"));
    }
  }

  /**
   * Returns a handle that is used only for the broker's acceptance, because the reply is not for
   * this client.
   */
  private <T> PendingResult<T> handle(String id, TaskCall<T> call) {
    return tasks.handle(
        Messages.of(id, call, tasks.clock()), call.task().resultType(), Callbacks.none());
  }

  private void sendCallback() throws InterruptedException {
    Instant until = tasks.clock().now().plus(maxWait);
    Duration countdown = callback.countdown();
    TaskMessage message;
    if (countdown == null || parts.isEmpty()) {
      message = withCallback(until);
      handle.silentUntil(message.eta());
    } else {
      message = beforeCallback(until);
      // This client does not hear when the countdown begins, and no worker answers during it.
      handle.silentUntil(until.plus(countdown));
    }
    callbackSent = true;
    tasks.publish(
        handle, tasks.encode(message.replyingTo(tasks.replyQueue()), callback.queue()), true);
  }

  /** Returns the message that waits for the results, and then runs the callback itself. */
  private TaskMessage withCallback(Instant until) {
    Signature signature =
        new Signature(
            callback.task().name(),
            Messages.args(callback),
            Messages.kwargs(callback),
            Map.of(),
            null,
            false);
    ChordMessage message = new ChordMessage(signature, replies, parts, until);
    return Messages.withOptions(message.write(handle.id()), callback, tasks.clock());
  }

  /**
   * As above, with the callback as the next step, so that its countdown begins with the results.
   */
  private TaskMessage beforeCallback(Instant until) {
    Signature step =
        Messages.following(
            handle.id(),
            new Chain.Link(callback, true),
            tasks.target(callback.queue()),
            tasks.replyQueue());
    return new ChordMessage(null, replies, parts, until, null, null)
        .write(handle.id())
        .in(Canvas.chain(List.of(step)).withErrbacks(Messages.errbacks(callback)));
  }
}
