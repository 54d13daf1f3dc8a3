package dev.warren.it.kit;

import dev.warren.concurrent.Threads;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.testcontainers.containers.Network;
import org.testcontainers.images.builder.Transferable;
import org.testcontainers.rabbitmq.RabbitMQContainer;

/** Three nodes in containers, on a network of their own. */
final class DockerCluster implements TestCluster {

  private final Network network = Network.newNetwork();
  private final String cookie = TestBroker.uniqueName("WARREN");
  private final List<DockerBroker> nodes = new ArrayList<>();

  private DockerCluster() {
    for (int i = 0; i < SIZE; i++) {
      nodes.add(new DockerBroker(new Node(host(i))));
    }
  }

  static TestCluster started() {
    DockerCluster cluster = new DockerCluster();
    try {
      CompletableFuture.allOf( // a node of RabbitMQ 4 waits for the others
              cluster.nodes.stream()
                  .map(node ->
                      CompletableFuture.runAsync(node::launch, Threads.perJob("cluster-start")))
                  .toArray(CompletableFuture<?>[]::new))
          .join();
      cluster.awaitWhole();
    } catch (RuntimeException | Error e) {
      cluster.close();
      throw e;
    }
    return cluster;
  }

  private static String host(int node) {
    return "warren-" + (node + 1);
  }

  private final class Node extends RabbitMQContainer {

    Node(String host) {
      super(DockerBroker.IMAGE);
      withNetwork(network);
      withNetworkAliases(host);
      withCreateContainerCmdModifier(command -> command.withHostName(host));
      withEnv("RABBITMQ_ERLANG_COOKIE", cookie);
      withEnv("RABBITMQ_NODENAME", "rabbit@" + host);
      withCopyToContainer(
          Transferable.of(configuration()), "/etc/rabbitmq/conf.d/90-warren-test.conf");
    }
  }

  /** A node that no longer answers the others counts as gone after some 8 s. */
  private static String configuration() {
    StringBuilder lines =
        new StringBuilder("cluster_partition_handling = pause_minority\n")
            .append("net_ticktime = 8\n")
            .append("vm_memory_high_watermark.absolute = 512MB\n")
            .append("cluster_formation.peer_discovery_backend = classic_config\n");
    for (int i = 0; i < SIZE; i++) {
      lines.append(
          "cluster_formation.classic_config.nodes.%d = rabbit@%s%n".formatted(i + 1, host(i)));
    }
    return lines.toString();
  }

  @Override
  public List<DockerBroker> nodes() {
    return nodes;
  }

  @Override
  public String nodeName(int node) {
    return "rabbit@" + host(node);
  }

  @Override
  public void close() {
    nodes.forEach(DockerBroker::close);
    network.close();
  }
}
