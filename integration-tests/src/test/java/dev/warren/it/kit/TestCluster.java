package dev.warren.it.kit;

import dev.warren.concurrent.Threads;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Three real RabbitMQ nodes that form one cluster, with the strategy {@code pause_minority}; found
 * as a {@link TestBroker} is. Each node can be broken as a broker of its own.
 */
public interface TestCluster extends TestServers.Closable {

  /** How many nodes there are. */
  int SIZE = 3;

  /** A running cluster of the caller's own. */
  static TestCluster own() {
    return TestServers.CLUSTERS.own();
  }

  /** The nodes. */
  List<? extends TestBroker> nodes();

  /** A node's name in the Erlang distribution. */
  String nodeName(int node);

  /**
   * Cuts a node off from the other nodes, which cut it off too; clients still reach all of them. It
   * gets a wrong cookie for the others, so that the distribution's handshake fails in both
   * directions.
   */
  default void partition(int node) {
    evaluateForOthers(node, "erlang:set_cookie('%1$s', cut), erlang:disconnect_node('%1$s')");
  }

  /** Ends {@link #partition}. */
  default void heal(int node) {
    evaluateForOthers(
        node, "erlang:set_cookie('%1$s', erlang:get_cookie()), net_kernel:connect_node('%1$s')");
  }

  private void evaluateForOthers(int node, String expression) {
    String all =
        IntStream.range(0, SIZE)
            .filter(other -> other != node)
            .mapToObj(other -> expression.formatted(nodeName(other)))
            .collect(Collectors.joining(", "));
    nodes().get(node).eval(all);
  }

  /** Where to connect to: the nodes' addresses, in turn. */
  default String uri() {
    return nodes().stream().map(TestBroker::uri).collect(Collectors.joining(","));
  }

  /** Starts nodes that were stopped or killed, all at once: they may need each other. */
  default void start(List<? extends TestBroker> stopped) {
    CompletableFuture.allOf(
            stopped.stream()
                .map(node ->
                    CompletableFuture.runAsync(node::start, Threads.perJob("cluster-start")))
                .toArray(CompletableFuture<?>[]::new))
        .join();
  }

  /** Waits until every node is connected to all others, and takes connections. */
  default void awaitWhole() {
    for (TestBroker node : nodes()) {
      Deadline.await(
          "the node on port " + node.port() + " sees all others",
          Deadline.HEALED,
          () -> isWhole(node));
    }
  }

  private static boolean isWhole(TestBroker node) {
    try {
      return others(node) == SIZE - 1 && PlainAmqp.answers(node.uri());
    } catch (IllegalStateException e) {
      return false; // it is just on its way
    }
  }

  /**
   * How many other nodes a node is connected to. What it knows by itself: to ask the others would
   * wait for one that is cut off.
   */
  static int others(TestBroker node) {
    return Integer.parseInt(node.eval("length(nodes())"));
  }

  @Override
  void close();
}
