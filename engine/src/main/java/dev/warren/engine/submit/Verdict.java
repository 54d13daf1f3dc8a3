package dev.warren.engine.submit;

import dev.warren.engine.accept.TaskInserts.Earlier;
import org.jspecify.annotations.Nullable;

/**
 * What has become of an {@link Arrival}.
 *
 * @param isAdded whether it is a new task, which will run
 * @param earlier the request that has its idempotency key or its unique key, or null
 * @param refusal why it will not run, or null
 */
public record Verdict(boolean isAdded, @Nullable Earlier earlier, @Nullable String refusal) {

  static final Verdict ADDED = new Verdict(true, null, null);

  /** The store has had the same call under its id. */
  static final Verdict REPEATED = new Verdict(false, null, null);

  static Verdict refused(String why) {
    return new Verdict(false, null, why);
  }
}
