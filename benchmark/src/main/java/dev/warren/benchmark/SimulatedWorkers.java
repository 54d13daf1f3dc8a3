package dev.warren.benchmark;

import com.rabbitmq.client.AMQP.BasicProperties;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import com.rabbitmq.client.Delivery;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** Connections that answer each task at once, in place of more workers than a machine can run. */
final class SimulatedWorkers implements AutoCloseable {

  /** The prefetch of all workers of a queue together. */
  private static final int PREFETCH = 1_000;

  private final ConnectionFactory factory = new ConnectionFactory();
  private final ExecutorService threads = Executors.newFixedThreadPool(2);
  private final List<Connection> connections = new ArrayList<>();

  SimulatedWorkers(String broker) throws Exception {
    factory.setUri(broker);
  }

  /** Adds workers, each of which consumes all these queues. The queues must exist. */
  void add(int workers, List<String> queues) throws Exception {
    for (int i = 0; i < workers; i++) {
      Connection connection = factory.newConnection(threads);
      connections.add(connection);
      Channel channel = connection.createChannel();
      channel.basicQos(Math.max(1, PREFETCH / workers));
      for (String queue : queues) {
        channel.basicConsume(queue, false, (tag, task) -> answer(channel, task), tag -> {});
      }
    }
  }

  private static void answer(Channel channel, Delivery task) throws IOException {
    String id = task.getProperties().getCorrelationId();
    String body = "{\"task_id\":\"" + id + "\",\"status\":\"SUCCESS\",\"result\":1}";
    BasicProperties properties =
        new BasicProperties.Builder()
            .deliveryMode(2)
            .contentType("application/json")
            .correlationId(id)
            .build();
    channel.basicPublish(
        "", task.getProperties().getReplyTo(), properties, body.getBytes(StandardCharsets.UTF_8));
    channel.basicAck(task.getEnvelope().getDeliveryTag(), false);
  }

  @Override
  public void close() {
    connections.forEach(connection -> connection.abort(100));
    threads.shutdownNow();
  }
}
