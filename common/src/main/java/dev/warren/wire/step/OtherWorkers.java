package dev.warren.wire.step;

import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import tools.jackson.databind.JsonNode;

/**
 * The workers of the other instances on a store. Without a broker no command reaches them, so
 * instances leave the answers that never change in the store. Thread-safe; never blocks.
 */
public final class OtherWorkers {
  private final Map<String, Map<String, JsonNode>> shared = new ConcurrentHashMap<>(); // by worker

  // One thread of the engine writes these.
  private volatile Map<String, Map<String, JsonNode>> answers = Map.of();
  private volatile Instant readAt = Instant.MIN;
  private volatile boolean haveExisted;

  /** Lets other instances know what a worker of this one answers to a command. */
  public void share(String worker, String command, JsonNode answer) {
    shared.computeIfAbsent(worker, first -> new ConcurrentHashMap<>()).put(command, answer);
  }

  /** Returns the shared answers of a worker of this instance, by command. */
  public Map<String, JsonNode> sharedBy(String worker) {
    return Map.copyOf(shared.getOrDefault(worker, Map.of()));
  }

  /**
   * Notes what the store has: the answers by worker and command.
   *
   * @param own the workers of this instance, whose names an earlier process may have had
   */
  public void update(Map<String, Map<String, JsonNode>> found, Set<String> own, Instant now) {
    if (!found.isEmpty()) {
      haveExisted = true;
    }
    Map<String, Map<String, JsonNode>> others = new HashMap<>(found);
    others.keySet().removeAll(own);
    answers = Map.copyOf(others);
    readAt = now;
  }

  /** Returns all of these workers, each with its answers by command. */
  public Map<String, Map<String, JsonNode>> answers() {
    return answers;
  }

  /** Returns when the store was read last; {@link Instant#MIN} before the first time. */
  public Instant readAt() {
    return readAt;
  }

  /** Returns whether there was any since this instance began. */
  public boolean haveExisted() {
    return haveExisted;
  }

  /** Notes that workers are on a broker, so that the store names none. Any may exist. */
  public void areOnBroker() {
    readAt = Instant.MAX;
    haveExisted = true;
  }
}
