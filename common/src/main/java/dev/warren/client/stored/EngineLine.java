package dev.warren.client.stored;

import dev.warren.QueueType;
import dev.warren.WarrenException;
import dev.warren.WarrenException.BrokerUnavailableException;
import dev.warren.WarrenException.EngineUnavailableException;
import dev.warren.WarrenException.NoSuchQueueException;
import dev.warren.WarrenException.NoSuchTaskException;
import dev.warren.WarrenException.PoolClosedException;
import dev.warren.WarrenException.QueueFullException;
import dev.warren.WarrenException.RequestRefusedException;
import dev.warren.WarrenException.StoreFullException;
import dev.warren.WarrenException.TaskRefusedException;
import dev.warren.client.submit.ClientContext;
import dev.warren.concurrent.Threads;
import dev.warren.rabbit.Broker;
import dev.warren.rabbit.LocalEngine;
import dev.warren.rabbit.OwnEngine;
import dev.warren.rabbit.TaskSender;
import dev.warren.rabbit.connection.IntakeTopology;
import dev.warren.rabbit.publish.PublishOutcome;
import dev.warren.rabbit.publish.PublishRetries;
import dev.warren.rabbit.publish.RetryingPublish;
import dev.warren.rabbit.reply.ReplyListener;
import dev.warren.time.Backoff;
import dev.warren.wire.IntakeFormat;
import dev.warren.wire.IntakeFormat.Operation;
import dev.warren.wire.ReplyMessage;
import dev.warren.wire.TaskError;
import dev.warren.wire.WireFormat;
import dev.warren.wire.codec.WireMessage;
import dev.warren.wire.step.StepAnswer;
import dev.warren.wire.step.StepRequest;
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
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.util.RawValue;

/** Sends messages to the engines of a store, and receives their answers. Thread-safe. */
final class EngineLine implements ReplyListener.Handler, SharedRequests.Line, AutoCloseable {

  private static final Duration FIRST_PAUSE = Duration.ofMillis(20);
  private static final Duration LONGEST_PAUSE = Duration.ofSeconds(1);

  private final Broker broker;
  private final WireFormat wire;

  /** The engine has limited the result in an answer, but not what is around it. */
  private final WireFormat answers;

  private final Supplier<ScheduledExecutorService> timer;
  private final String replyPrefix;
  private final String intake;
  private final TaskSender sender;
  private final Map<String, Consumer<ReplyMessage>> listeners = new ConcurrentHashMap<>();
  private final Set<CompletableFuture<?>> open = ConcurrentHashMap.newKeySet();
  private final AtomicLong numbers = new AtomicLong();
  private final SharedRequests requests;
  private final boolean isOfClient;
  private volatile Consumer<JsonNode> late = answer -> {};
  private @Nullable ReplyListener replies; // guarded by this
  private volatile boolean isClosed; // written under this lock

  EngineLine(ClientContext warren) {
    this(
        warren.broker(),
        warren.wire(),
        warren::timer,
        ReplyListener.OF_CLIENTS,
        warren.broker().settings().intake());
  }

  /** Creates a line whose answers come through queues with this prefix. */
  EngineLine(
      Broker broker,
      WireFormat wire,
      Supplier<ScheduledExecutorService> timer,
      String replyPrefix,
      String intake) {
    this.broker = broker;
    this.wire = wire;
    this.answers = wire.ofAnySize();
    this.timer = timer;
    this.replyPrefix = replyPrefix;
    this.intake = intake;
    this.isOfClient = replyPrefix.equals(ReplyListener.OF_CLIENTS);
    this.sender = new TaskSender(broker, wire);
    this.requests = new SharedRequests(this);
  }

  /** Returns the listener of answers. The first call declares its queue in the background. */
  synchronized ReplyListener replies() {
    if (isClosed) {
      throw closed();
    }
    if (replies == null) {
      replies = new ReplyListener(broker, answers, QueueType.CLASSIC, replyPrefix, this);
    }
    return replies;
  }

  /**
   * Returns a future that fails when this line closes.
   *
   * @throws PoolClosedException if it is closed already
   */
  <T extends @Nullable Object> CompletableFuture<T> future() {
    broker.ownEngine().needsAny();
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
    if (!askedOwnEngine(operation, members, id)) {
      requests.send(wire.intake().request(operation, members, id, replies().queue()), answer);
    }
    return answer;
  }

