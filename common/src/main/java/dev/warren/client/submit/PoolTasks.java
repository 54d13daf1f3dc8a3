package dev.warren.client.submit;

import dev.warren.Callbacks;
import dev.warren.ProcessPoolSettings;
import dev.warren.WarrenException;
import dev.warren.WarrenException.EncodingException;
import dev.warren.WarrenException.PoolTerminatedException;
import dev.warren.client.result.PendingResult;
import dev.warren.client.result.Revoker;
import dev.warren.process.OwnProcesses;
import dev.warren.process.WorkerProcessPool;
import dev.warren.rabbit.TaskSender;
import dev.warren.rabbit.connection.ErrorText;
import dev.warren.wire.CallEncoder;
import dev.warren.wire.TaskMessage;
import dev.warren.wire.codec.WireMessage;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JavaType;

/**
 * The tasks of one pool: their handles, their messages, and the pool's own processes, if any.
 * Everything that a pool sends passes through this class. Thread-safe.
 */
public final class PoolTasks {

  private final ClientContext warren;
  private final String queue;
  private final Supplier<String> replyQueue; // the name may change
  private final TaskSender sender;
  private final PoolLifecycle life;
  private final @Nullable OwnProcesses owned;

  /** The handles that have not ended. */
  private final Set<PendingResult<?>> handles = ConcurrentHashMap.newKeySet();

  /**
   * @param processes the pool's own, or null
   * @throws WarrenException.ConfigurationException if processes cannot be started here
   */
  public PoolTasks(
      ClientContext warren,
      String queue,
      Supplier<String> replyQueue,
      PoolLifecycle life,
      @Nullable ProcessPoolSettings processes,
      WorkerProcessPool.Listener listener) {
    this.warren = warren;
    this.queue = queue;
    this.replyQueue = replyQueue;
    this.sender = new TaskSender(warren.broker(), warren.wire());
    this.life = life;
    this.owned =
        processes == null
            ? null
            : PoolProcesses.prepare(warren, queue, processes, handles::size, listener);
  }

  public String queueName() {
    return queue;
  }

  /** The pool's own processes, or null. */
  public @Nullable OwnProcesses processes() {
    return owned;
  }

  // --- the life of a call ------------------------------------------------------------------------

  public void begin() {
    warren.requireOpen();
    life.begin();
  }

  /** Begins a call that ends when its handle ends. */
  public void begin(PendingResult<?> handle) {
    begin();
    handles.add(handle); // before it is published, perhaps later on another thread
    handle
        .future()
        .whenComplete(
            (value, failure) -> {
              handles.remove(handle);
              end();
            });
  }

  /** Follows a task until the broker has accepted it; see {@link Acceptances#follow}. */
  public void follow(PendingResult<?> handle, boolean isAwaited) {
    warren.acceptances().follow(handle, isAwaited);
  }

  public void end() {
    life.end();
    stopProcessesIfOver();
  }

  public void stopProcessesIfOver() {
    if (owned != null && life.isOver()) {
      owned.stop();
    }
  }

  /** Fails all handles that have not ended, and revokes their tasks. */
  public void giveUp(WarrenException why) {
    revoke(PendingResult.failAll(handles, handle -> why));
  }

  String replyQueue() {
    return replyQueue.get();
  }

  void revoke(Collection<String> ids) {
    warren.revoker().revoke(ids);
  }

  // --- messages and handles ----------------------------------------------------------------------

  public PoolTerminatedException terminated() {
    return new PoolTerminatedException(
        "the pool on '" + queue + "' was terminated before there was a result");
  }

  /**
   * Checks that the pool may still send tasks.
   *
   * @throws WarrenException if the pool was terminated, or its Warren closed
   */
  void requireSending() {
    warren.requireOpen();
    if (life.isTerminated()) {
      throw terminated();
    }
  }

  ClientContext client() {
    return warren;
  }

