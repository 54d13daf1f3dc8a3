package dev.warren.control;

import dev.warren.WarrenException.AccessRefusedException;
import dev.warren.WarrenException.BrokerUnavailableException;
import dev.warren.logging.ErrorText;
import dev.warren.rabbit.Broker;
import dev.warren.rabbit.TaskSender;
import dev.warren.rabbit.connection.WorkerTopology;
import dev.warren.rabbit.publish.PublishOutcome;
import dev.warren.wire.WireFormat;
import dev.warren.wire.celery.ControlRequest;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes pauses of queues into a stream. Workers read the stream on each connection before they
 * take tasks. Thread-safe; blocks for the broker.
 */
public final class PauseLog {

  private static final Logger log = LoggerFactory.getLogger(PauseLog.class);

  private final Broker broker;
  private final WireFormat wire;
  private final TaskSender sender;
  private volatile boolean isDeclared;

  /** Writes over a broker's publishing connection. */
  public PauseLog(Broker broker, WireFormat wire) {
    this.broker = broker;
    this.wire = wire;
    this.sender = new TaskSender(broker, wire);
  }

  /**
   * Writes a command, once; nothing on a broker without streams.
   *
   * @throws BrokerUnavailableException if the broker has not accepted the command within this time
   */
  public void write(ControlRequest command, Duration timeout) throws InterruptedException {
    if (!broker.settings().streams()) {
      broker.consuming().connection(); // throws while the broker is away
      return;
    }
    declare();
    PublishOutcome outcome;
    try {
      outcome =
          sender
              .send(WorkerTopology.PAUSES, wire.writeControl(command))
              .get(timeout.toMillis(), TimeUnit.MILLISECONDS);
    } catch (ExecutionException | TimeoutException e) {
      throw new BrokerUnavailableException("failed to write the pause: " + ErrorText.of(e), e);
    }
    if (outcome != PublishOutcome.ACCEPTED) {
      isDeclared = false; // it may have been deleted
      throw new BrokerUnavailableException(
          "failed to write the pause: " + outcome, (Throwable) null);
    }
  }

  /** If this user may not declare the stream, the workers do. */
  private void declare() {
    if (isDeclared) {
      return;
    }
    try {
      WorkerTopology.declarePauses(broker.consuming().connection());
    } catch (AccessRefusedException e) {
      log.debug("This user may not declare the stream of pauses", e);
    } catch (IOException | TimeoutException e) {
      throw new BrokerUnavailableException("failed to declare the stream of pauses", e);
    }
    isDeclared = true;
  }
}
