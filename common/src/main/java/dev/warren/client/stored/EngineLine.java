package dev.warren.client.stored;

import dev.warren.WarrenException;
import dev.warren.WarrenException.EngineUnavailableException;
import dev.warren.WarrenException.NoSuchTaskException;
import dev.warren.WarrenException.PoolClosedException;
import dev.warren.WarrenException.RequestRefusedException;
import dev.warren.WarrenException.StoreFullException;
import dev.warren.WarrenException.TaskRefusedException;
import dev.warren.WarrenSettings;
import dev.warren.concurrent.Threads;
import dev.warren.rabbit.Broker;
import dev.warren.rabbit.connection.IntakeTopology;
import dev.warren.transport.LocalEngine;
import dev.warren.transport.OwnEngine;
import dev.warren.transport.Transport;
import dev.warren.wire.IntakeFormat;
import dev.warren.wire.IntakeFormat.Operation;
import dev.warren.wire.ReplyMessage;
import dev.warren.wire.TaskError;
import dev.warren.wire.WireFormat;
import dev.warren.wire.step.RunRequest;
import dev.warren.wire.step.StepAnswer;
import dev.warren.wire.step.StepFormat;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.util.RawValue;

/** Sends requests to the engines of a store, and receives their answers. Thread-safe. */
abstract sealed class EngineLine implements AutoCloseable
    permits RabbitEngineLine, LocalEngineLine {

  final WireFormat wire;

  private final Supplier<ScheduledExecutorService> timer;
  private final Map<String, Consumer<ReplyMessage>> listeners = new ConcurrentHashMap<>();
  private final Set<CompletableFuture<?>> open = ConcurrentHashMap.newKeySet();
  private final AtomicLong numbers = new AtomicLong();
  private volatile Consumer<JsonNode> late = answer -> {};
  private volatile boolean isClosed; // written under this lock

  /** Sends the entries of new tasks. */
  interface Sender {
    /**
     * Call it before a new task of a caller. May block for an engine.
     *
     * @throws StoreFullException if the store has no room
     */
    void requireRoom() throws InterruptedException;

    /** Returns how many more tasks the store takes. A caller sends no more at a time. */
    long room();

    /**
     * Sends an entry. The future fails with a {@link TaskRefusedException} if the engine refuses.
     *
     * @param mayBlock whether this thread may do the insert
     */
    CompletableFuture<Void> send(Intake.Entry entry, IntakeSender.Origin origin, boolean mayBlock);

    /** See {@link Intake#unanswered}. */
    default long unanswered() {
      return 0;
    }

    /** Fails the entries that wait. Call it after the line is closed. */
    default void close() {}
  }

  EngineLine(WireFormat wire, Supplier<ScheduledExecutorService> timer) {
    this.wire = wire;
    this.timer = timer;
  }

  /**
   * Returns the line of a transport. On RabbitMQ, the names of its reply queues have this prefix.
   */
  static EngineLine of(
      Transport transport,
      WireFormat wire,
      Supplier<ScheduledExecutorService> timer,
      String replyPrefix,
      String intake) {
    return transport instanceof Broker broker
        ? new RabbitEngineLine(broker, wire, timer, replyPrefix, intake)
        : new LocalEngineLine(transport.ownEngine(), wire, timer);
  }

  abstract Sender sender(WarrenSettings settings);

  /** Throws if no engine of this store can come any more. Call it on the caller's thread. */
  abstract void requireEngine();

  /** Sends a request whose answers go to a listener. Fails the future if it cannot be sent. */
  abstract void send(
      Operation operation, Map<String, ?> members, String id, CompletableFuture<?> until);

  /**
   * Sends a run's request, and blocks until the limit or for a few seconds, whichever is less.
   *
   * @throws CompletionException if no answer comes
   */
  abstract StepAnswer step(Operation operation, RunRequest request, Duration limit);

  /** Returns the failure of a request that has no answer. */
  abstract EngineUnavailableException silent();

  /** Returns the engine in this JVM, if it runs and no other one can be reached; else null. */
  @Nullable LocalEngine onlyEngine() {
    return null;
  }

  /**
   * As {@link #ask}, but only to the application's engine if it has one. That trusts the request.
   */
  CompletableFuture<JsonNode> askWithin(Operation operation, Map<String, ?> members) {
    return ask(operation, members);
  }

  final void ask(OwnEngine.Door door, Operation operation, Map<String, ?> members, String id) {
    door.forClients().ask(wire.intake().request(operation, members), reply -> onReply(id, reply));
  }

  /** Gives a run's request to a door, or without one sends it as any other request. */
  final StepAnswer step(
      OwnEngine.@Nullable Door door, Operation operation, RunRequest request, Duration timeout) {
    Duration limit = Collections.min(List.of(timeout, IntakeTopology.REQUEST_TIMEOUT));
    if (door == null) {
      RawValue json = new RawValue(StepFormat.write(request));
      JsonNode answer = ask(operation, Map.of("request", json), limit).join();
      return StepFormat.readAnswer(answer, request.request());
    }
    CompletableFuture<StepAnswer> answer = opened();
    failAfter(limit, answer, this::silent);
    door.step(request, answer);
    return answer.join();
  }

  static EngineUnavailableException notStarted() {
    return new EngineUnavailableException(
        "the engine of this application has not started yet, because the application still starts; it takes calls from the time of an ApplicationRunner on");
  }

  /**
   * Returns a future that fails when this line closes.
   *
   * @throws PoolClosedException if it is closed already
   */
  <T extends @Nullable Object> CompletableFuture<T> future() {
    requireEngine();
    return opened();
  }

  @SuppressWarnings("CollectionUndefinedEquality") // by identity
  private synchronized <T extends @Nullable Object> CompletableFuture<T> opened() {
    if (isClosed) {
      throw closed();
    }
    CompletableFuture<T> future = new CompletableFuture<>();
    open.add(future);
    var _ = future.whenComplete((value, failure) -> open.remove(future));
    return future;
  }

  /** Passes answers to a listener until a future completes. Returns their correlation id. */
  String listen(Consumer<ReplyMessage> listener, CompletableFuture<?> until) {
    String id = Long.toString(numbers.incrementAndGet());
    listeners.put(id, listener);
    var _ = until.whenComplete((value, failure) -> listeners.remove(id));
    return id;
  }

  /** Asks an engine. Never blocks. The future has the answer, or fails within a few seconds. */
  CompletableFuture<JsonNode> ask(Operation operation, Map<String, ?> members) {
    return ask(operation, members, IntakeTopology.REQUEST_TIMEOUT);
  }

  private CompletableFuture<JsonNode> ask(
      Operation operation, Map<String, ?> members, Duration timeout) {
    CompletableFuture<JsonNode> answer = future();
    String id = listen(reply -> complete(answer, reply, members), answer);
    failAfter(timeout, answer, this::silent);
    send(operation, members, id, answer);
    return answer;
  }

  private static void complete(
      CompletableFuture<JsonNode> answer, ReplyMessage reply, Map<String, ?> asked) {
    TaskError error = reply.error();
    if (error == null) {
      answer.complete(value(reply));
      return;
    }
    String id = String.valueOf(asked.get("id"));
    answer.completeExceptionally(
        switch (error.type()) {
          case IntakeFormat.NO_SUCH_TASK -> new NoSuchTaskException(id);
          case IntakeFormat.REFUSED ->
              asked.containsKey("action")
                  ? new RequestRefusedException(error.message())
                  : new TaskRefusedException(id, error.message());
          default -> new EngineUnavailableException(error.message());
        });
  }

  static JsonNode value(ReplyMessage reply) {
    return reply.result() instanceof JsonNode value ? value : MissingNode.getInstance();
  }

  private void failAfter(
      Duration time, CompletableFuture<?> future, Supplier<WarrenException> why) {
    after(time, future, () -> future.completeExceptionally(why.get()));
  }

  public ScheduledExecutorService timer() {
    return timer.get();
  }

  /** Runs an action later, unless a future completes first. */
  public void after(Duration time, CompletableFuture<?> unless, Runnable action) {
    if (!Threads.laterUnless(timer.get(), time, unless, action)) {
      unless.completeExceptionally(closed());
    }
  }

  void onReply(String correlationId, ReplyMessage reply) {
    Consumer<ReplyMessage> listener = listeners.get(correlationId);
    if (listener != null) {
      listener.accept(reply);
    } else {
      late.accept(value(reply));
    }
  }

  /** Sets what receives the answers for which nobody waits any more. */
  void onLateAnswer(Consumer<JsonNode> receiver) {
    late = receiver;
  }

  boolean isClosed() {
    return isClosed;
  }

  static PoolClosedException closed() {
    return new PoolClosedException(
        "this Warren is closed; a task that was on its way may be stored or not");
  }

  @Override
  public void close() {
    synchronized (this) {
      isClosed = true;
    }
    open.forEach(future -> future.completeExceptionally(closed()));
  }

  /** Each of these futures ends by a timeout of its own. */
  static <T extends @Nullable Object> T await(CompletableFuture<T> answer)
      throws InterruptedException {
    try {
      return answer.get();
    } catch (ExecutionException e) {
      WarrenException failure =
          e.getCause() instanceof WarrenException known
              ? known
              : new WarrenException("the call failed", e);
      failure.setStackTrace(new Throwable().getStackTrace()); // the caller's, not the timer's
      throw failure;
    }
  }

  /** As {@link #await}, for callers that cannot be interrupted. */
  static JsonNode answer(CompletableFuture<JsonNode> asked) {
    try {
      return await(asked);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new WarrenException("interrupted while waiting for an engine's answer", e);
    }
  }
}