  /**
   * Sends a run's request, and blocks until the timeout or for a few seconds, whichever is less.
   *
   * @throws CompletionException if no answer comes
   */
  StepAnswer step(Operation operation, StepRequest request, Duration timeout) {
    broker.ownEngine().needsAny();
    Duration limit = Collections.min(List.of(timeout, IntakeTopology.REQUEST_TIMEOUT));
    OwnEngine.Door door = operation == Operation.REHEARSE ? null : shortcut();
    try {
      if (door == null) {
        RawValue json = new RawValue(JsonMapper.shared().writeValueAsString(request));
        return JsonMapper.shared()
            .treeToValue(ask(operation, Map.of("request", json), limit).join(), StepAnswer.class);
      }
      CompletableFuture<StepAnswer> answer = opened();
      failAfter(limit, answer, this::silent);
      door.step(request, answer);
      return answer.join();
    } catch (CompletionException e) {
      // The next try takes the other way. Over the broker, a frozen engine may have got this one.
      if (door != null) {
        avoidOwnEngine();
      } else if (intake.equals(broker.settings().intake())) {
        trustOwnEngine();
      }
      throw e;
    }
  }

  /**
   * As {@link #ask}, but never over the broker if the application has an engine. That one trusts
   * only what comes from within.
   */
  CompletableFuture<JsonNode> askWithin(Operation operation, Map<String, ?> members) {
    OwnEngine own = broker.ownEngine();
    if (own.exists()) {
      own.needsThis();
    }
    return own.exists() && own.door() == null && !isInProcess()
        ? CompletableFuture.failedFuture(
            new EngineUnavailableException("the engine of this application has not started yet"))
        : ask(operation, members);
  }

  /** Whether the application has an engine that other processes' messages can reach, too. */
  boolean hasSharedEngine() {
    return broker.ownEngine().exists() && !isInProcess();
  }

  private boolean askedOwnEngine(Operation operation, Map<String, ?> members, String id) {
    if (!isOfClient) {
      return false;
    }
    LocalEngine engine = broker.ownEngine().onlyEngine();
    if (engine == null) {
      OwnEngine.Door door = doorFor(operation);
      engine = door == null ? null : door.forClients();
    }
    if (engine != null) {
      engine.ask(wire.intake().request(operation, members), reply -> onReply(id, reply));
    }
    return engine != null;
  }

  /** A client asks its own engine, unless that gives way and the request needs no permission. */
  private OwnEngine.@Nullable Door doorFor(Operation operation) {
    boolean needsTrust = operation == Operation.MANAGE || operation == Operation.TAKE;
    return needsTrust ? broker.ownEngine().door() : broker.ownEngine().workingDoor();
  }

  private OwnEngine.@Nullable Door shortcut() {
    return intake.equals(broker.settings().intake()) ? broker.ownEngine().shortcut() : null;
  }

  /** Returns the application's engine for new tasks; null if they have to take the broker. */
  @Nullable LocalEngine ownEngine() {
    OwnEngine.Door door = broker.ownEngine().workingDoor();
    return door == null ? null : door.forClients();
  }

  /** Whether that engine has not lately failed. */
  boolean trustsOwnEngine() {
    return shortcut() != null;
  }

  /** Ends what {@link #avoidOwnEngine} has begun. */
  void trustOwnEngine() {
    broker.ownEngine().recovered();
  }

  /** As {@link OwnEngine#onlyEngine()}, and null once this line is closed. */
  @Nullable LocalEngine onlyEngine() {
    return isClosed ? null : broker.ownEngine().onlyEngine();
  }

  /** Leaves new tasks and steps to the broker for a while, where any engine can take them. */
  void avoidOwnEngine() {
    broker.ownEngine().failed();
  }

  /** Sends a request whose answers go to a listener. Fails the future if it cannot be sent. */
  void request(
      Operation operation,
      Map<String, ?> members,
      String correlationId,
      CompletableFuture<?> until) {
    if (!askedOwnEngine(operation, members, correlationId)) {
      request(wire.intake().request(operation, members, correlationId, replies().queue()), until);
    }
  }

