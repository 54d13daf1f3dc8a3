package dev.warren.engine.embed;

import dev.warren.engine.db.StoreUnavailableException;
import dev.warren.engine.flow.FlowRules;
import dev.warren.wire.TurnRule;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Names the limits that the application's tasks declare and its engine does not have. The start
 * goes on, because the application's own REST API may be the way to create them.
 */
final class MissingLimits {
  private static final Logger log = LoggerFactory.getLogger(MissingLimits.class);

  private MissingLimits() {}

  static void report(Map<String, TurnRule> declared, FlowRules engine) {
    try {
      declared.forEach((task, rule) ->
          rule.limits().stream()
              .filter(limit -> !engine.hasLimit(limit))
              .forEach(limit ->
                  log.error(
                      "Each call of task {} is refused: {}", task, FlowRules.unknown(limit))));
    } catch (StoreUnavailableException e) {
      log.warn("Cannot check the limits of the tasks: {}", e.getMessage());
    }
  }
}
