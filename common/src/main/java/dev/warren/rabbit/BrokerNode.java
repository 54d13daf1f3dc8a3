package dev.warren.rabbit;

import java.net.InetSocketAddress;
import org.jspecify.annotations.Nullable;

/** The node of the broker that a process is connected to. */
public final class BrokerNode {

  private BrokerNode() {}

  /** Returns the address; null without a connection. Never blocks. */
  public static @Nullable InetSocketAddress address(Broker broker) {
    return broker.consuming().node();
  }
}
