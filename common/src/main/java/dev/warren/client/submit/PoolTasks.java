package dev.warren.client.submit;

import dev.warren.Callbacks;
import dev.warren.ReferencedMethod;
import dev.warren.TaskCall;
import dev.warren.TaskRef;
import dev.warren.WarrenException;
import dev.warren.WarrenException.EncodingException;
import dev.warren.WarrenException.PoolTerminatedException;
import dev.warren.client.result.PendingResult;
import dev.warren.client.result.Revoker;
import dev.warren.event.SentEvents;
import dev.warren.logging.ErrorText;
import dev.warren.process.OwnProcesses;
import dev.warren.process.TaskPort;
import dev.warren.process.WorkerObjects;
import dev.warren.process.WorkerProcessPool;
import dev.warren.rabbit.TaskSender;
import dev.warren.telemetry.WarrenTelemetry;
import dev.warren.wire.CallClock;
import dev.warren.wire.CallEncoder;
import dev.warren.wire.TaskIds;
import dev.warren.wire.TaskMessage;
import dev.warren.wire.WireFormat;
import dev.warren.wire.codec.Decoded;
import dev.warren.wire.codec.PackedValues;
import dev.warren.wire.codec.WireMessage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JavaType;

/**
 * The tasks of one pool: their handles, their messages, and the pool's own processes, if any.
 * Everything that a pool sends passes through this class. Thread-safe.
 */
public final class PoolTasks {

  /** Prepares the processes that a pool owns. */
  public interface Processes {
    /**
     * @param unfinished returns the number of unfinished tasks
     * @throws WarrenException.ConfigurationException if processes cannot be started here
     */
    OwnProcesses prepare(IntSupplier unfinished, WorkerProcessPool.Listener listener);
  }

  private final PoolContext warren;
  private final @Nullable TaskPort port; // null if the pool's queue is on a broker
  private final String queue;
  private final Supplier<String> replyQueue; // the name may change
  private final PoolLifecycle life;
  private final @Nullable OwnProcesses owned;

  /** The handles that have not ended. */
  private final Set<PendingResult<?>> handles = ConcurrentHashMap.newKeySet();

  /**
   * @param processes the pool's own, or null
   * @throws WarrenException.ConfigurationException if processes cannot be started here
   */
  public PoolTasks(
      PoolContext warren,
      String queue,
      Supplier<String> replyQueue,
      PoolLifecycle life,
      @Nullable Processes processes,
      WorkerProcessPool.Listener listener) {
    this.warren = warren;
    this.queue = queue;
    this.replyQueue = replyQueue;
    this.port = warren.portTo(queue);
    this.life = life;
    this.owned = processes == null ? null : processes.prepare(handles::size, listener);
  }

  public String queueName() {
    return queue;
  }

  /** Returns the queue of a call, which may name none. */
  public String target(@Nullable String otherQueue) {
    return otherQueue == null ? queue : otherQueue;
  }

  /** Returns whether the pool's tasks need no broker. */
  public boolean isLocal() {
    return port != null;
  }

  /**
   * Returns whether tasks wait in the queue of a local pool. In a child, it blocks for the parent.
   */
  boolean hasBacklog() {
    try {
      return port != null && port.status(queue).size() > 0;
    } catch (WarrenException gone) {
      return true;
    }
  }

  /** Returns the time at which calls are made. */
  public CallClock clock() {
    return warren.wire().clock();
  }

  /** Returns what copies the arguments that are sent in the background. */
  public Snapshots snapshots() {
    return new Snapshots(warren.wire());
  }

  /** Returns the id for a new task. */
  public String newId() {
    return port == null ? TaskIds.next() : TaskIds.nextLocal();
  }

  /** As {@link TaskPort#submitsUntil}. */
  public void submitsUntil(CompletableFuture<?> end) {
    if (port != null) {
      port.submitsUntil(end);
    }
  }

  /** The pool's own processes, or null. */
  public @Nullable OwnProcesses processes() {
    return owned;
  }

  /** Admits the task of a call, and that of its follow-up. */
  public void admit(TaskCall<?> call) {
    admit(call.task(), call.queue());
    TaskCall<?> followUp = call.followUp();
    if (followUp != null) {
      admit(followUp.task(), followUp.queue() == null ? call.queue() : followUp.queue());
    }
  }

