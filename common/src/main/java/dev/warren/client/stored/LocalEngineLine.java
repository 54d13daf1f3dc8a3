package dev.warren.client.stored;

import dev.warren.WarrenException;
import dev.warren.WarrenException.EngineUnavailableException;
import dev.warren.WarrenSettings;
import dev.warren.transport.LocalEngine;
import dev.warren.transport.OwnEngine;
import dev.warren.wire.IntakeFormat.Operation;
import dev.warren.wire.WireFormat;
import dev.warren.wire.step.RunRequest;
import dev.warren.wire.step.StepAnswer;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Reaches the only engine that an application without RabbitMQ has, its own. Thread-safe. */
final class LocalEngineLine extends EngineLine {

  private final OwnEngine own;

  LocalEngineLine(OwnEngine own, WireFormat wire, Supplier<ScheduledExecutorService> timer) {
    super(wire, timer);
    this.own = own;
  }

  @Override
  Sender sender(WarrenSettings settings) {
    return new LocalSender(this);
  }

  @Override
  void requireEngine() {
    own.needsThis();
  }

  /** Returns the running engine, or throws why there is none. */
  OwnEngine.Door door() {
    if (isClosed()) {
      throw closed();
    }
    requireEngine();
    OwnEngine.Door door = own.door();
    if (door == null) {
      throw own.exists()
          ? notStarted()
          : new EngineUnavailableException(
              "stored tasks need an engine, and this process runs none; use warren-spring-boot-starter with a database, or RabbitMQ and a producer");
    }
    return door;
  }

  @Override
  @Nullable LocalEngine onlyEngine() {
    return isClosed() ? null : own.forClients();
  }

  @Override
  void send(Operation operation, Map<String, ?> members, String id, CompletableFuture<?> until) {
    try {
      ask(door(), operation, members, id);
    } catch (WarrenException e) {
      until.completeExceptionally(e);
    }
  }

  @Override
  StepAnswer step(Operation operation, RunRequest request, Duration limit) {
    requireEngine();
    return step(operation == Operation.REHEARSE ? null : own.door(), operation, request, limit);
  }

  @Override
  EngineUnavailableException silent() {
    return new EngineUnavailableException(
        "this application's engine does not answer; see that it reaches its database, and that the machine is not overloaded");
  }
}
