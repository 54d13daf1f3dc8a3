package dev.warren.rabbit;

import dev.warren.QueueSettings;
import dev.warren.WarrenException;
import dev.warren.WarrenException.BrokerUnavailableException;
import dev.warren.WarrenSettings;
import dev.warren.rabbit.connection.BrokerLink;
import dev.warren.rabbit.connection.Topology;
import dev.warren.rabbit.publish.DelayQueues;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** The task queues that this process keeps declared on each connection. Thread-safe. */
final class DeclaredQueues {

  private final BrokerLink link;
  private final WarrenSettings settings;
  private final DelayQueues delays;
  private final ConcurrentMap<String, Declaration> declared = new ConcurrentHashMap<>();
  private final ConcurrentMap<String, CompletableFuture<Void>> redeclaring =
      new ConcurrentHashMap<>();

  /** The queues that existed with another bound than their default one. */
  private final Set<String> withOwnBound = ConcurrentHashMap.newKeySet();

  /** A queue that is kept declared. */
  private record Declaration(BrokerLink.Opener opener, CompletableFuture<Void> first) {}

  DeclaredQueues(BrokerLink link, WarrenSettings settings, DelayQueues delays) {
    this.link = link;
    this.settings = settings;
    this.delays = delays;
  }

  /** As {@link Broker#declare}. */
  void declare(String queue) {
    Declaration declaration = declared.computeIfAbsent(queue, this::keepDeclared);
    if (!link.isUp()) {
      return;
    }
    try {
      declaration.first.get(Broker.DECLARE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    } catch (ExecutionException e) {
      if (e.getCause() instanceof WarrenException failure
          && !(failure instanceof BrokerUnavailableException)) {
        forget(queue); // refused: the caller may try again once the queue or the settings are right
        throw failure;
      }
    } catch (TimeoutException e) {
      throw new BrokerUnavailableException(
          "the broker did not declare queue '" + queue + "' in " + Broker.DECLARE_TIMEOUT, e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private Declaration keepDeclared(String queue) {
    BrokerLink.Opener opener = declaring(queue);
    return new Declaration(opener, link.keepOpen(opener));
  }

  private BrokerLink.Opener declaring(String queue) {
    return connection -> {
      if (Topology.declareTaskQueue(connection, queue, settings.queue(queue))) {
        withOwnBound.remove(queue);
      } else {
        withOwnBound.add(queue);
      }
      delays.queueDeclared();
    };
  }

  /** As {@link Broker#settingsInEffect}. */
  QueueSettings settingsInEffect(String queue) {
    QueueSettings given = settings.queue(queue);
    Integer bound = given.defaultMaxLength();
    return given.maxLength() != null || bound == null || withOwnBound.contains(queue)
        ? given
        : given.withMaxLength(bound);
  }

  /** Whether a queue is kept declared. */
  boolean contains(String queue) {
    return declared.containsKey(queue);
  }

  /** Stops declaring a queue on later connections. */
  void forget(String queue) {
    Declaration declaration = declared.remove(queue);
    if (declaration != null) {
      link.forget(declaration.opener);
    }
  }

  /** As {@link Broker#redeclare}. */
  CompletableFuture<Void> redeclare(String queue) {
    CompletableFuture<Void> tried = new CompletableFuture<>();
    CompletableFuture<Void> underWay = redeclaring.putIfAbsent(queue, tried);
    if (underWay != null) {
      return underWay;
    }
    link.openOnce(declaring(queue))
        .whenComplete((done, failure) -> {
          redeclaring.remove(queue);
          tried.complete(null);
        });
    return tried;
  }
}
