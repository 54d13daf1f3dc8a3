package dev.warren.rabbit;

import dev.warren.rabbit.connection.BrokerLink;
import dev.warren.rabbit.connection.Topology;
import dev.warren.time.Deadline;
import dev.warren.wire.WireFormat;
import dev.warren.wire.celery.ControlRequest;
import dev.warren.wire.codec.Decoded;
import dev.warren.wire.codec.OneLine;
import dev.warren.wire.codec.WireMessage;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Receives the remote-control commands for this worker, from a queue of its own that the broker
 * deletes with the connection. Commands that are sent while the worker is not connected are lost.
 * An invalid message does not stop this consumer.
 */
public final class ControlConsumer {

  private static final Logger log = LoggerFactory.getLogger(ControlConsumer.class);
  private static final Set<String> REVOCATIONS = Set.of("revoke", "terminate");

  /** Celery's clients wait for a second, and the clocks of two machines may differ. */
  private static final Duration CLOCKS_DIFFER = Duration.ofSeconds(5);

  private final Subscription subscription;
  private final BrokerLink link;
  private final WireFormat wire;
  private final String worker;
  private final Consumer<ControlRequest> commands;
  private final Clock clock;

  /**
   * @param commands receives each command for this worker, on the channel's own thread
   */
  public ControlConsumer(
      Broker broker, WireFormat wire, String worker, Consumer<ControlRequest> commands) {
    this.clock = broker.clock();
    this.link = broker.consuming();
    this.subscription =
        new Subscription(broker, "the control queue", Topology::declareControlQueue, this::handle);
    this.wire = wire;
    this.worker = worker;
    this.commands = commands;
  }

  public void start() {
    subscription.start();
  }

  /** Lets the first connection receive commands for a time, before anything else opens on it. */
  public void listenFirst(Duration time) {
    AtomicBoolean hasListened = new AtomicBoolean();
    var _ =
        link.keepOpen(connection -> {
          Deadline end = Deadline.in(hasListened.getAndSet(true) ? Duration.ZERO : time);
          while (!end.hasPassed() && !Thread.currentThread().isInterrupted()) {
            LockSupport.parkNanos(end.leftNanos());
          }
        });
  }

  /** Stops consuming. Blocks for a call to the broker, and for as long as a socket is stuck. */
  public void stop() {
    subscription.close();
  }

  private void handle(WireMessage message) {
    Decoded<ControlRequest> decoded = wire.readControl(message);
    ControlRequest command = decoded.value();
    if (command == null) {
      log.debug("Failed to read a command; ignored: {}", decoded.detail());
    } else if (isTooLate(command)) {
      log.debug("Command {} has expired; ignored", OneLine.of(command.method()));
    } else if (command.isFor(worker)) {
      commands.accept(command);
    } else {
      log.debug("command {} is for other workers", OneLine.of(command.method()));
    }
  }

  /** Whether a command has expired. Revocations never expire. */
  private boolean isTooLate(ControlRequest command) {
    Instant expires = command.expires();
    return expires != null
        && !REVOCATIONS.contains(command.method())
        && clock.instant().isAfter(expires.plus(CLOCKS_DIFFER));
  }
}
