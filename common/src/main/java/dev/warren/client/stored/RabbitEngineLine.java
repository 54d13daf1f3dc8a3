package dev.warren.client.stored;

import dev.warren.QueueType;
import dev.warren.WarrenException.BrokerUnavailableException;
import dev.warren.WarrenException.EngineUnavailableException;
import dev.warren.WarrenException.NoSuchQueueException;
import dev.warren.WarrenException.QueueFullException;
import dev.warren.WarrenException.StoreFullException;
import dev.warren.WarrenSettings;
import dev.warren.rabbit.Broker;
import dev.warren.rabbit.TaskSender;
import dev.warren.rabbit.connection.IntakeTopology;
import dev.warren.rabbit.publish.PublishOutcome;
import dev.warren.rabbit.publish.PublishRetries;
import dev.warren.rabbit.publish.RetryingPublish;
import dev.warren.rabbit.reply.ReplyListener;
import dev.warren.time.Backoff;
import dev.warren.transport.OwnEngine;
import dev.warren.transport.Queues;
import dev.warren.wire.IntakeFormat.Operation;
import dev.warren.wire.ReplyMessage;
import dev.warren.wire.WireFormat;
import dev.warren.wire.codec.WireMessage;
import dev.warren.wire.step.RunRequest;
import dev.warren.wire.step.StepAnswer;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Reaches any engine of a store over RabbitMQ, and the application's own by a call. Thread-safe.
 */
final class RabbitEngineLine extends EngineLine
    implements ReplyListener.Handler, SharedRequests.Line {

  private static final Duration FIRST_PAUSE = Duration.ofMillis(20);
  private static final Duration LONGEST_PAUSE = Duration.ofSeconds(1);

  private final Broker broker;

  /** The engine has limited the result in an answer, but not what is around it. */
  private final WireFormat answers;

  private final String replyPrefix;
  private final String intake;
  private final TaskSender sender;
  private final SharedRequests requests = new SharedRequests(this);
  private @Nullable ReplyListener replies; // guarded by this

  /** Creates a line whose answers come through queues with this prefix. */
  RabbitEngineLine(
      Broker broker,
      WireFormat wire,
      Supplier<ScheduledExecutorService> timer,
      String replyPrefix,
      String intake) {
    super(wire, timer);
    this.broker = broker;
    this.answers = wire.ofAnySize();
    this.replyPrefix = replyPrefix;
    this.intake = intake;
    this.sender = new TaskSender(broker, wire);
  }

  @Override
  Sender sender(WarrenSettings settings) {
    return new IntakeSender(this, broker.ownEngine(), settings);
  }

  @Override
  void requireEngine() {
    broker.ownEngine().requireOwnIntake();
  }

  @Override
  void send(Operation operation, Map<String, ?> members, String id, CompletableFuture<?> until) {
    OwnEngine.Door door = replyPrefix.equals(ReplyListener.OF_CLIENTS) ? doorFor(operation) : null;
    if (door != null) {
      ask(door, operation, members, id);
      return;
    }
    WireMessage message = wire.intake().request(operation, members, id, replies().queue());
    // Others would wait for these: a WATCH has no answer, and a STORE may go to a frozen engine.
    if (operation == Operation.WATCH || operation == Operation.STORE) {
      request(message, until);
    } else {
      requests.send(message, until);
    }
  }

  @Override
  StepAnswer step(Operation operation, RunRequest request, Duration limit) {
    requireEngine();
    OwnEngine.Door door = operation == Operation.REHEARSE ? null : shortcut();
    try {
      return step(door, operation, request, limit);
    } catch (CompletionException e) {
      // The next try takes the other way. Over the broker, a frozen engine may have got this one.
      if (door != null) {
        broker.ownEngine().failed();
      } else if (intake.equals(broker.settings().intake())) {
        broker.ownEngine().recovered();
      }
      throw e;
    }
  }

  @Override
  CompletableFuture<JsonNode> askWithin(Operation operation, Map<String, ?> members) {
    OwnEngine own = broker.ownEngine();
    if (own.exists()) {
      own.needsThis();
    }
    return own.exists() && own.door() == null
        ? CompletableFuture.failedFuture(notStarted())
        : ask(operation, members);
  }

  /** Returns the listener of answers. The first call declares its queue in the background. */
  synchronized ReplyListener replies() {
    if (isClosed()) {
      throw closed();
    }
    if (replies == null) {
      replies = new ReplyListener(broker, answers, QueueType.CLASSIC, replyPrefix, this);
    }
    return replies;
  }

  /** A client asks its own engine, unless that gives way and the request needs no permission. */
  private OwnEngine.@Nullable Door doorFor(Operation operation) {
    boolean needsTrust = operation == Operation.MANAGE || operation == Operation.TAKE;
    return needsTrust ? broker.ownEngine().door() : broker.ownEngine().workingDoor();
  }

  private OwnEngine.@Nullable Door shortcut() {
    return intake.equals(broker.settings().intake()) ? broker.ownEngine().shortcut() : null;
  }

  /** Whether the application's engine has not lately failed. */
  boolean trustsOwnEngine() {
    return shortcut() != null;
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
    new RetryingPublish(timer()) {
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
            queue, false, null, timeout, new Backoff(FIRST_PAUSE, LONGEST_PAUSE));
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
    if (why instanceof NoSuchQueueException && broker.ownEngine().exists()) {
      return notStarted();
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
  EngineUnavailableException silent() {
    return new EngineUnavailableException(
        broker.state() == Queues.State.BLOCKED
            ? "no engine can be asked, because the broker is short of memory or disk; ask again when its alarm has ended"
            : "no engine answers on queue '%s'; start the producer, or the application that has the engine; if one runs, see that it reaches its database"
                .formatted(IntakeTopology.requests(intake)));
  }

  @Override
  public void onReply(ReplyMessage reply) {
    onReply(reply.taskId(), reply);
  }

  @Override
  public void close() {
    super.close();
    ReplyListener listener;
    synchronized (this) {
      listener = replies;
    }
    if (listener != null) {
      listener.close();
    }
  }
}
