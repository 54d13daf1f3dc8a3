package dev.warren.engine.flow;

import dev.warren.wire.TurnRule;
import org.jspecify.annotations.Nullable;

/** What the rules for new tasks need to know of flow control. */
public interface FlowRules {

  /** Returns rules that take any limit, and know what code declares. */
  static FlowRules declaredIn(FlowRules rules) {
    return new FlowRules() {
      @Override
      public boolean hasLimit(String name) {
        return true;
      }

      @Override
      public long maxCost(String limit, String key, int cost) {
        return Long.MAX_VALUE;
      }

      @Override
      public @Nullable TurnRule declared(String task) {
        return rules.declared(task);
      }
    };
  }

  /** Whether a limit exists. May block for the database. */
  boolean hasLimit(String name);

  /**
   * Returns the highest cost that fits a limit and key, or any number from {@code cost} up if that
   * fits. May block.
   */
  long maxCost(String limit, String key, int cost);

  /** What the code of a task declares, as far as its workers have told; or null. */
  @Nullable TurnRule declared(String task);

  /** Why a task cannot have a limit that does not exist. */
  static String unknown(String limit) {
    return "there is no limit '%1$s'; create it with 'warren limit set %1$s', or as warren.limits.%1$s"
        .formatted(limit);
  }
}
