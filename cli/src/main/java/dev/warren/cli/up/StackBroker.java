package dev.warren.cli.up;

import java.io.IOException;
import java.util.List;

/** The broker of a stack: a RabbitMQ that runs elsewhere, one of its own, or none. */
interface StackBroker {

  /** The file among the data that tells clients the {@link #uri}. */
  String URI_FILE = "broker.uri";

  /**
   * Prepares the broker's files. Returns the processes to start, in this order; none if it runs.
   */
  default List<Service> prepare() throws IOException {
    return List.of();
  }

  /** Returns the URI for clients on this machine, with account and password. */
  String uri();

  /** Whether the producer's process holds the broker and the worker, too. */
  default boolean isEmbedded() {
    return false;
  }

  /** Removes what only a running broker needs. */
  default void clean() throws IOException {}

  /** Says how to begin with an empty broker; empty if the broker is not the stack's own. */
  default String howToEmpty() {
    return "";
  }
}