  public <R> PendingResult<R> handle(
      TaskMessage task, JavaType resultType, Callbacks<? super R> callbacks) {
    return handle(task, resultType, callbacks, warren.revoker());
  }

  /**
   * @param revoker notifies the workers when the handle is cancelled
   */
  public <R> PendingResult<R> handle(
      TaskMessage task, JavaType resultType, Callbacks<? super R> callbacks, Revoker revoker) {
    return new PendingResult<>(
        task.id(),
        task.task(),
        resultType,
        warren.results(),
        callbacks,
        warren.callbacks(),
        revoker);
  }

  /**
   * Encodes a task as a message. The reply goes to this client, unless the task names another reply
   * queue.
   *
   * @throws EncodingException if the arguments cannot be written as JSON or the message is too
   *     large
   */
  public WireMessage encode(TaskMessage task) {
    TaskMessage described =
        warren.events().describe(CallEncoder.encode(task, warren.wire().payloads(), false));
    if (task.replyTo() != null) {
      return warren.wire().writeTask(described);
    }
    TaskMessage ours = described.replyingTo(replyQueue());
    boolean coalesces = warren.broker().settings().coalesceReplies();
    return warren.wire().writeTask(coalesces ? ours.bundlingReplies() : ours);
  }

  /**
   * Publishes a task. Every failure fails its handle.
   *
   * @param otherQueue null for the pool's queue
   * @param waitForRoom whether to wait without a limit for room in this client and in the queue,
   *     instead of failing the handle
   */
  public void publish(
      PendingResult<?> handle,
      WireMessage message,
      @Nullable String otherQueue,
      boolean waitForRoom)
      throws InterruptedException {
    try {
      watch(handle, waitForRoom);
      handle.repliesTo(message.replyTo());
      submit(handle, message, otherQueue, waitForRoom);
      warren.requireOpen(); // close() may not have seen the handle
    } catch (InterruptedException e) {
      handle.fail(new WarrenException("interrupted while waiting for room to submit", e));
      throw e;
    } catch (WarrenException e) {
      handle.fail(e);
    } catch (RuntimeException | Error e) { // else the handle would never end
      handle.fail(new WarrenException("the task could not be submitted: " + ErrorText.of(e), e));
    }
    if (life.isTerminated() && handle.fail(terminated())) { // terminate() has not seen it
      warren.revoker().revoke(List.of(handle.id()));
    }
    needProcesses(handles.size(), handle);
  }

  /** Publishes a task without registering its handle for a reply. */
  void submit(
      PendingResult<?> handle,
      WireMessage message,
      @Nullable String otherQueue,
      boolean waitForRoom) {
    handle.isSentAs(message);
    String target = otherQueue == null ? queue : otherQueue;
    if (owned == null || !target.equals(queue)) {
      warren.unserved().watch(target);
    }
    warren
        .telemetry()
        .send(
            target,
            message,
            traced -> {
              boolean mayDeclare = target.equals(queue);
              new Submission(warren, sender, target, mayDeclare, handle, traced, waitForRoom)
                  .publish();
              return handle.acceptedFuture();
            });
  }

  /** Registers a handle for its reply. Blocks while this client has too many unfinished tasks. */
  void watch(PendingResult<?> handle, boolean waitForRoom) throws InterruptedException {
    handles.add(handle);
    handle.repliesTo(replyQueue());
    handle.future().whenComplete((value, failure) -> handles.remove(handle));
    warren.pending().add(handle, waitForRoom ? null : warren.broker().settings().publishTimeout());
  }

  /**
   * Starts the pool's own processes, if it has any.
   *
   * @param tasks how many tasks wait
   * @param handle fails if no process can be started
   */
  void needProcesses(int tasks, PendingResult<?> handle) {
    if (owned != null) {
      owned.need(tasks);
      WarrenException broken = owned.broken();
      if (broken != null) {
        handle.fail(broken);
      }
    }
  }
}