  /**
   * Names a referenced method to the pool's own processes, if the task goes to them.
   *
   * @throws IllegalArgumentException if its workers could not run that method
   */
  public void admit(TaskRef<?> task, @Nullable String otherQueue) {
    ReferencedMethod method = task.method();
    String target = target(otherQueue);
    if (owned == null || !target.equals(queue)) {
      ReferencedMethod.requireRegistered(task);
      WorkerObjects.requireReceiver(task, () -> warren.receivers(target, task.name()));
    } else if (method == null) {
      owned.methods().addDeclared(task.name());
    } else {
      owned.methods().add(task.name(), method.forChildren());
    }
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
        .whenComplete((value, failure) -> {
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

  /** Fails all handles that have not ended, and revokes their tasks. Returns their number. */
  public int giveUp(WarrenException why) {
    return giveUp(handles, why);
  }

  /** As above, for some of the handles. */
  int giveUp(Collection<PendingResult<?>> some, WarrenException why) {
    List<String> ids = new ArrayList<>();
    for (PendingResult<?> handle : some) {
      if (handle.fail(why)) {
        ids.add(handle.id());
      }
    }
    if (!ids.isEmpty()) {
      revoke(ids);
    }
    return ids.size();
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

  PoolContext client() {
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
   * Encodes a task for its way. The reply goes to this client, unless the task names another reply
   * queue.
   *
   * @param otherQueue null for the pool's queue
   * @throws EncodingException if the arguments cannot be written as JSON or are too large
   */
  public EncodedCall encode(TaskMessage task, @Nullable String otherQueue) {
    return encode(task, otherQueue, null);
  }

  /** As above, with an empty buffer for arguments that are packed; null for a new one. */
  EncodedCall encode(TaskMessage task, @Nullable String otherQueue, @Nullable PackedValues buffer) {
    String target = target(otherQueue);
    TaskMessage addressed = task.replyTo() == null ? task.replyingTo(replyQueue()) : task;
    TaskPort way = port != null || otherQueue == null ? port : warren.portTo(target);
    WireFormat wire = warren.wireOf(target);
    SentEvents events = warren.events();
    if (way != null
        && warren.telemetry() == WarrenTelemetry.NONE
        && !wire.payloads().hasCodecs()
        && !warren.settings().events().sent()
        && EncodedCall.isPackable(task)) {
      return EncodedCall.packed(target, addressed, way, buffer == null ? wire.pack() : buffer);
    }
    TaskMessage encoded = CallEncoder.encode(addressed, wire.payloads(), false);
    encoded = events == null ? encoded : events.describe(encoded);
    if (way == null) {
      boolean coalesces = task.replyTo() == null && warren.settings().coalesceReplies();
      encoded = coalesces ? encoded.bundlingReplies() : encoded;
    }
    WireMessage message = wire.writeAttempt(encoded);
    return new EncodedCall(target, addressed, message, way, message.body().length);
  }

  /**
   * Publishes a task. Every failure fails its handle.
   *
   * @param waitForRoom whether to wait without a limit for room in this client and in the queue,
   *     instead of failing the handle
   */
  public void publish(PendingResult<?> handle, EncodedCall message, boolean waitForRoom)
      throws InterruptedException {
    try {
      requireUnbroken();
      watch(handle, waitForRoom);
      handle.repliesTo(message.task().replyTo());
      submit(handle, message, waitForRoom);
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

  private void requireUnbroken() {
    WarrenException broken = owned == null ? null : owned.broken();
    if (broken != null) {
      throw broken;
    }
  }

  /** Publishes a task without registering its handle for a reply. */
  void submit(PendingResult<?> handle, EncodedCall task, boolean waitForRoom) {
    TaskPort way = task.port();
    WireMessage message = task.message();
    if (message == null) {
      submit(handle, Objects.requireNonNull(way), task, task.task(), waitForRoom);
      return;
    }
    handle.isSentAs(message);
    warren
        .telemetry()
        .send(
            task.queue(),
            message,
            traced -> {
              if (way == null) {
                submitToBroker(handle, task.queue(), traced, waitForRoom);
              } else {
                submit(handle, way, task, read(traced), waitForRoom);
              }
              return handle.acceptedFuture();
            });
  }

  private TaskMessage read(WireMessage message) {
    Decoded<TaskMessage> read = warren.localWire().readTask(message);
    if (read.value() == null) {
      throw new EncodingException("the task cannot be read: " + read.detail(), null);
    }
    return read.value();
  }

  private void submit(
      PendingResult<?> handle,
      TaskPort way,
      EncodedCall task,
      TaskMessage read,
      boolean waitForRoom) {

    try {
      way.submit(task.queue(), read, task.bytes(), waitForRoom);
      handle.acceptedByPort(task.queue());
      SentEvents events = warren.events();
      if (events != null && task.message() != null) {
        events.sent(task.queue(), task.message(), Duration.ZERO);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      handle.fail(new WarrenException("interrupted while waiting for room to submit", e));
    } catch (WarrenException e) {
      handle.fail(e);
    }
  }

  private void submitToBroker(
      PendingResult<?> handle, String target, WireMessage message, boolean waitForRoom) {
    boolean isOwnQueue = target.equals(queue);
    TaskSender sender = new TaskSender(warren.broker(), warren.wire());
    new Submission(warren, sender, target, isOwnQueue, handle, message, waitForRoom).publish();
  }

  /** Registers a handle for its reply. Blocks while this client has too many unfinished tasks. */
  void watch(PendingResult<?> handle, boolean waitForRoom) throws InterruptedException {
    handles.add(handle);
    handle.repliesTo(replyQueue());
    handle.future().whenComplete((value, failure) -> handles.remove(handle));
    warren.pending().add(handle, waitForRoom ? null : warren.settings().publishTimeout());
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