  /** A request expires within seconds, so the broker need not write it to disk. */
  @Override
  public void request(WireMessage message, CompletableFuture<?> until) {
    publish(
        IntakeTopology.requests(intake),
        message,
        false,
        IntakeTopology.REQUEST_TIMEOUT.dividedBy(2),
        until,
        () -> {});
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

  EngineUnavailableException silent() {
    if (broker.state() == Broker.State.BLOCKED) {
      return new EngineUnavailableException(
          "no engine can be asked, because the broker is short of memory or disk; ask again when its alarm has ended");
    }
    if (broker.claimers() != null && broker.ownEngine().exists()) {
      return new EngineUnavailableException(
          "this application's engine does not answer; see that it reaches its database, and that the machine is not overloaded");
    }
    return new EngineUnavailableException(
        "no engine answers on queue '%s'; start the producer, or the application that has the engine; if one runs, see that it reaches its database"
            .formatted(IntakeTopology.requests(intake)));
  }

  private void failAfter(
      Duration time, CompletableFuture<?> future, Supplier<WarrenException> why) {
    after(time, future, () -> future.completeExceptionally(why.get()));
  }

  @Override
  public ScheduledExecutorService timer() {
    return timer.get();
  }

  @Override
  public void after(Duration time, CompletableFuture<?> unless, Runnable action) {
    if (!Threads.laterUnless(timer.get(), time, unless, action)) {
      unless.completeExceptionally(closed());
    }
  }

  /**
   * Publishes until the broker has a message or a future is complete; fails it after the timeout.
   */
  void publish(
      String queue,
      WireMessage message,
      boolean isPersistent,
      Duration timeout,
      CompletableFuture<?> until,
      Runnable confirmed) {
    new RetryingPublish(timer.get()) {
      @Override
      protected boolean isWanted() {
        return !until.isDone();
      }

      @Override
      protected CompletableFuture<PublishOutcome> publishOnce() {
        if (!replies().isDeclared(String.valueOf(message.replyTo()))) {
          return CompletableFuture.failedFuture(
              new BrokerUnavailableException(
                  broker.whyUndeclared(String.valueOf(message.replyTo())), null));
        }
        return isPersistent ? sender.send(queue, message) : sender.sendTransient(queue, message);
      }

      @Override
      protected PublishRetries.Policy policy() {
        return new PublishRetries.Policy(
            queue, false, null, broker.patience(timeout), new Backoff(FIRST_PAUSE, LONGEST_PAUSE));
      }

      @Override
      protected void accepted() {
        confirmed.run();
      }

      @Override
      protected void failed(Throwable why) {
        until.completeExceptionally(explained(why, queue));
      }

      @Override
      protected void stopped() {
        until.completeExceptionally(closed());
      }
    }.publish();
  }

  private Throwable explained(Throwable why, String queue) {
    if (why instanceof NoSuchQueueException && isInProcess() && !broker.ownEngine().exists()) {
      return new EngineUnavailableException(
          "stored tasks need an engine, and this process runs none; use warren-spring-boot-starter with a database, or RabbitMQ and a producer");
    }
    if (why instanceof NoSuchQueueException && broker.ownEngine().exists()) {
      return new EngineUnavailableException(
          "the engine of this application has not declared queue '%s' yet, because the application still starts; it takes calls from the time of an ApplicationRunner on"
              .formatted(queue));
    }
    if (why instanceof NoSuchQueueException) {
      return new EngineUnavailableException(
          "no engine has run in this virtual host, because queue '%s' does not exist; start the producer, or add warren-engine-spring-boot-starter to an application"
              .formatted(queue));
    }
    return why instanceof QueueFullException
        ? new StoreFullException(
            "queue '%s' is full: nothing was added; see that an engine runs, and that its store has room"
                .formatted(queue))
        : why;
  }

  @Override
  public void onReply(ReplyMessage reply) {
    onReply(reply.taskId(), reply);
  }

  private void onReply(String correlationId, ReplyMessage reply) {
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

  /** Whether the broker's messages end with this process. */
  boolean isInProcess() {
    return broker.inProcess() != null;
  }

  boolean isClosed() {
    return isClosed;
  }

  private static PoolClosedException closed() {
    return new PoolClosedException(
        "this Warren is closed; a task that was on its way may be stored or not");
  }

  @Override
  public void close() {
    ReplyListener listener;
    synchronized (this) {
      isClosed = true;
      listener = replies;
    }
    open.forEach(future -> future.completeExceptionally(closed()));
    if (listener != null) {
      listener.close();
    }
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
