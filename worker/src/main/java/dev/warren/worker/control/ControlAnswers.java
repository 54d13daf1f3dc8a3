package dev.warren.worker.control;

import dev.warren.WarrenException.EncodingException;
import dev.warren.rabbit.Broker;
import dev.warren.rabbit.ControlPublisher;
import dev.warren.rabbit.connection.AmqpMessages;
import dev.warren.rabbit.publish.ConfirmedPublisher;
import dev.warren.wire.WireFormat;
import dev.warren.wire.celery.ControlReply;
import dev.warren.wire.celery.ControlRequest.ReplyTo;
import dev.warren.wire.celery.LamportClock;
import dev.warren.wire.codec.WireMessage;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends the answers to commands, without retries. Thread-safe; never blocks. */
public final class ControlAnswers {

  private static final Logger log = LoggerFactory.getLogger(ControlAnswers.class);

  private final ConfirmedPublisher toQueues;
  private final ControlPublisher toExchanges;
  private final WireFormat wire;
  private final String worker;
  private final Predicate<String> isAllowed;
  private final LamportClock clock;

  /**
   * @param isAllowed whether answers may go to a queue
   */
  public ControlAnswers(
      Broker broker,
      WireFormat wire,
      String worker,
      Predicate<String> isAllowed,
      LamportClock clock) {
    this.clock = clock;
    this.toQueues = broker.publisher();
    this.toExchanges = new ControlPublisher(broker);
    this.wire = wire;
    this.worker = worker;
    this.isAllowed = isAllowed;
  }

  void send(ReplyTo to, @Nullable Object value) {
    WireMessage message = message(to, value);
    publish(to, message)
        .whenComplete((done, failure) -> {
          if (failure != null) {
            log.debug("Failed to send the answer to a command: {}", failure.toString());
          }
        });
  }

  private WireMessage message(ReplyTo to, @Nullable Object value) {
    WireMessage written;
    try {
      written = wire.writeControlReply(new ControlReply(to.ticket(), worker, value));
    } catch (EncodingException e) { // the answer is too large
      Object error = Map.of("error", String.valueOf(e.getMessage()));
      written = wire.writeControlReply(new ControlReply(to.ticket(), worker, error));
    }
    Map<String, @Nullable Object> headers = new LinkedHashMap<>(written.headers());
    headers.put("clock", clock.forward());
    return written.withHeaders(headers);
  }

  private CompletableFuture<?> publish(ReplyTo to, WireMessage message) {
    if (!to.exchange().isEmpty()) {
      return toExchanges.publish(to.exchange(), to.routingKey(), () -> message);
    }
    return isAllowed.test(to.routingKey())
        ? toQueues.publish(to.routingKey(), AmqpMessages.properties(message), message.body())
        : CompletableFuture.completedFuture(null);
  }

  /** Sends the pending answers. Takes 2 s at most. */
  public void close() {
    toExchanges.close();
  }
}
