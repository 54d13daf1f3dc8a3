package dev.warren.transport;

import dev.warren.WarrenSettings;
import java.net.InetSocketAddress;
import java.time.Clock;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * What an application's client, worker and engine share: RabbitMQ, or memory. Only the code that
 * assembles them asks which it is. Thread-safe.
 */
public interface Transport extends Queues, AutoCloseable {

  WarrenSettings settings();

  /** Returns the time that all workers and producers have in common. */
  Clock clock();

  OwnEngine ownEngine();

  /** Returns the broker's node, for spans; null if there is none now. */
  default @Nullable InetSocketAddress node() {
    return null;
  }

  /**
   * Returns what gives a child process the socket through which it calls tasks; null if it has a
   * connection of its own.
   */
  default @Nullable Supplier<String> childSocket() {
    return null;
  }

  @Override
  void close();
}
