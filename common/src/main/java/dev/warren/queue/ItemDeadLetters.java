package dev.warren.queue;

import com.rabbitmq.client.AMQP.BasicProperties;
import dev.warren.WarrenException;
import dev.warren.rabbit.Broker;
import dev.warren.rabbit.connection.ItemTopology;
import dev.warren.rabbit.connection.Topology;
import dev.warren.rabbit.publish.PublishOutcome;
import dev.warren.wire.codec.Decoded;
import java.io.IOException;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Copies unreadable items to the dead letters of their queue, with the reason, for an operator. */
record ItemDeadLetters(Broker broker, ItemQueue queue) {

  private static final Logger log = LoggerFactory.getLogger(ItemDeadLetters.class);

  /**
   * Publishes a copy of a message to {@code <queue>.dead}, which is declared first.
   *
   * @return completes when the broker has accepted the copy; exceptionally if that is not certain
   */
  CompletableFuture<Void> keep(BasicProperties properties, byte[] body, Decoded<?> why) {
    Decoded.Reason reason = why.reason();
    String code = reason == null ? "unknown" : reason.code();
    log.warn("dead-lettering an item of '{}': {}: {}", queue.name(), code, why.detail());
    Map<String, Object> headers = new LinkedHashMap<>();
    headers.put("x-warren-reason", code);
    headers.put("x-warren-detail", String.valueOf(why.detail()));
    headers.put("x-warren-queue", queue.name());
    headers.put("x-warren-time", Instant.now().toString());
    try {
      ItemTopology.declareItemDeadLetters(
          broker.consuming().connection(), queue.name(), queue.settings());
    } catch (IOException | TimeoutException | RuntimeException e) {
      return CompletableFuture.failedFuture(e);
    }
    return broker
        .publisher()
        .publishCopy(Topology.dead(queue.name()), properties, headers, body)
        .thenAccept(ItemDeadLetters::mustBeAccepted);
  }

  private static void mustBeAccepted(PublishOutcome outcome) {
    if (outcome != PublishOutcome.ACCEPTED) {
      throw new WarrenException("the broker answered " + outcome);
    }
  }
}
