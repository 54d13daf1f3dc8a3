package dev.warren.worker.consume;

import dev.warren.rabbit.Broker;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Which queues are empty, for one decision: each queue is checked at most once. A queue that cannot
 * be checked does not count as empty. Blocks for a call to the broker per queue; for one thread.
 */
final class EmptyQueues implements Predicate<String> {

  private static final Logger log = LoggerFactory.getLogger(EmptyQueues.class);

  private final Broker broker;
  private final Map<String, Boolean> seen = new HashMap<>();

  EmptyQueues(Broker broker) {
    this.broker = broker;
  }

  @Override
  public boolean test(String queue) {
    return seen.computeIfAbsent(queue, this::check);
  }

  private boolean check(String queue) {
    try {
      return broker.isEmpty(queue);
    } catch (RuntimeException e) {
      log.debug("Failed to check whether a queue is empty: {}", e.toString());
      return false;
    }
  }
}
