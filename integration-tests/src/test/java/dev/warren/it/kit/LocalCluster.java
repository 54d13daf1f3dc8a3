package dev.warren.it.kit;

import java.util.ArrayList;
import java.util.List;

/** Three private nodes of the installed RabbitMQ. */
final class LocalCluster implements TestCluster {

  private final LocalBroker.Distribution distribution = new LocalBroker.Distribution(false);
  private final List<LocalBroker> nodes = new ArrayList<>();

  private LocalCluster() {
    for (int i = 0; i < SIZE; i++) {
      nodes.add(new LocalBroker(distribution, name(i), configuration(i)));
    }
  }

  static TestCluster started() {
    LocalCluster cluster = new LocalCluster();
    try {
      cluster.nodes.forEach(LocalBroker::start); // one joins at a time
      cluster.awaitWhole();
    } catch (RuntimeException | Error e) {
      cluster.close();
      throw e;
    }
    return cluster;
  }

  private static String name(int node) {
    return "warren-" + (node + 1) + "@localhost";
  }

  /** The first node knows no peers, or RabbitMQ 4 would search for them thirty times. */
  private static String configuration(int node) {
    String partitions = "cluster_partition_handling = pause_minority\n";
    String peers =
        """
        cluster_formation.peer_discovery_backend = classic_config
        cluster_formation.classic_config.nodes.1 = %s
        cluster_formation.classic_config.nodes.2 = %s
        """
            .formatted(name(0), name(node));
    return node == 0 ? partitions : partitions + peers;
  }

  @Override
  public List<LocalBroker> nodes() {
    return nodes;
  }

  @Override
  public String nodeName(int node) {
    return name(node);
  }

  @Override
  public void close() {
    nodes.forEach(LocalBroker::close);
    distribution.close();
  }
}
