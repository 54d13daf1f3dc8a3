package dev.warren.rabbit.deadletter;

import com.rabbitmq.client.AMQP.BasicProperties;
import dev.warren.WarrenException;
import dev.warren.WarrenException.BrokerUnavailableException;
import dev.warren.WarrenException.EncodingException;
import dev.warren.WarrenException.NoSuchQueueException;
import dev.warren.rabbit.Broker;
import dev.warren.rabbit.connection.Topology;
import dev.warren.rabbit.publish.PublishOutcome;
import dev.warren.rabbit.publish.Republishing;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Publishes the messages that replace dead letters, and waits for the broker. Thread-safe. */
record RequeuedCopies(Broker broker) {

  /** Publishes a copy without the headers about its death. */
  CompletableFuture<PublishOutcome> publish(String queue, BasicProperties properties, byte[] body) {
    BasicProperties released = DeadLetterMessages.released(properties);
    if (!Republishing.keepsAll(released, broker.publisher().largestProperties())) {
      return CompletableFuture.failedFuture(
          new EncodingException(
              "the message's properties are too large to be published again; it can be dropped",
              null));
    }
    return broker.publisher().publishCopy(Topology.due(queue), released, Map.of(), body);
  }

  /** Waits until the broker has accepted the copy; throws if it does not. */
  void await(String queue, CompletableFuture<PublishOutcome> copy) {
    switch (outcome(copy)) {
      case ACCEPTED -> {}
      case UNROUTABLE -> {
        broker.redeclare(queue);
        throw new NoSuchQueueException(Topology.due(queue));
      }
      case FULL ->
          throw new BrokerUnavailableException(
              "the broker rejects messages for '%s', because a policy bounds that queue"
                  .formatted(Topology.due(queue)),
              (Throwable) null);
      case UNKNOWN ->
          throw new BrokerUnavailableException(
              "the broker did not confirm in time; the message stays a dead letter, and may be in '%s' too"
                  .formatted(Topology.due(queue)),
              (Throwable) null);
    }
  }

  private PublishOutcome outcome(CompletableFuture<PublishOutcome> copy) {
    try {
      long limit = broker.settings().confirmTimeout().plus(DeadLetterScan.TIMEOUT).toMillis();
      return copy.get(limit, TimeUnit.MILLISECONDS);
    } catch (ExecutionException e) {
      throw e.getCause() instanceof WarrenException known
          ? known
          : new BrokerUnavailableException("the message was not published", e.getCause());
    } catch (TimeoutException e) {
      return PublishOutcome.UNKNOWN;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return PublishOutcome.UNKNOWN;
    }
  }
}
