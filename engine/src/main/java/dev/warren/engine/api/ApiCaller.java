package dev.warren.engine.api;

import dev.warren.wire.Precondition;

/** Who asks for an operation. Each way into the engine says so for its callers. */
public interface ApiCaller {

  /** The test kit, which may do all and leaves no audit entry. */
  ApiCaller TEST =
      new ApiCaller() {
        @Override
        public String name() {
          return "a test";
        }

        @Override
        public void requireArguments() {}

        @Override
        public void changed(String action, Object subject, String parameters, long count) {}
      };

  /** Returns the name under which operators see the caller's changes; empty if it has none. */
  String name();

  /** Returns whether Warren's Java client has written the caller's values, and not REST. */
  default boolean isJava() {
    return false;
  }

  /** Returns the state that the caller has seen. A change of another state is refused. */
  default Precondition expected() {
    return Precondition.NONE;
  }

  /** Throws if the caller may not read the arguments of tasks. */
  void requireArguments();

  /**
   * Records a change in the audit trail.
   *
   * @param action such as {@code queue.pause}
   * @param parameters what the caller has chosen; never the arguments of tasks
   * @param count how many things have changed
   */
  void changed(String action, Object subject, String parameters, long count);

  /** As above, for one thing. */
  default void changed(String action, Object subject, String parameters) {
    changed(action, subject, parameters, 1);
  }
}
