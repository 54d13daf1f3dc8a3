package dev.warren.test.rig;

import dev.warren.WarrenSettings;
import dev.warren.engine.embed.SteppedEngine;
import dev.warren.wire.WireFormat;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.core.env.AbstractEnvironment;
import org.springframework.core.env.ConfigurableEnvironment;

/**
 * A transport in memory, and an engine on its time. One application at a time uses it. Thread-safe.
 */
final class Site implements AutoCloseable {
  private static final int MOST_SPARE = 4;

  /**
   * Sites of closed probes. An engine takes far longer to start than to empty. Guarded by itself.
   */
  private static final Deque<Site> SPARE = new ArrayDeque<>();

  final ManualTransport transport;
  final SteppedEngine engine;

  /** The task queues that the worker consumes. */
  private final Set<String> consumed = ConcurrentHashMap.newKeySet();

  Site(WarrenSettings settings, WireFormat wire, ConfigurableEnvironment environment) {
    transport = new ManualTransport(settings, wire);
    engine = SteppedEngine.start(transport, wire, environment);
  }

  /** Returns an empty site for a probe without Spring. */
  static Site borrow(WarrenSettings settings) {
    synchronized (SPARE) {
      for (Site spare : SPARE) {
        if (spare.transport.settings().equals(settings)) {
          SPARE.remove(spare);
          spare.transport.returnToThePresent();
          return spare;
        }
      }
    }
    return new Site(
        settings, new WireFormat(settings.maxMessageBytes()), new AbstractEnvironment() {});
  }

  /** Takes back an idle site whose application has disconnected. */
  void giveBack() {
    consumed.clear();
    transport.close();
    transport.forgetQueues();
    engine.forgetWorkers();
    engine.clear();
    Site oldest;
    synchronized (SPARE) {
      SPARE.addFirst(this);
      oldest = SPARE.size() > MOST_SPARE ? SPARE.removeLast() : null;
    }
    if (oldest != null) {
      oldest.close();
    }
  }

  void consume(String queue) {
    consumed.add(queue);
  }

  void consumeNothing() {
    consumed.clear();
  }

  boolean isConsumed(String queue) {
    return consumed.contains(queue);
  }

  @Override
  public void close() {
    engine.close();
    transport.close();
  }
}
